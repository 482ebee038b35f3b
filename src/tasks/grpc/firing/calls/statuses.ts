/** How a call ends, by the protocol's documents `PROTOCOL-HTTP2.md` and `http-grpc-status-mapping.md`. */

import { STATUS_CODES } from '../../../../suite/notation/status-codes.ts'

export const OK = 0
const UNKNOWN = 2
export const DEADLINE_EXCEEDED = 4
export const UNIMPLEMENTED = 12

const KINDS = STATUS_CODES.map((name) => `grpc_${name.toLowerCase()}`)

export function kindOfStatus(status: number): string {
  return KINDS[status]!
}

/** Of the header `grpc-status`. Codes that nobody knows are UNKNOWN. */
export function readStatus(text: string): number {
  if (text === '0') return OK
  return /^\d\d?$/.test(text) && Number(text) < STATUS_CODES.length ? Number(text) : UNKNOWN
}

const BY_HTTP: Readonly<Record<number, number>> = {
  400: 13,
  401: 16,
  403: 7,
  404: 12,
  429: 14,
  502: 14,
  503: 14,
  504: 14,
}

/** Of an answer without `grpc-status`, as proxies give them. */
export function statusOfHttp(status: number): number {
  return BY_HTTP[status] ?? UNKNOWN
}

/** Of the header `grpc-message`; what is not well encoded stays as it is. */
export function readMessage(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/** For the header `grpc-timeout`, which has eight digits at the most. */
export function timeoutText(ms: number): string {
  return ms < 99_999_999 ? `${Math.ceil(ms)}m` : `${Math.ceil(ms / 1000)}S`
}

/** The advice for these is of the `http` task, and of its keys. */
const NO_HTTP2 = ['TLS', 'H2_HTTP1', 'H2_NOT_AGREED', 'H2_NO_SETTINGS']
const NOT_TLS = ['ERR_SSL_WRONG_VERSION_NUMBER', 'ERR_SSL_PACKET_LENGTH_TOO_LONG', 'EPROTO']

/** The cause of a stream that has failed, as that of a call. */
export function causeOfCall(cause: string | null): string {
  if (cause === null) return ''
  if (NO_HTTP2.includes(cause)) return `GRPC_NO_HTTP2 ${cause}`
  return NOT_TLS.includes(cause) ? `GRPC_NOT_TLS ${cause}` : cause
}
