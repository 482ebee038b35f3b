import assert from 'node:assert/strict'
import fc from 'fast-check'
import { parse } from 'yaml'
import { VajraError } from '../../../src/base/errors.ts'
import { importer } from '../../../src/reading/importing/artillery/artillery.ts'
import { foreignFile, type ImportOptions, importSuite } from '../../../src/reading/importing/import-suite.ts'
import { imported } from './support/imported.ts'

const TARGET = 'http://127.0.0.1:8080'
const GET = { get: { url: '/a' } }

function of(flow: readonly object[], config: object = {}, options: ImportOptions = {}) {
  const script = {
    config: { target: TARGET, phases: [{ duration: 10, arrivalRate: 5 }], ...config },
    scenarios: [{ flow }],
  }
  const result = imported('shop.json', script, options)
  return { ...result, load: result.suite.scenarios[0].load, steps: result.suite.scenarios[0].steps }
}

const SHOP = `
config:
  target: http://127.0.0.1:8080/api
  phases: [{ duration: 1m, arrivalRate: 1, rampTo: 5 }]
  processor: ./code.js
  tls: { rejectUnauthorized: false }
  plugins: { expect: {} }
  variables: { size: [1, 2], shop: { id: 7 }, people: [{ name: ann }, { name: bo }] }
  ensure: { p95: 200, conditions: [{ expression: http.request_rate > 2 and vusers.failed == 0 }] }
before:
  flow: [{ post: { url: /login, form: { password: hunter22 }, capture: { json: $.session, as: session } } }]
scenarios:
  - name: buy
    weight: 3
    flow:
      - post:
          url: /shops/{{ shop.id }}
          headers: { Authorization: "Bearer {{ session.token }}" }
          json: { size: "{{ size }}", by: "{{ people.name }}", id: "{{ $uuid }}" }
          expect: [{ statusCode: 201 }]
      - think: 2
      - loop: [{ get: { url: "/items/{{ $loopElement }}" } }]
        over: [a, b]
  - flow: [{ function: prepare }, { get: { url: "/{{ page }}", probability: 50 } }]
after:
  flow: [{ delete: { url: "/sessions/{{ session.token }}" } }]
`

describe("Artillery's scripts", () => {
  it('become a mix, with setup, teardown, variables and thresholds', () => {
    const { suite, text, leftOut, files } = imported('shop.yml', SHOP)
    const [buy, other] = suite.scenarios[0].mix
    assert.deepEqual([buy.weight, buy.name, other.weight], [3, 'buy', 1])
    const [order, ...items] = buy.steps
    assert.equal(order.http.url, '/api/shops/7')
    assert.deepEqual(order.http.json, { size: '{{json:size}}', by: '{{people.name}}', id: '{{userUuid}}' })
    assert.equal(order.http.headers.authorization, 'Bearer {{setup.session_token}}')
    assert.deepEqual([order.think, order.expect, order.continueOnError], ['2s', { status: 201 }, true])
    assert.deepEqual(
      items.map((step: typeof order) => step.http.url),
      ['/api/items/a', '/api/items/b'],
    )
    assert.equal(suite.setup[0].extract.session_token, 'json:$.session.token')
    assert.equal(suite.teardown[0].http.url, '/api/sessions/{{setup.session_token}}')
    assert.deepEqual([other.steps[0].http.url, other.steps[0].when], ['/api/{{env.PAGE}}', '{{random(0,100)}} < 50'])
    assert.deepEqual(suite.thresholds, {
      service: ['p(95)<200ms'],
      requests: ['rate>2/s'],
      iterations_failed: ['count==0'],
      checks_failed: ['count==0'],
    })
    assert.deepEqual(
      [suite.tls, suite.env, [...files.keys()]],
      [{ insecure: true }, ['PASSWORD', 'PAGE'], ['people-rows.json']],
    )
    assert.deepEqual(
      leftOut.map(({ place }) => place),
      ['config.processor', 'scenarios[1].flow[0]'],
    )
    assert.doesNotMatch(text, /hunter22/)
  })

  it('have each kind of phase as stages', () => {
    const phases = [
      { duration: 10, arrivalRate: 1, rampTo: 5 },
      { duration: '2m', arrivalRate: 5, maxVusers: 50 },
      { pause: 3 },
      { duration: 60, arrivalCount: 20 },
    ]
    const { startRate, stages, maxInFlight } = of([GET], { phases }).load
    assert.deepEqual([startRate, maxInFlight], ['1/s', 50])
    const told = stages.map(Object.values).join(' ')
    assert.equal(told, '10s,5/s 2m,5/s 0s,0/s 3s,0/s 0s,20/1m 1m,20/1m')
  })

  it('give no scenario the arrivals of one that is left out', () => {
    const config = { target: TARGET, phases: [{ duration: 10, arrivalRate: 10 }] }
    const { suite } = imported('a.json', {
      config,
      scenarios: [{ flow: [GET] }, { engine: 'socketio', weight: 3, flow: [] }],
    })
    assert.equal(suite.scenarios[0].load.rate, '2.5/s')
  })

  it('take an environment, and guess none of several', () => {
    const environments = {
      near: { target: 'http://127.0.0.1:1', phases: [{ arrivalRate: 2 }] },
      far: { target: 'http://127.0.0.1:2' },
    }
    const { suite, load } = of([GET], { target: undefined, environments }, { environment: 'near' })
    assert.deepEqual([suite.target, load], ['http://127.0.0.1:1', { rate: '2/s', duration: '10s' }])
    assert.throws(() => of([GET], { target: undefined, environments }), { code: 'SUITE_INVALID', hint: /near, far/ })
  })

  it('read payloads by position, and numbers as numbers', () => {
    const payload = { path: 'users.csv', fields: ['who', 'age'], skipHeader: true, order: 'sequence' }
    const beside = (path: string) => foreignFile(path, 'Name,Years\n"Lee, Ann",31\n')
    const { steps } = of([{ post: { url: '/', json: { a: '{{ who }}', b: '{{ age }}' } } }], { payload }, { beside })
    assert.deepEqual(steps[0].http.json, { a: '{{users.Name}}', b: '{{json:users.Years}}' })
  })

  it('have captures, checks and conditions', () => {
    const capture = [
      { json: '$.items[*].id', as: 'user' },
      { regexp: 'v\\d+', as: 'version', strict: false },
      { header: 'location', as: 'next' },
      { selector: 'a', attr: 'href', as: 'link' },
    ]
    const expect = [
      { notStatusCode: 404 },
      { hasProperty: 'items.0' },
      { equals: ['/b', '{{ next }}'] },
      { jmespath: 'a' },
    ]
    const { steps, leftOut } = of([
      { get: { url: '/a', capture, expect, match: { json: '$.ok', value: true } } },
      { get: { url: '{{ next }}', qs: { q: 'a b', v: '{{ version }}' }, ifTrue: 'user > 3 and version' } },
      { get: { url: '/c', ifTrue: 'user + 1 > 3' } },
    ])
    assert.deepEqual(steps[0].extract, {
      user2: { from: 'json:$.items[*].id', random: true },
      version: { from: 'regex:(v\\d+)', default: '' },
      next: 'header:location',
      link: 'css:a @href',
    })
    assert.deepEqual(steps[0].expect, [
      { json: { '$.ok': true } },
      { status: ['100-403', '405-599'] },
      { json: { '$.items[0]': { exists: true } } },
      { headers: { location: '/b' } },
    ])
    assert.deepEqual([steps[1].when, steps[1].steps[0].when], ['{{version}}', '{{user2}} > 3'])
    assert.equal(steps[1].steps[0].http.url, '{{next}}?q=a%20b&v={{version}}')
    assert.equal(leftOut.length, 2)
  })

  it('repeat loops, and take one without an end once', () => {
    const { steps, changed } = of([{ loop: [GET, { think: 1, jitter: '10%' }], count: 3 }, { loop: [GET] }])
    assert.deepEqual([steps[0].repeat, steps[0].steps[0].think], [3, { uniform: ['900ms', '1100ms'] }])
    assert.deepEqual([steps[1].repeat, changed], [1, 1])
  })

  it('keep secrets of variables, auth and cookies out of the suite', () => {
    const request = { url: '/', headers: { authorization: 'Bearer {{ token }}' }, cookie: { id: 'hush-3' } }
    const { text, steps } = of([{ get: request }, { get: { url: '/', auth: { user: 'ann', pass: 'hush-2' } } }], {
      variables: { token: 'hush-1' },
    })
    assert.equal(steps[0].http.headers.authorization, 'Bearer env:TOKEN')
    assert.doesNotMatch(text, /hush/)
  })

  it('send to WebSockets', () => {
    const flow = [{ send: { payload: { a: 1 }, match: { json: '$.a', value: 1 } } }, { send: 'bye' }, { think: 1 }]
    assert.deepEqual(of(flow, { target: 'ws://127.0.0.1:8080/live' }).steps.slice(1), [
      { websocket: { send: { a: 1 }, receive: true }, expect: { json: { '$.a': 1 } } },
      { websocket: { send: 'bye' }, think: '1s' },
      { websocket: 'close' },
    ])
  })

  it('need no target where URLs are whole, and send no body with a GET', () => {
    const { suite, steps, changed } = of([{ get: { url: `${TARGET}/a`, json: { a: 1 } } }], { target: undefined })
    assert.deepEqual([suite.target, suite.env, steps[0].http.json, changed], [TARGET, undefined, undefined, 1])
  })

  it('send lists and ask for compression as Artillery does', () => {
    const get = { url: '/', headers: { 'x-a': ['1', '2'] }, qs: { id: '{{ ids }}' } }
    const { steps } = of([[{ get }], { get: { url: '/', gzip: false } }], { variables: { ids: [[1, 2]] } })
    assert.deepEqual([steps[0].http.url, steps[1].http.headers], ['/?id=1&id=2', undefined])
    assert.deepEqual(steps[0].http.headers, { 'x-a': '1, 2', 'accept-encoding': 'gzip, deflate, br' })
  })

  it('take no loop that had no round', () => {
    const loops = [{ over: 'ids' }, { count: '5-5' }, { over: [] }].map((how) => ({ loop: [GET], ...how }))
    const { steps, leftOut } = of([...loops, GET], { variables: { ids: [1, 2] } })
    assert.deepEqual([steps.length, leftOut.length], [1, 3])
  })

  it('lay a further config over that of the script, and expect 200 where the plugin does', () => {
    const config = { phases: [{ arrivalRate: 1 }], plugins: { expect: { expectDefault200: true } } }
    const others = [foreignFile('config.json', JSON.stringify({ config }))]
    const { load, steps } = of([GET, { get: { url: '/', expect: { statusCode: 201 } } }], {}, { others })
    assert.deepEqual([load.rate, steps[0].expect, steps[1].expect], ['1/s', { status: 200 }, { status: 201 }])
  })

  it('send a default header once its value is captured, and a captured body as JSON', () => {
    const capture = [
      { json: '$.token', as: 'token' },
      { json: '$.cart', as: 'cart' },
    ]
    const flow = [{ get: { url: '/', capture } }, { put: { url: '/', json: '{{ cart }}' } }]
    const [first, second] = of(flow, { defaults: { headers: { authorization: 'Bearer {{ token }}' } } }).steps
    assert.equal(first.http.headers.authorization, undefined)
    assert.deepEqual([second.http.headers.authorization, second.http.json], ['Bearer {{token}}', '{{json:cartJson}}'])
  })

  it('lose no field to a key with a template', () => {
    const { steps } = of([{ put: { url: '/', json: { a: 1, '{{ a }}': 2 } } }])
    assert.deepEqual(Object.values(steps[0].http.json), [1, 2])
  })

  it('are not taken for suites', () => {
    assert.equal(importer.recognises(foreignFile('', 'target: http://a\nscenarios: [{ name: a, http: / }]')), false)
  })

  it('are refused in words where aliases lead in a circle', () => {
    const circle = foreignFile('', 'scenarios: [{ flow: &flow [{ loop: *flow, count: 2 }] }]')
    assert.throws(() => importSuite(circle, { format: 'artillery' }), VajraError)
  })

  it('end in nothing but a suite or a refusal, however damaged', () => {
    const script = JSON.stringify(parse(SHOP))
    const damaged = fc.property(fc.nat(110), fc.jsonValue({ maxDepth: 2 }), (place, value) => {
      let at = 0
      const text = JSON.stringify(JSON.parse(script, (_, one) => (at++ === place ? value : one)))
      try {
        importSuite(foreignFile('a.json', text), { format: 'artillery' })
      } catch (thrown) {
        if (!(thrown instanceof VajraError)) throw thrown
      }
    })
    fc.assert(damaged, { seed: 18, numRuns: Number(process.env.RUNS ?? 25) })
  })

  it('tells an order of rows that it does not know', () => {
    const config = { target: 'http://shop.test', payload: { path: 'a.csv', fields: ['a'], order: 'Sequence' } }
    const { text } = imported('a.yml', { config, scenarios: [{ flow: [{ get: { url: '/' } }] }] })
    assert.match(text, /order is neither/)
  })
})
