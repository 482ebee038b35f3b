/** Gathers the frames of one turn of the event loop, for one write. */

import { CONTINUATION, END_HEADERS, FRAME_BYTES, FRAME_HEAD_BYTES, HEADERS } from './frames.ts'

const NOTHING: Buffer = Buffer.alloc(0)
const LEAST_BYTES = 256
/** Of a slab, unless one turn needs more. They begin small, for there may be thousands of connections that say little. */
const SLAB_BYTES = 32 * 1024

export class FrameWriter {
  #octets = NOTHING
  /** Where what is gathered begins and ends: turns lie one behind the other in a slab. */
  #from = 0
  #to = 0
  /** Most octets of a payload, as the server wants it. */
  frameBytes = FRAME_BYTES

  /** Octets that are gathered. */
  get length(): number {
    return this.#to - this.#from
  }

  /** What has been gathered. It is never written to again, for a socket may keep it. */
  take(): Uint8Array {
    const taken = this.#octets.subarray(this.#from, this.#to)
    this.#from = this.#to
    if (this.#octets.length > SLAB_BYTES) {
      this.#octets = NOTHING
      this.#from = this.#to = 0
    }
    return taken
  }

  raw(octets: Uint8Array): void {
    this.#reserve(octets.length)
    this.#octets.set(octets, this.#to)
    this.#to += octets.length
  }

  frame(type: number, flags: number, id: number, payload: Uint8Array = NOTHING): void {
    this.#head(type, flags, id, payload.length)
    this.raw(payload)
  }

  /** A frame whose payload is numbers of four octets. */
  numbers(type: number, id: number, ...numbers: number[]): void {
    this.#head(type, 0, id, numbers.length * 4)
    for (const number of numbers) this.#to = this.#octets.writeUInt32BE(number, this.#to)
  }

  /** A header block, in as many frames as it takes. */
  headers(flags: number, id: number, block: Uint8Array): void {
    const most = this.frameBytes
    if (block.length <= most) return this.frame(HEADERS, flags | END_HEADERS, id, block)
    this.frame(HEADERS, flags, id, block.subarray(0, most))
    for (let at = most; at < block.length; at += most) {
      this.frame(CONTINUATION, at + most >= block.length ? END_HEADERS : 0, id, block.subarray(at, at + most))
    }
  }

  #head(type: number, flags: number, id: number, length: number): void {
    this.#reserve(FRAME_HEAD_BYTES + length)
    const octets = this.#octets
    const at = this.#to
    octets[at] = length >>> 16
    octets[at + 1] = length >>> 8
    octets[at + 2] = length
    octets[at + 3] = type
    octets[at + 4] = flags
    octets[at + 5] = id >>> 24
    octets[at + 6] = id >>> 16
    octets[at + 7] = id >>> 8
    octets[at + 8] = id
    this.#to += FRAME_HEAD_BYTES
  }

  #reserve(more: number): void {
    if (this.#to + more <= this.#octets.length) return
    const { length } = this
    const usual = Math.min(SLAB_BYTES, Math.max(LEAST_BYTES, this.#octets.length * 2))
    const octets = Buffer.allocUnsafe(Math.max(usual, length * 2, length + more))
    this.#octets.copy(octets, 0, this.#from, this.#to)
    this.#octets = octets
    this.#from = 0
    this.#to = length
  }
}
