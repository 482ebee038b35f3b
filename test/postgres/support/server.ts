/** A PostgreSQL server of the tests' own: in a temporary folder, on a free port of the loopback interface. */

import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chownSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import pg from 'pg'
import { until } from '../../../examples/support/asking.ts'
import { findProgram, freePort, NOBODY } from '../../protocols/support/servers.ts'

export const PASSWORD = 's3cret:/@ %ü'

const INITDB = findProgram('initdb')
export const PGBOUNCER = findProgram('pgbouncer')

export class Server {
  folder = ''
  port = 0
  #process: ChildProcess | undefined
  #pooler: ChildProcess | undefined

  async create(): Promise<void> {
    this.folder = mkdtempSync(join(tmpdir(), 'vajra-pg-'))
    this.port = await freePort()
    if (NOBODY) chownSync(this.folder, NOBODY.uid, NOBODY.gid)
    writeFileSync(join(this.folder, 'password'), PASSWORD)
    this.#run(INITDB!, '-D data -U tester --auth=scram-sha-256 --pwfile=password -E UTF8 --no-locale --no-sync')
    await this.start()
  }

  #run(program: string, words: string): void {
    execFileSync(program, words.split(' '), { cwd: this.folder, stdio: 'pipe', ...NOBODY })
  }

  /** Makes one for `localhost`. @returns its path */
  certificate(name: string): string {
    const key = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
    this.#run('openssl', `req -x509 ${key} -subj /CN=localhost -keyout data/${name}.key -out data/${name}.crt`)
    return join(this.folder, `data/${name}.crt`)
  }

  async start(...more: string[]): Promise<void> {
    const words = ['-D', 'data', '-F', '-h', '127.0.0.1', '-p', `${this.port}`, '-k', this.folder, ...more]
    this.#process = spawn(join(dirname(INITDB!), 'postgres'), words, { cwd: this.folder, stdio: 'ignore', ...NOBODY })
    await this.#answers(this.port)
  }

  async #answers(port: number): Promise<void> {
    await until('the database to answer', 30_000, () => this.sql('SELECT 1', port).then(Boolean, () => false))
  }

  /** As by a crash. */
  stop(): Promise<void> {
    return end(this.#process, 'SIGQUIT')
  }

  /** PgBouncer, which gives each transaction another of two connections, wiped clean. @returns its port */
  async startPooler(): Promise<number> {
    const port = await freePort()
    const lines = [
      ...['[databases]', `postgres = host=127.0.0.1 port=${this.port}`, '[pgbouncer]', 'unix_socket_dir ='],
      ...['listen_addr = 127.0.0.1', `listen_port = ${port}`, 'auth_type = scram-sha-256', 'auth_file = users'],
      ...[
        'pool_mode = transaction',
        'default_pool_size = 2',
        'server_round_robin = 1',
        'server_reset_query_always = 1',
      ],
    ]
    writeFileSync(join(this.folder, 'pooler.ini'), `${lines.join('\n')}\n`)
    writeFileSync(join(this.folder, 'users'), `"tester" "${PASSWORD}"\n`)
    this.#pooler = spawn(PGBOUNCER!, ['pooler.ini'], { cwd: this.folder, stdio: 'ignore', ...NOBODY })
    await this.#answers(port)
    return port
  }

  url(query: string, port = this.port): string {
    return `postgres://tester:${encodeURIComponent(PASSWORD)}@127.0.0.1:${port}/postgres?${query}`
  }

  async connect(port = this.port): Promise<pg.Client> {
    const client = new pg.Client(this.url('sslmode=disable', port))
    await client.on('error', () => {}).connect()
    return client
  }

  async sql(text: string, port = this.port): Promise<Record<string, unknown>[]> {
    const client = await this.connect(port)
    return ((await client.query(text).finally(() => client.end())).rows as Record<string, unknown>[]) ?? []
  }

  async remove(): Promise<void> {
    await Promise.all([this.stop(), end(this.#pooler, 'SIGKILL')])
    if (this.folder !== '') rmSync(this.folder, { recursive: true, force: true })
  }
}

async function end(child: ChildProcess | undefined, signal: NodeJS.Signals): Promise<void> {
  if (child?.kill(signal)) await once(child, 'exit')
}

/** To be called in a `describe`. */
export function useServer(): Server {
  const server = new Server()
  before(async function () {
    if (INITDB !== undefined) return server.create()
    console.warn('    SKIPPED: there is no PostgreSQL. Install it, or put the folder of initdb into PATH.')
    this.skip()
  })
  after(() => server.remove())
  return server
}
