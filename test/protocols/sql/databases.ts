/** PostgreSQL and MariaDB for the tests of `sql`: each is started by the first that asks, and stays for all. */

import { type ChildProcess, execFileSync } from 'node:child_process'
import { chmodSync, chownSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import mysql from 'mysql2/promise'
import pg from 'pg'
import { findProgram, freePort, NOBODY, Servers } from '../support/servers.ts'
import { Steps } from '../support/steps.ts'

export const PASSWORD = 'open sesame ü'
export const POSTGRES_PROGRAMS = ['initdb', 'postgres', 'openssl']
export const MARIADB_PROGRAMS = ['mariadb-install-db', 'mariadbd', 'openssl']

type Written = Readonly<Record<string, unknown>>
type Pair = ReturnType<Servers['certificate']>

export interface TestDatabase {
  readonly servers: Servers
  readonly port: number
  /** Of the database `shop`, which the user `shop` owns. The user `few` may have two connections, `holder` needs a certificate. */
  readonly url: string
  readonly socket: string
  readonly server: Pair
  readonly holder: Pair
  /** As its administrator. @returns the rows, with texts for values */
  ask(text: string): Promise<string[][]>
  stop(): Promise<void>
  start(): Promise<void>
}

export const authOf = (username: string) => ({ basic: { username, password: 'env:SQL_TEST_PASSWORD' } })

const opened: Steps[] = []
const all: Servers[] = []

/** Steps of `sql` as the user `shop`, until {@link closeSteps}. Templates may name `value`. */
export async function open({ url }: Pick<TestDatabase, 'url'>, ...steps: readonly Written[]): Promise<Steps> {
  const around = { auth: authOf('shop'), variables: { value: '' } }
  opened.push(
    await Steps.open(
      steps.map((step) => ({ sql: { url, ...step } })),
      around,
    ),
  )
  return opened.at(-1)!
}

export async function closeSteps(): Promise<void> {
  await Promise.all(opened.splice(0).map((steps) => steps.close()))
}

export async function until(holds: () => Promise<unknown>): Promise<void> {
  for (const endsAt = Date.now() + 30_000; !(await holds().catch(() => false)); await sleep(20)) {
    if (Date.now() > endsAt) throw new Error(`never so: ${holds}`)
  }
}

after(async () => {
  await Promise.all(all.splice(0).map((servers) => servers.close()))
  delete process.env.SQL_TEST_PASSWORD
})

function ownedByServer(path: string): string {
  if (NOBODY !== undefined) chownSync(path, NOBODY.uid, NOBODY.gid)
  return path
}

async function prepare() {
  process.env.SQL_TEST_PASSWORD = PASSWORD
  const servers = new Servers()
  all.push(servers)
  const data = join(servers.folder, 'data')
  mkdirSync(data, { mode: 0o700 })
  const [server, holder] = [servers.certificate('server'), servers.certificate('holder', 'holder')]
  chmodSync(ownedByServer(server.key), 0o600)
  return { servers, data: ownedByServer(data), server, holder, port: await freePort() }
}

function lifeOf(
  servers: Servers,
  begin: () => Promise<ChildProcess>,
  ask: TestDatabase['ask'],
  signal: NodeJS.Signals,
) {
  let child: ChildProcess
  return {
    async start() {
      child = await begin()
      await until(() => ask('SELECT 1'))
    },
    stop: () => servers.stop(child, signal),
  }
}

function once<T>(make: () => Promise<T>): () => Promise<T> {
  let made: Promise<T> | undefined
  return () => {
    made ??= make()
    return made
  }
}

const HOSTS = `local all all trust
host all postgres,trusted 127.0.0.1/32 trust
hostssl all holder 127.0.0.1/32 cert
host all holder 127.0.0.1/32 reject
host all old 127.0.0.1/32 md5
host all plain 127.0.0.1/32 password
host all alice,bob,carol 127.0.0.1/32 gss include_realm=0
host all all 127.0.0.1/32 scram-sha-256
`

/** It reads `postgres.keytab` and `krb5.conf` in its folder, where a test puts them. */
export const postgres = once(async (): Promise<TestDatabase> => {
  const { data, ...place } = await prepare()
  const { servers, port, server, holder } = place
  const flags = ['-D', data, '-U', 'postgres', '-E', 'UTF8', '--locale=C', '--no-sync']
  execFileSync(findProgram('initdb')!, flags, { ...NOBODY, cwd: data, stdio: 'pipe' })
  writeFileSync(join(data, 'pg_hba.conf'), HOSTS)
  const settings = Object.entries({
    ...{ port, listen_addresses: '127.0.0.1', unix_socket_directories: data, fsync: 'off', timezone: 'UTC' },
    ...{ ssl: 'on', ssl_cert_file: server.cert, ssl_key_file: server.key, ssl_ca_file: holder.cert },
    ...{ shared_preload_libraries: 'pg_stat_statements', deadlock_timeout: '50ms' },
    krb_server_keyfile: join(servers.folder, 'postgres.keytab'),
  }).flatMap(([name, value]) => ['-c', `${name}=${value}`])
  const ask = async (text: string, database = 'shop'): Promise<string[][]> => {
    const types = { getTypeParser: () => String }
    const client = new pg.Client({ host: '127.0.0.1', port, user: 'postgres', database, ssl: false, types })
    await client.on('error', () => {}).connect()
    const result = await client.query({ text, rowMode: 'array' }).finally(() => client.end())
    return [result].flat().at(-1)!.rows
  }
  const env = { ...process.env, KRB5_CONFIG: join(servers.folder, 'krb5.conf'), KRB5RCACHETYPE: 'none' }
  const begin = () => servers.start('postgres', ['-D', data, ...settings], port, { ...NOBODY, env })
  const life = lifeOf(servers, begin, (text) => ask(text, 'postgres'), 'SIGINT')
  await life.start()
  const users = ['holder', 'trusted', 'alice', 'bob', 'carol'].map((name) => `CREATE USER ${name};`).join('')
  const password = `PASSWORD '${PASSWORD}'`
  await ask(`${users} CREATE USER shop ${password}; CREATE USER plain ${password}`, 'postgres')
  await ask(`CREATE USER few ${password} CONNECTION LIMIT 2`, 'postgres')
  await ask(`SET password_encryption = md5; CREATE USER old ${password}`, 'postgres')
  await ask('CREATE DATABASE shop OWNER shop', 'postgres')
  await ask('CREATE EXTENSION pg_stat_statements')
  return { ...place, ...life, ask, url: `postgres://127.0.0.1:${port}/shop`, socket: join(data, `.s.PGSQL.${port}`) }
})

export const mariadb = once(async (): Promise<TestDatabase> => {
  const { data, ...place } = await prepare()
  const { servers, port, server, holder } = place
  const common = ['--no-defaults', `--datadir=${data}`, '--innodb-log-file-size=8M', '--skip-name-resolve']
  const install = [...common, '--skip-test-db', '--auth-root-authentication-method=normal']
  execFileSync(findProgram('mariadb-install-db')!, install, { ...NOBODY, cwd: data, stdio: 'pipe' })
  const socket = join(data, 'socket')
  const flags = [
    ...[...common, `--port=${port}`, '--bind-address=127.0.0.1', `--socket=${socket}`],
    ...['--innodb-flush-log-at-trx-commit=0', '--character-set-server=utf8mb4'],
    ...[`--ssl-cert=${server.cert}`, `--ssl-key=${server.key}`, `--ssl-ca=${holder.cert}`],
  ]
  const ask = async (sql: string): Promise<string[][]> => {
    const connection = await mysql.createConnection({ socketPath: socket, user: 'root', multipleStatements: true })
    const [rows] = await connection.query({ sql, rowsAsArray: true }).finally(() => connection.end())
    return Array.isArray(rows) ? rows.map((row) => [row].flat().map(String)) : []
  }
  const life = lifeOf(servers, () => servers.start('mariadbd', flags, port, { ...NOBODY }), ask, 'SIGTERM')
  await life.start()
  const password = `IDENTIFIED BY '${PASSWORD}'`
  await ask(`CREATE DATABASE shop;
    GRANT ALL ON shop.* TO shop ${password};
    GRANT ALL ON shop.* TO few ${password} WITH MAX_USER_CONNECTIONS 2;
    CREATE USER holder, trusted;
    GRANT ALL ON shop.* TO holder REQUIRE X509;
    GRANT ALL ON shop.* TO trusted`)
  return { ...place, ...life, ask, url: `mysql://127.0.0.1:${port}/shop`, socket }
})
