/** Whatever a server sends over HTTP/2, nothing is thrown, each stream ends once, and how it is cut makes no difference. */

import assert from 'node:assert/strict'
import fc from 'fast-check'
import { BlockDecoder, BlockError } from '../../src/tasks/common/firing/hpack/block-decoder.ts'
import { encodeFields } from '../../src/tasks/common/firing/hpack/encode-fields.ts'
import * as h2 from '../../src/tasks/common/firing/http2/frames.ts'
import * as f from '../unit/tasks/http2/frames.ts'
import { HEAD, HeldServer, turn } from '../unit/tasks/http2/held-server.ts'
import { damaged, patience, tries } from './runs.ts'

const text = fc.oneof(
  fc.constantFrom(':status', '200', 'content-length', 'authorization', 'gzip, deflate', ''),
  fc.uint8Array({ maxLength: 300, size: 'max' }).map((octets) => Buffer.from(octets).toString('latin1')),
  fc.uint8Array({ maxLength: 20 }).map((octets) => [...Buffer.from(octets).toString('latin1')].join('eeeeeeee')),
)
const fields = fc.array(fc.tuple(text, text), { maxLength: 6 }).map((pairs) => pairs.flat())

/** Few different ones, so that they come again: fields that are added, that are named, and sizes of the table. */
const tableBlock = fc
  .array(fc.constantFrom('4001610131', '4001620132', '7e0133', 'be', 'bf', '88', '20', '3f27', '3fe11f'), {
    maxLength: 2,
  })
  .map((parts) => Buffer.from(parts.join(''), 'hex'))

const id = fc.constantFrom(1, 3, 5)
const small = fc.nat(12)
const goodFrame = fc.oneof(
  { weight: 4, arbitrary: id.map((one) => f.head(one, ':status', '200')) },
  { weight: 3, arbitrary: fc.tuple(id, fc.string()).map(([one, body]) => f.data(one, body)) },
  id.map((one) => f.lastData(one, 'end')),
  id.map((one) => f.lastHead(one, 'a', 'b')),
  id.map((one) => f.head(one, ':status', '200', 'content-length', '3')),
  fc.tuple(id, tableBlock).map(([one, block]) => f.frame(h2.HEADERS, h2.END_HEADERS, one, Buffer.of(0x88, ...block))),
  id.map((one) =>
    Buffer.concat([f.frame(h2.HEADERS, 0, one), f.frame(h2.CONTINUATION, h2.END_HEADERS, one, Buffer.of(0x88))]),
  ),
  fc.tuple(id, small).map(([one, code]) => f.reset(one, code)),
  fc.tuple(id, small).map(([one, code]) => f.goAway(one, code)),
  fc.tuple(id, small).map(([one, octets]) => f.widen(one, octets)),
  fc.tuple(fc.nat(7), small).map((pair) => f.settings(pair)),
  fc.tuple(small, fc.nat(255), fc.nat(6), fc.uint8Array({ maxLength: 12 })).map((parts) => f.frame(...parts)),
)
const frames = fc.array(goodFrame, { maxLength: 14 }).map((all) => new Uint8Array(Buffer.concat(all)))

function read(decoder: BlockDecoder<string[]>, block: Uint8Array): string[] | null {
  try {
    return decoder.decode(block, 0, block.length)
  } catch (error) {
    assert.ok(error instanceof BlockError, String(error))
    return null
  }
}

const decoder = () => new BlockDecoder((all) => all)

async function toldOf(pieces: readonly Uint8Array[]): Promise<string[]> {
  const server = new HeldServer()
  server.submit()
  server.submit()
  server.submit((stream) => {
    stream.send(HEAD, false)
    stream.write(Buffer.alloc(20), true)
  })
  const link = await server.accept(f.settings([h2.INITIAL_WINDOW_SIZE, 5]))
  for (const piece of pieces) link.send(piece)
  await turn()
  link.events.ended(link)
  await server.pool.close()
  return server.told
}

describe('HTTP/2 from anywhere', function () {
  this.timeout(patience(30))

  it('has fields read as they were written', () => {
    fc.assert(
      fc.property(fields, fc.boolean(), (all, isPacked) =>
        assert.deepEqual(read(decoder(), encodeFields(all, isPacked)), all),
      ),
      tries(300),
    )
  })

  it('has a damaged block read or refused', () => {
    const blocks = fc.oneof(damaged(fields.map((all) => encodeFields(all))), fc.uint8Array())
    fc.assert(
      fc.property(blocks, (block) => (read(decoder(), block)?.length ?? 0) % 2 === 0),
      tries(500),
    )
  })

  it('has a block that is remembered read as one that is not', () => {
    fc.assert(
      fc.property(fc.array(tableBlock, { maxLength: 30, size: 'max' }), (blocks) => {
        const [remembering, twin] = [decoder(), decoder()]
        for (const [at, block] of blocks.entries()) {
          // A field at the end that no other block has.
          const expected = read(twin, Buffer.concat([block, f.block('at', String(at))]))?.slice(0, -2) ?? null
          assert.deepEqual([read(remembering, block), remembering.table.size], [expected, twin.table.size])
        }
      }),
      tries(300),
    )
  })

  it('ends each stream once, and the same however it is cut', async () => {
    await fc.assert(
      fc.asyncProperty(fc.oneof(frames, damaged(frames)), fc.integer({ min: 1, max: 40 }), async (octets, size) => {
        const whole = await toldOf([octets])
        const pieces = Array.from({ length: Math.ceil(octets.length / size) }, (_, at) =>
          octets.subarray(at * size, (at + 1) * size),
        )
        assert.deepEqual(await toldOf(pieces), whole)
        for (const tag of ['0', '1', '2']) {
          const own = whole.filter((told) => told.startsWith(tag)).map((told) => told[2])
          assert.match(own.join(''), /^(f|hd*[ef])$/)
        }
      }),
      tries(400),
    )
  })
})
