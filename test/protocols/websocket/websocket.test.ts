/** The `websocket` task against coder/websocket. */

import assert from 'node:assert/strict'
import { playExample } from '../support/mesh.ts'
import { needs, Servers } from '../support/servers.ts'
import { type Fired, findingsOf, Steps } from '../support/steps.ts'
import { type GoServer, startServer } from './go-server.ts'
import { startProxy } from './proxy.ts'

type Written = Record<string, unknown>

const endOf = ({ kind, cause, body }: Fired) => (kind === null ? body : `${kind} ${cause}`)

describe('websocket, against a real server', () => {
  let servers: Servers | undefined
  let server: GoServer
  let steps: Steps

  before(async function () {
    needs(this, 'go', 'openssl')
    this.timeout(300_000)
    servers = new Servers()
    server = await startServer(servers)
  })
  after(() => servers?.close())
  afterEach(async () => {
    await steps?.close()
    await server.until(({ open }) => open === 0)
  })

  async function open(all: readonly unknown[], around: Written = {}): Promise<void> {
    await steps?.close()
    const suite = { target: server.url, variables: { id: '{{uuid}}' }, ...around }
    const files = { 'ca.pem': server.authority, 'one.bin': Uint8Array.of(0, 255) }
    steps = await Steps.open(
      all.map((websocket) => ({ websocket })),
      suite,
      files,
    )
  }

  /** One iteration. */
  async function journey(all: readonly unknown[], around: Written = {}): Promise<Fired[]> {
    await open(all, around)
    const fired: Fired[] = []
    for (const step of all.keys()) fired.push(await steps.fire(step, { values: { id: 'a"1' } }))
    return fired
  }

  const who = async (step: number, options: Parameters<Steps['fire']>[1]) =>
    JSON.parse((await steps.fire(step, options)).body!)
  const WHO = { url: '/chat', send: 'who', receive: 'uri' }

  it('connects, sends, receives, pings, waits and closes, each in a step', async () => {
    const [connect, ...later] = await journey([
      { connect: '/chat', protocols: ['other', 'chat'] },
      { receive: true },
      { send: { id: '{{id}}' }, receive: { json: { '$.request.id': '{{id}}' } } },
      'ping',
      { send: 'ping', receive: { regex: '^pong' } },
      { wait: '5ms' },
      { close: { code: 4001, reason: 'done' } },
      { send: 'more' },
    ])
    assert.equal(connect!.status, 101)
    assert.equal(connect!.headers[connect!.headers.indexOf('sec-websocket-protocol') + 1], 'chat')
    assert.ok(connect!.times!.connecting > 0)
    assert.deepEqual(later.map(endOf), [
      ...['welcome', '{"type":"answer","request":{"id":"a\\"1"}}', '', 'ponged', ''],
      ...['{"code":4001,"reason":"done"}', 'closed WS_CLOSED 4001'],
    ])
    assert.deepEqual([later[1]!.bytesSent, later[1]!.times, later.at(-1)!.left], [6 + 13, null, false])
  })

  it('keeps what no step has taken, and times an answer from the send before it', async () => {
    const fired = await journey([
      { connect: '/chat', receive: 'welcome' },
      { send: 'burst 5' },
      { receive: { json: { '$.tick': 5 } } },
      { receive: { json: { '$.tick': { above: 1 } } }, count: 2 },
      { count: 2 },
    ])
    assert.deepEqual(fired.map(endOf), ['welcome', '', '{"tick":5}', '{"tick":3}', '{"tick":4}'])
    assert.equal(fired[2]!.measured.time_to_answer!.length, 1)
  })

  it('drops the oldest of too many, and counts them', async () => {
    const fired = await journey([
      { connect: '/chat', receive: true },
      { send: 'burst 1501', receive: '1501' },
      { receive: true },
    ])
    assert.deepEqual([fired[2]!.body, fired[2]!.measured.messages_dropped], ['{"tick":501}', [500]])
  })

  it('does not take what came before a send for its answer, and stays open after a timeout', async () => {
    const fired = await journey([
      '/chat',
      'ping',
      { send: 'nothing', receive: 'welcome', timeout: '30ms' },
      { receive: true },
    ])
    assert.deepEqual([fired[2]!.kind, fired[3]!.body], ['timeout', 'welcome'])
  })

  it('has several connections by name, and closes them when the iteration ends', async () => {
    const before = await server.counts()
    const fired = await journey([
      { connect: '/chat', connection: 'a' },
      { connect: '/echo', connection: 'b' },
      { connection: 'b', send: 'hello', receive: true },
      { connection: 'a', receive: true },
    ])
    assert.deepEqual(fired.slice(2).map(endOf), ['hello', 'welcome'])
    steps.over()
    await server.until(({ closedWell }) => closedWell === before.closedWell + 2)
    assert.equal((await steps.fire(2)).kind, 'not_connected')
  })

  it('sends octets', async () => {
    const binaries = [{ hex: '00 ff' }, { base64: 'AP8=' }, { file: 'one.bin' }, { hex: '{{id}}' }]
    const fired = await journey(['/chat', ...binaries.map((binary) => ({ binary, receive: 'binary' }))])
    assert.deepEqual(fired.slice(1).map(endOf), [
      ...Array(3).fill('binary 00ff'),
      'invalid_parameters the message is not hex',
    ])
  })

  for (const connect of ['/echo', '/echo?takeover=no']) {
    it(`compresses, at ${connect}`, async () => {
      const texts = ['grüße '.repeat(50), '', 'x'.repeat(70_000), 'grüße '.repeat(50), 'grüße '.repeat(51)]
      const [, ...echoes] = await journey([
        { connect, compression: true },
        ...texts.map((send) => ({ send, receive: true })),
      ])
      assert.deepEqual(echoes.map(endOf), texts)
      assert.ok(echoes[2]!.bytesSent < 1000 && echoes[2]!.bytesReceived < 1000)
    })
  }

  it('tells how the server has ended the connection', async () => {
    const ends = async (send: string) => (await journey(['/chat', { send, wait: '1m' }, 'close'])).slice(1).map(endOf)
    assert.deepEqual(await ends('close 1011'), ['closed WS_CLOSED 1011', 'closed WS_CLOSED 1011'])
    assert.deepEqual(await ends('close 1000'), ['closed WS_CLOSED 1000', '{"code":1000,"reason":"as asked"}'])
    assert.deepEqual(await ends('drop'), ['closed WS_LOST', 'closed WS_LOST'])
  })

  it('has a refused upgrade as a result, with status and body', async () => {
    const fired = await journey([
      '/members/chat',
      '/login',
      { url: '/nowhere', send: 'x' },
      { connect: '/chat', protocols: ['x'] },
    ])
    assert.deepEqual(
      fired.map(({ kind, status, left }) => [kind, status, left]),
      [
        ['http_4xx', 401, true],
        ['upgrade_refused', 200, true],
        ['http_4xx', 404, true],
        ['protocol', -1, true],
      ],
    )
    assert.deepEqual([fired[0]!.body, fired[3]!.cause], ['log in first\n', 'WS_SUBPROTOCOL'])
  })

  it('keeps a connection for each user, and opens another when it has ended', async () => {
    await open([WHO, { url: '/chat', send: 'drop', receive: 'never' }])
    const [first, other, again] = [await who(0, { user: 0 }), await who(0, { user: 1 }), await who(0, { user: 0 })]
    assert.deepEqual([first.from === other.from, first.from === again.from], [false, true])
    const { received } = await server.counts()
    assert.equal((await steps.fire(1, { user: 0 })).kind, 'closed')
    assert.notEqual((await who(0, { user: 0 })).from, first.from)
    assert.equal((await server.counts()).received, received + 2)
  })

  it('pools connections in an open load, among those who are the same to the server', async () => {
    await open([{ ...WHO, url: '/chat?as={{id}}' }])
    const wave = (id: string) => Promise.all([0, 1, 2].map((ticket) => who(0, { ticket, values: { id } })))
    const all = [...(await wave('a b')), ...(await wave('c')), ...(await wave('a b'))]
    assert.deepEqual(
      all.map(({ uri }) => uri.slice(9)),
      ['a%20b', 'c', 'a%20b'].flatMap((id) => [id, id, id]),
    )
    assert.equal(new Set(all.map(({ from }) => from)).size, 6)
  })

  it('sends credentials, and no header that a value has broken', async () => {
    process.env.WS_TEST_SECRET = 'secret'
    const secret = 'env:WS_TEST_SECRET'
    await open([
      { ...WHO, auth: { bearer: secret }, headers: { 'x-api-key': secret, 'x-id': '{{id}}' } },
      { ...WHO, auth: { apiKey: { query: 'key', value: secret } } },
    ])
    const { headers } = await who(0, { values: { id: '7' } })
    assert.deepEqual(
      [headers.Authorization, headers['X-Api-Key'], headers['X-Id']],
      [['Bearer secret'], ['secret'], ['7']],
    )
    assert.equal((await who(1, {})).uri, '/chat?key=secret')
    const { kind, left } = await steps.fire(0, { values: { id: '7\r\nx-more: 1' } })
    assert.deepEqual([kind, left], ['invalid_parameters', false])
  })

  it('speaks TLS, and goes through a proxy with and without it', async () => {
    process.env.WS_TEST_SECRET = 'secret'
    const proxy = await startProxy()
    const through = { url: proxy.url, username: 'alice', password: 'env:WS_TEST_SECRET' }
    const plain = { connect: '/chat', receive: true }
    const secure = { connect: `${server.secureUrl.replace('http', 'ws')}/chat`, receive: true }
    const trusting = { ...secure, tls: { ca: { file: 'ca.pem' } } }
    try {
      const all = [
        trusting,
        secure,
        { ...trusting, proxy: through },
        { ...plain, proxy: through },
        { ...plain, proxy: proxy.url },
      ]
      const fired = await journey(all)
      assert.deepEqual(
        fired.map(({ kind, body }) => kind ?? body),
        ['welcome', 'tls', 'welcome', 'welcome', 'proxy'],
      )
      assert.ok(fired[0]!.times!.tls > 0)
      assert.deepEqual(
        proxy.asked.map((line) => line.split(' ')[0]),
        ['CONNECT', 'CONNECT', 'CONNECT'],
      )
    } finally {
      proxy.close()
    }
  })

  it('is looked at before a run, where a step has an address', async () => {
    const all = [{ connect: '/chat', protocols: ['chat'] }, 'ping', '/members/chat', '/chat?as={{iteration}}']
    const { received } = await server.counts()
    const findings = await findingsOf(
      all.map((websocket) => ({ websocket })),
      { target: server.url },
    )
    const answers = findings.filter((finding) => /WebSocket|asked/.test(finding))
    assert.equal(answers.length, 3, findings.join('\n'))
    assert.match(answers[0]!, /^PASS .* opens a WebSocket at \/chat, speaks chat/)
    assert.match(answers[1]!, /^WARN .*WS_REFUSED 401/)
    assert.match(answers[2]!, /^PASS .*nothing was asked/)
    assert.equal((await server.counts()).received, received)
  })

  it('plays the example on a mesh of three, as the server has counted it', async () => {
    const before = await server.counts()
    const { scenarios } = await playExample('websocket', { SERVER: server.url })
    const [chat, echo] = scenarios
    const after = await server.until(({ open }) => open === 0)
    const orders = chat!.steps.find(({ name }) => name === 'order')!
    assert.ok(orders.totals.sent > 0 && echo!.totals.sent > 0)
    assert.equal(after.received - before.received, orders.totals.sent + echo!.totals.sent)
    assert.equal(after.closedWell - before.closedWell, after.accepted - before.accepted)
  })
})
