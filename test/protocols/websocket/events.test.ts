/** The `events` task against net/http of Go. */

import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { playExample } from '../support/mesh.ts'
import { needs, Servers } from '../support/servers.ts'
import { findingsOf, Steps } from '../support/steps.ts'
import { type GoServer, startServer } from './go-server.ts'
import { startProxy } from './proxy.ts'

describe('events, against a real server', () => {
  let servers: Servers | undefined
  let server: GoServer

  before(async function () {
    needs(this, 'go', 'openssl')
    this.timeout(300_000)
    servers = new Servers()
    server = await startServer(servers)
  })
  after(() => servers?.close())

  async function read(events: unknown, id = '') {
    const around = { target: server.url, variables: { id: '{{uuid}}' } }
    const steps = await Steps.open([{ events }], around, { 'ca.pem': server.authority })
    try {
      const fired = await steps.fire(0, { values: { id } })
      await server.until(({ streaming }) => streaming === 0)
      return { ...fired, answer: fired.kind === null ? JSON.parse(fired.body!) : undefined }
    } finally {
      await steps.close()
    }
  }

  const idsOf = ({ answer }: Awaited<ReturnType<typeof read>>) =>
    answer.events.map(({ id }: { id: string }) => id).join()

  it('reads to the end, and measures the first event, those between, and their number', async () => {
    const { status, answer, measured, times, bytesReceived } = await read('/ticks?n=3')
    const events = [1, 2, 3].map((n) => ({ id: String(n), event: 'tick', data: { n } }))
    assert.deepEqual(answer, { count: 3, lastId: '3', first: events[0], last: events[2], events })
    assert.deepEqual(
      [measured.time_to_first_event!.length, measured.time_between_events!.length, measured.events],
      [1, 2, [3]],
    )
    assert.ok(status === 200 && times!.connecting > 0 && bytesReceived > 100)
  })

  it('leaves an endless stream after a count, an event that fits, or a duration', async () => {
    assert.equal(idsOf(await read({ url: '/ticks', count: 2 })), '1,2')
    const fitting = await read({ url: '/ticks', receive: { event: 'tick', json: { '$.n': '{{id}}' } } }, '4')
    assert.deepEqual([idsOf(fitting), fitting.answer.lastId], ['1,2,3,4', '4'])
    assert.equal((await read({ url: '/ticks?every=10ms', duration: '1s', receive: { event: 'other' } })).kind, null)
  })

  it('keeps the latest of many events', async () => {
    const { answer } = await read('/ticks?n=1200')
    assert.deepEqual(
      [answer.count, answer.events.length, answer.first.id, answer.events[0].id],
      [1200, 1000, '1', '201'],
    )
  })

  it('posts JSON, whose values stay values', async () => {
    const { answer } = await read({ url: '/completions', json: { prompt: 'say {{id}}' }, receive: '[DONE]' }, '"ü"')
    assert.deepEqual(
      answer.events.map(({ data }: { data: unknown }) => data),
      [{ delta: 'say' }, { delta: '"ü"' }, '[DONE]'],
    )
  })

  it('resumes after an id, and after a broken stream without an event twice or by half', async () => {
    assert.equal(idsOf(await read({ url: '/ticks?n=5', lastEventId: '{{id}}' }, '3')), '4,5')
    const resumed = await read({ url: '/ticks?n=5&cut=2', reconnect: 5 })
    assert.deepEqual([idsOf(resumed), resumed.measured.reconnects], ['1,2,3,4,5', [2]])
  })

  it('fails where the stream breaks or ends too early, and stops asking at 204', async () => {
    const ends = async (events: unknown) => {
      const { kind, cause, measured } = await read(events)
      return [kind, cause, measured.events, measured.reconnects]
    }
    assert.deepEqual(await ends('/ticks?cut=2'), ['closed', 'SSE_BROKEN', [2], undefined])
    assert.deepEqual(await ends({ url: '/ticks?cut=2', reconnect: 1 }), ['closed', 'SSE_BROKEN', [4], [1]])
    assert.deepEqual(await ends({ url: '/ticks?n=2', count: 3, reconnect: 9 }), ['closed', 'SSE_ENDED', [2], [1]])
  })

  it('fails where a stream could not be resumed within its duration', async () => {
    const gone = createServer((_request, response) => {
      gone.close()
      response.writeHead(200, { 'content-type': 'text/event-stream' })
      response.write('retry: 1\ndata: one\n\n', () => response.destroy())
    }).listen(0, '127.0.0.1')
    await once(gone, 'listening')
    const url = `http://127.0.0.1:${(gone.address() as AddressInfo).port}/`
    assert.equal((await read({ url, duration: '2s', reconnect: 100 })).kind, 'connect_refused')
  })

  it('counts the bytes of a stream that is given up, and says how to end one', async () => {
    const { kind, cause, bytesSent, bytesReceived } = await read({ url: '/ticks?n=100000&every=10ms', timeout: '1s' })
    assert.deepEqual([kind, cause], ['timeout', 'SSE_NO_END within 1s'])
    assert.ok(bytesSent > 50 && bytesReceived > 100)
  })

  it('has a wrong status or type as a result', async () => {
    const [refused, other] = [await read('/members/ticks'), await read('/login')]
    assert.deepEqual([refused.kind, refused.status, refused.body], ['http_4xx', 401, 'log in first\n'])
    assert.deepEqual([other.kind, other.cause, other.status], ['not_a_stream', 'SSE_TYPE', 200])
  })

  it('speaks TLS, and goes through a proxy with and without it', async () => {
    process.env.SSE_TEST_SECRET = 'secret'
    const started = await startProxy()
    const proxy = { url: started.url, username: 'alice', password: 'env:SSE_TEST_SECRET' }
    const secure = { url: `${server.secureUrl}/ticks?n=2`, tls: { ca: { file: 'ca.pem' } } }
    try {
      for (const events of [secure, { ...secure, proxy }, { url: '/ticks?n=2', proxy }])
        assert.equal(idsOf(await read(events)), '1,2')
      assert.deepEqual(started.asked, [`CONNECT ${new URL(server.secureUrl).host}`, `GET ${server.url}/ticks?n=2`])
    } finally {
      started.close()
    }
  })

  it('is looked at before a run, and posts nothing then', async () => {
    const all = ['/ticks?n=1', '/login', { url: '/completions', json: { prompt: 'a' } }]
    const { streams } = await server.counts()
    const findings = (
      await findingsOf(
        all.map((events) => ({ events })),
        { target: server.url },
      )
    ).join('\n')
    assert.match(findings, /PASS .* begins a stream of events at \/ticks.*WARN .*SSE_TYPE.*PASS .*a POST may change/s)
    assert.equal((await server.counts()).streams, streams + 1)
  })

  it('plays the example on a mesh of three, as the server has counted it', async () => {
    const before = await server.counts()
    const [completion, ticks] = (await playExample('events', { SERVER: server.url })).scenarios
    const after = await server.until(({ streaming }) => streaming === 0)
    const [completions, begun, resumed] = [completion!, ...ticks!.steps].map(({ totals }) => totals.sent) as [
      number,
      number,
      number,
    ]
    assert.ok(completions > 0 && resumed > 0)
    assert.equal(after.streams - before.streams, completions + begun + 2 * resumed)
    assert.equal(after.events - before.events, 5 * completions + 3 * begun + 5 * resumed)
  })
})
