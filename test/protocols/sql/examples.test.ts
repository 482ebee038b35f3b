/** The examples on a mesh of three: the servers have counted what the report says. */

import assert from 'node:assert/strict'
import { playExample } from '../support/mesh.ts'
import { needs } from '../support/servers.ts'
import { MARIADB_PROGRAMS, mariadb, PASSWORD, POSTGRES_PROGRAMS, postgres } from './databases.ts'

const SECRETS = { DB_PASSWORD: PASSWORD }

describe('the examples of sql', function () {
  this.timeout(180_000)

  it('postgres.yaml agrees with pg_stat_statements', async function () {
    needs(this, ...POSTGRES_PROGRAMS)
    const { url, ask } = await postgres()
    await ask('SELECT pg_stat_statements_reset()')
    const { totals, scenarios } = await playExample('postgres', { DB: url }, SECRETS)
    const counted = (beginning: string, column = 'calls') =>
      ask(`SELECT sum(${column}) FROM pg_stat_statements WHERE query LIKE '${beginning}%'`).then(Number)
    const [orders, pages] = [scenarios[0]!.steps![0]!.totals.sent, scenarios[1]!.totals.sent]
    assert.ok(orders > 0 && pages > 0)
    for (const beginning of ['BEGIN ISOLATION', 'UPDATE demo_stock', 'INSERT INTO demo_orders', 'SELECT product']) {
      assert.equal(await counted(beginning), orders, beginning)
    }
    // One is of the setup.
    assert.equal(await counted('COMMIT'), orders + 1)
    assert.deepEqual([await counted('SELECT id'), await counted('SELECT id', 'rows')], [pages, 20 * pages])
    assert.deepEqual([totals.sent, totals.failed], [2 * orders + pages, 0])
  })

  it('mysql.yaml agrees with the status of MariaDB', async function () {
    needs(this, ...MARIADB_PROGRAMS)
    const { url, ask } = await mariadb()
    const names = ['Com_insert', 'Com_update', 'Com_select', 'Com_begin', 'Com_commit', 'Com_rollback']
    const status = async () => new Map((await ask('SHOW GLOBAL STATUS')).map(([name, value]) => [name, Number(value)]))
    const before = await status()
    const { totals, scenarios } = await playExample('mysql', { DB: url }, SECRETS)
    const later = await status()
    const [orders, pages] = [scenarios[0]!.steps![0]!.totals.sent, scenarios[1]!.totals.sent]
    assert.ok(orders > 0 && pages > 0)
    const counted = names.map((name) => later.get(name)! - before.get(name)!)
    assert.deepEqual(counted, [2 * orders, orders, orders + pages, orders, orders, 0])
    assert.deepEqual([totals.sent, totals.failed], [3 * orders + pages, 0])
  })
})
