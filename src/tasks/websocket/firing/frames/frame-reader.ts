/** Reads the frames of a server (RFC 6455, section 5) as they come, in pieces cut anywhere, and strictly. */

import { isUtf8 } from 'node:buffer'
import { isCloseCode } from '../../language/parameters.ts'
import type { Deflate } from './deflate.ts'
import { BINARY, CLOSE, COMPRESSED, CONTINUATION, FINAL, LONG, MASKED, PING, PONG, SHORT, TEXT } from './frame.ts'
import { MESSAGE_BYTES, tooLarge, Violation } from './violation.ts'

/** Of a frame that closes and says no more. */
export const NO_CODE = 1005

/** The octets are gone when a call returns. */
export interface FrameSink {
  message(payload: Uint8Array): void
  pinged(payload: Uint8Array): void
  ponged(payload: Uint8Array): void
  /** Nothing is read after it. */
  closing(code: number, reason: string): void
}

const NOTHING = Buffer.alloc(0)
const RESERVED = 0x30
const OPCODE = 0x0f

const wrong = (what: string, code?: number): Violation => new Violation(`WS_FRAME ${what}`, code)

export class FrameReader {
  readonly #sink: FrameSink
  readonly #deflate: Deflate | undefined
  /** The beginning of a header, or of a control frame. */
  #rest: Uint8Array = NOTHING
  /** First octet of the message that has begun; 0 between messages. */
  #first = 0
  #gathered = NOTHING
  #length = 0
  /** Octets of the frame at hand that are still to come. */
  #left = 0
  #isFinal = false
  #isClosed = false

  constructor(sink: FrameSink, deflate?: Deflate) {
    this.#sink = sink
    this.#deflate = deflate
  }

  /** @throws Violation, after which it is not fed again */
  feed(given: Uint8Array, count: number): void {
    const octets = this.#rest.length === 0 ? given : Buffer.concat([this.#rest, given.subarray(0, count)])
    const end = this.#rest.length + count
    this.#rest = NOTHING
    for (let at = 0; at < end && !this.#isClosed; ) {
      const next = this.#left > 0 ? this.#gather(octets, at, end) : this.#frame(octets, at, end)
      if (next === at) {
        this.#rest = new Uint8Array(octets.subarray(at, end))
        return
      }
      at = next
    }
  }

  /** @returns where it has read up to; `at` where too little is there */
  #frame(octets: Uint8Array, at: number, end: number): number {
    if (end - at < 2) return at
    const first = octets[at]!
    const size = octets[at + 1]!
    this.#check(first, size)
    const start = at + (size < SHORT ? 2 : size === SHORT ? 4 : 10)
    if (start > end) return at
    let length = size < SHORT ? size : 0
    for (let place = at + 2; place < start; place++) length = length * 256 + octets[place]!
    if (size >= SHORT && length < (size === LONG ? 0x10000 : SHORT)) throw wrong('with a length in too many octets')
    const isWhole = start + length <= end
    if ((first & OPCODE) >= CLOSE) {
      if (!isWhole) return at
      this.#control(first & OPCODE, octets.subarray(start, start + length))
      return start + length
    }
    if (this.#length + length > MESSAGE_BYTES) throw tooLarge()
    this.#isFinal = (first & FINAL) !== 0
    if (this.#first === 0 && this.#isFinal && isWhole) {
      this.#deliver(first, octets.subarray(start, start + length))
      return start + length
    }
    this.#first ||= first
    this.#left = length
    return this.#gather(octets, start, end)
  }

  #check(first: number, size: number): void {
    const opcode = first & OPCODE
    if (size & MASKED) throw wrong('with a mask')
    const begins = opcode === TEXT || opcode === BINARY
    if (first & RESERVED || (first & COMPRESSED && !(begins && this.#deflate))) throw wrong('with a reserved bit')
    if (begins || opcode === CONTINUATION) {
      if (begins !== (this.#first === 0)) throw wrong('out of the order of fragments')
    } else if (opcode !== CLOSE && opcode !== PING && opcode !== PONG) throw wrong('of an unknown kind')
    else if (!(first & FINAL) || size >= SHORT) throw wrong('of control, in fragments or too long')
  }

  /** Room grows with what has come, not with what is announced. */
  #gather(octets: Uint8Array, at: number, end: number): number {
    const taken = Math.min(this.#left, end - at)
    const length = this.#length + taken
    if (length > this.#gathered.length) {
      const grown = Buffer.allocUnsafe(Math.min(2 * length, this.#isFinal ? this.#length + this.#left : MESSAGE_BYTES))
      this.#gathered.copy(grown, 0, 0, this.#length)
      this.#gathered = grown
    }
    this.#gathered.set(octets.subarray(at, at + taken), this.#length)
    this.#length = length
    this.#left -= taken
    if (this.#left === 0 && this.#isFinal) {
      const [first, payload] = [this.#first, this.#gathered.subarray(0, length)]
      this.#first = 0
      this.#length = 0
      this.#gathered = NOTHING
      this.#deliver(first, payload)
    }
    return at + taken
  }

  #deliver(first: number, payload: Uint8Array): void {
    const message = first & COMPRESSED ? this.#deflate!.inflate(payload) : payload
    if ((first & OPCODE) === TEXT && !isUtf8(message)) throw wrong('with text that is not UTF-8', 1007)
    this.#sink.message(message)
  }

  #control(opcode: number, payload: Uint8Array): void {
    if (opcode === PING) return this.#sink.pinged(payload)
    if (opcode === PONG) return this.#sink.ponged(payload)
    const code = payload.length < 2 ? NO_CODE : payload[0]! * 256 + payload[1]!
    if (payload.length > 0 && !isCloseCode(code)) throw wrong('that closes with a code that there is not')
    const reason = Buffer.from(payload.subarray(2))
    if (!isUtf8(reason)) throw wrong('with text that is not UTF-8', 1007)
    this.#isClosed = true
    this.#sink.closing(code, reason.toString())
  }
}
