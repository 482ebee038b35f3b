/** The partition of a key, as the Java client has it: murmur2 without its sign, modulo the number of partitions. */

const SEED = 0x9747_b28c
const MIX = 0x5bd1_e995

export function murmur2(octets: Buffer): number {
  const rest = octets.length % 4
  const whole = octets.length - rest
  let hash = SEED ^ octets.length
  for (let at = 0; at < whole; at += 4) {
    const word = Math.imul(octets.readInt32LE(at), MIX)
    hash = Math.imul(hash, MIX) ^ Math.imul(word ^ (word >>> 24), MIX)
  }
  if (rest > 0) hash = Math.imul(hash ^ octets.readUIntLE(whole, rest), MIX)
  hash = Math.imul(hash ^ (hash >>> 13), MIX)
  return hash ^ (hash >>> 15)
}

export const partitionOf = (key: Buffer, partitions: number): number => (murmur2(key) & 0x7fff_ffff) % partitions
