/** The comment of a CI job, against a server that refuses as the REST documentation of GitHub says. */

import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import { asking, patiently, Refused } from '../../deploy/ci/asking.ts'
import { putComment } from '../../deploy/ci/comments.ts'

type Refusal = readonly [status: number, headers: Record<string, string>]

/** @param refusals answers to the first writes; one of 500 or more comes after the comment has been made */
async function commented(text: string, refusals: Refusal[]): Promise<string[]> {
  const comments: { id: number; body: string }[] = []
  const server = createServer(async (request, response) => {
    if (request.method === 'GET') return void response.end(JSON.stringify(comments))
    const { body } = (await json(request)) as { body: string }
    const [status, headers] = refusals.shift() ?? [200, {}]
    if (request.method === 'POST' && (status === 200 || status >= 500)) comments.push({ id: 1, body })
    response.writeHead(status, headers).end('{"message":"why"}')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const ask = asking(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, 'token')
  await patiently(() =>
    putComment({ ask, path: '/', change: () => ['PATCH', '/1'], isOwn: () => true }, 'shop', text),
  ).finally(() => server.close().closeAllConnections())
  return comments.map(({ body }) => body)
}

describe('the comment of a CI job', () => {
  const AT_ONCE = { 'retry-after': '0' }

  it('is written once, after a rate limit and an error that came too late', async () => {
    assert.equal(
      (
        await commented('a', [
          [403, AT_ONCE],
          [502, AT_ONCE],
        ])
      ).length,
      1,
    )
  })

  it('is given up after three tries, and where the wait is long', async () => {
    await assert.rejects(commented('a', Array(3).fill([429, AT_ONCE])), /429 \(why\)/)
    await assert.rejects(commented('a', [[403, { 'retry-after': '3600' }]]), { lacksRight: false })
  })

  it('tells a rate limit from a lack of rights', () => {
    const waitOf = (headers: Record<string, string>, said = '') =>
      new Refused('GET /', new Response(null, { status: 403, headers }), said).waitMs
    assert.equal(waitOf({ 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': '1' }), 0)
    assert.equal(waitOf({}, 'You have exceeded a secondary rate limit'), 60_000)
    assert.equal(waitOf({ 'x-ratelimit-remaining': '9', 'x-ratelimit-reset': '1' }), undefined)
  })

  it('is cut to what GitHub takes', async () => {
    const [body = ''] = await commented('a'.repeat(70_000), [])
    assert.deepEqual([body.length, body.endsWith('no room here.')], [65_536, true])
  })
})
