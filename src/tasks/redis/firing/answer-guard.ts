/**
 * Looks at what a server sends before the library does, which takes any octets for digits, holds an answer of any length,
 * and makes room for a list as soon as it is announced. https://redis.io/docs/latest/develop/reference/protocol-spec/
 */

import { Failure } from '../../common/firing/protocol/failures.ts'

const LARGEST_ANSWER = 64 * 1024 * 1024
/** What an item of a list counts for, beside its octets. */
const ITEM_BYTES = 32
const DEEPEST = 128
const MOST_DIGITS = 20

const [CR, LF, PLUS, MINUS, COLON, DOLLAR, STAR, ZERO] = [13, 10, 43, 45, 58, 36, 42, 48]

export const notRedis = (): Failure => new Failure('protocol', 'REDIS_NOT_REDIS')

export class AnswerGuard {
  /** Why the connection has to end. */
  fault: Failure | undefined
  #expected: 'type' | 'text' | 'number' | 'bulk' | 'cr' | 'lf' = 'type'
  #type = 0
  /** In a bulk string, the octets that it lacks. */
  #number = 0
  #digits = 0
  #isNegative = false
  /** Items that each open list lacks. */
  readonly #lists: number[] = []
  #size = 0

  /** @returns how many of its octets may be read: all, or those of the whole answers before a {@link fault} */
  pass(chunk: Buffer): number {
    let whole = 0
    for (let at = 0; at < chunk.length; ) {
      const next = this.#step(chunk, at)
      this.#size += next - at
      at = next
      const announced = this.#expected === 'bulk' ? this.#number : 0
      if (this.#size + announced > LARGEST_ANSWER) {
        this.fault ??= new Failure('answer_too_large', 'an answer has more than 64 MiB')
      }
      if (this.fault !== undefined) return whole
      if (this.#expected !== 'type' || this.#lists.length > 0) continue
      whole = at
      this.#size = 0
    }
    return chunk.length
  }

  /** @returns where to go on */
  #step(chunk: Buffer, at: number): number {
    if (this.#expected === 'text') {
      const end = chunk.indexOf(CR, at)
      if (end < 0) return chunk.length
      this.#expected = 'lf'
      return end + 1
    }
    if (this.#expected === 'bulk') {
      const count = Math.min(this.#number, chunk.length - at)
      this.#number -= count
      if (this.#number === 0) this.#expected = 'cr'
      return at + count
    }
    if (!this.#takes(chunk[at]!)) this.fault = notRedis()
    return at + 1
  }

  #takes(octet: number): boolean {
    if (this.#expected === 'type') return this.#begins(octet)
    if (this.#expected === 'lf') return octet === LF && this.#lineEnds()
    if (this.#expected === 'cr' || octet === CR) {
      this.#expected = 'lf'
      return octet === CR && this.#digits > 0
    }
    if (octet === MINUS && this.#digits === 0 && !this.#isNegative) {
      this.#isNegative = true
      return true
    }
    this.#number = this.#number * 10 + octet - ZERO
    return octet >= ZERO && octet <= ZERO + 9 && ++this.#digits <= MOST_DIGITS
  }

  #begins(type: number): boolean {
    const isText = type === PLUS || type === MINUS
    this.#type = type
    this.#number = 0
    this.#digits = 0
    this.#isNegative = false
    this.#expected = isText ? 'text' : 'number'
    return isText || type === COLON || type === DOLLAR || type === STAR
  }

  #lineEnds(): boolean {
    const [type, lists] = [this.#type, this.#lists]
    this.#expected = 'type'
    if (this.#isNegative && type !== COLON) {
      if (this.#number !== 1 || this.#digits !== 1) return false
    } else if (type === DOLLAR) {
      // The line behind its octets ends it, as that of a text does.
      this.#type = PLUS
      this.#expected = 'bulk'
      return true
    } else if (type === STAR && this.#number > 0) {
      this.#size += this.#number * ITEM_BYTES
      return lists.push(this.#number) <= DEEPEST
    }
    while (lists.length > 0 && --lists[lists.length - 1]! === 0) lists.pop()
    return true
  }
}
