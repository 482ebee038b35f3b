import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { linksTo } from '../../../../src/tasks/common/firing/connecting/links-to.ts'
import * as h2 from '../../../../src/tasks/common/firing/http2/frames.ts'
import { Http2Pool, type PoolOptions } from '../../../../src/tasks/common/firing/http2/pool.ts'
import { Http2Stream } from '../../../../src/tasks/common/firing/http2/stream.ts'
import { block, data, frame, goAway, head, lastHead, ok, reset, settings, times, widen, words } from './frames.ts'
import { HEAD, HeldServer, turn } from './held-server.ts'

const servers: HeldServer[] = []
const held = (options?: PoolOptions): HeldServer => servers[servers.push(new HeldServer(options)) - 1]!
const closeAll = () => Promise.all(servers.splice(0).map(({ pool }) => pool.close()))
const PING = frame(h2.PING, 0, 0, '12345678')

async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await new Promise((resolve) => setTimeout(resolve, 1))
}

describe('a connection of HTTP/2', () => {
  afterEach(closeAll)

  it('reads the same wherever the frames are split', async () => {
    const fields = block(':status', '200', 'a', 'b')
    const all = Buffer.concat([
      head(1, ':status', '103'),
      frame(h2.HEADERS, h2.PADDED | h2.HAS_PRIORITY, 1, Buffer.of(2, 0, 0, 0, 0, 9, ...fields.subarray(0, 5), 0, 0)),
      frame(h2.CONTINUATION, 0, 1, fields.subarray(5, 9)),
      frame(h2.CONTINUATION, h2.END_HEADERS, 1, fields.subarray(9)),
      ...[PING, frame(0x42, 0, 0, 'unknown'), frame(h2.DATA, h2.PADDED, 1, '\x01one\0'), ok(3)],
      ...[data(1, 'two'), lastHead(1, 't', 'v')],
    ])
    const splits = [...all.keys()].map((at) => [all.subarray(0, at), all.subarray(at)])
    for (const pieces of [...splits, [...all].map((octet) => Buffer.of(octet))]) {
      const server = held()
      server.submit()
      server.submit()
      const link = await server.accept()
      for (const piece of pieces) link.send(piece)
      const expected = ['0 head 200,a,b', '0 data one', '1 head 200', '1 ended', '0 data two', '0 ended t,v']
      assert.deepEqual(server.told, expected)
    }
  })

  const EMPTY_CONTINUATION = frame(h2.CONTINUATION, 0, 1)
  const FATAL: readonly (readonly [cause: string, ...frames: Buffer[]])[] = [
    ['H2_FLOOD CONTINUATION', frame(h2.HEADERS, 0, 1), times(100, EMPTY_CONTINUATION)],
    ['H2_LARGE_HEADER', frame(h2.HEADERS, 0, 1), times(5, frame(h2.CONTINUATION, 0, 1, Buffer.alloc(16_384)))],
    ['H2_FLOOD PING', times(2500, PING)],
    ['H2_FLOOD SETTINGS', times(2500, settings())],
    ['H2_FLOOD SETTINGS', settings(...Array(33).fill([h2.INITIAL_WINDOW_SIZE, 1]))],
    ['H2_FLOOD empty frames', head(1, ':status', '200'), times(2500, data(1, ''))],
    ['H2_FLOOD WINDOW_UPDATE', times(2500, widen(0, 1))],
    ['H2_FLOOD PRIORITY', times(2500, frame(h2.PRIORITY, 0, 1, '\0\0\0\0\0'))],
    ['H2_FLOOD unknown frames', times(2500, frame(0x42, 0, 0))],
    ['H2_BAD_HPACK', frame(h2.HEADERS, h2.END_HEADERS, 1, Buffer.of(0xbe))],
    ['H2_PUSH', frame(h2.PUSH_PROMISE, h2.END_HEADERS, 1, words(2))],
    ['H2_BAD_FRAME too long', frame(h2.DATA, 0, 1, Buffer.alloc(16_385))],
    ['H2_BAD_FRAME CONTINUATION', frame(h2.HEADERS, 0, 1), PING],
    ['H2_BAD_FRAME CONTINUATION', EMPTY_CONTINUATION],
    ['H2_BAD_FRAME DATA', data(0, 'x')],
    ['H2_BAD_FRAME DATA', frame(h2.DATA, h2.PADDED, 1, '\x02x')],
    ['H2_BAD_FRAME HEADERS', ok(2)],
    ['H2_BAD_FRAME HEADERS', ok(3)],
    ['H2_BAD_FRAME RST_STREAM', frame(h2.RST_STREAM, 0, 1, 'x')],
    ['H2_BAD_FRAME SETTINGS', settings([h2.MAX_FRAME_SIZE, 100])],
    ['H2_BAD_FRAME SETTINGS', settings([h2.INITIAL_WINDOW_SIZE, 2 ** 31])],
    ['H2_BAD_FRAME WINDOW_UPDATE', widen(0, 0)],
    ['H2_BAD_FRAME WINDOW_UPDATE', widen(0, h2.HIGHEST)],
  ]
  for (const [at, [cause, ...frames]] of FATAL.entries()) {
    it(`ends with ${cause} (${at})`, async () => {
      const server = held()
      server.submit()
      const link = await server.accept()
      link.send(...frames)
      assert.equal(server.told.at(-1), `0 failed protocol ${cause}`)
      assert.deepEqual([link.isDestroyed, link.sent(h2.GOAWAY).length], [true, 1])
    })
  }

  it('gives up an answer of endless 1xx, and no other with it', async () => {
    const server = held()
    server.submit()
    server.submit()
    ;(await server.accept()).send(times(20, head(1, ':status', '100')), ok(3))
    assert.deepEqual(server.told, ['0 failed protocol H2_FLOOD 1xx', '1 head 200', '1 ended'])
  })

  it('answers PING, but leaves a server that does not read', async () => {
    const server = held()
    server.submit()
    const link = await server.accept()
    link.send(PING)
    await turn()
    assert.deepEqual(link.sent(h2.PING), [{ type: h2.PING, flags: h2.ACK, id: 0, payload: Buffer.from('12345678') }])
    link.backlog = 2 ** 25
    link.send(PING)
    await turn()
    assert.deepEqual(server.told, ['0 failed protocol H2_NOT_READ'])
  })

  it('keeps little of a body that a real socket does not take, whatever the windows', async () => {
    const sockets: Socket[] = []
    const server = createServer({ pauseOnConnect: true }, (socket) => {
      sockets.push(socket)
      socket.write(Buffer.concat([settings([h2.INITIAL_WINDOW_SIZE, 2 ** 30]), widen(0, 2 ** 30)]))
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const route = { origin, serverName: '', phases: { connectMs: 30_000 } }
    const pool = new Http2Pool(route, linksTo(route))
    const ready = (one: Http2Stream): void => {
      one.send(HEAD, false)
      one.write(Buffer.alloc(2 ** 26), true)
    }
    const stream = new Http2Stream({ ready, head() {}, data() {}, ended() {}, failed() {} })
    pool.submit(stream)
    // A megabyte is sent each time that there is room.
    let looks = 0
    await until(() => stream.isSent && looks++ > 100)
    await pool.close()
    for (const socket of sockets) socket.destroy()
    server.close()
    assert.ok(stream.bytesSent < 2 ** 25, String(stream.bytesSent))
  })

  it('sends a body as windows allow, also one that settings have made negative', async () => {
    const server = held()
    const stream = server.submit((one) => one.send(HEAD, false))
    const link = await server.accept(settings([h2.INITIAL_WINDOW_SIZE, 4]))
    const sent = async (...frames: Buffer[]): Promise<string[]> => {
      link.send(...frames)
      await turn()
      return link.sent(h2.DATA).map(({ payload, flags }) => `${payload}${flags === h2.END_STREAM ? '.' : ''}`)
    }
    assert.deepEqual([stream.write(Buffer.from('ab')), stream.write(Buffer.from('cdefg'))], [true, false])
    assert.deepEqual([await sent(), stream.isStalled], [['ab', 'cd'], true])
    assert.deepEqual(await sent(settings([h2.INITIAL_WINDOW_SIZE, 1]), widen(1, 3)), ['ab', 'cd'])
    assert.deepEqual([await sent(widen(1, 3)), server.told], [['ab', 'cd', 'efg'], ['0 drained']])
    stream.end()
    assert.deepEqual(await sent(), ['ab', 'cd', 'efg', '.'])
  })

  it('keeps to the size of frames, and holds a body back while the socket is full', async () => {
    const server = held()
    const stream = server.submit((one) => one.send(HEAD.with(['long', 'x'.repeat(30_000)]), false))
    const link = await server.accept(settings([h2.MAX_FRAME_SIZE, 20_000]))
    assert.deepEqual([link.sent(h2.HEADERS)[0]!.payload.length, link.sent(h2.CONTINUATION).length], [20_000, 1])
    link.backlog = 2 ** 21
    stream.write(Buffer.alloc(30_000), true)
    await turn()
    assert.deepEqual([link.sent(h2.DATA), stream.isStalled], [[], false])
    link.backlog = 0
    await until(() => link.sent(h2.DATA).length > 0)
    assert.deepEqual(
      link.sent(h2.DATA).map(({ payload }) => payload.length),
      [20_000, 10_000],
    )
  })

  it('tells a server that has shrunk the table so, once', async () => {
    const server = held()
    server.submit()
    server.submit()
    const link = await server.accept(settings([h2.HEADER_TABLE_SIZE, 0]))
    assert.deepEqual(
      link.sent(h2.HEADERS).map(({ payload }) => payload[0] === 0x20),
      [true, false],
    )
  })

  it('keeps the table right with what comes for a stream that was given up', async () => {
    const server = held()
    const first = server.submit()
    server.submit()
    const link = await server.accept()
    first.cancel()
    link.send(frame(h2.HEADERS, h2.END_HEADERS, 1, Buffer.from('884001610162', 'hex')), data(1, 'x'), reset(1, 8))
    link.send(frame(h2.HEADERS, h2.END_HEADERS, 3, Buffer.of(0x88, 0xbe)))
    await turn()
    assert.deepEqual([server.told, link.sent(h2.RST_STREAM)[0]!.payload], [['1 head 200,a,b'], words(h2.CANCEL)])
  })
})

describe('a pool of HTTP/2', () => {
  afterEach(closeAll)

  it('makes up the window of a connection for the data of streams that were given up', async () => {
    const server = held()
    const stream = server.submit()
    const link = await server.accept()
    stream.cancel()
    const megabyte = times(64, frame(h2.DATA, 0, 1, Buffer.alloc(h2.FRAME_BYTES)))
    for (let count = 0; count < h2.CONNECTION_WINDOW / 2 ** 21; count++)
      link.events.data(link, megabyte, megabyte.length)
    await turn()
    assert.deepEqual(link.sent(h2.WINDOW_UPDATE).at(-1)!.payload, words(h2.CONNECTION_WINDOW / 2))
  })

  it('leaves a connection on which nothing has come for seconds', async () => {
    const server = held()
    const [early, late] = [server.submit(), server.submit()]
    const link = await server.accept()
    early.cancel()
    assert.equal(server.pool.isConnecting, false)
    const later = performance.now() + 3000
    performance.now = () => later
    late.cancel()
    Reflect.deleteProperty(performance, 'now')
    assert.deepEqual([link.isDestroyed, server.pool.size], [true, 0])
  })

  it('goes on with a body through both steps of a graceful shutdown', async () => {
    const server = held()
    const stream = server.submit((one) => one.send(HEAD, false))
    const link = await server.accept()
    link.send(goAway(h2.HIGHEST), PING)
    stream.write(Buffer.from('rest'), true)
    await turn()
    assert.deepEqual([link.sent(h2.PING).length, link.sent(h2.DATA).length], [1, 1])
    link.send(goAway(1), ok(1))
    assert.deepEqual([server.told, link.isDestroyed], [['0 head 200', '0 ended'], true])
  })

  it('writes all streams of a turn at once', async () => {
    const server = held()
    server.submit()
    const link = await server.accept()
    const before = link.writes.length
    for (let count = 0; count < 50; count++) server.submit()
    link.send(PING)
    await turn()
    assert.deepEqual([link.writes.length - before, link.sent(h2.HEADERS).length], [1, 51])
  })

  it('sends on the next connection what had not left when GOAWAY came, and learns when that comes', async () => {
    const server = held()
    for (let count = 0; count < 3; count++) server.submit()
    const first = await server.accept()
    for (let count = 0; count < 3; count++) server.submit()
    first.send(goAway(3), ok(1), ok(3))
    const second = await server.accept()
    const third = await server.accept()
    assert.deepEqual(
      server.told.filter((one) => one.includes('failed')),
      ['2 failed goaway H2_NOT_TAKEN'],
    )
    assert.deepEqual(
      [first, second, third].map((link) => link.sent(h2.HEADERS).length),
      [3, 2, 1],
    )
    // No GOAWAY this time: the number was chance.
    second.send(ok(1), ok(3))
    for (let count = 0; count < 3; count++) server.submit()
    await turn()
    assert.deepEqual([second.isDestroyed, third.sent(h2.HEADERS).length], [true, 4])
  })

  it('replaces a connection whose numbers are used up', async () => {
    const server = held()
    const first = server.submit()
    await server.accept()
    Object.assign(first.carrier!, { lastId: h2.HIGHEST - 2 })
    server.submit()
    server.submit()
    await server.accept()
    const ids = server.links.map((link) => link.sent(h2.HEADERS).map(({ id }) => id))
    assert.deepEqual(ids, [[1, h2.HIGHEST], [1]])
  })

  it('has streams wait for room on a fixed number of connections', async () => {
    const server = held({ connections: 1 })
    const streams = [server.submit(), server.submit(), server.submit()]
    const link = await server.accept(settings([h2.MAX_CONCURRENT_STREAMS, 1]))
    streams[1]!.cancel()
    link.send(ok(1))
    await turn()
    assert.deepEqual([streams.map(({ id }) => id), server.links.length], [[1, 0, 3], 1])
  })

  it('opens no more connections to a server that allows no streams', async () => {
    const server = held()
    const stream = server.submit()
    const link = await server.accept(settings([h2.MAX_CONCURRENT_STREAMS, 0]))
    assert.deepEqual([server.links.length, server.pool.hindrance.cause], [1, 'H2_NO_STREAMS'])
    link.send(settings([h2.MAX_CONCURRENT_STREAMS, 1]))
    await turn()
    assert.ok(stream.isSent)
  })

  it('makes one attempt at a time after a failure, and fails all who wait with it', async () => {
    const server = held({ streams: 1 })
    const refuse = (link = server.links.at(-1)!) =>
      link.events.failed(link, Object.assign(new Error(), { code: 'ECONNREFUSED' }))
    server.submit()
    await turn()
    refuse()
    for (let count = 0; count < 5; count++) server.submit()
    await until(() => server.links.length > 1)
    refuse()
    assert.deepEqual([server.links.length, server.told.length], [2, 6])
    assert.equal(server.told[5], '5 failed connect_refused ECONNREFUSED')
  })
})
