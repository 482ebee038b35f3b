/** Names the failures of HTTP requests: the keys under which reports count them. */

import type { Route } from './route.ts'

const BY_CODE: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connect_refused',
  // Of Unix sockets: there is none, it may not be used, or its queue is full.
  ENOENT: 'connect_refused',
  EACCES: 'connect_refused',
  EAGAIN: 'connect_refused',
  ECONNRESET: 'connection_reset',
  ECONNABORTED: 'connection_reset',
  EPIPE: 'connection_reset',
  ETIMEDOUT: 'connect_timeout',
  UND_ERR_CONNECT_TIMEOUT: 'connect_timeout',
  UND_ERR_HEADERS_TIMEOUT: 'timeout',
  UND_ERR_BODY_TIMEOUT: 'timeout',
  ENOTFOUND: 'dns',
  EAI_AGAIN: 'dns',
  EAI_FAIL: 'dns',
  EAI_NODATA: 'dns',
  EAI_NONAME: 'dns',
  EHOSTUNREACH: 'unreachable',
  ENETUNREACH: 'unreachable',
  EHOSTDOWN: 'unreachable',
  ENETDOWN: 'unreachable',
  EMFILE: 'exhausted',
  ENFILE: 'exhausted',
  ENOBUFS: 'exhausted',
  ENOMEM: 'exhausted',
  EADDRNOTAVAIL: 'exhausted',
  EADDRINUSE: 'exhausted',
  UND_ERR_SOCKET: 'closed',
  UND_ERR_RES_CONTENT_LENGTH_MISMATCH: 'closed',
  HPE_INVALID_EOF_STATE: 'closed',
  UND_ERR_HEADERS_OVERFLOW: 'protocol',
  EPROTO: 'tls',
  CERT_HAS_EXPIRED: 'tls',
  CERT_NOT_YET_VALID: 'tls',
  DEPTH_ZERO_SELF_SIGNED_CERT: 'tls',
  SELF_SIGNED_CERT_IN_CHAIN: 'tls',
  UNABLE_TO_GET_ISSUER_CERT: 'tls',
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: 'tls',
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: 'tls',
}

const BY_PREFIX: readonly (readonly [prefix: string, kind: string])[] = [
  ['HPE_', 'protocol'],
  ['ERR_TLS_', 'tls'],
  ['ERR_SSL_', 'tls'],
  ['CERT_', 'tls'],
  ['PROXY_', 'proxy'],
  ['KRB_', 'kerberos'],
]

/**
 * The kind of a failed request.
 *
 * - `connect_refused`, `connect_timeout`, `dns`, `tls`, `unreachable`: no connection
 * - `proxy`: the proxy cannot be connected to, or does not connect to the target
 * - `kerberos`: there is no ticket for the target
 * - `connection_reset`: the connection was reset
 * - `closed`: the other side closed before the whole answer had come
 * - `protocol`: what came was not HTTP
 * - `timeout`: the answer was not complete in the time allowed
 * - `tls_timeout`, `first_byte_timeout`: this part of a request took longer than is allowed for it
 * - `exhausted`: this machine ran out of ports, files or memory: the generator is the limit, not the target
 * - `other`: anything else
 */
export function errorKind(error: unknown): string {
  const code = codeOf(error)
  // The parser's errors do not all have a code.
  if (code === undefined) return error instanceof Error && error.name === 'HTTPParserError' ? 'protocol' : 'other'
  const kind = BY_CODE[code]
  if (kind !== undefined) return kind
  return BY_PREFIX.find(([prefix]) => code.startsWith(prefix))?.[1] ?? 'other'
}

/**
 * An error as it counts on the way to a server. A proxy that cannot be connected to says nothing of the server behind it, and
 * who is told of that would look in the wrong place.
 */
export function onTheWay(error: unknown, { proxy }: Pick<Route, 'proxy'>): unknown {
  const coded = proxy === undefined ? undefined : withCode(error)
  if (coded === undefined || !CONNECTING.has(coded.syscall) || !UNREACHED.has(errorKind(coded))) return error
  const { code, address, port, hostname } = coded
  return { code: `PROXY_${code}`, address, port, hostname }
}

const CONNECTING: ReadonlySet<unknown> = new Set(['connect', 'getaddrinfo'])
const UNREACHED: ReadonlySet<string> = new Set(['connect_refused', 'unreachable', 'dns'])

/**
 * What an error says beyond its kind, for people to act on: its code, and which address or name it is about. Null for
 * kinds that say it all.
 */
export function errorCause(error: unknown): string | null {
  const coded = withCode(error)
  if (coded === undefined || !CAUSED.has(errorKind(coded))) return null
  const { code, address, port, hostname } = coded
  const about = typeof address === 'string' ? ` ${hostOf(address)}${port === undefined ? '' : `:${port}`}` : ''
  return `${code}${about || (typeof hostname === 'string' ? ` ${hostname}` : '')}`
}

/** Kinds under which different things are counted. */
const CAUSED: ReadonlySet<string> = new Set([
  'connect_refused',
  'unreachable',
  'dns',
  'tls',
  'exhausted',
  'proxy',
  'kerberos',
  'other',
])

const hostOf = (address: string): string => (address.includes(':') ? `[${address}]` : address)

function codeOf(error: unknown): string | undefined {
  return withCode(error)?.code
}

interface Coded {
  readonly code: string
  readonly syscall?: unknown
  readonly address?: unknown
  readonly port?: unknown
  readonly hostname?: unknown
}

/** Connecting to a name with several addresses fails with all their errors; the first that has a code decides. */
function withCode(error: unknown): Coded | undefined {
  if (typeof error !== 'object' || error === null) return undefined
  const { code, errors } = error as { code?: unknown; errors?: unknown }
  if (typeof code === 'string') return error as Coded
  if (!Array.isArray(errors)) return undefined
  for (const inner of errors) {
    const coded = withCode(inner)
    if (coded !== undefined) return coded
  }
  return undefined
}

/** The kind of a complete answer: null below 400, else `http_4xx` or `http_5xx`. */
export function statusKind(status: number): string | null {
  if (status < 400) return null
  return status < 500 ? 'http_4xx' : 'http_5xx'
}
