/** The Huffman code of HPACK (RFC 7541, Appendix B). Texts have a character for each octet. */

/** Bits of the octets 0 to 255 and of the end mark, a base-36 digit each. The code is canonical, so they say it all. */
const DIGITS =
  'dnsssssssoussussssssssusssssssss6aacd68baa8b8666555666666678f6cad67777777777777777777777878djde6f56565666577666567655677777fbeds' +
  'kmkkmmmnmnnnnnonoomnonnnnlmnmnnomlkmmnnlnmmolmnnllmlnmnnkmmmnmmnqqkjmnmpqqqrrqopjlqrrqrollqqsrrrkoklmllnmmppooqnqrqqrrrrrsrrrrrqu'
const END_MARK = 256
const SHORTEST = 5
const LONGEST = 30

const BITS = Uint8Array.from(DIGITS, (digit) => Number.parseInt(digit, 36))
const CODES = new Int32Array(BITS.length)
/** Symbols in the order of their codes. */
const SYMBOLS = new Uint16Array(BITS.length)
/** By length: the first code that is too high for it, and what leads from a code to its place among the symbols. */
const LIMITS = new Int32Array(LONGEST + 1)
const OFFSETS = new Int32Array(LONGEST + 1)

for (let bits = SHORTEST, code = 0, place = 0; bits <= LONGEST; bits++, code *= 2) {
  OFFSETS[bits] = place - code
  for (let symbol = 0; symbol <= END_MARK; symbol++) {
    if (BITS[symbol] !== bits) continue
    CODES[symbol] = code++
    SYMBOLS[place++] = symbol
  }
  LIMITS[bits] = code
}

let unpacked = Buffer.allocUnsafeSlow(1024)

/** @returns null for what is not in the code: the end mark, or padding that is too long or not all ones */
export function unpack(octets: Uint8Array, from: number, to: number): string | null {
  if (unpacked.length < (to - from) * 2) unpacked = Buffer.allocUnsafeSlow((to - from) * 2)
  let length = 0
  let code = 0
  let bits = 0
  for (let at = from; at < to; at++) {
    const octet = octets[at]!
    for (let bit = 7; bit >= 0; bit--) {
      code = (code << 1) | ((octet >> bit) & 1)
      if (code >= LIMITS[++bits]!) continue
      const symbol = SYMBOLS[code + OFFSETS[bits]!]!
      if (symbol === END_MARK) return null
      unpacked[length++] = symbol
      code = bits = 0
    }
  }
  return bits < 8 && code === (1 << bits) - 1 ? unpacked.toString('latin1', 0, length) : null
}

/** Octets that a text takes in the code. */
export function packedLength(text: string): number {
  let bits = 0
  for (let at = 0; at < text.length; at++) bits += BITS[text.charCodeAt(at) & 255]!
  return (bits + 7) >> 3
}

/** @returns index after the last octet written */
export function pack(text: string, into: Uint8Array, from: number): number {
  let at = from
  let held = 0
  let count = 0
  for (let index = 0; index < text.length; index++) {
    const symbol = text.charCodeAt(index) & 255
    // In parts, for a long code does not fit into 32 bits beside what is held.
    for (let left = BITS[symbol]!; left > 0; ) {
      const taken = Math.min(left, 16)
      left -= taken
      held = (held << taken) | ((CODES[symbol]! >>> left) & ((1 << taken) - 1))
      for (count += taken; count >= 8; count -= 8) into[at++] = held >>> (count - 8)
    }
  }
  if (count > 0) into[at++] = (held << (8 - count)) | (255 >> count)
  return at
}
