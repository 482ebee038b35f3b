/** What holds for PostgreSQL and for MariaDB alike, against the real servers. */

import assert from 'node:assert/strict'
import { needs } from '../support/servers.ts'
import { type Fired, findingsOf, type Steps } from '../support/steps.ts'
import {
  authOf,
  closeSteps,
  MARIADB_PROGRAMS,
  mariadb,
  open,
  POSTGRES_PROGRAMS,
  postgres,
  type TestDatabase,
  until,
} from './databases.ts'

const DIALECTS = [
  {
    ...{ name: 'PostgreSQL', programs: POSTGRES_PROGRAMS, start: postgres },
    ...{
      one: '$1',
      id: 'pg_backend_pid()',
      sleep: 'pg_sleep',
      tls: '(SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid())',
    },
    sessions: "SELECT pid, query FROM pg_stat_activity WHERE usename = 'shop'",
    kill: (id: string) => `SELECT pg_terminate_backend(${id})`,
  },
  {
    ...{ name: 'MariaDB', programs: MARIADB_PROGRAMS, start: mariadb },
    ...{ one: '?', id: 'connection_id()', sleep: 'sleep' },
    tls: "(SELECT variable_value <> '' FROM information_schema.session_status WHERE variable_name = 'ssl_cipher')",
    sessions: "SELECT id, info FROM information_schema.processlist WHERE user = 'shop'",
    kill: (id: string) => `KILL ${id}`,
  },
]

function answerOf({ kind, cause, body }: Fired) {
  assert.equal(kind, null, `${cause} ${body}`)
  return JSON.parse(body!)
}

const valueIn = (fired: Fired): unknown => Object.values(answerOf(fired).rows[0])[0]
const atOnce = (steps: Steps, count: number, step = 0) =>
  Promise.all(Array.from({ length: count }, (_, ticket) => steps.fire(step, { ticket })))

for (const { name, programs, start, one, id, sleep, tls, sessions, kill } of DIALECTS) {
  describe(`sql against ${name}`, () => {
    let database: TestDatabase
    const items = async () => (await database.ask('SELECT id FROM shop.items ORDER BY id')).flat().join()
    const sleeper = async () => (await database.ask(sessions)).find(([, text]) => text?.includes('sleep(50)'))?.[0]
    const insert = (number: number) => `INSERT INTO shop.items VALUES (${number}, 'x')`

    before(async function () {
      needs(this, ...programs)
      database = await start()
      if (name === 'PostgreSQL') await database.ask('CREATE SCHEMA shop AUTHORIZATION shop')
      await database.ask('CREATE TABLE shop.items (id int PRIMARY KEY, name text)')
      if (name === 'PostgreSQL') await database.ask('ALTER TABLE shop.items OWNER TO shop')
    })
    after(() => name === 'PostgreSQL' && database?.ask('DROP SCHEMA shop CASCADE'))
    afterEach(async () => {
      await closeSteps()
      await until(async () => (await database.ask(sessions)).length === 0)
      await database.ask('DELETE FROM shop.items')
    })

    for (const prepared of [true, false]) {
      it(`sends a value as a value, whatever is in it, with prepared: ${prepared}`, async () => {
        const steps = await open(
          database,
          { query: `INSERT INTO items VALUES (1, ${one})`, parameters: ['{{value}}'], prepared },
          { query: 'SELECT id, name FROM items', prepared },
        )
        const value = `'); DROP TABLE items; -- \\ " ? $1 {{x}} ü 🙂`
        const inserted = await steps.fire(0, { values: { value } })
        assert.deepEqual(answerOf(inserted), { rows: [], rowCount: 0, affectedRows: 1 })
        assert.ok(inserted.times !== null && inserted.bytesSent > value.length && inserted.bytesReceived > 0)
        const read = await steps.fire(1)
        assert.deepEqual(answerOf(read), { rows: [{ id: 1, name: value }], rowCount: 1, affectedRows: 0 })
        assert.deepEqual([read.measured, read.times], [{ sql_rows: [1] }, null])
      })
    }

    it('keeps so many rows and bytes, and counts all', async () => {
      await database.ask(`INSERT INTO shop.items VALUES (1, 'a'), (2, 'b'), (3, 'c')`)
      const steps = await open(
        database,
        { query: 'SELECT id FROM items ORDER BY id', maxRows: 2 },
        { query: 'SELECT repeat(name, 600000) FROM items' },
      )
      const cut = { rowCount: 3, affectedRows: 0, truncated: true }
      assert.deepEqual(answerOf(await steps.fire()), { rows: [{ id: 1 }, { id: 2 }], ...cut })
      const { rows, ...rest } = answerOf(await steps.fire(1))
      assert.deepEqual([rows.length, rest], [1, cut])
    })

    it('commits a transaction, or rolls all of it back', async () => {
      const steps = await open(
        database,
        { transaction: [insert(1), { query: `SELECT id FROM items WHERE id = ${one}`, parameters: [1] }] },
        { transaction: [insert(2), insert(1), insert(3)] },
        { transaction: [insert(4)], commit: false },
        { query: insert(5) },
      )
      assert.deepEqual(answerOf(await steps.fire()).results, [
        { rows: [], rowCount: 0, affectedRows: 1 },
        { rows: [{ id: 1 }], rowCount: 1, affectedRows: 0 },
      ])
      assert.equal((await steps.fire(1)).kind, 'sql_constraint')
      answerOf(await steps.fire(2))
      assert.equal((await steps.fire(3)).times, null, 'the connection has stayed')
      assert.equal(await items(), '1,5')
    })

    it('names why a statement fails, without its values', async () => {
      const steps = await open(
        database,
        { query: `INSERT INTO items VALUES (${one}, 'x')`, parameters: ['{{value}}'] },
        { query: 'SELEKT 1' },
        { query: 'SELECT * FROM nowhere' },
      )
      const fire = (value: string) => steps.fire(0, { values: { value } })
      answerOf(await fire('4711'))
      const failures = [await fire('4711'), await fire('x4711'), await steps.fire(1), await steps.fire(2)]
      assert.deepEqual(
        failures.map(({ kind, cause }) => `${kind} ${/^SQL_\w{5} (\w+)/.exec(cause!)?.[1]}`),
        [
          'sql_constraint unique_violation',
          'sql_data data_exception',
          'sql_statement syntax_error',
          'sql_statement undefined_table',
        ],
      )
      assert.doesNotMatch(failures.map(({ cause }) => cause).join(), /4711/)
      assert.match(JSON.parse(failures[1]!.body!).error.message, /x4711/)
      assert.match(failures[3]!.cause!, /nowhere/)
      answerOf(await fire('1'))
    })

    it('counts a deadlock once, and lets the other commit', async () => {
      await database.ask(`${insert(1)}; ${insert(2)}`)
      const lock = (number: number) => `UPDATE items SET name = 'y' WHERE id = ${number}`
      const pause = `SELECT ${sleep}(0.1)`
      const steps = await open(
        database,
        { transaction: [lock(1), pause, lock(2)] },
        { transaction: [lock(2), pause, lock(1)] },
      )
      await until(async () => {
        const both = await Promise.all([steps.fire(0), steps.fire(1, { ticket: 1 })])
        return (
          both
            .map(({ kind }) => String(kind))
            .sort()
            .join() === 'null,sql_deadlock'
        )
      })
    })

    it('shares a pool among steps, and counts the wait for a turn apart', async () => {
      const step = { query: `SELECT ${id}, ${sleep}(0.02)`, pool: 2 }
      const steps = await open(database, step, step)
      await steps.lane().warm?.(50, 1)
      assert.equal((await database.ask(sessions)).length, 2)
      const fired = await atOnce(steps, 6)
      assert.deepEqual(
        fired.map(({ waitedMs }) => waitedMs > 0),
        [false, false, true, true, true, true],
      )
      assert.equal(new Set([...fired, ...(await atOnce(steps, 2, 1))].map(valueIn)).size, 2)
    })

    it('gives a statement all of its time after its wait, so that a full pool loses no connection', async () => {
      const steps = await open(database, { query: `SELECT ${id}, ${sleep}(0.7)`, pool: 1, timeout: '2s' })
      await steps.lane().warm?.(1, 1)
      const fired = await atOnce(steps, 5)
      const sent = fired.filter(({ left }) => left)
      assert.ok(sent.length < fired.length && sent.every(({ kind }) => kind === null))
      assert.equal(new Set(sent.map(valueIn)).size, 1)
    })

    it('gives each user a connection, and in an open load each iteration', async () => {
      const steps = await open(database, { query: `SELECT ${id}`, pool: 'user' })
      const of = async (ticket: number, user: number) => valueIn(await steps.fire(0, { ticket, user }))
      const ids = [await of(0, 7), await of(0, 8), await of(0, 7), await of(1, -1), await of(2, -1), await of(1, -1)]
      steps.over(2)
      ids.push(await of(3, -1))
      assert.deepEqual(
        ids.map((each) => ids.indexOf(each)),
        [0, 1, 0, 3, 4, 3, 4],
      )
    })

    for (const query of ['', '?sslmode=no-verify']) {
      it(`stops on the server what is given up, and rolls it back${query && ', over TLS'}`, async () => {
        const steps = await open(
          { url: database.url + query },
          { transaction: [insert(1), `SELECT ${sleep}(50)`, insert(2)], pool: 1 },
          { query: insert(3), pool: 1, timeout: '50ms' },
          { query: insert(1), pool: 1 },
        )
        const slow = steps.fire()
        await until(sleeper)
        const waiting = await steps.fire(1, { ticket: 1 })
        assert.deepEqual([waiting.kind, waiting.left], ['timeout', false])
        steps.lane().cut(0, 'timeout')
        assert.equal((await slow).kind, 'timeout')
        answerOf(await steps.fire(2))
        assert.deepEqual([await items(), await sleeper()], ['1', undefined])
      })
    }

    it('stops what runs when the run is over', async () => {
      void (await open(database, { query: `SELECT ${sleep}(50)` })).fire()
      await until(sleeper)
      await closeSteps()
      await until(async () => (await sleeper()) === undefined)
    })

    it('counts what was on a killed connection, and opens another', async () => {
      const steps = await open(database, { query: `SELECT ${sleep}(50)` }, { query: `SELECT ${id}` })
      const slow = steps.fire()
      await until(sleeper)
      await database.ask(kill((await sleeper())!))
      assert.match((await slow).kind!, /^(closed|connection_reset)$/)
      const idle = valueIn(await steps.fire(1))
      await database.ask(kill(String(idle)))
      await until(async () => (await database.ask(sessions)).length === 0)
      assert.notEqual(valueIn(await steps.fire(1)), idle)
    })

    it('tells of too many connections, and serves others with those it has', async () => {
      const steps = await open(database, { query: `SELECT ${sleep}(0.05)`, auth: authOf('few'), pool: 4 })
      await steps.lane().warm?.(2, 1)
      await until(async () => {
        const kinds = new Set((await atOnce(steps, 8)).map(({ kind, left }) => `${kind} ${left}`))
        return [...kinds].sort().join() === 'null true,sql_connections false'
      })
    })

    it('tells of a wrong login, in results and in pre-flight', async () => {
      process.env.SQL_TEST_WRONG = 'not the one'
      const wrong = { basic: { username: 'shop', password: 'env:SQL_TEST_WRONG' } }
      const { url } = database
      const written = [
        { url, auth: wrong },
        { url: `${url}s`, auth: authOf('shop') },
        { url, auth: 'none', user: 'shop' },
      ].map((sql) => ({ ...sql, query: 'SELECT 1' }))
      const steps = await open(database, ...written)
      const fired = [...(await atOnce(steps, 30)), await steps.fire(1), await steps.fire(2)]
      assert.deepEqual(
        fired.map(({ kind }) => kind),
        [...Array(30).fill('auth'), 'sql_database', 'auth'],
      )
      const findings = await findingsOf(
        [...written, { url, auth: authOf('shop'), query: 'SELECT 1' }].map((sql) => ({ sql })),
      )
      delete process.env.SQL_TEST_WRONG
      for (const words of [
        'refuses the user or the password',
        'has no such database',
        `is ${name} [\\d.]+, and lets shop in`,
      ]) {
        assert.match(findings.join('\n'), new RegExp(words))
      }
    })

    it('speaks TLS where it is told to, and checks whom to', async () => {
      const ca = `file:${database.server.cert}`
      const other = { ca, serverName: 'other.test' }
      const cases = [
        ['', undefined, 'false'],
        ['', { ca }, 'true'],
        ['?sslmode=verify-full', { ca }, 'true'],
        ['?ssl=true', { insecure: true }, 'true'],
        ['?sslmode=require', undefined, 'DEPTH_ZERO_SELF_SIGNED_CERT'],
        ['?ssl-mode=VERIFY_IDENTITY', other, 'ERR_TLS_CERT_ALTNAME_INVALID'],
        ['?sslmode=verify-ca', other, 'true'],
        ['?sslmode=verify-ca', undefined, 'DEPTH_ZERO_SELF_SIGNED_CERT'],
      ] as const
      for (const [query, settings, expected] of cases) {
        const fired = await (
          await open({ url: database.url + query }, { query: `SELECT ${tls}`, tls: settings })
        ).fire()
        assert.equal(
          fired.kind === 'tls' ? fired.cause?.split(' ')[0] : String(Boolean(valueIn(fired))),
          expected,
          query,
        )
        if (expected === 'true') assert.ok(fired.times!.tls > 0)
      }
    })

    it('logs in by a certificate, by trust, and over a socket', async () => {
      const { holder, server, socket } = database
      const mtls = { cert: `file:${holder.cert}`, key: `file:${holder.key}`, ca: `file:${server.cert}` }
      const query = 'SELECT current_user'
      const steps = await open(
        database,
        { query, user: 'holder', auth: { mtls } },
        { query, user: 'trusted', auth: 'none' },
        { query, socket, url: database.url.replace(/:\d+/, ':1') },
        { query, user: 'holder', auth: 'none', tls: { insecure: true } },
      )
      for (const [step, user] of ['holder', 'trusted', 'shop'].entries()) {
        assert.equal(String(valueIn(await steps.fire(step))).split('@')[0], user)
      }
      assert.equal((await steps.fire(3)).kind, 'auth')
    })

    it('goes on after a restart of the server, and prepares anew', async () => {
      const steps = await open(database, { query: `SELECT count(*) FROM items WHERE id = ${one}`, parameters: [1] })
      for (const fired of await atOnce(steps, 3)) answerOf(fired)
      await database.stop()
      try {
        await until(async () =>
          (await atOnce(steps, 20)).every(({ kind, left }) => kind === 'connect_refused' && !left),
        )
      } finally {
        await database.start()
      }
      for (const fired of await atOnce(steps, 3)) answerOf(fired)
    })
  })
}
