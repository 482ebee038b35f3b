/** Node.js refuses some answers that the driver for load reads: those keep no run from starting. */

import { ResponseParser } from '../firing/responses/response-parser.ts'
import { spokenInstead } from '../firing/responses/spoken-instead.ts'

/** Whether what Node.js has refused as an answer is a frame of HTTP/2. */
export function speaksHttp2(error: unknown): boolean {
  const { rawPacket } = error as { readonly rawPacket?: unknown }
  return rawPacket instanceof Uint8Array && spokenInstead(rawPacket, rawPacket.length) === 'HTTP2'
}

/**
 * The status of an answer that Node.js has refused; undefined where the driver would refuse it too.
 *
 * @param error has the octets that were refused, where the answer was at fault
 */
export function statusWhenFired(error: unknown, method: string): number | undefined {
  const { rawPacket } = error as { readonly rawPacket?: unknown }
  if (!(rawPacket instanceof Uint8Array)) return undefined
  let status: number | undefined
  const parser = new ResponseParser({
    head: (its) => {
      status = its
    },
    content: () => {},
  })
  parser.begin(method === 'HEAD')
  parser.feed(rawPacket, 0, rawPacket.length)
  return parser.failed ? undefined : status
}
