/** What only PostgreSQL has, against the real server. */

import assert from 'node:assert/strict'
import { copyFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { KDC_PROGRAMS, Kdc } from '../kerberos/kdc.ts'
import { freePort, NOBODY, needs } from '../support/servers.ts'
import { type Fired, findingsOf } from '../support/steps.ts'
import { authOf, closeSteps, open, PASSWORD, POSTGRES_PROGRAMS, postgres, type TestDatabase } from './databases.ts'

function rowIn({ kind, cause, body }: Fired) {
  assert.equal(kind, null, `${cause} ${body}`)
  return JSON.parse(body!).rows[0]
}

describe('sql, of PostgreSQL alone', () => {
  let database: TestDatabase
  const fire = async (step: Readonly<Record<string, unknown>>, value = '') =>
    (await open(database, step)).fire(0, { values: { value } })

  before(async function () {
    needs(this, ...POSTGRES_PROGRAMS)
    database = await postgres()
  })
  afterEach(closeSteps)

  it('gives numbers with all their digits, and the rest as the server has written it', async () => {
    const query = `SELECT 9007199254740993 AS big, 0.10000000000000000001 AS exact, 1e300::float8 AS f, 'NaN'::float8 AS nan,
      true AS yes, null AS none, '2026-03-29'::date AS day, '2026-03-29 02:30:00.123456'::timestamp AS at,
      '\\x00ff'::bytea AS bytes, '{"a":[1]}'::jsonb AS doc, '{{1,2},{3,4}}'::int[] AS grid, '\\{{a}}'::text[] AS "a""b"`
    const row = `{"big":9007199254740993,"exact":"0.10000000000000000001","f":1e+300,"nan":"NaN","yes":true,"none":null,"day":"2026-03-29","at":"2026-03-29 02:30:00.123456","bytes":"\\\\x00ff","doc":{"a": [1]},"grid":"{{1,2},{3,4}}","a\\"b":"{{a}}"}`
    assert.equal((await fire({ query })).body, `{"rows":[${row}],"rowCount":1,"affectedRows":0}`)
  })

  it('takes lists, JSON, bytes and null as parameters', async () => {
    const query =
      'SELECT to_json($1::text[]) a, $2::jsonb b, $3::bytea c, $4::bytea d, $5::int e, $6::jsonb f, $7::bool g'
    const list = [
      ['a"\\,}', null],
      ['NULL', ''],
    ]
    const parameters = [list, { json: [1, 'x'] }, { hex: '\\x00ff' }, { base64: 'AP8=' }, null, '{{json:value}}', true]
    const expected = { a: list, b: [1, 'x'], c: '\\x00ff', d: '\\x00ff', e: null, f: { hex: '00' }, g: true }
    assert.deepEqual(rowIn(await fire({ query, parameters }, '{"hex":"00"}')), expected)
    const { kind, left } = await fire({ query: 'SELECT $1::bytea', parameters: [{ hex: '{{value}}' }] }, 'xyz')
    assert.deepEqual([kind, left], ['invalid_parameters', false])
  })

  it('prepares once, and anew when the table has changed', async () => {
    await database.ask('CREATE TABLE changing AS SELECT 1 AS a; GRANT ALL ON changing TO shop')
    const count = 'SELECT count(*) AS n, sum(generic_plans + custom_plans)::int AS runs FROM pg_prepared_statements'
    const steps = await open(database, { query: 'SELECT * FROM changing' }, { query: count, prepared: false })
    for (let run = 0; run < 3; run++) rowIn(await steps.fire())
    assert.deepEqual(rowIn(await steps.fire(1)), { n: 1, runs: 3 })
    await database.ask('ALTER TABLE changing ADD b int')
    assert.match((await steps.fire()).cause!, /^SQL_0A000/)
    assert.deepEqual(rowIn(await steps.fire()), { a: 1, b: null })
  })

  it('gives a transaction its isolation, and not the next', async () => {
    const transaction = ['SHOW transaction_isolation']
    const steps = await open(database, { transaction, isolation: 'serializable' }, { transaction })
    assert.match((await steps.fire(0)).body!, /"serializable"/)
    assert.match((await steps.fire(1)).body!, /"read committed"/)
  })

  it('counts a commit that fails', async () => {
    await database.ask('CREATE TABLE late (id int UNIQUE DEFERRABLE INITIALLY DEFERRED); GRANT ALL ON late TO shop')
    const { cause } = await fire({ transaction: ['INSERT INTO late VALUES (1), (1)'] })
    assert.equal(cause, 'SQL_23505 unique_violation: late_id_key')
  })

  it('reads past notices and COPY, and stays in step', async () => {
    const queries = [
      'CREATE TEMP TABLE own (id int)',
      "DO $$ BEGIN RAISE NOTICE 'a'; RAISE NOTICE 'b'; END $$",
      'COPY own FROM STDIN',
      'COPY (SELECT generate_series(1, 3)) TO STDOUT',
      'SELECT * FROM own',
    ]
    const steps = await open(database, ...queries.map((query) => ({ query })))
    const seen = []
    for (const step of queries.keys()) {
      const { cause, measured } = await steps.fire(step)
      seen.push(cause ?? measured.sql_rows?.[0])
    }
    assert.deepEqual(seen, [0, 0, 'SQL_COPY_IN', 3, 0])
  })

  it('logs in by each kind of password, and takes its settings from the URL alone', async () => {
    const query =
      "SELECT current_user AS name, current_setting('application_name') AS app, current_setting('work_mem') AS mem"
    process.env.PGOPTIONS = '-c work_mem=7MB'
    try {
      for (const name of ['old', 'plain']) {
        assert.deepEqual(rowIn(await fire({ query, auth: authOf(name) })), { name, app: 'vajra', mem: '4MB' })
      }
    } finally {
      delete process.env.PGOPTIONS
    }
    const url = `${database.url}?application_name=till&options=-c%20work_mem%3D5MB&sslmode=no-verify&channel_binding=require`
    assert.deepEqual(rowIn(await fire({ query, url })), { name: 'shop', app: 'till', mem: '5MB' })
    assert.equal((await fire({ query, url, auth: authOf('plain') })).cause, 'SQL_NOT_BOUND')
  })

  it('works behind PgBouncer, which hands sessions on after each transaction', async function () {
    needs(this, 'pgbouncer')
    const { servers } = database
    const port = await freePort()
    writeFileSync(join(servers.folder, 'users'), `"shop" "${PASSWORD}"\n`)
    const settings = `listen_addr=127.0.0.1 listen_port=${port} unix_socket_dir= pool_mode=transaction default_pool_size=2 auth_type=md5 auth_file=users`
    const text = `[databases]\nshop = host=127.0.0.1 port=${database.port}\n[pgbouncer]\n${settings.replaceAll(' ', '\n')}\n`
    writeFileSync(join(servers.folder, 'pgbouncer.ini'), text)
    const bouncer = await servers.start('pgbouncer', ['pgbouncer.ini'], port, { ...NOBODY })
    const step = { query: 'SELECT $1::int AS n', parameters: ['{{value}}'], prepared: false }
    const steps = await open({ url: `postgres://127.0.0.1:${port}/shop` }, step)
    const numbers = Array.from({ length: 100 }, (_, number) => number)
    const fired = await Promise.all(numbers.map((ticket) => steps.fire(0, { ticket, values: { value: `${ticket}` } })))
    assert.deepEqual(
      fired.map((one) => rowIn(one).n),
      numbers,
    )
    await closeSteps()
    await servers.stop(bouncer)
  })

  describe('behind a KDC', () => {
    const LIFE_SECONDS = 4
    const query =
      'SELECT current_user AS name, gss_authenticated AS gss FROM pg_stat_gssapi WHERE pid = pg_backend_pid()'
    let kdc: Kdc
    let url: string

    before(async function () {
      needs(this, ...KDC_PROGRAMS)
      const { servers } = database
      kdc = await Kdc.start(servers, { skewSeconds: 2 })
      kdc.add('postgres/localhost')
      kdc.add('alice', { lifeSeconds: LIFE_SECONDS })
      kdc.add('bob', { password: PASSWORD, lifeSeconds: LIFE_SECONDS })
      kdc.add('carol')
      copyFileSync(kdc.keytab('postgres/localhost'), join(servers.folder, 'postgres.keytab'))
      copyFileSync(kdc.config, join(servers.folder, 'krb5.conf'))
      url = database.url.replace('127.0.0.1', 'localhost')
    })
    after(() => kdc?.close())

    it('logs in by keytab, password and cache, also when the first tickets have expired', async () => {
      const logins = {
        alice: { principal: 'alice', keytab: kdc.keytab('alice') },
        bob: { principal: 'bob', password: 'env:SQL_TEST_PASSWORD' },
        carol: { cache: kdc.cache('carol') },
      }
      const written = Object.values(logins).map((kerberos) => ({ query, pool: 'user', auth: { kerberos } }))
      const steps = await open({ url }, ...written)
      for (const user of [0, 1]) {
        if (user > 0) await sleep((LIFE_SECONDS + 3) * 1000)
        for (const [step, name] of Object.keys(logins).entries()) {
          const fired = await steps.fire(step, { user })
          assert.deepEqual([rowIn(fired), fired.times !== null], [{ name, gss: true }, true])
        }
      }
    })

    it('does so over TLS, and tells what is wrong', async () => {
      const auth = { kerberos: { cache: kdc.cache('carol') } }
      assert.equal(rowIn(await fire({ query, url, auth, tls: { insecure: true } })).name, 'carol')
      assert.equal((await fire({ query, url, auth, user: 'bob' })).kind, 'auth')
      assert.equal((await fire({ query, url, auth: authOf('carol') })).cause, 'SQL_WANTS_KERBEROS')
      const sql = { query, url: `${url}?krbsrvname=other`, auth }
      assert.match((await fire(sql)).cause!, /^KRB_UNKNOWN_SERVICE/)
      assert.match((await findingsOf([{ sql }])).at(-1)!, /^FAIL .* the KDC does not know the service/)
    })
  })
})
