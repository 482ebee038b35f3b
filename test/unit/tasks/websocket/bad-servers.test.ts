import assert from 'node:assert/strict'
import { hash } from 'node:crypto'
import { once } from 'node:events'
import type { AddressInfo, Socket } from 'node:net'
import { WebSocketServer } from 'ws'
import { type Fired, Steps } from '../../../protocols/support/steps.ts'
import { type RawServer, rawServer, serverFrame } from './server-frames.ts'

function agreement(request: string, more = ''): string {
  const key = /^sec-websocket-key: (\S+)/im.exec(request)![1]
  const accept = hash('sha1', `${key}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`, 'base64')
  return `HTTP/1.1 101 OK\r\nUpgrade: WebSocket\r\nConnection: upgrade\r\nSec-WebSocket-Accept: ${accept}\r\n${more}\r\n`
}

/** Agrees, with these frames in the same write. */
const agreeing =
  (...frames: readonly Buffer[]) =>
  (socket: Socket, request: string) =>
    void socket.write(Buffer.concat([Buffer.from(agreement(request)), ...frames]))

const endOf = ({ kind, cause, body }: Fired) => (kind === null ? body : `${kind} ${cause}`)

describe('websocket, with servers that are odd', () => {
  let server: RawServer | undefined
  let steps: Steps

  async function end(): Promise<void> {
    await server?.close()
    await steps?.close()
    server = undefined
  }
  afterEach(end)

  async function open(answer: Parameters<typeof rawServer>[0], all: readonly unknown[]): Promise<void> {
    await end()
    server = await rawServer(answer)
    steps = await Steps.open(
      all.map((websocket) => ({ websocket })),
      { target: `http://127.0.0.1:${server.port}` },
    )
  }

  async function journey(answer: Parameters<typeof rawServer>[0], ...all: readonly unknown[]) {
    await open(answer, all)
    const ends: unknown[] = []
    for (const step of all.keys()) ends.push(endOf(await steps.fire(step)))
    return ends
  }

  const handshakes: readonly (readonly [string, (request: string) => string, string])[] = [
    ['speaks another protocol', () => 'SSH-2.0-OpenSSH_9.2\r\n', 'protocol WEB_NOT_HTTP'],
    ['closes', () => '', 'closed WEB_NO_ANSWER'],
    ['closes within the head', (request) => agreement(request).slice(0, 40), 'closed WEB_NO_ANSWER'],
    [
      'has no end to its head',
      (request) => agreement(request, `x: ${'x'.repeat(300_000)}\r\n`),
      'protocol WEB_NOT_HTTP',
    ],
    ['says 101 and no more', () => 'HTTP/1.1 101 OK\r\n\r\n', 'protocol WS_HANDSHAKE upgrade'],
    ['answers another key', () => agreement('sec-websocket-key: x'), 'protocol WS_HANDSHAKE sec-websocket-accept'],
    [
      'names a subprotocol unasked',
      (request) => agreement(request, 'Sec-WebSocket-Protocol: x\r\n'),
      'protocol WS_SUBPROTOCOL',
    ],
    [
      'compresses unasked',
      (request) => agreement(request, 'Sec-WebSocket-Extensions: permessage-deflate\r\n'),
      'protocol WS_HANDSHAKE sec-websocket-extensions',
    ],
    ['redirects', () => 'HTTP/1.1 302 Found\r\nlocation: /x\r\n\r\n', 'upgrade_refused WS_REFUSED 302'],
    ['breaks off its refusal', () => 'HTTP/1.1 503 No\r\ncontent-length: 9\r\n\r\nfull', 'http_5xx WS_REFUSED 503'],
  ]
  for (const [what, answer, expected] of handshakes) {
    it(`counts a server that ${what}`, async () => {
      assert.deepEqual(await journey((socket, request) => socket.end(answer(request)), '/', 'ping'), [
        expected,
        'not_connected WS_NOT_OPEN',
      ])
    })
  }

  it('gives up on a handshake that is never answered, and leaves no connection', async () => {
    await open(() => steps.lane().cut(0, 'interrupted'), ['/'])
    assert.equal((await steps.fire()).kind, 'interrupted')
    if (!server!.sockets[0]!.closed) await once(server!.sockets[0]!, 'close')
  })

  it('loses no message that comes with the handshake, or right before the end', async () => {
    const last = (socket: Socket, request: string): void => {
      agreeing(serverFrame(0x81, 'one'), serverFrame(0x81, 'two'), serverFrame(0x88))(socket, request)
      socket.end()
    }
    assert.deepEqual(
      await journey(last, { connect: '/', receive: true }, { receive: true }, { receive: true }, 'close'),
      [...['one', 'two', 'closed WS_CLOSED 1005', '{"code":1005,"reason":""}']],
    )
  })

  it('fails on a frame that may not be', async () => {
    assert.deepEqual(await journey(agreeing(serverFrame(0x83)), { connect: '/', wait: '1m' }), [
      'protocol WS_FRAME of an unknown kind',
    ])
  })

  it('takes no other pong for its own, and does not hang where closing is not answered', async () => {
    const deaf = (socket: Socket, request: string): void => {
      agreeing()(socket, request)
      socket.on('data', () => socket.write(serverFrame(0x8a, 'other')))
    }
    const ends = await journey(deaf, '/', { ping: true, timeout: '20ms' }, { close: true, timeout: '20ms' })
    assert.deepEqual(ends.slice(1), Array(2).fill('timeout no result within 20ms'))
    if (!server!.sockets[0]!.closed) await new Promise((resolve) => server!.sockets[0]!.once('close', resolve))
  })

  it('takes the end of TCP for an answer to closing', async () => {
    const curt = (socket: Socket, request: string): void => {
      agreeing()(socket, request)
      socket.once('data', () => socket.end())
    }
    assert.equal((await journey(curt, '/', 'close'))[1], '{"code":1006,"reason":""}')
  })

  it('does not pile up what a server does not read', async () => {
    const stuck = (socket: Socket, request: string): void => agreeing()(socket.pause(), request)
    await open(stuck, ['/', { send: 'x'.repeat(100_000), timeout: '50ms' }])
    await steps.fire()
    let sent = 0
    while (sent < 1000 && (await steps.fire(1)).kind === null) sent++
    assert.ok(sent < 1000)
  })

  it('does not take a late answer for that of the next iteration', async () => {
    const late = (socket: Socket, request: string): void => {
      agreeing()(socket, request)
      socket.once('data', () => {
        if (server!.sockets.length === 1) steps.lane().cut(0, 'timeout')
        socket.write(serverFrame(0x81, `on ${server!.sockets.length}`))
      })
    }
    await open(late, [{ url: '/', send: 'x', receive: true }])
    assert.deepEqual(
      [(await steps.fire(0, { user: 0 })).kind, (await steps.fire(0, { user: 0 })).body],
      ['timeout', 'on 2'],
    )
  })

  it('counts each of more executions than may connect at once, where the server is gone', async () => {
    await open((socket) => socket.end(), [{ url: '/', send: 'x' }])
    await steps.fire()
    await Promise.all([0, 1, 2, 3, 4].map((ticket) => steps.fire(0, { ticket })))
    await server!.close()
    server = undefined
    const fired = await Promise.all(Array.from({ length: 300 }, (_, ticket) => steps.fire(0, { ticket })))
    assert.deepEqual(new Set(fired.map(({ kind, left }) => `${kind} ${left}`)), new Set(['connect_refused false']))
  })

  it('talks to another implementation, with narrow windows', async () => {
    const perMessageDeflate = { serverMaxWindowBits: 10, clientMaxWindowBits: 9, threshold: 0 }
    const other = new WebSocketServer({ host: '127.0.0.1', port: 0, perMessageDeflate })
    other.on('connection', (socket) => socket.on('message', (message) => socket.send(message)))
    await once(other, 'listening')
    const send = Array.from({ length: 400 }, (_, index) => index % 300).join()
    const url = `ws://127.0.0.1:${(other.address() as AddressInfo).port}/`
    try {
      steps = await Steps.open([{ websocket: { url, compression: true, send, receive: true } }])
      for (let round = 0; round < 3; round++) assert.equal(endOf(await steps.fire()), send)
    } finally {
      other.close()
    }
  })
})
