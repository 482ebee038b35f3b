/** Gathers the frames of one turn of the event loop, for one write. */

import { CONTINUATION, END_HEADERS, FRAME_BYTES, FRAME_HEAD_BYTES, HEADERS } from './frames.ts'

const NOTHING: Buffer = Buffer.alloc(0)
const LEAST_BYTES = 256
/** Room that is taken on the guess that a turn is like the last. */
const MOST_GUESSED = 16 * 1024

export class FrameWriter {
  #octets = NOTHING
  #guess = LEAST_BYTES
  /** Octets that are gathered. */
  length = 0
  /** Most octets of a payload, as the server wants it. */
  frameBytes = FRAME_BYTES

  /** What has been gathered. It is never written to again, for a socket may keep it. */
  take(): Uint8Array {
    const taken = this.#octets.subarray(0, this.length)
    this.#guess = Math.max(LEAST_BYTES, Math.min(MOST_GUESSED, this.length))
    this.#octets = NOTHING
    this.length = 0
    return taken
  }

  raw(octets: Uint8Array): void {
    this.#reserve(octets.length)
    this.#octets.set(octets, this.length)
    this.length += octets.length
  }

  frame(type: number, flags: number, id: number, payload: Uint8Array = NOTHING): void {
    this.#head(type, flags, id, payload.length)
    this.raw(payload)
  }

  /** A frame whose payload is numbers of four octets. */
  numbers(type: number, id: number, ...numbers: number[]): void {
    this.#head(type, 0, id, numbers.length * 4)
    for (const number of numbers) this.length = this.#octets.writeUInt32BE(number, this.length)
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
    const at = this.length
    octets[at] = length >>> 16
    octets[at + 1] = length >>> 8
    octets[at + 2] = length
    octets[at + 3] = type
    octets[at + 4] = flags
    octets[at + 5] = id >>> 24
    octets[at + 6] = id >>> 16
    octets[at + 7] = id >>> 8
    octets[at + 8] = id
    this.length += FRAME_HEAD_BYTES
  }

  #reserve(more: number): void {
    const needed = this.length + more
    if (needed <= this.#octets.length) return
    const octets = Buffer.allocUnsafe(Math.max(needed, this.#guess, this.length * 2))
    if (this.length > 0) this.#octets.copy(octets, 0, 0, this.length)
    this.#octets = octets
  }
}
