/** Servers that are not Redis, or broken ones. */

import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import fc from 'fast-check'
import { damaged, patience, tries } from '../../../fuzz/runs.ts'
import { type Fired, Steps } from '../../../protocols/support/steps.ts'

const PONG = '+PONG\r\n'
const NOT_REDIS = 'protocol REDIS_NOT_REDIS'
const GET = { command: 'GET key' }
const LISTEN = { subscribe: 'news', receive: 1 }

const bulk = (text: string) => `$${text.length}\r\n${text}\r\n`
const list = (...items: string[]) => `*${items.length}\r\n${items.join('')}`
const SUBSCRIBED = list(bulk('subscribe'), bulk('news'), ':1\r\n')
const slots = (host: string, port: string) => list(list(':0\r\n', ':16383\r\n', list(host, port)))
const told = ({ kind, cause }: Fired): string => `${kind} ${cause}`

describe('redis against odd servers', function () {
  this.timeout(patience(60))
  let server: Server
  let serve: (socket: Socket) => void
  let sockets: Socket[] = []
  const opened: Steps[] = []

  /** One of them after each thing that it is sent. */
  const talking =
    (talk: readonly (string | Uint8Array)[], then: (socket: Socket) => void = () => {}) =>
    (socket: Socket) => {
      const rest = [...talk]
      socket.on('data', () => {
        const words = rest.shift()
        if (words === undefined) return
        socket.write(words)
        if (rest.length === 0) then(socket)
      })
    }
  const port = () => (server.address() as AddressInfo).port
  async function open(step: object): Promise<Steps> {
    opened.push(await Steps.open([{ redis: { url: `redis://127.0.0.1:${port()}`, ...step } }]))
    return opened.at(-1)!
  }
  const fire = async (step: object): Promise<Fired> => (await open(step)).fire()
  async function close(): Promise<void> {
    for (const socket of sockets) socket.destroy()
    await Promise.all(opened.splice(0).map((steps) => steps.close()))
    sockets = []
  }

  before(async () => {
    server = createServer((socket) => {
      sockets.push(socket.on('error', () => {}))
      serve(socket)
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
  })
  afterEach(close)
  after(() => server.close())

  it('tells other protocols at once', async () => {
    for (const words of [
      'HTTP/1.1 400 Bad\r\n\r\n',
      'SSH-2.0-x\r\n',
      '+OK POP3\r\n',
      '* OK IMAP\r\n',
      '\x15\x03\x03',
    ]) {
      serve = (socket) => socket.resume().write(words)
      const fired = await fire(GET)
      assert.deepEqual([told(fired), fired.left], [NOT_REDIS, false], words)
    }
  })

  it('gives up on silence', async () => {
    serve = () => {}
    const { kind, left } = await fire({ ...GET, timeout: '30ms' })
    assert.deepEqual([kind, left], ['connect_timeout', false])
  })

  it('does not hammer one that closes in the handshake', async () => {
    serve = (socket) => socket.resume().end()
    const steps = await open(GET)
    for (let round = 0; round < 3; round++) {
      const fired = await Promise.all(Array.from({ length: 100 }, (_, ticket) => steps.fire(0, { ticket })))
      assert.deepEqual(
        new Set(fired.map((one) => `${told(one)} ${one.left}`)),
        new Set(['closed REDIS_HANDSHAKE false']),
      )
    }
    assert.equal(sockets.length, 3)
  })

  it('does not repeat a password that the server repeats', async () => {
    process.env.REDIS_TEST_ANY = 'open sesame '.repeat(20).trim()
    serve = talking([`-ERR cannot do AUTH:${process.env.REDIS_TEST_ANY}\r\n`])
    const fired = await fire({ ...GET, auth: { bearer: 'env:REDIS_TEST_ANY' } })
    delete process.env.REDIS_TEST_ANY
    assert.equal(told(fired), 'redis_err REDIS_ERR cannot do AUTH:')
  })

  it('ends a connection on which more is answered than was asked', async () => {
    for (const more of ['$-1\r\n', '*-1\r\n', '+OK\r\n', '>1\r\n+subscribe\r\n', 'garbage']) {
      serve = talking([PONG, bulk('one') + more])
      const steps = await open(GET)
      assert.equal((await steps.fire()).body, 'one')
      serve = talking([PONG, bulk('two')])
      assert.equal((await steps.fire()).body, 'two')
    }
  })

  it('outlives what is no message on a subscription', async () => {
    for (const words of ['$-1\r\n', `${SUBSCRIBED}*0\r\n`, SUBSCRIBED + list(bulk('message'))]) {
      serve = talking([PONG, words])
      assert.equal(told(await fire(LISTEN)), NOT_REDIS, words)
    }
  })

  it('takes no garbage for a number or a list', async () => {
    for (const words of [':many\r\n', ':\r\n', '$-7\r\n', '$1\r\nab\r\n', '+a\rb', '*1\r\n'.repeat(1000)]) {
      serve = talking([PONG, words])
      assert.equal(told(await fire(GET)), NOT_REDIS, words)
    }
    serve = talking([PONG, '+OK\r\n+QUEUED\r\n+OK\r\n'])
    assert.equal(told(await fire({ transaction: ['GET key'] })), NOT_REDIS)
  })

  it('reads an answer that comes octet by octet', async () => {
    const answer = list(':-12\r\n', '$-1\r\n', list(), list(bulk(''), bulk('a\r\nb')), '+OK\r\n', '*-1\r\n')
    serve = talking([PONG, ''], async (socket) => {
      for (const octet of answer) await new Promise((done) => socket.setNoDelay().write(octet, () => setTimeout(done)))
    })
    assert.equal((await fire(GET)).body, '[-12,null,[],["","a\\r\\nb"],"OK",null]')
  })

  it('holds no answer that is enormous or endless', async () => {
    for (const words of ['$4000000000\r\n', '*30000000\r\n', '*1000000\r\n'.repeat(3)]) {
      serve = talking([PONG, words])
      assert.equal((await fire(GET)).kind, 'answer_too_large', words)
    }
    serve = talking([PONG, '+'], (socket) => socket.write(Buffer.alloc(65 * 1024 * 1024, 'x')))
    assert.equal((await fire(GET)).kind, 'answer_too_large')
  })

  it('says of those behind a command without an answer that their time ran out', async () => {
    const heard = Promise.withResolvers<unknown>()
    serve = talking([PONG, ''], heard.resolve)
    const steps = await open(GET)
    const both = Promise.all([0, 1].map((ticket) => steps.fire(0, { ticket })))
    await heard.promise
    steps.lane().cut(0, 'timeout')
    assert.equal((await both)[1]!.kind, 'timeout')
  })

  for (const [what, count, size] of [
    ['writes nothing that was given up', 500, 100_000],
    ['lets no commands pile up that were given up', 1500, 1],
  ] as const) {
    it(`${what}, where the server answers too slowly`, async () => {
      serve = talking([PONG, '+OK\r\n'], (socket) => size > 1 && socket.pause())
      const steps = await open({ command: ['SET', 'key', 'x'.repeat(size)] })
      const all = Array.from({ length: count }, (_, ticket) => steps.fire(0, { ticket }))
      assert.equal((await all[0]!).kind, null)
      for (let ticket = count - 1; ticket > 1; ticket--) steps.lane().cut(ticket, 'timeout')
      assert.equal((await all[1]!).kind, 'timeout')
    })
  }

  it('takes only hosts and ports for the servers of a cluster', async () => {
    const own = `:${port()}\r\n`
    for (const words of [slots(list(), own), slots(bulk('a@127.0.0.1'), own), slots('$-1\r\n', ':70000\r\n')]) {
      serve = talking([PONG, words])
      assert.equal(told(await fire({ ...GET, cluster: true })), NOT_REDIS, words)
    }
  })

  it('does not hammer one that tells no slots', async () => {
    serve = talking([PONG, ...Array(3).fill('-ERR This instance has cluster support disabled\r\n')])
    const steps = await open({ ...GET, cluster: true })
    await steps.fire()
    const begin = performance.now()
    for (const _ of [1, 2]) assert.equal((await steps.fire()).cause, 'REDIS_NO_CLUSTER')
    assert.ok(performance.now() - begin > 100)
  })

  it('has a result for whatever is damaged', async () => {
    const message = SUBSCRIBED + list(bulk('message'), bulk('news'), bulk('hello'))
    const talks = fc.oneof(
      fc.tuple(fc.constant<object>(LISTEN), damaged(fc.constant(Buffer.from(message)))),
      fc.tuple(fc.constant<object>({ command: 'HGETALL key' }), damaged(fc.constant(Buffer.from(SUBSCRIBED)))),
    )
    const property = fc.asyncProperty(talks, async ([step, words]) => {
      serve = talking([PONG, words], (socket) => socket.end())
      const { kind, cause } = await fire(step)
      await close()
      assert.match(String(kind), /^(null|protocol|closed|connection_reset|answer_too_large|redis_\w+)$/, cause ?? '')
    })
    await fc.assert(property, tries(100))
  })
})
