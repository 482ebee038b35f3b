/** Batches of records, as Kafka has kept them since 0.11 (magic 2). */

import { gunzipSync, zstdDecompressSync } from 'node:zlib'
import { COMPRESSIONS, type Compression } from '../../language/kafka-parameters.ts'
import type { Library } from './library.ts'
import { OctetReader, OctetWriter, varintLength } from './octets.ts'

export interface Message {
  readonly key: Buffer | null
  readonly value: Buffer | null
  /** Names and values in turns. */
  readonly headers: readonly (Buffer | null)[]
  /** Milliseconds since 1970; -1 for none. */
  readonly timestamp: number
}

export interface StoredMessage extends Message {
  readonly offset: number
}

/** One that has been fetched, and not opened. */
export interface Batch {
  readonly octets: Buffer
  /** Offset of what follows it. */
  readonly next: number
}

const AT = { length: 8, magic: 16, checksum: 17, attributes: 21, lastDelta: 23, records: 61 }
const CODEC = 0b111
const BROKERS_TIME = 0b1000
const CONTROL = 0b10_0000
const MOST_UNPACKED = 64 * 1024 * 1024

const lengthOf = (octets: Buffer | null): number => (octets === null ? 1 : varintLength(octets.length) + octets.length)

/** Octets of its key, its value and its headers in a record. */
export function sizeOf({ key, value, headers }: Omit<Message, 'timestamp'>): number {
  let size = lengthOf(key) + lengthOf(value) + varintLength(headers.length / 2)
  for (const one of headers) size += lengthOf(one)
  return size
}

export function writeBatch(library: Library, messages: readonly Message[], compression: Compression): Buffer {
  const first = messages[0]!.timestamp
  let latest = first
  const records = new OctetWriter(messages.length * (sizeOf(messages[0]!) + 16))
  for (const [index, message] of messages.entries()) {
    const later = message.timestamp - first
    latest = Math.max(latest, message.timestamp)
    records.varint(1 + varintLength(later) + varintLength(index) + sizeOf(message))
    records.int8(0).varint(later).varint(index).varbytes(message.key).varbytes(message.value)
    records.varint(message.headers.length / 2)
    for (const one of message.headers) records.varbytes(one)
  }
  const packed = library.compressionsAlgorithms[compression].compressSync(records.written)
  const batch = new OctetWriter(AT.records + packed.length)
  batch.int64(0).int32(AT.records - AT.length - 4 + packed.length)
  // No epoch of the leader; the checksum comes last.
  batch.int32(-1).int8(2).int32(0)
  batch.int16(COMPRESSIONS.indexOf(compression)).int32(messages.length - 1)
  batch.int64(first).int64(latest)
  // No id, epoch or sequence of the producer: nothing is sent again that a broker would have to know.
  const { written } = batch.int64(-1).int16(-1).int32(-1).int32(messages.length).raw(packed)
  written.writeUInt32BE(library.crc32c(written.subarray(AT.attributes)), AT.checksum)
  return written
}

/** The whole ones: brokers cut the last one off where the answer is full. */
export function splitBatches(octets: Buffer): Batch[] {
  const batches: Batch[] = []
  for (let at = 0; at + AT.lastDelta + 4 <= octets.length; ) {
    const end = at + AT.length + 4 + octets.readUInt32BE(at + AT.length)
    if (end > octets.length) break
    const one = octets.subarray(at, end)
    // In the formats before, the offset is that of the last message.
    const lastDelta = one.readInt8(AT.magic) === 2 ? one.readUInt32BE(AT.lastDelta) : 0
    batches.push({ octets: one, next: new OctetReader(one).int64() + lastDelta + 1 })
    at = end
  }
  return batches
}

/** None for the markers of transactions. @throws where it cannot be read */
export function readBatch(library: Library, octets: Buffer): StoredMessage[] {
  const head = new OctetReader(octets)
  const base = head.int64()
  if (octets[AT.magic] !== 2 || library.crc32c(octets.subarray(AT.attributes)) !== octets.readUInt32BE(AT.checksum)) {
    throw new RangeError('not a whole batch')
  }
  head.skip(AT.attributes - AT.length)
  const [attributes, , first, latest] = [head.int16(), head.int32(), head.int64(), head.int64()]
  if (attributes & CONTROL) return []
  const records = new OctetReader(unpack(library, COMPRESSIONS[attributes & CODEC], octets.subarray(AT.records)))
  const bytes = (): Buffer | null => records.bytes(records.varint())
  const record = (): StoredMessage => {
    records.varint()
    records.skip(1)
    const written = first + records.varint()
    return {
      timestamp: attributes & BROKERS_TIME ? latest : written,
      offset: base + records.varint(),
      key: bytes(),
      value: bytes(),
      headers: records.list(bytes, 2 * records.varint()),
    }
  }
  return records.list(record, octets.readInt32BE(AT.records - 4))
}

function unpack(library: Library, compression: Compression | undefined, packed: Buffer): Buffer {
  if (compression === undefined) throw new RangeError('an unknown compression')
  // These two can make gigabytes of a batch, and the package sets them no bound.
  if (compression === 'gzip') return gunzipSync(packed, { maxOutputLength: MOST_UNPACKED })
  if (compression === 'zstd') return zstdDecompressSync(packed, { maxOutputLength: MOST_UNPACKED })
  if (compression === 'snappy' && snappySize(packed) > Math.min(MOST_UNPACKED, packed.length * SNAPPY_GAIN)) {
    throw new RangeError('too large')
  }
  const unpacked = library.compressionsAlgorithms[compression].decompressSync(packed)
  if (unpacked.length > MOST_UNPACKED) throw new RangeError('too large')
  return unpacked
}

/** No octet of snappy stands for so many. */
const SNAPPY_GAIN = 32
/** Java writes blocks, each behind its length, after a head of 16 octets that begins so. */
const XERIAL = Buffer.from('\x82SNAPPY\0', 'latin1')

/** What its blocks say that they hold. The package takes so much memory before it reads them, and never gives it back. */
function snappySize(packed: Buffer): number {
  const sizeAt = (start: number): number => {
    let size = 0
    for (let index = 0; index < 5; index++) {
      const octet = packed.readUInt8(start + index)
      size += (octet & 0x7f) * 128 ** index
      if (octet < 0x80) return size
    }
    return Infinity
  }
  if (!packed.subarray(0, XERIAL.length).equals(XERIAL)) return sizeAt(0)
  let size = 0
  for (let at = 16; at < packed.length; at += 4 + packed.readUInt32BE(at)) size += sizeAt(at + 4)
  return size
}
