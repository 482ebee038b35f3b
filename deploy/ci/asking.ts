/** Requests to the REST API of GitHub or GitLab, and what both want of a client that they refuse. */

import { setTimeout as sleep } from 'node:timers/promises'

const ANSWER_MS = 30_000
const TRIES = 3
const PAUSE_MS = 2000
/** What GitHub's "Best practices for using the REST API" asks for where a limit names no time. */
const LIMITED_MS = 60_000
/** A runner is paid by the minute. */
const LONGEST_WAIT_MS = 90_000

export class Refused extends Error {
  readonly status: number
  /** After which it may be asked again; undefined where that would change nothing. */
  readonly waitMs: number | undefined

  /** @param said the `message` of the answer */
  constructor(request: string, { status, headers }: Response, said: string) {
    super(`${request} was answered with ${status}${said && ` (${said})`}`)
    this.status = status
    this.waitMs = waitOf(status, headers, said)
  }

  /** GitHub says 403 to too many requests as well. */
  get lacksRight(): boolean {
    return this.status === 403 && this.waitMs === undefined
  }
}

function waitOf(status: number, headers: Headers, said: string): number | undefined {
  if (status !== 403 && status !== 429 && status < 500) return undefined
  const seconds = (name: string) => Number.parseInt(headers.get(name) ?? '', 10)
  if (seconds('retry-after') >= 0) return seconds('retry-after') * 1000
  if (status >= 500) return PAUSE_MS
  if (seconds('x-ratelimit-remaining') === 0 && seconds('x-ratelimit-reset') > 0)
    return Math.max(0, seconds('x-ratelimit-reset') * 1000 - Date.now())
  return status === 429 || /rate limit/i.test(said) ? LIMITED_MS : undefined
}

export type Ask = (method: string, path: string, body?: unknown) => Promise<Response>

/** @throws Refused, of the function that it gives */
export function asking(api: string, token: string, headers: Readonly<Record<string, string>> = {}): Ask {
  return async (method, path, body) => {
    const response = await fetch(`${api}${path}`, {
      method,
      headers: {
        ...headers,
        // Unlike other headers, this one does not follow a redirect to another site.
        authorization: `Bearer ${token}`,
        'user-agent': 'vajra-mesh',
        ...(body !== undefined && { 'content-type': 'application/json' }),
      },
      ...(body !== undefined && { body: JSON.stringify(body) }),
      signal: AbortSignal.timeout(ANSWER_MS),
    })
    if (response.ok) return response
    const { message } = Object(await response.json().catch(() => undefined)) as { readonly message?: unknown }
    throw new Refused(`${method} ${path}`, response, typeof message === 'string' ? message.slice(0, 200) : '')
  }
}

/** Begins the whole work anew, and not its last request: a POST that was answered with 502 may have been done. */
export async function patiently(work: () => Promise<void>): Promise<void> {
  for (let tried = 1; ; tried++) {
    try {
      return await work()
    } catch (thrown) {
      const waitMs = thrown instanceof Refused ? thrown.waitMs : undefined
      if (waitMs === undefined || waitMs > LONGEST_WAIT_MS || tried === TRIES) throw thrown
      await sleep(waitMs)
    }
  }
}
