/** Batches of records, the partitions of keys, and the shares of members. */

import assert from 'node:assert/strict'
import { gzipSync } from 'node:zlib'
import * as library from '@platformatic/kafka'
import fc from 'fast-check'
import { shareOut } from '../../../../src/tasks/kafka/firing/consuming/group-member.ts'
import { Stock } from '../../../../src/tasks/kafka/firing/consuming/stock.ts'
import { murmur2 } from '../../../../src/tasks/kafka/firing/producing/partitioner.ts'
import { OctetReader, OctetWriter } from '../../../../src/tasks/kafka/firing/wire/octets.ts'
import { readBatch, splitBatches, writeBatch } from '../../../../src/tasks/kafka/firing/wire/record-batch.ts'
import { COMPRESSIONS } from '../../../../src/tasks/kafka/language/kafka-parameters.ts'

const octets = fc.uint8Array({ maxLength: 200, size: 'max' }).map((one) => Buffer.from(one))
const messages = fc.array(
  fc.record(
    {
      key: fc.option(octets),
      value: fc.option(octets),
      headers: fc.array(fc.tuple(octets, fc.option(octets)), { maxLength: 2 }).map((pairs) => pairs.flat()),
      timestamp: fc.integer({ min: 0, max: 2 ** 42 }),
    },
    { noNullPrototype: true },
  ),
  { minLength: 1, maxLength: 5 },
)
const compressions = fc.constantFrom(...COMPRESSIONS)

function sealed(batch: Buffer): Buffer {
  batch.writeUInt32BE(library.crc32c(batch.subarray(21)), 17)
  return batch
}

function batchAt(offset: number, ...values: readonly string[]): Buffer {
  const all = values.map((value) => ({ key: null, value: Buffer.from(value), headers: [], timestamp: 1 }))
  const batch = writeBatch(library, all, 'none')
  batch.writeBigInt64BE(BigInt(offset))
  return batch
}

describe('kafka, records', () => {
  it('has the numbers that it wrote', () => {
    fc.assert(
      fc.property(fc.integer({ min: -(2 ** 51), max: 2 ** 51 }), (value) => {
        const reader = new OctetReader(new OctetWriter(1).varint(value).int64(value).written)
        assert.deepEqual([reader.varint(), reader.int64()], [value, value])
      }),
    )
  })

  it('reads what it wrote, as the package does', () => {
    fc.assert(
      fc.property(messages, compressions, (all, compression) => {
        const batch = writeBatch(library, all, compression)
        assert.deepEqual(
          readBatch(library, batch),
          all.map((one, offset) => ({ ...one, offset })),
        )
        const { records } = library.readRecordsBatch(library.Reader.from(batch))
        assert.deepEqual(
          records.map(({ value }) => String(value)),
          all.map(({ value }) => String(value)),
        )
      }),
      { numRuns: 50 },
    )
  })

  it('has messages or one failure for a damaged batch, and goes on behind it', () => {
    fc.assert(
      fc.property(messages, compressions, fc.nat(), fc.nat(255), (all, compression, at, octet) => {
        const batch = writeBatch(library, all, compression)
        batch[21 + (at % (batch.length - 21))] = octet
        const partition = { number: 0, position: 0, fetched: 0, end: 0 }
        const stock = new Stock(library)
        stock.add(partition, { octets: sealed(batch), next: 10 })
        try {
          for (let taken = 0; stock.take() !== undefined; taken++) assert.ok(taken < 5)
        } catch (thrown) {
          assert.equal((thrown as Error).message, 'KAFKA_BAD_BATCH')
        }
        assert.equal(partition.position, 10)
      }),
    )
  })

  it('does not unpack without end', () => {
    const megabyte = gzipSync(Buffer.alloc(2 ** 20))
    const batch = Buffer.concat([batchAt(0, 'a').subarray(0, 61), ...Array(2000).fill(megabyte)])
    batch.writeInt16BE(1, 21)
    assert.throws(() => readBatch(library, sealed(batch)), { code: 'ERR_BUFFER_TOO_LARGE' })
  })

  it('begins in the middle of a batch, and leaves one out that is cut off', () => {
    const fetched = Buffer.concat([batchAt(4, 'a', 'b', 'c'), batchAt(9, 'd'), batchAt(10, 'e').subarray(0, -1)])
    const partition = { number: 0, position: 5, fetched: 5, end: 11 }
    const stock = new Stock(library)
    for (const batch of splitBatches(fetched)) stock.add(partition, batch)
    const taken = [1, 2, 3, 4].map(() => `${stock.take()?.message.value} ${partition.position}`)
    assert.deepEqual(taken, ['b 6', 'c 7', 'd 10', 'undefined 10'])
  })

  it('hashes keys as the package does', () => {
    fc.assert(fc.property(octets, (key) => murmur2(key) === library.murmur2(key)))
  })

  it('shares out the partitions of each topic among those who want it', () => {
    const members = ['b:x', 'a:x', 'c:y', 'd:y'].map((one) => ({ memberId: one[0]!, topic: one[2]! }))
    const shares = shareOut(members, new Map(Object.entries({ x: 3, y: 1 })))
    assert.deepEqual(Object.fromEntries(shares), { a: [0, 2], b: [1], c: [0], d: [] })
  })
})
