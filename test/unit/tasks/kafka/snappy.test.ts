import assert from 'node:assert/strict'
import { loadLibrary } from '../../../../src/tasks/kafka/firing/wire/library.ts'
import { readBatch, writeBatch } from '../../../../src/tasks/kafka/firing/wire/record-batch.ts'

describe('a batch of Kafka in snappy', () => {
  const message = { key: null, value: Buffer.alloc(1_000_000), headers: [], timestamp: 1 }

  it('is read however well it is packed', async () => {
    const library = await loadLibrary()
    assert.equal(readBatch(library, writeBatch(library, [message], 'snappy'))[0]!.value!.length, 1_000_000)
  })

  it('is not opened where a few octets claim to be a gigabyte', async () => {
    const library = await loadLibrary()
    const block = 'ffffffff03000a'
    for (const hex of [block, `82534e4150505900000000010000000100000007${block}`]) {
      const snappy = { ...library.compressionsAlgorithms.snappy, compressSync: () => Buffer.from(hex, 'hex') }
      const lying = { ...library, compressionsAlgorithms: { ...library.compressionsAlgorithms, snappy } }
      assert.throws(() => readBatch(library, writeBatch(lying, [message], 'snappy')), /too large/)
    }
  })
})
