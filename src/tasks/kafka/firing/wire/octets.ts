/** The types of Kafka's protocol in one buffer, without a BigInt: for what is done with every message. */

const HIGH = 2 ** 32

export function varintLength(value: number): number {
  let length = 1
  for (let rest = value < 0 ? -2 * value - 1 : 2 * value; rest >= 128; rest = Math.floor(rest / 128)) length++
  return length
}

export class OctetWriter {
  #buffer: Buffer
  #at = 0

  /** @param expected octets; it grows beyond them */
  constructor(expected = 256) {
    this.#buffer = Buffer.allocUnsafe(expected)
  }

  get written(): Buffer {
    return this.#buffer.subarray(0, this.#at)
  }

  #room(count: number): Buffer {
    if (this.#at + count > this.#buffer.length) {
      const larger = Buffer.allocUnsafe(2 * this.#at + count)
      this.#buffer.copy(larger, 0, 0, this.#at)
      this.#buffer = larger
    }
    return this.#buffer
  }

  int8(value: number): this {
    this.#at = this.#room(1).writeInt8(value, this.#at)
    return this
  }

  int16(value: number): this {
    this.#at = this.#room(2).writeInt16BE(value, this.#at)
    return this
  }

  int32(value: number): this {
    this.#at = this.#room(4).writeInt32BE(value, this.#at)
    return this
  }

  int64(value: number): this {
    return this.int32(Math.floor(value / HIGH)).int32(value | 0)
  }

  /** In zigzag, as records have their numbers. */
  varint(value: number): this {
    const buffer = this.#room(varintLength(value))
    let rest = value < 0 ? -2 * value - 1 : 2 * value
    for (; rest >= 128; rest = Math.floor(rest / 128)) buffer[this.#at++] = (rest % 128) | 128
    buffer[this.#at++] = rest
    return this
  }

  raw(octets: Uint8Array): this {
    this.#room(octets.length).set(octets, this.#at)
    this.#at += octets.length
    return this
  }

  string(text: string): this {
    const octets = Buffer.from(text)
    return this.int16(octets.length).raw(octets)
  }

  varbytes(octets: Uint8Array | null): this {
    return octets === null ? this.varint(-1) : this.varint(octets.length).raw(octets)
  }
}

/** Everything throws a RangeError where the octets end too soon. */
export class OctetReader {
  readonly #buffer: Buffer
  #at = 0

  constructor(buffer: Buffer) {
    this.#buffer = buffer
  }

  /** @returns where they begin */
  skip(count: number): number {
    const at = this.#at
    if (count < 0 || at + count > this.#buffer.length) throw new RangeError('the octets end too soon')
    this.#at += count
    return at
  }

  int16(): number {
    return this.#buffer.readInt16BE(this.skip(2))
  }

  int32(): number {
    return this.#buffer.readInt32BE(this.skip(4))
  }

  int64(): number {
    return this.int32() * HIGH + (this.int32() >>> 0)
  }

  varint(): number {
    let value = 0
    for (let factor = 1; factor <= 2 ** 63; factor *= 128) {
      const octet = this.#buffer[this.skip(1)]!
      value += (octet & 127) * factor
      if (octet < 128) return value % 2 === 0 ? value / 2 : -(value + 1) / 2
    }
    throw new RangeError('a number has no end')
  }

  /** Not a copy. @param length -1 for null */
  bytes(length: number): Buffer | null {
    return length === -1 ? null : this.#buffer.subarray(this.skip(length), this.#at)
  }

  string(): string {
    return this.bytes(this.int16())?.toString() ?? ''
  }

  /** @param read takes an octet at least, so that no count is believed beyond what is there */
  list<T>(read: () => T, count = this.int32()): T[] {
    const all: T[] = []
    for (let index = 0; index < count; index++) all.push(read())
    return all
  }
}
