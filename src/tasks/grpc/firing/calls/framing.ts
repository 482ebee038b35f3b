/** Messages within the data of a stream: each behind a flag that says whether it is compressed, and its length. */

import { gunzipSync, gzipSync } from 'node:zlib'
import { Failure } from '../../../common/firing/protocol/failures.ts'

const PREFIX = 5
const NOTHING: Buffer = Buffer.alloc(0)

export function framed(message: Uint8Array, gzip: boolean): Buffer {
  const payload = gzip ? gzipSync(message) : message
  const frame = Buffer.allocUnsafe(PREFIX + payload.length)
  frame[0] = gzip ? 1 : 0
  frame.writeUInt32BE(payload.length, 1)
  frame.set(payload, PREFIX)
  return frame
}

export interface MessageTaker {
  /** The octets are the taker's to keep. @returns false where no more are wanted */
  message(octets: Buffer): boolean
}

export class MessageReader {
  /** What the header `grpc-encoding` has said. */
  encoding = 'identity'
  readonly #mostBytes: number
  /** Octets of the prefix that have come. */
  #prefixed = 0
  #flag = 0
  #length = 0
  #message = NOTHING
  #filled = 0

  constructor(mostBytes: number) {
    this.#mostBytes = mostBytes
  }

  get isBetweenMessages(): boolean {
    return this.#prefixed === 0
  }

  /** Keeps nothing of the array. @throws Failure */
  read(octets: Uint8Array, from: number, to: number, taker: MessageTaker): void {
    for (let at = from; at < to; ) {
      for (; this.#prefixed < PREFIX; this.#prefixed++) {
        if (at === to) return
        if (this.#prefixed === 0) this.#flag = octets[at++]!
        else this.#length = this.#length * 256 + octets[at++]!
      }
      if (this.#flag > 1) throw new Failure('protocol', 'GRPC_NOT_GRPC in its data')
      if (this.#length > this.#mostBytes) throw this.#tooLarge()
      const count = Math.min(to - at, this.#length - this.#filled)
      this.#makeRoom(this.#filled + count)
      this.#message.set(octets.subarray(at, at + count), this.#filled)
      this.#filled += count
      at += count
      if (this.#filled < this.#length) return
      const message = this.#flag === 0 ? this.#message : this.#unpacked()
      this.#message = NOTHING
      this.#prefixed = this.#length = this.#filled = 0
      if (!taker.message(message)) return
    }
  }

  /** By what has come, not by what was announced: five octets are not to cost megabytes. */
  #makeRoom(bytes: number): void {
    if (bytes <= this.#message.length) return
    const larger = Buffer.allocUnsafe(Math.min(this.#length, bytes * 4))
    if (this.#filled > 0) this.#message.copy(larger, 0, 0, this.#filled)
    this.#message = larger
  }

  #unpacked(): Buffer {
    if (this.encoding !== 'gzip') throw new Failure('protocol', 'GRPC_ENCODING')
    try {
      return gunzipSync(this.#message, { maxOutputLength: this.#mostBytes })
    } catch (thrown) {
      if ((thrown as { code?: unknown }).code === 'ERR_BUFFER_TOO_LARGE') throw this.#tooLarge()
      throw new Failure('protocol', 'GRPC_UNREADABLE as gzip')
    }
  }

  #tooLarge(): Failure {
    return new Failure('message_too_large', `GRPC_TOO_LARGE above ${this.#mostBytes} bytes`)
  }
}
