/** What both drivers for HTTP/2 do alike with a server that sends what it likes. */

import assert from 'node:assert/strict'
import * as h2 from '../../../../src/tasks/common/firing/http2/frames.ts'
import { language } from '../../../../src/tasks/http/language/index.ts'
import { type Fired, Steps } from '../../../protocols/support/steps.ts'
import * as f from './frames.ts'

const OK = [':status', '200']

/** Kind and cause; a cause has words. */
function ending({ kind, cause }: Fired): string {
  assert.ok(cause === null || language.explain(cause) !== undefined, `no words for ${cause}`)
  return [kind, cause].filter(Boolean).join(' ')
}

for (const driver of ['wire', 'node']) {
  describe(`HTTP/2 by the driver ${driver}, frame by frame`, () => {
    let server: f.ScriptedServer
    let steps: Steps

    async function open(script: f.Script, more = {}, greeting?: Buffer | null): Promise<void> {
      server = new f.ScriptedServer()
      steps = await Steps.open([{ http: { url: await server.start(script, greeting), version: 2, driver, ...more } }])
    }

    const fireAll = (count: number) =>
      Promise.all(Array.from({ length: count }, (_, ticket) => steps.fire(0, { ticket })))

    afterEach(async () => {
      await steps.close()
      server.close()
    })

    it('reads padding, CONTINUATION, 1xx and trailers', async () => {
      const fields = f.block(...OK, 'a', 'b')
      await open((id) => [
        f.head(id, ':status', '103', 'link', '</a>'),
        f.frame(h2.HEADERS, 0, id, fields.subarray(0, 4)),
        f.frame(h2.CONTINUATION, h2.END_HEADERS, id, fields.subarray(4)),
        ...[f.frame(h2.DATA, h2.PADDED, id, '\x02one\0\0'), f.data(id, 'two'), f.lastHead(id, 'sum', '3')],
      ])
      const { kind, status, headers, body } = await steps.fire()
      assert.deepEqual([kind, status, headers, body], [null, 200, ['a', 'b', 'sum', '3'], 'onetwo'])
    })

    const MALFORMED: Readonly<Record<string, (id: number) => Buffer[]>> = {
      'no status': (id) => [f.lastHead(id, 'a', 'b')],
      'two statuses': (id) => [f.lastHead(id, ...OK, ...OK)],
      'a status that is no number': (id) => [f.lastHead(id, ':status', '2x0')],
      'a field of requests': (id) => [f.lastHead(id, ...OK, ':path', '/')],
      'a name in upper case': (id) => [f.lastHead(id, ...OK, 'Server', 'x')],
      'a field of HTTP/1.1': (id) => [f.lastHead(id, ...OK, 'connection', 'close')],
      'a body shorter than it says': (id) => [f.head(id, ...OK, 'content-length', '5'), f.lastData(id, 'abc')],
      'a body longer than it says': (id) => [f.head(id, ...OK, 'content-length', '2'), f.lastData(id, 'abc')],
      'a body before the header': (id) => [f.lastData(id, 'abc')],
      'trailers that do not end it': (id) => [f.head(id, ...OK), f.head(id, 'a', 'b')],
      'an end after 1xx': (id) => [f.lastHead(id, ':status', '100')],
      'endless 1xx': (id) => [f.times(50, f.head(id, ':status', '100'))],
      'a field that is not in the table': (id) => [f.frame(h2.HEADERS, h2.END_HEADERS, id, Buffer.of(0xbe))],
      'a flood of CONTINUATION': (id) => [f.frame(h2.HEADERS, 0, id), f.times(200, f.frame(h2.CONTINUATION, 0, id))],
      'a push': (id) => [f.frame(h2.PUSH_PROMISE, h2.END_HEADERS, id, f.words(2))],
    }
    for (const [what, answer] of Object.entries(MALFORMED)) {
      it(`refuses an answer with ${what}, and goes on`, async () => {
        await open((id, _, connection) => (id === 1 && connection === 0 ? answer(id) : [f.ok(id)]))
        assert.match(ending(await steps.fire()), /^protocol H2_/)
        assert.equal(ending(await steps.fire()), '')
      })
    }

    it('counts a reset stream, keeps the connection, and sends nothing again', async () => {
      const resets = [[f.reset(1, h2.REFUSED_STREAM)], [f.head(3, ...OK), f.data(3, 'a'), f.reset(3, h2.CANCEL)]]
      await open((id) => resets[(id - 1) / 2] ?? [f.ok(id)])
      const expected = ['stream_reset H2_RESET REFUSED_STREAM', 'stream_reset H2_RESET CANCEL', '']
      assert.deepEqual([(await fireAll(3)).map(ending), server.requests], [expected, [3]])
    })

    it('lets streams end that a GOAWAY has taken, and counts the others', async () => {
      await open((id, _, connection) => (connection > 0 ? [f.ok(id)] : id === 3 ? [f.goAway(1), f.ok(1)] : []))
      assert.deepEqual((await fireAll(2)).map(ending), ['', 'goaway H2_NOT_TAKEN'])
      assert.deepEqual([ending(await steps.fire()), server.requests], ['', [2, 1]])
    })

    it('tells why a server has gone away', async () => {
      await open((id, socket) => {
        setImmediate(() => socket.end())
        return [f.goAway(id, h2.ENHANCE_YOUR_CALM)]
      })
      assert.equal(ending(await steps.fire()), 'goaway H2_GOAWAY ENHANCE_YOUR_CALM')
    })

    it('counts what was whole when the connection ended, and what was not', async () => {
      await open((id, socket) => {
        if (id === 3) setImmediate(() => socket.end())
        return id === 3 ? [f.ok(1), f.head(3, ...OK), f.data(3, 'half')] : []
      })
      assert.deepEqual((await fireAll(2)).map(ending), ['', 'closed'])
    })

    it('opens another connection where the server allows no more streams', async () => {
      await open(() => [], {}, f.settings([h2.MAX_CONCURRENT_STREAMS, 2]))
      void fireAll(5)
      while (server.requests.reduce((sum, count) => sum + count, 0) < 5) await new Promise(setImmediate)
      assert.deepEqual(server.requests.toSorted(), [1, 2, 2])
    })

    it('tells a shut window from a slow answer, and resets the stream alone', async () => {
      const more = { method: 'POST', body: 'abc', timeout: { firstByte: '30ms' } }
      await open(() => [], more, f.settings([h2.INITIAL_WINDOW_SIZE, 0]))
      assert.equal(ending(await steps.fire()), 'flow_control H2_WINDOW')
      while (!server.frames[0]!.some(({ type }) => type === h2.RST_STREAM)) await new Promise(setImmediate)
    })

    it('takes an answer that comes before the request is out', async () => {
      const greeting = f.settings([h2.INITIAL_WINDOW_SIZE, 0])
      // Not every server resets the stream then.
      const early = (id: number) => [f.lastHead(id, ':status', '413'), ...(id === 1 ? [f.reset(id, 0)] : [])]
      await open(early, { method: 'PUT', body: 'abc' }, greeting)
      assert.deepEqual((await fireAll(2)).map(ending), ['http_4xx', 'http_4xx'])
    })

    it('gives up at the time for the first byte', async () => {
      await open(() => [], { timeout: { firstByte: '20ms' } })
      assert.equal(ending(await steps.fire()), 'first_byte_timeout')
    })

    const OTHERS = [
      [Buffer.from('HTTP/1.1 400 Bad Request\r\n\r\n'), /^protocol H2_HTTP1$/],
      [Buffer.from('SSH-2.0-OpenSSH_9.2\r\n'), /^protocol SSH$/],
      [Buffer.from('-ERR unknown command\r\n'), /^protocol H2_/],
      [null, /^(closed H2_NO_SETTINGS|connection_reset)$/],
      [Buffer.concat([f.settings(), f.goAway(0, 12)]), /^goaway H2_GOAWAY INADEQUATE_SECURITY$/],
    ] as const
    for (const [greeting, expected] of OTHERS) {
      it(`sends nothing to a server that begins otherwise: ${expected.source}`, async () => {
        await open(() => [], {}, greeting)
        const fired = await steps.fire()
        assert.match(ending(fired), expected)
        assert.deepEqual([fired.left, server.requests], [false, [0]])
      })
    }

    it('gives up on a server that says nothing', async () => {
      await open(() => [], { timeout: { connect: '100ms' } }, Buffer.alloc(0))
      const { kind, left } = await steps.fire()
      assert.deepEqual([kind, left], ['connect_timeout', false])
    })
  })
}
