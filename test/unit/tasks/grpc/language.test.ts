import assert from 'node:assert/strict'
import { parseSuite } from '../../../../src/reading/suites/parse.ts'
import { problemsOf } from '../../../protocols/support/steps.ts'

const url = 'grpc://127.0.0.1:1'
const method = 'shop.Shop/Get'

function stepOf(keys: object, beside: object = {}) {
  const scenarios = [{ name: 'one', load: { users: 1, duration: '1s' }, grpc: { url, method, ...keys }, ...beside }]
  const parsed = parseSuite({ text: JSON.stringify({ name: 'suite', scenarios }), format: 'json' })
  assert.ok(parsed.ok, JSON.stringify(parsed))
  return { ...parsed.suite.scenarios[0]!.steps[0]!, attachments: parsed.suite.attachments }
}

describe('grpc in suites', () => {
  for (const [keys, told] of [
    [{ url: undefined }, /^\[0\].grpc: there is no server to call/],
    [{ url: 'localhost:50051' }, /url: .* does not begin with grpc:\/\/ or grpcs:\/\//],
    [{ url: `${url}/{{uuid}}` }, /url: /],
    [{ method: 'Get' }, /method: "Get" is not the name of a method/],
    [{ proto: 'shop.proto' }, /proto: .*write \{ file: shop.proto \}/],
    [{ proto: ['shop.proto'] }, /proto.*\{ file: shop.proto \}/],
    [{ data: {} }, /data.*`message`/],
    [{ message: {}, messages: [] }, /both given/],
    [{ message: { id: '{{nobody}}' } }, /message.id: .*nobody/],
    [{ importPaths: ['a'] }, /no files to look among/],
    [{ stop: {} }, /nothing says when to stop/],
    [{ deadline: '2s', timeout: '1s' }, /timeout: 1s is over before `deadline` is/],
    [{ maxMessageSize: 100 }, /has no unit/],
    [{ metadata: { 'grpc-timeout': '1S' } }, /write `deadline`/],
    [{ metadata: { 'a b': 'c' } }, /not a name of metadata/],
    [{ metadata: { a: 'c', A: 'd' } }, /given twice/],
    [{ metadata: { a: 'ü' } }, /characters that metadata cannot carry/],
    [{ metadata: { 'a-bin': 'not base64' } }, /is not base64/],
    [{ metadata: { authorization: 'Bearer hush' } }, /^(?!.*hush).*a literal credential is not allowed/],
    [{ metadata: { 'api-key-bin': 'hush' } }, /a literal credential is not allowed/],
    [
      { metadata: { authorization: 'env:A' }, auth: { bearer: 'env:B' } },
      /grpc.metadata.authorization: .* given here and by/,
    ],
    [{ auth: { apiKey: { query: 'key', value: 'env:KEY' } } }, /no query to carry the key/],
  ] as const) {
    it(`refuses ${JSON.stringify(keys)}`, () => {
      assert.match(problemsOf([{ grpc: { url, method, ...keys } }]).join('\n'), told)
    })
  }

  it('takes the name of a method as other tools write it', () => {
    for (const written of ['a.b.Shop/Get', '/a.b.Shop/Get', 'a.b.Shop.Get']) {
      assert.partialDeepStrictEqual(stepOf({ method: written }).task.parameters, { service: 'a.b.Shop', method: 'Get' })
    }
  })

  it('has its files travel, and gives a call the time that it is meant to take', () => {
    const { attachments = [], task } = stepOf({
      proto: [{ file: 'a.proto' }, { file: 'b.proto' }],
      stop: { after: '1m' },
    })
    assert.deepEqual(
      attachments.map(({ file }) => file),
      ['a.proto', 'b.proto'],
    )
    assert.equal(task.parameters.timeoutMs, 90_000)
  })

  it('expects, awaits and retries codes by name and number', () => {
    const { expect, retry } = stepOf({}, { expect: { status: ['OK', 'NotFound', 6] }, retry: { on: 'UNAVAILABLE' } })
    assert.deepEqual(expect[0]!.test, {
      kind: 'within',
      ranges: [
        [0, 0],
        [5, 5],
        [6, 6],
      ],
    })
    assert.deepEqual(retry?.statuses, [[14, 14]])
  })

  it('keeps codes and the statuses of HTTP apart', () => {
    const grpc = { url, method }
    const http = 'http://127.0.0.1:1/'
    for (const [step, told] of [
      [{ http, expect: { status: 5 } }, /^\[0\].expect.status: 5 is not a status of `http`; write 200/],
      [{ http, until: { status: 'OK' } }, /until.status: "OK" is not a status of `http`/],
      [{ http, retry: { on: ['timeout', 14] } }, /retry.on: 14 is not a status of `http`/],
      [{ grpc, expect: [{ status: 200 }] }, /expect\[0\].status: 200 is not a status of `grpc`; write a code/],
      [{ grpc, expect: { status: 17 } }, /17 is not a status/],
      [{ grpc, expect: { status: 'NOT_FUOND' } }, /did you mean NOT_FOUND\?/],
    ] as const) {
      assert.match(problemsOf([step]).join('\n'), told)
    }
  })
})
