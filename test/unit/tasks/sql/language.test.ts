import assert from 'node:assert/strict'
import fc from 'fast-check'
import { conditionOf, explainSqlFailure } from '../../../../src/tasks/sql/language/conditions.ts'
import { language } from '../../../../src/tasks/sql/language/index.ts'
import { codeOf, placeholdersOf, statementName } from '../../../../src/tasks/sql/language/statement-text.ts'
import { tries } from '../../../fuzz/runs.ts'
import { problemsOf } from '../../../protocols/support/steps.ts'

const STEP = { url: 'postgres://db/shop', user: 'shop', query: 'SELECT 1' }
const MYSQL = 'mysql://db/shop'
const BASIC = { basic: { username: 'shop', password: 'env:PASSWORD' } }
const problems = (more: object) => problemsOf([{ sql: { ...STEP, ...more } }], { variables: { id: '1' } })
const inTransaction = (...transaction: readonly unknown[]) => ({ query: undefined, transaction })

describe('the language of sql', () => {
  const mistakes: readonly (readonly [more: object, expected: RegExp])[] = [
    [{ url: 'jdbc:postgresql://db/shop?password=hunter2' }, /sql\.url: .*JDBC; leave out `jdbc:`/],
    [{ url: 'postgres://shop:hunter2@db/shop' }, /sql\.url: .*password in it.*auth: { basic/],
    [{ url: 'postgres://db/shop?password=hunter2' }, /password in it/],
    [{ url: 'postgres://db/shop?password={{node}}' }, /cannot stand in the URL; write `auth/],
    [{ url: 'postgres://shop@db/shop' }, /user name in it.*`user: NAME`/],
    [{ url: 'host=db password=hunter2' }, /this is no URL/],
    [{ url: 'shop:hunter2@tcp(db:3306)/shop' }, /this is no URL/],
    [{ url: 'postgresql+psycopg2://db/shop' }, /names a driver/],
    [{ url: 'postgres://a:5432,b:5432/shop' }, /several hosts/],
    [{ url: 'db:6380,password=hunter2,ssl=True' }, /password in it/],
    [{ url: 'mysql -h db -phunter2' }, /sql\.url: this is no URL/],
    [{ url: 'postgres://db/shop\n' }, /a line break at one of its ends/],
    [{ url: 'postgres://db:6432\\shop' }, /is not a URL/],
    [{ url: 'postgres://db/shop&sslmode=require' }, /a setting stands in the name of the database/],
    [{ url: 'postgres://db/shop?ssl=false&sslmode=require' }, /TLS both on and off/],
    [{ url: 'mysql://db/shop?sslaccept=strict' }, /cannot stand in the URL; write sslmode/],
    [{ query: '-- all orders SELECT * FROM orders\n' }, /all of it is a comment; .*`query: \|`/],
    [{ query: 'DELETE FROM orders -- the old ones WHERE id < 9\n' }, /seems to be in a comment/],
    [{ url: 'postgres:///shop' }, /no host.*socket/],
    [{ url: 'sqlserver://db/shop' }, /does not begin with postgres:/],
    [{ url: 'postgres://db/shop{{id}}' }, /connections outlast iterations/],
    [{ url: 'postgres://db/shop?sslmode=prefer' }, /does not say whether TLS is spoken/],
    [{ url: 'postgres://db/shop?sslrootcert=ca.pem' }, /tls: { ca/],
    [{ url: 'postgres://db/shop?connect_timeout=3' }, /has no effect/],
    [{ url: 'postgres://db/shop?sslmode=disable', tls: { insecure: true } }, /switches TLS off/],
    [{ url: 'postgres://db/shop?channel_binding=require' }, /needs TLS/],
    [{ user: undefined }, /no user is named/],
    [{ auth: BASIC }, /named twice/],
    [{ auth: { bearer: 'env:TOKEN' } }, /gives `bearer`/],
    [{ url: MYSQL, auth: { kerberos: {} } }, /PostgreSQL only/],
    [{ query: "SELECT '{{id}}'" }, /sql\.query: {{id}} stands in the text.*write \$1 .*`parameters: \["{{id}}"\]`/],
    [{ url: MYSQL, ...inTransaction('SELECT {{random(1,5)}}') }, /transaction\[0\]: .*write \? in its place/],
    [{ query: 'SELECT ?', parameters: [1] }, /takes 0 parameters.*marks them \$1/],
    [{ url: MYSQL, query: "SELECT ?, '?'" }, /takes 1 parameter, and `parameters` has 0/],
    [{ query: 'SELECT 1; SELECT 2' }, /several statements/],
    [inTransaction('/* go */ begin', 'SELECT 1'), /transaction\[0\]: a statement cannot begin or end/],
    [{ query: 'SELECT $1', parameters: [{ a: 1 }] }, /parameters\[0\]: a map is no parameter/],
    [{ query: 'SELECT $1', parameters: [{ hex: 'abc' }] }, /this is no hex/],
    [inTransaction({ query: 'SELECT $1', parameters: ['{{nobody}}'] }), /transaction\[0\]\.parameters\[0\]: .*nobody/],
    [inTransaction({ query: 'SELECT 1', args: [] }), /transaction\[0\].*parameters/],
    [{ query: undefined }, /there is no statement/],
    [{ query: undefined, statement: 'SELECT 1' }, /statement.*query/],
    [{ transaction: ['SELECT 1'] }, /not both/],
    [{ isolation: 'serializable' }, /is of a transaction/],
    [{ poolSize: 3 }, /poolSize.*pool/],
  ]
  for (const [more, expected] of mistakes) {
    it(`tells of ${JSON.stringify(more)}, once`, () => {
      const found = problems(more)
      assert.equal(found.length, 1, found.join('\n'))
      assert.match(found[0]!, expected)
      assert.doesNotMatch(found[0]!, /hunter2/)
    })
  }

  it('takes what only looks like a mistake', () => {
    const queries = [
      `SELECT '{{1,2}}'::int[], '{{1}}'::int[], '{{a,b},{c,d}}'::text[], '{{"a"}}'::text[], '\\{{a}}'::text[];`,
      `SELECT '{"a":{"b":1}}'::jsonb ? 'a', 'it''s; $1', E'\\'; $2', a$1 -- ; $3`,
      'DO $body$ BEGIN PERFORM $1; COMMIT; END $body$',
      'CREATE FUNCTION f(int) RETURNS int BEGIN ATOMIC SELECT $1; END',
      'SELECT /* a /* b */ ; $1 */ 1',
      'ROLLBACK TO SAVEPOINT a',
    ]
    for (const query of queries) assert.deepEqual(problems({ query }), [], query)
    for (const query of ["SELECT 'a\\'?', `?` # ?", 'BEGIN NOT ATOMIC SELECT 1; END']) {
      assert.deepEqual(problems({ url: MYSQL, query }), [], query)
    }
    assert.deepEqual(problems({ url: 'postgresql://[::1]:5433/{{node}}?user=shop', user: undefined }), [])
  })

  it('counts no placeholder in a text, whatever that has', () => {
    const texts = fc.string({ unit: fc.constantFrom(...`'"\\$1?;-/*#\n a`) })
    fc.assert(
      fc.property(texts, (text) => {
        const quoted = text.replaceAll("'", "''")
        assert.equal(placeholdersOf(codeOf(`SELECT '${quoted}', $2, $1`, 'postgres'), 'postgres'), 2)
        assert.equal(placeholdersOf(codeOf(`SELECT ?, '${quoted.replaceAll('\\', '\\\\')}', ?`, 'mysql'), 'mysql'), 2)
      }),
      tries(500),
    )
  })

  it('follows no socket but its own, and has reports tell of certificates that are not checked', () => {
    const connections = [{ shaped: { socket: '/run/web.sock' }, path: [] }]
    const built = language.build(
      { ...STEP, url: `${MYSQL}?tls=skip-verify` },
      { path: [], target: undefined, auth: [], connections },
    )
    assert.deepEqual([language.targetsOf(built), language.isInsecure(built)], [['mysql://db:3306'], true])
  })

  it('names a step by its verb and table', () => {
    const names = [
      '-- a\nselect * from "orders" o',
      'INSERT INTO shop.a VALUES (1)',
      'DROP TABLE IF EXISTS b',
      'SELECT 1',
    ]
    assert.deepEqual(
      names.map((text) => statementName(text, 'postgres')),
      ['SELECT orders', 'INSERT shop.a', 'DROP b', 'SELECT'],
    )
  })

  it('goes by the number of MySQL before the SQLSTATE, and has words for every one', () => {
    const conditions = [conditionOf('40001', 1213), conditionOf('40001'), conditionOf('23514'), conditionOf('XX000')]
    assert.deepEqual(
      conditions.map(({ kind }) => kind),
      ['sql_deadlock', 'sql_serialization', 'sql_constraint', 'sql_error'],
    )
    for (const { name } of conditions) assert.ok(explainSqlFailure(`SQL_40001 ${name}: more`)?.hint)
    assert.equal(explainSqlFailure('ECONNREFUSED error'), undefined)
  })

  it('takes comments that end before the statement does, with any end of lines', () => {
    for (const query of ['-- a\rSELECT 1', '-- from here\r\nSELECT 1;\r\n', "SELECT '-- where' -- one"]) {
      assert.deepEqual(problems({ query }), [])
    }
  })
})
