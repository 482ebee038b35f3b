/** A request as HTTP/2 has it. */

import { encodeFields } from '../../../common/firing/hpack/encode-fields.ts'
import { OF_CONNECTION, RequestHead } from '../../../common/firing/http2/heads.ts'
import type { Http2Stream } from '../../../common/firing/http2/stream.ts'
import type { PreparedRequest } from '../request/prepared-request.ts'
import { endOfMessage, type FilledParts } from '../request/request-template.ts'

export type Parts = Pick<FilledParts, 'path' | 'headers' | 'body'>

/** Blanks around a value mean nothing in HTTP/1.1, and are forbidden here (RFC 9113, section 8.2.1). */
const BLANKS = /^[ \t]+|[ \t]+$/g

/** @param isReused whether it is sent often, so that the time to make it short is well spent */
export function headOf({ parts }: PreparedRequest, { path, headers, body }: Parts, isReused: boolean): RequestHead {
  const { method, origin, host } = parts
  const scheme = origin.startsWith('https:') ? 'https' : 'http'
  const fields = [':method', method, ':scheme', scheme, ':authority', host, ':path', path]
  for (let at = 0; at < headers.length; at += 2) {
    const name = headers[at]!.toLowerCase()
    const value = headers[at + 1]!.replace(BLANKS, '')
    if (name !== 'host' && !OF_CONNECTION.has(name) && (name !== 'te' || value === 'trailers')) fields.push(name, value)
  }
  const length = body?.length ?? 0
  if (length > 0 || endOfMessage(method, '').startsWith('content-length')) fields.push('content-length', String(length))
  return new RequestHead(fields, encodeFields(fields, isReused))
}

export function send(stream: Http2Stream, head: RequestHead, body: Uint8Array | null): void {
  const hasBody = body !== null && body.length > 0
  stream.send(head, !hasBody)
  if (hasBody) stream.write(body, true)
}
