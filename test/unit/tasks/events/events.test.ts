import assert from 'node:assert/strict'
import { createParser } from 'eventsource-parser'
import fc from 'fast-check'
import { Listening } from '../../../../src/tasks/events/firing/listening.ts'
import type { EventsParameters } from '../../../../src/tasks/events/language/parameters.ts'
import { patience, tries } from '../../../fuzz/runs.ts'
import { problemsOf, Steps } from '../../../protocols/support/steps.ts'
import { rawServer } from '../websocket/server-frames.ts'

const HEAD = 'HTTP/1.1 200 OK\r\ncontent-type: text/event-stream\r\n'

function heard(stream: Buffer, cuts: readonly number[]) {
  const parameters = { lastEventId: '', count: 0, tests: [] } as unknown as EventsParameters
  const listening = new Listening({ parameters, wantsData: true, measure() {} }, () => true)
  const feed = listening.begin(createParser)
  const places = [0, ...cuts.map((cut) => cut % (stream.length + 1)).sort((a, b) => a - b)]
  for (const [index, place] of places.entries()) feed(stream.subarray(place, places[index + 1]))
  const { events, lastId } = listening.answer as { events: unknown; lastId: string }
  return { events, lastId, retryMs: listening.retryMs }
}

/** @param answers one for each connection, which ends after it; null for none at all */
async function fire(answers: readonly (string | null)[], events: object = {}) {
  const requests: string[] = []
  const server = await rawServer((socket, request) => {
    const answer = answers[requests.push(request) - 1]
    if (typeof answer === 'string') socket.end(answer)
  })
  const steps = await Steps.open([{ events: { url: `http://127.0.0.1:${server.port}/`, ...events } }])
  try {
    return { ...(await steps.fire()), requests }
  } finally {
    await steps.close()
    await server.close()
  }
}

describe('server-sent events', () => {
  it('are the same with any line ending, wherever they are cut', () => {
    const lines = [
      '\ufeffid: 1',
      'data: grüße',
      'data:',
      'data: 🙂',
      '',
      ': note',
      'retry: 7',
      'other',
      'event: a',
      'data: {"n":1}',
      '',
      'id: 2',
      '',
      'id: 3',
      'data: half',
    ]
    const events = [
      { id: '1', event: 'message', data: 'grüße\n\n🙂' },
      { id: '1', event: 'a', data: { n: 1 } },
    ]
    for (const ending of ['\n', '\r\n', '\r']) {
      const stream = Buffer.from(lines.join(ending))
      const places = [...stream.keys()]
      for (const cuts of [places, ...places.map((place) => [place])]) {
        assert.deepEqual(heard(stream, cuts), { events, lastId: '2', retryMs: 7 })
      }
    }
  })

  it('are read alike from any octets, however they are cut', () => {
    const words = ['data', 'id', 'event', 'retry', ':', ': ', '\n', '\n\n', '\r', '\r\n', '1', '{', 'ü', '\0'].map(
      (word) => Buffer.from(word),
    )
    const pieces = fc.array(fc.constantFrom(...words, Buffer.of(0xf0)), { maxLength: 60, size: 'max' })
    const holds = fc.property(pieces, fc.array(fc.nat()), (some, cuts) => {
      const stream = Buffer.concat([...some, Buffer.from('\n')])
      assert.deepEqual(heard(stream, cuts), heard(stream, []))
    })
    fc.assert(holds, tries(500))
  }).timeout(patience(60))

  const failures: readonly (readonly [string, string, string])[] = [
    ['speaks another protocol', '-ERR unknown command\r\n', 'protocol WEB_NOT_HTTP'],
    ['closes', '', 'closed WEB_NO_ANSWER'],
    ['has nothing', 'HTTP/1.1 204 No\r\n\r\n', 'not_a_stream SSE_STATUS 204'],
    ['switches', 'HTTP/1.1 101 OK\r\nupgrade: x\r\nconnection: upgrade\r\n\r\n', 'not_a_stream SSE_STATUS 101'],
    ['compresses', `${HEAD}content-encoding: gzip\r\n\r\n`, 'body_encoding SSE_ENCODED'],
    ['breaks off a chunk', `${HEAD}transfer-encoding: chunked\r\n\r\n9\r\ndata`, 'closed SSE_BROKEN'],
    ['has no chunks where it says so', `${HEAD}transfer-encoding: chunked\r\n\r\nxyz\r\n`, 'protocol WEB_NOT_HTTP'],
    ['has no end to a line', `${HEAD}\r\ndata: ${'x'.repeat(1_200_000)}`, 'body_too_large SSE_TOO_LARGE'],
    [
      'has no end to an event',
      `${HEAD}\r\n${`data: ${'x'.repeat(999)}\n`.repeat(1200)}`,
      'body_too_large SSE_TOO_LARGE',
    ],
  ]
  for (const [what, answer, expected] of failures) {
    it(`fail with a server that ${what}`, async () => {
      const { kind, cause } = await fire([answer])
      assert.equal(`${kind} ${cause}`, expected)
    })
  }

  it('are resumed with the id in UTF-8, also after an attempt that has failed', async () => {
    const answers = [`${HEAD}\r\nretry: 0\nid: ü\ndata: a\n\n`, '', `${HEAD}\r\ndata: b\n\n`]
    const { kind, requests, measured } = await fire(answers, { count: 2, reconnect: 2 })
    assert.deepEqual([kind, measured.reconnects], [null, [2]])
    assert.deepEqual(
      requests.map((request) => /last-event-id: (.*)/.exec(request)?.[1]),
      [undefined, '\xc3\xbc', '\xc3\xbc'],
    )
  })

  it('are not asked for again before the time that the server names', async () => {
    const { requests } = await fire([`${HEAD}\r\nretry: 99999999999999\n\n`], { reconnect: 9, duration: '100ms' })
    assert.ok(requests.length <= 1)
  })

  it('fail where the duration passes without an answer', async () => {
    assert.equal((await fire([null], { duration: '20ms' })).kind, 'timeout')
  })

  const mistakes: readonly (readonly [unknown, RegExp])[] = [
    ['ws://shop.example/', /^\[0\]\.events: .* does not begin with http:\/\/ or https:\/\//],
    ['POST /x', /begins with a method/],
    [{ url: '/', json: {}, reconnect: 1 }, /reconnect: a POST would be sent twice/],
    [{ url: '/', json: {}, method: 'GET' }, /a GET has no body/],
    [{ url: '/', json: {}, body: '' }, /both given/],
    [{ url: '/', until: 'x' }, /did you mean `receive`/],
    [{ url: '/', lastEventId: '{{nobody}}' }, /lastEventId: .*nobody/],
    [{ url: '/', headers: { 'Last-Event-ID': '1' } }, /write `lastEventId`/],
  ]
  for (const [events, expected] of mistakes) {
    it(`have a mistake in ${JSON.stringify(events)}`, () => {
      assert.match(problemsOf([{ events }], { target: 'http://shop.example' }).join('\n'), expected)
    })
  }
})
