import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { STATUS_CODES } from '../../../src/suite/notation/status-codes.ts'
import { playExample } from '../support/mesh.ts'
import { needs, Servers } from '../support/servers.ts'
import { type Fired, Steps } from '../support/steps.ts'
import { FILES, type Lab, startLab } from './lab.ts'

const PROTO = [{ file: 'lab.proto' }, { file: 'note.proto' }]

const EVERYTHING = {
  ...{ smallNumber: -7, bigNumber: '-9223372036854775501', unsignedNumber: '18446744073709551615', signedNumber: '-1' },
  ...{ fixedNumber: 4_294_967_295, ratio: 0.1, exactRatio: '-Infinity', isSet: true, text: 'Grüße 🙂', octets: 'AP8=' },
  ...{ colour: 'GREEN', inner: { someName: 'a', children: [{ someName: 'b' }] }, numbers: ['1', '9007199254740993'] },
  ...{ colours: ['RED', 9], byName: { one: {} }, byNumber: { '-9007199254740993': true }, byFlag: { true: 'yes' } },
  ...{ digit: 0, maybe: 0, otherName: 'renamed', at: '2024-05-01T12:00:00.250Z', lasts: '-1.500s', line2B: 'x' },
  ...{ wrappedNumber: '0', wrappedFlag: false, wrappedRatio: 0.3, free: { a: [1, null, { b: 'c' }] }, anything: null },
  ...{ packed: { '@type': 'type.googleapis.com/lab.notes.Note', remark: 'packed' }, mask: 'someName,inner.children' },
}

describe('grpc, at grpc-go', function () {
  this.timeout(300_000)
  let servers: Servers | undefined
  let lab: Lab

  before(async function () {
    needs(this, 'go')
    servers = new Servers()
    lab = await startLab(servers)
  })
  after(() => servers?.close())

  async function call(method: string, keys: object = {}, values: Record<string, string> = {}): Promise<Fired> {
    const grpc = { url: lab.url, method: `lab.Lab/${method}`, proto: PROTO, ...keys }
    const variables = Object.fromEntries(Object.keys(values).map((name) => [name, 'unused']))
    const steps = await Steps.open([{ grpc }], { variables }, FILES)
    try {
      return await steps.fire(0, { values, user: 0 })
    } finally {
      await steps.close()
    }
  }

  const json = ({ body, kind, cause }: Fired) => JSON.parse(body ?? assert.fail(`${kind} ${cause}`))
  const header = ({ headers }: Fired, name: string) => headers[headers.indexOf(name) + 1]

  it('sends metadata and a deadline, and hands on headers and trailers', async () => {
    const metadata = { 'X-Plain': 'a {{word}}', 'x-some-bin': 'AP8=' }
    const fired = await call('Unary', { message: { text: 'hello' }, metadata, deadline: '90s' }, { word: 'b' })
    const { text, number, metadata: seen } = json(fired)
    assert.deepEqual([fired.kind, fired.status, text, number], [null, 0, 'hello', 0])
    assert.deepEqual([seen['x-plain'], seen['x-some-bin']], ['a b', '00ff'])
    assert.ok(seen.left > 30_000 && seen.left <= 90_000, seen.left)
    assert.deepEqual(
      ['x-header', 'x-trailer', 'x-trailer-bin'].map((name) => header(fired, name)),
      ['first', 'last', 'AP8'],
    )
    assert.ok(fired.bytesSent > 0 && fired.bytesReceived > 0 && fired.times !== null)
  })

  it('counts each status under a kind of its own, with its message and details', async () => {
    for (const [code, status] of [...STATUS_CODES.entries()].slice(1)) {
      const fired = await call('Unary', { message: { code, text: '100 % weg, schön' } })
      assert.deepEqual([fired.kind, fired.status], [`grpc_${status.toLowerCase()}`, code])
      const details = [{ '@type': 'type.googleapis.com/google.protobuf.Duration', value: '1s' }]
      assert.deepEqual(json(fired), { error: { code, status, message: '100 % weg, schön', details } })
    }
  })

  for (const [source, proto] of [
    ['files', PROTO],
    ['reflection', undefined],
  ] as const) {
    it(`writes and reads every type as Go does, with types from ${source}`, async () => {
      const packed = { '@type': 'type.googleapis.com/google.protobuf.Duration', value: '2s' }
      for (const message of [EVERYTHING, {}, { packed, word: '', anything: [true] }]) {
        const described = JSON.parse(json(await call('Describe', { message, proto })).text)
        assert.deepEqual(json(await call('Mirror', { message, proto })), described)
        assert.partialDeepStrictEqual(described, message)
      }
    })

    it(`calls methods whose messages are well-known types, with types from ${source}`, async () => {
      assert.deepEqual(json(await call('Nothing', { proto })), {})
      for (const message of ['Sam', { value: 'Sam' }])
        assert.equal((await call('Wrapped', { message, proto })).body, 'Sam')
      assert.equal((await call('Wrapped', { proto })).body, '')
    })
  }

  it('fits values of templates to their fields, and sends nothing where one does not fit', async () => {
    const message = { small_number: '{{n}}', isSet: '{{flag}}', colour: '{{n}}', text: '{{odd}}', inner: '{{json:in}}' }
    const values = { n: '2', flag: 'true', odd: '", "digit": "1', in: '{"some_name":"5"}' }
    const answer = json(await call('Mirror', { message }, values))
    assert.partialDeepStrictEqual(answer, {
      smallNumber: 2,
      isSet: true,
      colour: 'GREEN',
      text: values.odd,
      inner: { someName: '5' },
    })
    const before = await lab.counts()
    const unfit = await call('Mirror', { message: { smallNumber: '{{n}}' } }, { n: 'secret' })
    assert.deepEqual([unfit.kind, unfit.left], ['invalid_parameters', false])
    assert.equal(unfit.cause, 'GRPC_MESSAGE lab.Everything.smallNumber: invalid integer')
    const broken = await call('Mirror', { metadata: { note: '{{n}}' } }, { n: 'a\r\nb' })
    assert.deepEqual([broken.kind, broken.cause, broken.left], ['invalid_parameters', 'GRPC_METADATA note', false])
    assert.equal((await lab.counts()).Mirror, before.Mirror)
  })

  it('reads a stream to its end, and keeps what came before a failure', async () => {
    const whole = await call('Down', { message: { replies: 5000 } })
    const { count, messages, last } = json(whole)
    assert.deepEqual([whole.kind, count, messages.length, last.number], [null, 5000, 1000, 4999])
    assert.deepEqual(whole.measured.grpc_messages_received, [5000])
    assert.deepEqual(
      [whole.measured.grpc_first_message?.length, whole.measured.grpc_between_messages?.length],
      [1, 4999],
    )
    const broken = await call('Down', { message: { replies: 2, code: 10 } })
    assert.deepEqual([broken.kind, json(broken).count, json(broken).error.status], ['grpc_aborted', 2, 'ABORTED'])
    assert.deepEqual(json(await call('Down')), { count: 0, messages: [] })
  })

  it('stops reading when it is told to, and the server learns of it while the connection stays', async () => {
    const grpc = { url: lab.url, method: 'lab.Lab/Down', message: { replies: -1, sleepMs: 1 } }
    const stops = [{ messages: 3 }, { after: '50ms' }]
    const steps = await Steps.open(stops.map((stop) => ({ grpc: { ...grpc, stop } })))
    try {
      const [counted, timed] = [await steps.fire(0), await steps.fire(1)]
      assert.deepEqual([counted.kind, counted.status, json(counted).count, timed.kind], [null, 0, 3, null])
      for (let counts = await lab.counts(); counts.Down !== counts['Down ended']; counts = await lab.counts())
        await sleep(10)
    } finally {
      await steps.close()
    }
  })

  it('sends a stream: in order, repeated, with pauses, empty, and longer than any window', async () => {
    const paused = await call('Up', { messages: [{ text: 'a' }, { text: 'b' }], repeat: 2, pause: '2ms' })
    assert.deepEqual([json(paused).text, paused.measured.grpc_messages_sent], ['a b a b', [4]])
    assert.equal(json(await call('Up', { messages: [] })).number, 0)
    assert.equal(json(await call('Up', { message: { text: 'x'.repeat(10_000) }, repeat: 1000 })).number, 1000)
  })

  it('takes a status whose message begins or ends with a blank', async () => {
    for (const replies of [0, 1]) {
      const fired = await call('Down', { message: { replies, code: 5, text: ' no such user: ' } })
      assert.deepEqual([fired.kind, json(fired).error.message], ['grpc_not_found', ' no such user: '])
    }
  })

  it('stops sending when the server has ended the call', async () => {
    assert.equal((await call('Up', { message: { code: 8 }, repeat: 1_000_000_000 })).kind, 'grpc_resource_exhausted')
  })

  it('speaks both ways: at once, in turns, and without an end of its own', async () => {
    assert.equal(json(await call('Both', { message: { replies: 2 }, repeat: 50 })).count, 100)
    const turns = await call('Both', { message: { replies: 1 }, repeat: 4, awaitReply: true, pause: '1ms' })
    assert.deepEqual([turns.kind, json(turns).count, turns.measured.grpc_round_trip?.length], [null, 4, 4])
    const open = await call('Both', { message: { replies: 1 }, keepOpen: true, deadline: '100ms' })
    assert.equal(open.kind, 'grpc_deadline_exceeded')
  })

  it('tells a deadline from a timeout', async () => {
    const late = await call('Unary', { message: { sleepMs: 60_000 }, deadline: '50ms' })
    assert.deepEqual([late.kind, late.status], ['grpc_deadline_exceeded', 4])
    assert.match((await call('Unary', { message: { sleepMs: 60_000 }, timeout: '100ms' })).kind!, /timeout$/)
  })

  it('packs and unpacks with gzip, and holds both sizes against the limit', async () => {
    const packed = await call('Unary', { message: { text: 'y'.repeat(50_000), gzip: true }, compression: 'gzip' })
    assert.equal(json(packed).text.length, 50_000)
    assert.ok(packed.bytesSent < 1000 && packed.bytesReceived < 1000)
    for (const gzip of [false, true]) {
      const large = await call('Unary', { message: { padding: 5_000_000, gzip } })
      assert.deepEqual([large.kind, large.cause], ['message_too_large', 'GRPC_TOO_LARGE above 4194304 bytes'])
    }
    const allowed = await call('Down', { message: { padding: 5_000_000, replies: 1, code: 0 }, maxMessageSize: '5MiB' })
    // It was taken: only to be looked at is it too long.
    assert.deepEqual([allowed.kind, allowed.measured.grpc_messages_received], ['body_too_large', [1]])
  })

  it('plays the example on a mesh of three, and the server has counted the same', async () => {
    const report = await playExample('grpc', { GRPC: lab.url })
    const counts = await lab.counts()
    const sent = Object.fromEntries(
      report.scenarios.flatMap(({ steps = [] }) => steps.map((one) => [one.name, one.totals.sent])),
    )
    assert.deepEqual(sent, {
      'Shop/GetProduct': 300,
      'sold out': 300,
      'Shop/FillCart': 300,
      'Shop/WatchPrice': 60,
      'Shop/Chat': 60,
    })
    assert.partialDeepStrictEqual(counts, {
      GetProduct: 600,
      'GetProduct out': 300,
      FillCart: 300,
      'FillCart in': 600,
      WatchPrice: 60,
      Chat: 60,
      'Chat out': 180,
    })
    assert.deepEqual(report.totals.statuses, { 0: 720, 5: 300 })
  })
})
