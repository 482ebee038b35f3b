/** The parameters of the `http` task, as suites have them once they are read. */

import type { Auth } from '../../../suite/contents/auth-spec.ts'
import type { Connection } from '../../../suite/contents/connection-spec.ts'
import type { BodyFormat, SentBody } from './bodies/sent-body.ts'
import type { WrittenHttp } from './http-schema.ts'

type Long = Exclude<WrittenHttp, string>

/** Parameters that are there, whether or not the suite has them. */
type Given<Key extends keyof Long> = { readonly [K in Key]: NonNullable<Long[K]> }

/** What sends HTTP requests, and in which version where that is not 1.1: as reports name it. */
export const DRIVER_NAMES = ['wire', 'undici', 'wire/h2', 'wire/auto', 'node/h2'] as const
export type HttpDriverName = (typeof DRIVER_NAMES)[number]

export function driverName({ driver = 'wire', version = 1.1 }: Pick<Long, 'driver' | 'version'>): HttpDriverName {
  if (driver === 'node') return 'node/h2'
  if (version === 'auto') return 'wire/auto'
  return Number(version) === 2 ? 'wire/h2' : driver
}

export function versionOf(driver: HttpDriverName): 1.1 | 2 | 'auto' {
  if (driver === 'wire/auto') return 'auto'
  return driver.endsWith('/h2') ? 2 : 1.1
}

/** What a connection of HTTP/2 carries; missing where the suite does not say. */
export interface StreamLimits {
  /** Most requests at once. */
  readonly streams?: number | undefined
  /** Most requests in its life. */
  readonly requestsPerConnection?: number | undefined
}

export function streamLimits({ streams, requestsPerConnection }: StreamLimits): StreamLimits {
  return { ...(streams && { streams }), ...(requestsPerConnection && { requestsPerConnection }) }
}

/** Time allowed for the parts of a request that are over before its last byte, in milliseconds. */
export interface PhaseTimeouts {
  /** From looking up the name to the end of the TCP handshake. */
  readonly connectMs: number
  /** From there to the end of the TLS handshake. */
  readonly tlsMs: number
  /** From the send to the first byte of the answer. */
  readonly firstByteMs: number
}

/** Where answers may lead requests. */
export interface Following {
  /** How many redirects are followed, one after the other; 0 for none. */
  readonly redirects: number
  /** An address that is a template as a whole, and what it is relative to. The request's `url` is no more than a host then. */
  readonly link?: { readonly url: string; readonly from: string }
  /** Where links and redirects may lead: scheme, host and port of all that the suite names. */
  readonly origins: readonly string[]
}

/**
 * What is fired: what the suite has, with defaults filled in, and what became of the rest. URL, values of headers that are no
 * references, and body are templates.
 */
export interface HttpParameters extends Given<'url' | 'pipelining'>, Connection, StreamLimits {
  readonly driver: HttpDriverName
  /** By name in lower case; several values of one name are one. */
  readonly headers: Readonly<Record<string, string>>
  readonly method: string
  /** Credentials to be sent, if any. */
  readonly auth?: Auth
  /** Of `body`, `json`, `form` or `multipart`. */
  readonly body: SentBody | undefined
  /** `text` unless given. */
  readonly bodyFormat?: BodyFormat
  /** Time allowed from the send to the last byte of the answer. */
  readonly timeoutMs: number
  /** Undefined where the suite bounds the whole only. */
  readonly phases: PhaseTimeouts | undefined
  /** Connections of the whole mesh that are opened before the start; undefined for as many as the load needs. */
  readonly warmConnections: number | undefined
  /** URLs of hosts that redirects and links of the suite may lead to, beside those of its requests. */
  readonly hosts?: readonly string[]
  /** Missing for a request that is sent to its URL, and nowhere else. */
  readonly following?: Following
}

/** Methods of which several requests do what one does (RFC 9110, section 9.2.2): only these may be pipelined. */
export function isIdempotent(method: string): boolean {
  return method !== 'POST' && method !== 'PATCH'
}

/** What relative URLs lead to over a Unix socket, where the suite has no target. */
export const SOCKET_TARGET = 'http://localhost'

/** A Unix socket as `--allow-target` and findings name it. */
export function socketUrl(path: string): string {
  return `unix:${path}`
}

/** The origin of an address; undefined while a template stands where its host should. */
export function originOf(url: string): string | undefined {
  const parsed = URL.parse(url)
  return parsed === null || /[{}]|%7[bd]/i.test(parsed.host) ? undefined : parsed.origin
}
