/**
 * Answers as the REST documentation of GitHub (issue comments, the user) and of GitLab (notes, the user, job artifacts) says.
 * What neither would take is a fault. It is the target of the suites, too.
 */

import assert from 'node:assert/strict'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'

export interface Comment {
  readonly id: number
  readonly on: number
  readonly author: string
  body: string
}

type Answer = readonly [status: number, body: unknown, headers?: Record<string, string>]

const BOT = 'github-actions[bot]'
const AUTHORS: Readonly<Record<string, string>> = { 'of-the-job': BOT, 'of-a-fork': BOT, 'of-ada': 'ada' }
const NOT_FOR_APPS: Answer = [403, { message: 'Resource not accessible by integration' }]

export class Forge {
  readonly comments: Comment[] = []
  readonly faults: string[] = []
  /** What the target was asked for. */
  readonly fired: string[] = []
  /** The folder with the artifacts of the last pipeline on `main`. */
  artifacts = ''
  url = ''
  readonly #server = createServer(async (request, response) => {
    const [status, body, headers] = await this.#answer(request).catch((thrown): Answer => {
      this.faults.push(`${request.method} ${request.url}: ${thrown}`)
      return [400, {}]
    })
    response.writeHead(status, { 'content-type': 'application/json', ...headers })
    response.end(Buffer.isBuffer(body) ? body : JSON.stringify(body))
  })

  async start(): Promise<void> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening')
    this.url = `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`
  }

  close(): void {
    this.#server.close()
    this.#server.closeAllConnections()
  }

  add(on: number, author: string, body: string): Comment {
    this.comments.push({ id: 1000 + this.comments.length, on, author, body })
    return this.comments.at(-1)!
  }

  by(author: string, on: number): Comment[] {
    return this.comments.filter((comment) => comment.author === author && comment.on === on)
  }

  async #answer(request: IncomingMessage): Promise<Answer> {
    const url = new URL(request.url ?? '', this.url)
    const { headers } = request
    if (url.pathname.startsWith('/shop')) {
      this.fired.push(decodeURIComponent(url.pathname + url.search))
      return [200, {}]
    }
    if (url.pathname.startsWith('/storage/')) {
      assert.ok(!headers['private-token'] && !headers['job-token'] && !headers.authorization, 'no token leaves GitLab')
      return [200, readFileSync(join(this.artifacts, url.pathname.slice('/storage/'.length)))]
    }
    const token = String(headers['private-token'] ?? headers.authorization?.replace(/^Bearer /, ''))
    const author = AUTHORS[token]
    const route = `${request.method} ${url.pathname}`
    const [, branch, file] = /^GET \/api\/v4\/projects\/9\/jobs\/artifacts\/([^/]+)\/raw\/(.+)$/.exec(route) ?? []
    if (file !== undefined && (author || headers['job-token'] === 'of-the-job')) {
      assert.equal(url.searchParams.get('job'), 'load test')
      const isThere = branch === 'main' && this.artifacts && existsSync(join(this.artifacts, file))
      return isThere ? [302, {}, { location: `/storage/${file}` }] : [404, { message: '404 Not found' }]
    }
    if (author === undefined) return [401, { message: 'Bad credentials' }]
    const isGitLab = url.pathname.startsWith('/api/v4/')
    if (!isGitLab) {
      assert.equal(headers.accept, 'application/vnd.github+json')
      assert.equal(headers['x-github-api-version'], '2022-11-28')
      assert.ok(headers['user-agent'])
    }
    const user = (name: string) => (isGitLab ? { id: name.length, username: name } : { login: name })
    const shown = ({ id, body, author: name }: Comment) => ({ id, body, [isGitLab ? 'author' : 'user']: user(name) })
    if (/^GET (\/api\/v4)?\/user$/.test(route)) return author === BOT ? NOT_FOR_APPS : [200, user(author)]
    const [list, one] = isGitLab
      ? [
          /^(GET|POST) \/api\/v4\/projects\/9\/merge_requests\/(\d+)\/notes$/,
          /^PUT \/api\/v4\/projects\/9\/merge_requests\/\d+\/notes\/(\d+)$/,
        ]
      : [
          /^(GET|POST) \/repos\/ada\/shop\/issues\/(\d+)\/comments$/,
          /^PATCH \/repos\/ada\/shop\/issues\/comments\/(\d+)$/,
        ]
    const [, method, on] = list.exec(route) ?? []
    if (method === 'GET') {
      const all = this.comments.filter((comment) => comment.on === Number(on))
      return page((isGitLab ? all.toReversed() : all).map(shown), url)
    }
    if (token === 'of-a-fork') return NOT_FOR_APPS
    assert.equal(headers['content-type'], 'application/json')
    const { body, ...rest } = JSON.parse(await text(request))
    assert.deepEqual(rest, {})
    assert.ok(typeof body === 'string' && body.length > 0 && body.length <= 65_536)
    if (method === 'POST') return [201, shown(this.add(Number(on), author, body))]
    // Who may write may change the comments of others.
    const comment = this.comments.find(({ id }) => id === Number(one.exec(route)?.[1])) ?? assert.fail('not found')
    comment.body = body
    return [200, shown(comment)]
  }
}

function page(all: readonly unknown[], url: URL): Answer {
  const size = Math.min(100, Number(url.searchParams.get('per_page') ?? 30))
  const number = Number(url.searchParams.get('page') ?? 1)
  const link = `<${url.origin}${url.pathname}?per_page=${size}&page=${number + 1}>; rel="next"`
  return [200, all.slice((number - 1) * size, number * size), all.length > number * size ? { link } : {}]
}
