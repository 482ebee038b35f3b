/** Cuts what a server sends into frames. Only a frame that lies across two reads is copied. */

import {
  ACK,
  badFrame,
  FRAME_BYTES,
  FRAME_HEAD_BYTES,
  FRAME_SIZE_ERROR,
  GOAWAY,
  PROTOCOL_ERROR,
  read31,
  SETTINGS,
  Violation,
} from './frames.ts'

export interface FrameSink {
  /** The payload is gone when this returns. @returns whether to read on */
  frame(type: number, flags: number, id: number, octets: Uint8Array, from: number, to: number): boolean
}

/** Causes by how other protocols begin. */
const BEGINNINGS = [
  ['HTTP/', 'H2_HTTP1'],
  ['SSH-', 'SSH'],
  ['\x15\x03', 'TLS'],
  ['\x16\x03', 'TLS'],
] as const

export class FrameReader {
  readonly #sink: FrameSink
  #held: Uint8Array | undefined
  #heldCount = 0
  #isFirst = true

  constructor(sink: FrameSink) {
    this.#sink = sink
  }

  /** @throws Violation */
  read(octets: Uint8Array, count: number): void {
    let at = 0
    if (this.#heldCount > 0) {
      const held = this.#held!
      at = this.#hold(octets, at, count, FRAME_HEAD_BYTES)
      if (this.#heldCount < FRAME_HEAD_BYTES) return
      const size = this.#sizeOf(held, 0)
      at = this.#hold(octets, at, count, size)
      if (this.#heldCount < size) return
      this.#heldCount = 0
      if (!this.#tell(held, 0, size)) return
    }
    while (count - at >= FRAME_HEAD_BYTES) {
      const end = at + this.#sizeOf(octets, at)
      if (end > count) break
      if (!this.#tell(octets, at, end)) return
      at = end
    }
    this.#hold(octets, at, count, count - at)
  }

  /** What the server speaks instead, by the few octets that it has sent before it ended; null where nothing came. */
  get spokenInstead(): string | null {
    return this.#isFirst && this.#heldCount > 0 ? spoken(this.#held!.subarray(0, this.#heldCount)) : null
  }

  /** Copies until so many are held. @returns index of the first octet that is left */
  #hold(octets: Uint8Array, from: number, to: number, wanted: number): number {
    const taken = Math.min(to - from, wanted - this.#heldCount)
    if (taken <= 0) return from
    this.#held ??= Buffer.allocUnsafeSlow(FRAME_HEAD_BYTES + FRAME_BYTES)
    this.#held.set(octets.subarray(from, from + taken), this.#heldCount)
    this.#heldCount += taken
    return from + taken
  }

  #sizeOf(octets: Uint8Array, at: number): number {
    const length = (octets[at]! << 16) | (octets[at + 1]! << 8) | octets[at + 2]!
    if (this.#isFirst) this.#checkFirst(octets.subarray(at, at + FRAME_HEAD_BYTES), length)
    if (length > FRAME_BYTES) throw badFrame('too long', FRAME_SIZE_ERROR)
    return FRAME_HEAD_BYTES + length
  }

  /** A server begins with its settings; one that wants no connection may say only that. */
  #checkFirst(head: Uint8Array, length: number): void {
    const isKnown = head[3] === GOAWAY || (head[3] === SETTINGS && (head[4]! & ACK) === 0)
    if (!isKnown || length > FRAME_BYTES || read31(head, 5) !== 0) throw new Violation(PROTOCOL_ERROR, spoken(head))
    this.#isFirst = false
  }

  #tell(octets: Uint8Array, at: number, end: number): boolean {
    return this.#sink.frame(
      octets[at + 3]!,
      octets[at + 4]!,
      read31(octets, at + 5),
      octets,
      at + FRAME_HEAD_BYTES,
      end,
    )
  }
}

/** The cause where the first octets of a server are those of another protocol. */
export function knownBeginning(octets: Uint8Array): string | undefined {
  const text = String.fromCharCode(...octets.subarray(0, FRAME_HEAD_BYTES))
  return BEGINNINGS.find(([beginning]) => text.startsWith(beginning))?.[1]
}

function spoken(octets: Uint8Array): string {
  return knownBeginning(octets) ?? 'H2_NOT_SPOKEN'
}
