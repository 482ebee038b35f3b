/** Cuts what a server of PostgreSQL sends into messages: a letter, a length, a body. Bodies that nobody wants are not kept. */

import { garbled } from '../sessions/channel.ts'

const HEAD = 5
/** Of a message that is kept. An error may quote a long value. */
const LONGEST = 16 * 1024 * 1024
const NOTHING: Buffer = Buffer.alloc(0)

export interface MessageSink {
  /** Asked once for each message, before its body has come. @throws for one that cannot come now */
  wants(type: string, length: number): boolean
  /** @param body undefined for one that was not wanted */
  take(type: string, body: Buffer | undefined): void
}

export class MessageReader {
  sink: MessageSink
  #head = NOTHING
  /** Of the message whose body is being read. */
  #type: string | undefined
  #lacking = 0
  #body: Buffer | undefined

  constructor(sink: MessageSink) {
    this.sink = sink
  }

  /** @throws Failure */
  push(chunk: Buffer): void {
    const octets = this.#head.length === 0 ? chunk : Buffer.concat([this.#head, chunk])
    let at = this.#type === undefined ? 0 : this.#goOn(octets)
    while (octets.length - at >= HEAD) {
      const type = String.fromCharCode(octets[at]!)
      const length = octets.readInt32BE(at + 1) - 4
      const isWanted = length >= 0 && this.sink.wants(type, length)
      if (length < 0 || (isWanted && length > LONGEST)) throw garbled()
      at += HEAD
      if (at + length <= octets.length) {
        this.sink.take(type, isWanted ? octets.subarray(at, at + length) : undefined)
        at += length
      } else {
        this.#type = type
        this.#lacking = length
        this.#body = isWanted ? Buffer.allocUnsafe(length) : undefined
        at += this.#goOn(octets.subarray(at))
      }
    }
    this.#head = at === octets.length ? NOTHING : Buffer.from(octets.subarray(at))
  }

  /** @returns how many octets were of the body that has begun */
  #goOn(octets: Buffer): number {
    const [type, body] = [this.#type!, this.#body]
    const count = Math.min(this.#lacking, octets.length)
    if (body !== undefined) octets.copy(body, body.length - this.#lacking, 0, count)
    this.#lacking -= count
    if (this.#lacking === 0) {
      this.#type = undefined
      this.#body = undefined
      this.sink.take(type, body)
    }
    return count
  }
}

export function framed(type: string, body: Uint8Array): Buffer {
  const head = Buffer.from(`${type}\0\0\0\0`, 'latin1')
  head.writeInt32BE(body.length + 4, 1)
  return Buffer.concat([head, body])
}

export interface ErrorFields {
  readonly state: string
  readonly message: string
  readonly constraint: string | undefined
  /** Whether the server closes the connection behind it. */
  readonly isFatal: boolean
}

export function errorOf(body: Buffer): ErrorFields {
  const fields = body.toString().split('\0', 32)
  const field = (letter: string): string | undefined => fields.find((one) => one[0] === letter)?.slice(1)
  const state = field('C')
  if (state === undefined) throw garbled()
  // S may be translated; V is not, but proxies leave it out.
  const isFatal = /^(FATAL|PANIC)$/.test(field('V') ?? field('S') ?? '')
  return { state, message: field('M') ?? '', constraint: field('n'), isFatal }
}
