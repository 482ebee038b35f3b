/** What only MySQL and MariaDB have, against the real MariaDB. */

import assert from 'node:assert/strict'
import { needs } from '../support/servers.ts'
import { closeSteps, MARIADB_PROGRAMS, mariadb, open, type TestDatabase, until } from './databases.ts'

describe('sql, of MariaDB alone', () => {
  let database: TestDatabase
  const status = async (name: string) => Number((await database.ask(`SHOW GLOBAL STATUS LIKE '${name}'`))[0]![1])
  async function leave(): Promise<void> {
    await closeSteps()
    const others = 'SELECT 1 FROM information_schema.processlist WHERE id <> connection_id() AND db IS NOT NULL'
    await until(async () => (await database.ask(others)).length === 0 && (await status('Prepared_stmt_count')) === 0)
  }

  before(async function () {
    needs(this, ...MARIADB_PROGRAMS)
    database = await mariadb()
  })
  afterEach(leave)

  it('keeps all digits on the way there and back, prepared or not, and tells the id of a new row', async () => {
    await database.ask(`CREATE TABLE shop.kinds (id bigint unsigned AUTO_INCREMENT PRIMARY KEY, exact decimal(30,20), f float,
      day date, at datetime(6), bytes blob, doc json, yes bool, zero bigint(5) zerofill) AUTO_INCREMENT = 18446744073709551600`)
    const parameters = [
      '0.10000000000000000001',
      1.1,
      '2026-03-29',
      '2026-03-29 02:30:00.123456',
      { hex: '00ff' },
      [1],
      true,
      12,
    ]
    const steps = await open(
      database,
      { query: 'INSERT INTO kinds VALUES (NULL, ?, ?, ?, ?, ?, ?, ?, ?)', parameters },
      { query: 'SELECT * FROM kinds WHERE id = ? LIMIT ?', parameters: ['{{json:value}}', 1] },
      { query: 'SELECT * FROM kinds', prepared: false },
      { query: 'SELECT ? + ? AS sum', parameters: [0.1, 0.2] },
    )
    assert.equal((await steps.fire()).body, '{"rows":[],"rowCount":0,"affectedRows":1,"insertId":18446744073709551600}')
    const row = `{"id":18446744073709551600,"exact":"0.10000000000000000001","f":1.1,"day":"2026-03-29","at":"2026-03-29 02:30:00.123456","bytes":"\\\\x00ff","doc":[1],"yes":1,"zero":12}`
    const answer = `{"rows":[${row}],"rowCount":1,"affectedRows":0}`
    assert.equal((await steps.fire(1, { values: { value: '18446744073709551600' } })).body, answer)
    assert.match((await steps.fire(1, { values: { value: '18446744073709551601' } })).body!, /"rowCount":0/)
    assert.equal((await steps.fire(2)).body, answer)
    assert.match((await steps.fire(3)).body!, /"sum":"0.3"/)
  })

  it('prepares once, or each time without leaving statements behind, and says goodbye', async () => {
    const step = { query: 'SELECT ?', parameters: [1] }
    const steps = await open(database, step, { ...step, query: 'SELECT ? + 1', prepared: false })
    const [prepares, aborted] = [await status('Com_stmt_prepare'), await status('Aborted_clients')]
    for (const index of [0, 1, 1, 1, 0, 0]) assert.equal((await steps.fire(index)).kind, null)
    assert.deepEqual([(await status('Com_stmt_prepare')) - prepares, await status('Prepared_stmt_count')], [4, 1])
    await leave()
    assert.equal(await status('Aborted_clients'), aborted)
  })

  it('gives a transaction its isolation, and not the next', async () => {
    await database.ask('CREATE TABLE shop.seen (id int)')
    const transaction = [
      'SELECT count(*) FROM seen',
      "DO get_lock('seen', 50), release_lock('seen')",
      'SELECT count(*) AS n FROM seen',
    ]
    const steps = await open(
      database,
      { transaction, isolation: 'read committed' },
      { transaction },
      { query: "DO get_lock('seen', 50)", pool: 1 },
      { query: "DO release_lock('seen')", pool: 1 },
    )
    for (const step of [0, 1]) {
      await steps.fire(2)
      const fired = steps.fire(step, { ticket: 1 })
      await until(
        async () =>
          (await database.ask("SELECT 1 FROM information_schema.processlist WHERE state = 'User lock'")).length,
      )
      await database.ask('INSERT INTO shop.seen VALUES (1)')
      await steps.fire(3)
      // The first sees the row that has come meanwhile, the second only that of the first round.
      assert.match((await fired).body!, /"n":1}/)
    }
  })

  it('rolls back what a procedure leaves open, and gathers its rows', async () => {
    await database.ask(`CREATE TABLE shop.kept (id int);
      CREATE PROCEDURE shop.careless(fails bool) BEGIN
        START TRANSACTION; INSERT INTO kept VALUES (1); IF fails THEN SIGNAL SQLSTATE '45000'; END IF;
      END;
      CREATE PROCEDURE shop.twice() BEGIN SELECT count(*) AS a FROM kept; SELECT 2 AS b; END`)
    const steps = await open(
      database,
      { query: 'CALL careless(?)', parameters: ['{{value}}'] },
      { query: 'CALL twice()' },
    )
    for (const [value, cause] of [
      ['0', 'SQL_LEFT_OPEN'],
      ['1', 'SQL_45000 error (1644)'],
    ] as const) {
      assert.equal((await steps.fire(0, { values: { value } })).cause, cause)
      assert.deepEqual(JSON.parse((await steps.fire(1)).body!).rows, [{ a: 0 }, { b: 2 }])
    }
  })

  it('commits single statements where the server would not', async () => {
    await database.ask('CREATE TABLE shop.single (id int); SET GLOBAL autocommit = 0')
    try {
      assert.equal((await (await open(database, { query: 'INSERT INTO single VALUES (1)' })).fire()).kind, null)
    } finally {
      await database.ask('SET GLOBAL autocommit = 1')
    }
    assert.deepEqual(await database.ask('SELECT id FROM shop.single'), [['1']])
  })

  it('gives the server no file of the node', async () => {
    await database.ask('CREATE TABLE shop.loaded (line text)')
    const query = `LOAD DATA LOCAL INFILE '${database.server.cert}' INTO TABLE loaded`
    assert.equal((await (await open(database, { query, prepared: false })).fire()).kind, 'sql_error')
    assert.deepEqual(await database.ask('SELECT * FROM shop.loaded'), [])
  })
})
