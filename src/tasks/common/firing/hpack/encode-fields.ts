/**
 * Writes header blocks (RFC 7541) that leave the dynamic table alone. So a block is right on any connection at any time, and
 * blocks can be joined.
 */

import { STATIC_NAMES, STATIC_VALUES } from './field-table.ts'
import { pack, packedLength } from './huffman.ts'

const INDEX_OF_NAME = new Map(STATIC_NAMES.map((name) => [name, STATIC_NAMES.indexOf(name)]))
/** No proxy may put these into a table, where their length would give them away (section 7.1.3). */
const SECRET: ReadonlySet<string> = new Set(['authorization', 'proxy-authorization'])
/** Most octets of a field beside its name and value. */
const MOST_AROUND = 12

/**
 * @param fields names, in lower case, and values in turns, with a character for each octet
 * @param isPacked whether texts are in the Huffman code where that is shorter: worth it for a block that is sent often
 */
export function encodeFields(fields: readonly string[], isPacked = true): Uint8Array {
  let most = (fields.length / 2) * MOST_AROUND
  for (const text of fields) most += text.length
  const block = Buffer.allocUnsafe(most)
  let at = 0
  for (let field = 0; field < fields.length; field += 2) {
    const name = fields[field]!
    const value = fields[field + 1]!
    const index = INDEX_OF_NAME.get(name) ?? 0
    const whole = indexOfWhole(index, value)
    if (whole > 0) {
      block[at++] = 0x80 | whole
      continue
    }
    at = writeInteger(block, at, SECRET.has(name) ? 0x10 : 0, 4, index)
    if (index === 0) at = writeText(block, at, name, isPacked)
    at = writeText(block, at, value, isPacked)
  }
  return block.subarray(0, at)
}

/** @param first index of the first field with the name */
function indexOfWhole(first: number, value: string): number {
  for (let index = first; STATIC_NAMES[index] === STATIC_NAMES[first]; index++) {
    if (STATIC_VALUES[index] === value) return index
  }
  return 0
}

function writeInteger(block: Uint8Array, from: number, flags: number, bits: number, value: number): number {
  const full = (1 << bits) - 1
  let at = from
  block[at++] = flags | Math.min(value, full)
  if (value < full) return at
  let rest = value - full
  for (; rest >= 128; rest >>>= 7) block[at++] = 128 | (rest & 127)
  block[at++] = rest
  return at
}

function writeText(block: Uint8Array, from: number, text: string, isPacked: boolean): number {
  const length = isPacked ? packedLength(text) : text.length
  if (length < text.length) return pack(text, block, writeInteger(block, from, 0x80, 7, length))
  let at = writeInteger(block, from, 0, 7, text.length)
  for (let index = 0; index < text.length; index++) block[at++] = text.charCodeAt(index)
  return at
}
