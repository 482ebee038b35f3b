/**
 * Reads the header blocks of one connection (RFC 7541). Under load a server sends the same few blocks over and over, so
 * the last ones are remembered with what they were read as, and with what they add to the table.
 */

import { FIELD_OVERHEAD, FIRST_DYNAMIC, FieldTable, TABLE_BYTES } from './field-table.ts'
import { unpack } from './huffman.ts'

/** Most octets of a list of fields, as RFC 9113 counts them: a block of a few octets may name a long field many times. */
export const MOST_LIST_BYTES = 64 * 1024

const REMEMBERED = 4
const LONGEST_REMEMBERED = 1024
/** Of a block that names nothing in the dynamic table. */
const ANY_VERSION = -1

/** After it the table is in doubt, and the connection of no use. */
export class BlockError extends Error {
  readonly isTooLarge: boolean

  constructor(message: string, isTooLarge = false) {
    super(message)
    this.isTooLarge = isTooLarge
  }
}

interface Remembered<T> {
  readonly block: Uint8Array
  /** Of the table that it was read with. */
  readonly version: number
  /** Names and values in turns. */
  readonly added: readonly string[]
  readonly meaning: T
}

export class BlockDecoder<T> {
  readonly table = new FieldTable()
  readonly #interpret: (fields: string[]) => T
  /** The newest first: the others mostly differ in their date alone. */
  readonly #remembered: Remembered<T>[] = []
  #octets: Uint8Array = new Uint8Array(0)
  #at = 0
  #to = 0
  #needsTable = false

  /** @param interpret given names and values in turns, with a character for each octet */
  constructor(interpret: (fields: string[]) => T) {
    this.#interpret = interpret
  }

  /** @throws BlockError */
  decode(octets: Uint8Array, from: number, to: number): T {
    const { table } = this
    for (const { block, version, added, meaning } of this.#remembered) {
      if (block.length !== to - from || (version !== ANY_VERSION && version !== table.version)) continue
      if (!isSame(block, octets, from)) continue
      for (let at = 0; at < added.length; at += 2) table.add(added[at]!, added[at + 1]!)
      return meaning
    }
    return this.#decodeAnew(octets, from, to)
  }

  #decodeAnew(octets: Uint8Array, from: number, to: number): T {
    this.#octets = octets
    this.#at = from
    this.#to = to
    this.#needsTable = false
    const before = this.table.version
    this.#readSizes()
    const added: string[] = []
    const meaning = this.#interpret(this.#readFields(added))
    if (to - from <= LONGEST_REMEMBERED) {
      const version = this.#needsTable ? before : ANY_VERSION
      const block = Buffer.allocUnsafe(to - from)
      block.set(octets.subarray(from, to))
      if (this.#remembered.unshift({ block, version, added, meaning }) > REMEMBERED) this.#remembered.pop()
    }
    return meaning
  }

  #readSizes(): void {
    while (this.#at < this.#to && (this.#octets[this.#at]! & 0xe0) === 0x20) {
      const size = this.#integer(5)
      if (size > TABLE_BYTES) throw new BlockError('a table that is larger than allowed')
      this.table.resize(size)
      this.#needsTable = true
    }
  }

  #readFields(added: string[]): string[] {
    const { table } = this
    const fields: string[] = []
    let size = 0
    while (this.#at < this.#to) {
      const first = this.#octets[this.#at]!
      if ((first & 0xe0) === 0x20) throw new BlockError('a size of the table after a field')
      const isWhole = first >= 0x80
      const isAdded = !isWhole && first >= 0x40
      const index = this.#integer(isWhole ? 7 : isAdded ? 6 : 4)
      if ((isWhole || index > 0) && !table.has(index)) throw new BlockError('a field that is not in the table')
      if (index >= FIRST_DYNAMIC) this.#needsTable = true
      const name = index === 0 ? this.#text() : table.nameAt(index)
      const value = isWhole ? table.valueAt(index) : this.#text()
      size += name.length + value.length + FIELD_OVERHEAD
      if (size > MOST_LIST_BYTES) throw new BlockError('too many fields, or too long ones', true)
      fields.push(name, value)
      if (!isAdded) continue
      table.add(name, value)
      added.push(name, value)
    }
    return fields
  }

  #integer(bits: number): number {
    const full = (1 << bits) - 1
    let value = this.#octet() & full
    if (value < full) return value
    for (let shift = 0; shift < 28; shift += 7) {
      const octet = this.#octet()
      value += (octet & 127) << shift
      if (octet < 128) return value
    }
    throw new BlockError('a number that is too long')
  }

  #octet(): number {
    if (this.#at >= this.#to) throw new BlockError('a block that ends within a field')
    return this.#octets[this.#at++]!
  }

  #text(): string {
    const octets = this.#octets
    const isPacked = (octets[this.#at] ?? 0) >= 0x80
    const length = this.#integer(7)
    const from = this.#at
    this.#at += length
    if (this.#at > this.#to) throw new BlockError('a block that ends within a field')
    if (!isPacked) return Buffer.from(octets.buffer, octets.byteOffset + from, length).toString('latin1')
    const text = unpack(octets, from, this.#at)
    if (text === null) throw new BlockError('a text that is not in the Huffman code')
    return text
  }
}

function isSame(block: Uint8Array, octets: Uint8Array, from: number): boolean {
  for (let at = block.length - 1; at >= 0; at--) if (block[at] !== octets[from + at]) return false
  return true
}
