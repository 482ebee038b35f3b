import assert from 'node:assert/strict'
import fc from 'fast-check'
import { VajraError } from '../../../src/base/errors.ts'
import { foreignFile, importSuite } from '../../../src/reading/importing/import-suite.ts'
import { programOf } from '../../../src/reading/importing/k6/code/syntax.ts'
import { imported } from './support/imported.ts'

const HEAD = "import http from 'k6/http'\nimport { check, group, sleep } from 'k6'\n"
const GET = "export default function () { http.get('http://shop.test/') }"
const of = (code: string, own: Record<string, string> = {}) =>
  imported('test.js', HEAD + code, { beside: (path) => (path in own ? foreignFile(path, own[path]!) : undefined) })
const withOptions = (options: object) => of(`export const options = ${JSON.stringify(options)}\n${GET}`)
const loadOf = (scenario: object) => withOptions({ scenarios: { one: scenario } }).suite.scenarios[0].load

function rewritten(code: string, own?: Record<string, string>): string {
  const { files } = of(code, own)
  for (const [name, text] of files) programOf(name, String(text))
  return [...files].flatMap(([name, text]) => (/vajra|api/.test(name) ? [] : [text])).join('\n')
}

const SHOP = `
const BASE = __ENV.BASE || 'http://shop.test'
const asJson = (more) => ({ headers: { 'Content-Type': 'application/json', ...more } })
export const options = {
  vus: 5, duration: '1m', insecureSkipTLSVerify: true, maxRedirects: 0,
  thresholds: {
    'http_req_duration{name:log in}': ['p(95) < 500'],
    'group_duration{group:::buy}': [{ threshold: 'avg<900', abortOnFail: true }],
    http_req_waiting: ['avg<1'],
  },
}
export default function () {
  const login = http.post(BASE + '/login', { user: 'ada', password: 'hunter22' }, { tags: { name: 'log in' } })
  check(login, { in: (r) => r.status === 200 && r.json('ok') === true, quick: (r) => r.timings.duration < 300 })
  sleep(Math.random() * 2 + 1)
  group('buy', () => {
    const { cart, token } = login.json()
    const count = Math.floor(Math.random() * 5) + 1
    const body = JSON.stringify({ cart: 'c' + cart.id, count, note: '{{as it is}}' })
    http.put(\`\${BASE}/carts/\${cart.id}\`, body, asJson({ Authorization: \`Bearer \${token}\` }))
  })
  sleep(1)
}`

describe('importing tests of k6', () => {
  it('makes steps of a plain function', () => {
    const { suite, files, text, leftOut } = of(SHOP)
    const [{ load, steps, cookies }] = suite.scenarios
    assert.equal(files.size, 0)
    assert.deepEqual([load, cookies], [{ users: 5, duration: '1m', thinkTime: '1s' }, 'iteration'])
    assert.deepEqual(suite.tls, { insecure: true })
    assert.deepEqual(suite.env, ['BASE=http://shop.test', 'PASSWORD'])
    assert.deepEqual(suite.variables, { number: '{{random(1,5)}}' })
    assert.deepEqual(steps[0].extract, { id: 'json:$.cart.id', token: 'json:$.token' })
    assert.deepEqual(steps[0].think, { uniform: ['1s', '3s'] })
    assert.deepEqual(steps[0].expect, [
      { name: 'in', status: 200, json: { '$.ok': { equals: true } } },
      { name: 'quick', duration: '<300ms' },
    ])
    const { url, json, headers } = steps[1].steps[0].http
    assert.match(url, /\/carts\/\{\{raw:id}}$/)
    assert.deepEqual(json, { cart: 'c{{id}}', count: '{{json:number}}', note: '\\{{as it is}}' })
    assert.deepEqual(headers, { authorization: 'Bearer {{token}}' })
    assert.deepEqual(suite.thresholds, {
      'http_req_duration{step:log in}': ['p(95)<500ms'],
      'group_duration{group:buy}': [{ threshold: 'avg<900ms', abortOnFail: true }],
    })
    assert.deepEqual(
      leftOut.map(({ place }) => place),
      ['options.thresholds.http_req_waiting'],
    )
    assert.doesNotMatch(text, /hunter22/)
  })

  it('hands what setup extracts on, and takes a batch in turn', () => {
    const { suite, comments } = of(`
      export const setup = () => ({ id: http.post('http://shop.test/shops').json('id') })
      export default ({ id }) => { http.batch(['http://shop.test/a', ['GET', 'http://shop.test/' + id]]) }
      export function teardown(data) { http.del('http://shop.test/shops/' + data.id) }`)
    assert.deepEqual(suite.setup[0].extract, { id: 'json:$.id' })
    assert.equal(suite.scenarios[0].steps[1].http.url, '/{{raw:setup.id}}')
    assert.equal(suite.teardown[0].http.url, '/shops/{{raw:setup.id}}')
    assert.match(comments.join(), /side by side/)
  })

  it('asks for the variables that its code cannot do without', () => {
    const asked = (code: string) => of(`export default function () { while (true) { ${code} } }`).suite.env
    const required = ['http.get(__ENV.X)', 'sleep(parseInt(__ENV.X) * 2)', 'if (http.get(__ENV.X)) {}']
    for (const code of [...required, 'const get = (url) => http.get(url); if (get(__ENV.X)) {}'])
      assert.deepEqual(asked(code), ['X'], code)
    const optional = ['parseInt(__ENV.X) || 5', 'Number(__ENV.X ?? 3)', '__ENV.X?.trim()', 'Number(__ENV.X) === 1']
    const later = ['const n = Number(__ENV.X); if (n > 0) {}', 'const or = (a, b) => a || b; or(__ENV.X, 1)']
    for (const code of [...optional, ...later]) assert.equal(asked(code), undefined, code)
  })

  it('takes addresses and credentials of the environment', () => {
    for (const url of ['__ENV.URL', "__ENV.URL + '/a'", "'https://' + __ENV.HOST + '/a'"]) {
      const { text } = of(
        `export default () => { http.get(${url}, { headers: { Authorization: 'Bearer ' + __ENV.KEY } }) }`,
      )
      assert.match(text, /KEY/)
    }
  })

  it('gives each executor its load', () => {
    const stages = [{ duration: '10s', target: 6 }]
    const cases: [object, object][] = [
      [
        { executor: 'shared-iterations', vus: 2, iterations: 9 },
        { users: 2, iterations: 9 },
      ],
      [
        { executor: 'per-vu-iterations', vus: 2, maxDuration: '5s' },
        { users: 2, iterationsPerUser: 1, duration: '5s' },
      ],
      [
        { executor: 'constant-vus', duration: 1500 },
        { users: 1, duration: '1.5s' },
      ],
      [
        { executor: 'externally-controlled', vus: 2, maxVUs: 9, duration: '5s' },
        { users: 2, duration: '5s' },
      ],
      [
        { executor: 'ramping-vus', stages },
        { startUsers: 1, stages: [{ duration: '10s', users: 6 }] },
      ],
      [
        { executor: 'constant-arrival-rate', rate: 30, timeUnit: '1m', duration: '1m', preAllocatedVUs: 4 },
        { rate: '30/m', duration: '1m', maxInFlight: 4 },
      ],
      [
        { executor: 'ramping-arrival-rate', stages, maxVUs: 7 },
        { startRate: '0/s', stages: [{ duration: '10s', rate: '6/s' }], maxInFlight: 7 },
      ],
    ]
    for (const [scenario, load] of cases) assert.deepEqual(loadOf(scenario), load)
  })

  it('computes a load with the defaults of variables, and says so', () => {
    const { suite, comments } = of(
      `const users = parseInt(__ENV.USERS, 10) || 10\nexport const options = { vus: users + 5, duration: '1s' }\n${GET}`,
    )
    assert.deepEqual(suite.scenarios[0].load, { users: 15, duration: '1s' })
    assert.match(comments.join(), /defaults of USERS/)
  })

  it('begins no scenario earlier beside others', () => {
    const users = (startTime: string) => ({ executor: 'constant-vus', vus: 2, duration: '10s', startTime })
    const { mode, scenarios } = withOptions({ scenarios: { b: users('15s'), a: users('0s') } }).suite
    assert.deepEqual([mode, scenarios[0].name, scenarios[0].delayAfter], ['sequential', 'a', '5s'])
    const late = { executor: 'shared-iterations', startTime: '1s' }
    const { suite, leftOut } = withOptions({ scenarios: { a: users('0s'), b: users('5s'), late } })
    assert.deepEqual(suite.scenarios[1].load.stages, [
      { duration: '5s', users: 0 },
      { duration: '0s', users: 2 },
      { duration: '10s', users: 2 },
    ])
    assert.deepEqual(
      leftOut.map(({ place }) => place),
      ['options.scenarios.late'],
    )
  })

  it('takes one iteration where the load is capped or cannot be known', () => {
    const options = "export const options = { vus: 50, duration: '1m'"
    for (const rest of [
      ', rps: 1 }',
      ", executionSegment: '0:1/2' }",
      ', stages: plan() }',
      ' }\nif (__ENV.CI) options.vus = 1',
    ]) {
      const { suite, leftOut } = of(`${options}${rest}\n${GET}`)
      assert.deepEqual(suite.scenarios[0].load, { users: 1, iterations: 1 })
      assert.equal(leftOut.length, 1)
    }
  })

  it('holds a rate to what the users of k6 could begin', () => {
    const rateOf = (preAllocatedVUs: number, end: string, more = '') => {
      const one = { executor: 'constant-arrival-rate', rate: 100, duration: '1m', preAllocatedVUs }
      const options = `export const options = { ${more} scenarios: ${JSON.stringify({ one })} }`
      return of(`${options}\n${GET.replace(' }', `; ${end} }`)}`).suite.scenarios[0].load.rate
    }
    assert.deepEqual([rateOf(10, 'sleep(2)'), rateOf(200, 'sleep(2)'), rateOf(10, '')], ['5/s', '100/s', '100/s'])
    assert.equal(rateOf(10, '', "minIterationDuration: '1s',"), '10/s')
  })

  it('leaves values to a script whose type no template knows', () => {
    const post = (body: string) =>
      of(`export default () => { const r = http.get('http://shop.test/'); http.post('http://shop.test/', ${body}) }`)
    const bodies = ['JSON.stringify([Number(__ENV.N)])', "'' + (Number(__ENV.N) + 1)"]
    for (const body of bodies) assert.ok(post(body).suite.scenarios[0].script, body)
    const [first, second] = post("JSON.stringify({ a: r.json('a') })").suite.scenarios[0].steps
    assert.deepEqual(
      [first.extract, second.http.json],
      [{ aJson: { from: 'json:$.a', asJson: true } }, { a: '{{json:aJson}}' }],
    )
    assert.deepEqual(post("{ a: r.json('a'), b: null }").suite.scenarios[0].steps[1].http.form, {
      a: '{{a}}',
      b: '<nil>',
    })
  })

  it('calls no setup that the options switch off', () => {
    const setup = "export function setup() { http.post('http://shop.test/') }"
    assert.equal(of(`export const options = { noSetup: true }\n${setup}\n${GET}`).suite.setup, undefined)
  })

  it('awaits through helpers, methods, lists and files of the author', () => {
    const code = rewritten(
      `import visit, { Shop as Store } from './lib/shop.js'
      const twice = (act) => { act(); act() }
      const plain = (n) => n + 1
      export default function () {
        for (const n of [1, 2]) visit(plain(n), { __VU })
        new Store().list().json().forEach((item) => sleep(item))
        twice(() => http.get('http://shop.test/').status)
      }`,
      {
        'lib/shop.js': `import { get } from 'k6/http'
        export class Shop { list() { return get('http://shop.test/') } }
        export default (n) => get('http://shop.test/' + n)`,
      },
    )
    for (const part of [
      'const twice = async (act) => { await act(); await act() }',
      'const plain = (n) => n + 1',
      'await visit(plain(n), { __VU: __VU() })',
      'await inTurn((await new Store().list()).json()).forEach(async (item) => await sleep(item))',
      "await twice(async () => (await http.get('http://shop.test/')).status)",
      'async list() { return await get(',
    ]) {
      assert.ok(code.includes(part), `${part}\n${code}`)
    }
  })

  it('tells by name what is not there, and that the suite fails at once', () => {
    const { leftOut, text } = of(`import ws from 'k6/ws'
      import { report } from 'https://reports.test/report.js'
      const rows = open('rows.csv')
      export default () => { ws.connect(rows) }
      export function handleSummary(data) { return report(data) }`)
    assert.deepEqual(
      leftOut.map((one) => one.text.split(' ')[0]),
      ['reports', 'k6/ws', 'https://reports.test/report.js', 'open()'],
    )
    assert.match(text, /FAILS AT ONCE as it is: open\(\)/)
    assert.doesNotMatch(text, /FAILS.*reports\.test/)
  })

  it('imports the files that a test opens, from where the code is that names them', () => {
    const { files, leftOut } = of(
      `import { SharedArray } from 'k6/data'\nimport { text } from './lib/rows.js'
      const rows = new SharedArray('rows', () => JSON.parse(text))
      export default () => { http.post(rows[0], open('logo.png', 'b')) }`,
      { 'lib/rows.js': "export const text = open('../data/rows.json')", 'data/rows.json': '[]' },
    )
    assert.deepEqual(leftOut, [])
    const code = [...files.values()].join()
    assert.match(code, /from "\.\/data\/rows.json" with \{ type: 'text' \}; export const text = __opened1/)
    assert.match(code, /from "\.\/logo.png" with \{ type: 'bytes' \}/)
  })

  it('says what to do with TypeScript', () => {
    assert.throws(
      () => imported('test.ts', `${HEAD}export default function (): void {}`),
      ({ problems }: VajraError) => problems[0]?.line === 3 && /esbuild/.test(problems[0].hint ?? ''),
    )
  })

  it('comes to an end with code that would not', () => {
    assert.equal(of('const f = (n) => [f(n), f(n)]\nconst all = f(1)\nexport default () => f(all)').files.size, 3)
  })

  it('throws nothing but its own errors at damaged files', () => {
    const place = fc.nat(SHOP.length)
    const word = fc.constantFrom('', 'null', '0', '[]', '{}', 'http', '__VU', '-', '.x', '()', '...', "''")
    const damage = (at: number, length: number, put: string) => {
      try {
        importSuite(foreignFile('test.js', HEAD + SHOP.slice(0, at) + put + SHOP.slice(at + length)))
      } catch (error) {
        if (!(error instanceof VajraError)) throw error
      }
    }
    fc.assert(fc.property(place, fc.nat(6), word, damage), { seed: 18, numRuns: 40 })
  })
})
