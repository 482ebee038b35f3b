/** What makes the answer on a stream malformed (RFC 9113, section 8.1). Each gives the cause, or null where all is well. */

import type { ResponseHead } from './heads.ts'
import type { Http2Stream } from './stream.ts'

/** Headers with 1xx before one answer. */
const MOST_INTERIM = 16

const malformed = (what: string): string => `H2_MALFORMED ${what}`

/** Of a header before the final one has come; sets the stream's status where it is that. */
export function takeHead(stream: Http2Stream, head: ResponseHead, isLast: boolean): string | null {
  const { status, flaw } = head
  if (flaw !== null) return malformed(flaw)
  if (status < 0 || status === 101 || (status < 200 && isLast)) return malformed('status')
  if (status < 200) return ++stream.interim > MOST_INTERIM ? 'H2_FLOOD 1xx' : null
  stream.status = status
  stream.owed = stream.isBodiless || status === 204 || status === 304 ? 0 : head.contentLength
  return isLast ? takeData(stream, 0, true) : null
}

export function takeData(stream: Http2Stream, count: number, isLast: boolean): string | null {
  if (stream.status < 0) return malformed('body before header')
  if (stream.owed < 0) return null
  stream.owed -= count
  return stream.owed < 0 || (isLast && stream.owed > 0) ? malformed('content-length') : null
}

export function takeTrailers(stream: Http2Stream, trailers: ResponseHead, isLast: boolean): string | null {
  if (trailers.flaw !== null) return malformed(trailers.flaw)
  return isLast && trailers.status < 0 ? takeData(stream, 0, true) : malformed('trailers')
}
