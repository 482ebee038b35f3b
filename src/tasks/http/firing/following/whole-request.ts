/** Requests that go where an answer said: known to the last octet before it is clear which connection they take. */

import { Unfilled, type Values } from '../../../../suite/templates/text.ts'
import { serverNameOf } from '../../../common/firing/connecting/route.ts'
import { isIdempotent } from '../../language/http-parameters.ts'
import { ByteTemplate } from '../request/byte-template.ts'
import { optionsOf, type PreparedRequest } from '../request/prepared-request.ts'
import {
  type CookiesOf,
  endOfMessage,
  type FilledMessage,
  type FilledParts,
  type MessageTemplate,
} from '../request/request-template.ts'

/** All of a request but its cookies. */
export interface WholeRequest {
  readonly method: string
  /** Scheme, host and port. */
  readonly origin: string
  /** Path and query. */
  readonly path: string
  readonly host: string
  /** Names and values in turns, without `host`. */
  readonly headers: readonly string[]
  /** Octets, a character each. */
  readonly body: string
  /** Whether the credentials of its step go with it. */
  readonly isTrusted: boolean
}

/** What a lane is given in the place of values: the request itself, or why there is none. */
export class GivenRequest implements Values {
  readonly given: WholeRequest | Unfilled
  /** What it was last sent as, and with which cookies: code sends the same again and again. */
  filled: FilledMessage | undefined
  cookies: string | undefined

  constructor(given: WholeRequest | Unfilled) {
    this.given = given
  }

  get(): undefined {
    return undefined
  }
}

/** How the server of a request is reached. */
interface Reach {
  /** Whether a proxy is asked for the whole URL. */
  readonly asksProxy: boolean
  /** What the proxy asks for; undefined for nothing. */
  readonly authorization: string | undefined
  readonly closes: boolean
}

/** Writes the requests that are given to it. */
class AsGiven implements MessageTemplate {
  readonly #reach: Reach
  readonly isConstant = false

  constructor(reach: Reach) {
    this.#reach = reach
  }

  fillMessage(values: Values, cookiesOf: CookiesOf | null): FilledMessage | Unfilled {
    const request = givenIn(values)
    if (request instanceof Unfilled) return request
    const last = values as GivenRequest
    const url = last.filled?.url ?? request.origin + request.path
    const cookies = cookiesOf?.(url)
    if (last.filled === undefined || last.cookies !== cookies)
      last.filled = { url, message: this.#message(request, cookies) }
    last.cookies = cookies
    return last.filled
  }

  #message(request: WholeRequest, cookies: string | undefined): string {
    const { method, origin, path, host, body } = request
    const { asksProxy, closes } = this.#reach
    const headers = this.#headers(request, cookies)
    let head = `${method} ${asksProxy ? origin : ''}${path} HTTP/1.1\r\nhost: ${host}\r\n`
    head += `connection: ${closes ? 'close' : 'keep-alive'}\r\n`
    for (let at = 0; at < headers.length; at += 2) head += `${headers[at]}: ${headers[at + 1]}\r\n`
    return head + endOfMessage(method, body)
  }

  fillParts(values: Values, cookiesOf: CookiesOf | null): FilledParts | Unfilled {
    const request = givenIn(values)
    if (request instanceof Unfilled) return request
    const { origin, path, body } = request
    const filled = this.fillMessage(values, cookiesOf) as FilledMessage
    return {
      url: origin + path,
      path,
      headers: this.#headers(request, cookiesOf?.(filled.url)),
      body: body === '' ? null : Buffer.from(body, 'latin1'),
      bytes: filled.message.length,
    }
  }

  /** What a proxy asks for is for no server: the request before may have gone another way. */
  #headers(request: WholeRequest, cookies: string | undefined): string[] {
    const { asksProxy, authorization } = this.#reach
    const all = withCookies(request, cookies)
    const at = all.findIndex((name, index) => index % 2 === 0 && name.toLowerCase() === PROXY_AUTHORIZATION)
    if (at >= 0) all.splice(at, 2)
    if (asksProxy && authorization !== undefined) all.push(PROXY_AUTHORIZATION, authorization)
    return all
  }
}

const PROXY_AUTHORIZATION = 'proxy-authorization'

function givenIn(values: Values): WholeRequest | Unfilled {
  if (values instanceof GivenRequest) return values.given
  throw new Error('a request was to be given')
}

function withCookies({ headers }: WholeRequest, cookies: string | undefined): string[] {
  const hasOwn = headers.some((name, at) => at % 2 === 0 && name.toLowerCase() === 'cookie')
  return hasOwn || cookies === undefined ? [...headers] : [...headers, 'cookie', cookies]
}

/** Where requests have to be alike to be sent by one lane. */
export type Way = Pick<WholeRequest, 'method' | 'origin' | 'host' | 'isTrusted'>

/**
 * What a lane needs to know to send requests that it is given.
 *
 * @param own the request of the step
 */
export function preparedFor(own: PreparedRequest, { method, origin, host, isTrusted }: Way): PreparedRequest {
  const { secureContext: ownContext, strangersContext, proxy, connections, ...common } = own
  const secureContext = isTrusted ? ownContext : strangersContext
  const asksProxy = proxy !== undefined && origin.startsWith('http:')
  const closes = connections === 'perRequest'
  const parts = { method, origin, host, path: ByteTemplate.of('/'), headers: [], body: null, asksProxy, closes }
  return {
    ...common,
    ...(proxy === undefined ? {} : { proxy }),
    connections,
    origin,
    parts,
    pipelining: isIdempotent(method) ? own.pipelining : 1,
    serverName: nameAt(own, origin, host),
    template: new AsGiven({ asksProxy, closes, authorization: proxy?.authorization }),
    message: Buffer.alloc(0),
    options: optionsOf(parts, '/', [], null),
    ...(secureContext === undefined ? {} : { secureContext }),
  }
}

/** The name that a server must prove. One that the suite gives holds for the whole host, whatever the port. */
function nameAt(own: PreparedRequest, origin: string, host: string): string {
  const ofHost = serverNameOf(host)
  const isGiven = own.serverName !== serverNameOf(own.parts.host)
  return isGiven && new URL(origin).hostname === new URL(own.origin).hostname ? own.serverName : ofHost
}
