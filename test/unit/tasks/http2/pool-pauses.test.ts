import assert from 'node:assert/strict'
import * as h2 from '../../../../src/tasks/common/firing/http2/frames.ts'
import type { PoolOptions } from '../../../../src/tasks/common/firing/http2/pool.ts'
import { data, goAway, head, ok, settings } from './frames.ts'
import { HeldServer, turn } from './held-server.ts'

const servers: HeldServer[] = []
const held = (options?: PoolOptions): HeldServer => servers[servers.push(new HeldServer(options)) - 1]!

describe('a pool of HTTP/2 whose connections come and go', () => {
  afterEach(() => Promise.all(servers.splice(0).map(({ pool }) => pool.close())))

  it('makes no pause after one whose answers were all left before their end', async () => {
    const server = held()
    const stream = server.submit()
    const link = await server.accept()
    link.send(head(1, ':status', '200'), data(1, 'enough'))
    stream.cancel()
    link.send(goAway(1))
    server.submit()
    await turn()
    assert.deepEqual([server.pool.failure, server.links.length], [null, 2])
  })

  /** The second connection is open in the turn in which the first has room again. */
  async function withSpare(): Promise<HeldServer> {
    const server = held({ streams: 1 })
    server.submit()
    const first = await server.accept()
    server.submit()
    await turn()
    first.send(ok(1))
    server.links[1]!.events.ready(server.links[1]!)
    server.links[1]!.send(settings())
    await turn()
    assert.equal(first.sent(h2.HEADERS).length, 2)
    return server
  }

  it('fails no stream with one that was not needed after all', async () => {
    const server = await withSpare()
    const stream = server.submit()
    server.links[1]!.send(goAway(0))
    assert.deepEqual([stream.isOver, server.pool.failure], [false, null])
  })

  it('gives the times of such a one to no stream that has not waited for it', async () => {
    const stream = (await withSpare()).submit()
    await turn()
    assert.deepEqual([stream.isSent, stream.connectTimes], [true, null])
  })

  it('pauses where one of a fixed number is ended as soon as it is open', async () => {
    const server = held({ connections: 2 })
    void server.pool.warm(1)
    server.links[0]!.events.ready(server.links[0]!)
    server.links[0]!.send(settings())
    for (const end = performance.now() + 50; performance.now() < end; await turn()) {
      const link = server.links.at(-1)!
      if (link.isDestroyed) continue
      link.events.ready(link)
      link.send(settings(), goAway(0))
    }
    assert.ok(server.links.length < 10, `${server.links.length} connections`)
  })

  it('has a stream wait for a connection where all are full, unless their number is fixed', async () => {
    for (const connections of [undefined, 1]) {
      const server = held({ streams: 1, connections })
      server.submit()
      await server.accept()
      assert.equal(server.pool.isConnecting, connections === undefined)
    }
  })

  it('ends its warming at a server that allows no streams', async () => {
    const server = held()
    const warmed = server.pool.warm(1, 200).then(() => true)
    for (const link of server.links) {
      link.events.ready(link)
      link.send(settings([h2.MAX_CONCURRENT_STREAMS, 0]))
    }
    assert.equal(await Promise.race([warmed, turn()]), true)
  })
})
