import assert from 'node:assert/strict'
import { targetsOf } from '../../../../src/node/firing/allow-target.ts'
import { parseSuite } from '../../../../src/reading/suites/parse.ts'
import { problemsOf } from '../../../protocols/support/steps.ts'

const target = 'https://shop.example'
const problems = (...all: readonly unknown[]) =>
  problemsOf(
    all.map((websocket) => ({ websocket })),
    { target },
  ).join('\n')

describe('websocket in suites', () => {
  it('names its steps, and has a target only where a step has an address', () => {
    const all = [
      '/live?x=1',
      { send: 'a', receive: true },
      'close',
      { connect: 'ws://other:81/', connection: 'b' },
      { connection: 'b', wait: '1m' },
    ]
    const scenarios = [
      { name: 'one', load: { users: 1, duration: '1s' }, steps: all.map((websocket) => ({ websocket })) },
    ]
    const parsed = parseSuite({ text: JSON.stringify({ name: 'x', target, scenarios }), format: 'json' })
    assert.ok(parsed.ok, JSON.stringify(parsed))
    const { steps } = parsed.suite.scenarios[0]!
    assert.deepEqual(
      steps.map(({ name }) => name),
      ['WS connect /live', 'WS send', 'WS close', 'WS connect /', 'WS wait b'],
    )
    assert.deepEqual(targetsOf(parsed.suite), ['wss://shop.example', 'ws://other:81'])
    assert.equal(steps[4]!.task.parameters.timeoutMs, 90_000)
  })

  const mistakes: readonly (readonly [readonly unknown[], RegExp])[] = [
    [['https://shop.example/live'], /^\[0\]\.websocket: .* does not begin with ws:\/\/ or wss:\/\//],
    [[{ connect: 'ws://a:b@shop.example/' }], /^\[0\]\.websocket\.connect: the URL has a user name/],
    [[{ url: '/live' }], /url: nothing is sent to this URL; write `connect`/],
    [[{ url: '/live', send: 'a', close: true }], /close: the connection of `url` is kept/],
    [[{ send: 'a' }], /no step opens a connection without a name; open it in an earlier step/],
    [
      [
        { connect: '/', connection: 'a' },
        { connection: 'b', ping: true },
      ],
      /connection: no step opens the connection "b"; .*connection: a/,
    ],
    [['/', {}], /the step does nothing/],
    [['/', { send: 'a', headers: { a: 'b' } }], /headers: this step opens no connection/],
    [[{ connect: '/', headers: { authorization: 'Bearer abc' } }], /a literal credential is not allowed/],
    [[{ connect: '/', headers: { 'Sec-WebSocket-Protocol': 'a' } }], /write `protocols: \[NAME\]`/],
    [[{ connect: '/', protocols: ['a b'] }], /is not the name of a subprotocol/],
    [[{ connect: '/', subprotocols: ['a'] }], /did you mean `protocols`/],
    [['/', { send: 'a', expect: {} }], /belongs one level out/],
    [['/', { send: { json: {} } }], /with the key `json` in it/],
    [['/', { send: { id: '{{nobody}}' } }], /send\.id: .*nobody/],
    [['/', { binary: { hex: 'abc' } }], /"abc" is not hex/],
    [['/', { binary: {} }], /it takes one of/],
    [['/', { receive: { json: { id: 1 } } }], /is not a JSONPath/],
    [['/', { receive: { json: { '$.id': '{{nobody}}' } } }], /receive: .*nobody/],
    [['/', { send: '{{uuid}}', receive: '{{uuid}}' }], /is drawn anew wherever it stands/],
    [['/', { close: 1006 }], /1006 is no code that may be sent/],
    [['/', { close: { reason: 'ü'.repeat(62) } }], /longer than 123 bytes/],
  ]
  for (const [steps, expected] of mistakes) {
    it(`tells what is wrong with ${JSON.stringify(steps).slice(0, 80)}`, () => {
      assert.match(problems(...steps), expected)
      assert.doesNotMatch(problems(...steps), /\n/)
    })
  }
})
