/** From what code says to whole requests: with the target, and the credentials that are its own, of the task's request. */

import { LIMITS } from '../../../../base/limits.ts'
import { type Call, millisecondsOf, NO_TARGET } from '../../../calls.ts'
import { USER_AGENT } from '../../../common/firing/connecting/user-agent.ts'
import type { Lane } from '../../../lane.ts'
import type { HttpOptions } from '../../../sdk-script.ts'
import { GivenRequest, type WholeRequest } from '../following/whole-request.ts'
import type { PreparedRequest } from '../request/prepared-request.ts'
import { multipartType, readBody, readPieces } from './call-body.ts'
import { generalPath } from './call-names.ts'
import { encodeFields, readHeaders, readMethod, readOptions, readRedirects, readStatuses } from './call-options.ts'

/** URLs of which it is remembered what they lead to. */
const MOST_REMEMBERED = 1000

/** What is to be done with a request, beside sending it. */
export interface Handling {
  readonly name: string
  readonly timeoutMs: number
  /** That may still be followed; null where a redirect is an answer as any. */
  readonly redirects: number | null
  readonly isGood: ((status: number) => boolean) | null
}

export class HttpCall extends GivenRequest implements Call {
  declare readonly given: WholeRequest
  readonly handling: Handling
  /** That has sent it before. */
  lane: Lane | undefined
  whole: Promise<HttpCall> | undefined
  /** Its body could not be read. */
  isUnreadable = false

  constructor(request: WholeRequest, handling: Handling) {
    super(request)
    this.handling = handling
  }

  get name(): string {
    return this.handling.name
  }

  async withBody(octets: Promise<string>): Promise<HttpCall> {
    const body = await octets.catch(() => null)
    const call = new HttpCall({ ...this.given, body: body ?? '' }, this.handling)
    call.isUnreadable = body === null
    return call
  }
}

interface Address extends Pick<WholeRequest, 'origin' | 'host' | 'path'> {
  /** As names of steps have it. */
  readonly general: string
  /** The last call to it whose options said nothing of the request. */
  plain: HttpCall | undefined
}

export class CallMaker {
  readonly #own: PreparedRequest
  readonly #target: string | undefined
  readonly #hasQueryKey: boolean
  readonly #addresses = new Map<string, Address>()
  /** What the remembered calls were made of: a token that is renewed makes other parts. */
  #parts: PreparedRequest['parts']

  /** @param hasQueryKey whether the last parameter of the own request's query is a credential */
  constructor(own: PreparedRequest, target: string, hasQueryKey: boolean) {
    this.#own = own
    this.#target = target === NO_TARGET ? undefined : target
    this.#hasQueryKey = hasQueryKey
    this.#parts = own.parts
  }

  /** @throws TypeError */
  make(method: unknown, url: unknown, given: unknown): HttpCall {
    if (this.#parts !== this.#own.parts) this.forget()
    const address = this.#addressOf(url instanceof URL ? url.href : url)
    if (given !== undefined && !isPlain(readOptions(given)))
      return this.#call(readMethod(method), address, given as HttpOptions)
    if (address.plain === undefined || address.plain.given.method !== method) {
      address.plain = this.#call(readMethod(method), address, {})
    }
    return address.plain
  }

  forget(): void {
    this.#addresses.clear()
    this.#parts = this.#own.parts
  }

  #addressOf(text: unknown): Address {
    if (typeof text !== 'string') throw new TypeError(`the URL of a request is a text, not ${typeof text}`)
    const known = this.#addresses.get(text)
    if (known !== undefined) return known
    const { origin, host, pathname, search } = this.#resolve(text)
    const isHome = this.#target === undefined || origin === this.#own.origin
    const general = (isHome ? '' : host) + generalPath(pathname)
    const address = { origin, host, path: pathname + search, general, plain: undefined }
    if (this.#addresses.size >= MOST_REMEMBERED) this.forget()
    this.#addresses.set(text, address)
    return address
  }

  #resolve(text: string): URL {
    if (text.length > LIMITS.urlLength) throw new TypeError(`a URL has at most ${LIMITS.urlLength} characters`)
    if (/\p{Cc}/u.test(text)) throw new TypeError('the URL has a line break or the like: use encodeURIComponent')
    const isWhole = /^https?:\/\//i.test(text)
    if (!isWhole && this.#target === undefined) {
      throw new TypeError('the URL is relative and there is no target: give --target, or write the whole URL')
    }
    const url = URL.parse(text, this.#target)
    // `/${value}` must not lead to another host for a value that begins with a slash.
    if (url === null || !(isWhole || (url.origin === this.#own.origin && url.pathname.startsWith('/')))) {
      throw new TypeError('a URL is a path on the target, or whole with http:// or https://')
    }
    if (url.username + url.password !== '') throw new TypeError('a URL has no credentials: use `auth` or a header')
    return url
  }

  #call(method: string, { origin, host, path, general }: Address, options: HttpOptions): HttpCall {
    const { parts, timeoutMs: usualMs } = this.#own
    const isTrusted = origin === parts.origin && options.auth !== false
    const { content, type, boundary } = readBody(options)
    const given = options.headers === undefined ? undefined : readHeaders(options.headers)
    const headers: string[] = []
    const usual = (name: string, value: string): void => {
      if (given?.has(name.toLowerCase()) !== true) headers.push(name, value)
    }
    if (type !== undefined) usual('content-type', type)
    if (boundary !== undefined) {
      headers.push('content-type', multipartType(boundary, given?.get('content-type')))
      given?.delete('content-type')
    }
    if (isTrusted) for (const [name, value] of parts.headers) usual(name, value.constant!)
    else usual('user-agent', USER_AGENT)
    for (const [name, value] of given ?? []) if (name !== 'host') headers.push(name, value)
    const query = options.query === undefined ? '' : encodeFields('query', options.query)
    const key = isTrusted && this.#hasQueryKey ? parts.path.constant!.split(/[?&]/).at(-1)! : ''
    const timeoutMs = options.timeout === undefined ? usualMs : millisecondsOf('timeout', options.timeout)
    if (timeoutMs === 0) throw new TypeError('timeout: no request is answered in no time')
    const call = new HttpCall(
      {
        method,
        origin,
        host: given?.get('host') ?? host,
        path: withQuery(withQuery(path, query), key),
        headers,
        body: typeof content === 'string' ? content : '',
        isTrusted,
      },
      {
        name: `${method} ${general}`,
        timeoutMs,
        redirects: readRedirects(options) || null,
        isGood: readStatuses(options),
      },
    )
    if (typeof content !== 'string') call.whole = call.withBody(readPieces(content))
    return call
  }
}

function isPlain(options: HttpOptions): boolean {
  for (const key in options) if (key !== 'name' && key !== 'continueOnError') return false
  return true
}

function withQuery(path: string, query: string): string {
  return query === '' ? path : `${path}${path.includes('?') ? '&' : '?'}${query}`
}
