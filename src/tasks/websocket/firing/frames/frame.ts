/** Frames as a client writes them (RFC 6455, section 5.2): each message whole in one, and masked. */

import { randomFillSync } from 'node:crypto'

export const CONTINUATION = 0
export const TEXT = 1
export const BINARY = 2
export const CLOSE = 8
export const PING = 9
export const PONG = 10
export const FINAL = 0x80
/** RSV1, as RFC 7692 uses it. */
export const COMPRESSED = 0x40
export const MASKED = 0x80
/** In place of a length: it follows in 2 octets, or in 8. */
export const SHORT = 126
export const LONG = 127

/** Masks must not be foreseeable (section 5.3); to draw each by itself would cost more than the frame. */
const masks = Buffer.allocUnsafeSlow(8192)
let used = masks.length

/** @param first the opcode, with {@link COMPRESSED} where the payload is */
export function frameOf(first: number, payload: Uint8Array): Buffer {
  const { length } = payload
  const start = length < SHORT ? 6 : length < 0x10000 ? 8 : 14
  const frame = Buffer.allocUnsafe(start + length)
  frame[0] = FINAL | first
  frame[1] = MASKED | (start === 6 ? length : start === 8 ? SHORT : LONG)
  if (start === 8) frame.writeUInt16BE(length, 2)
  else if (start === 14) frame.writeBigUInt64BE(BigInt(length), 2)
  if (used === masks.length) {
    randomFillSync(masks)
    used = 0
  }
  const mask = used
  used += 4
  for (let at = 0; at < 4; at++) frame[start - 4 + at] = masks[mask + at]!
  for (let at = 0; at < length; at++) frame[start + at] = payload[at]! ^ masks[mask + (at & 3)]!
  return frame
}

export function closePayload(code: number, reason = ''): Buffer {
  const payload = Buffer.from(`\0\0${reason}`)
  payload.writeUInt16BE(code)
  return payload
}
