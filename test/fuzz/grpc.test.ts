/** Messages of gRPC: cut anywhere, damaged, and of any shape. */

import assert from 'node:assert/strict'
import fc from 'fast-check'
import { Failure } from '../../src/tasks/common/firing/protocol/failures.ts'
import { framed, MessageReader } from '../../src/tasks/grpc/firing/calls/framing.ts'
import { encodeMessage, Misfit } from '../../src/tasks/grpc/firing/schemas/from-json.ts'
import { loadLibrary } from '../../src/tasks/grpc/firing/schemas/library.ts'
import { compileFiles } from '../../src/tasks/grpc/firing/schemas/proto-files.ts'
import { jsonOf } from '../../src/tasks/grpc/firing/schemas/to-json.ts'
import { FILES } from '../protocols/grpc/lab.ts'
import { patience, tries } from './runs.ts'

const MOST_BYTES = 300
const sizes = fc.array(fc.integer({ min: 1, max: 40 }), { minLength: 1 })

/** Through one array that is written over, as a connection does it. @returns the messages, and the failure if there is one */
function read(octets: Uint8Array, pieces: readonly number[]): (string | boolean)[] {
  const reader = new MessageReader(MOST_BYTES)
  reader.encoding = 'gzip'
  const messages: Buffer[] = []
  const room = new Uint8Array(octets.length + 3)
  let ending: string | boolean
  try {
    for (let at = 0, turn = 0; at < octets.length; turn++) {
      const piece = octets.subarray(at, at + pieces[turn % pieces.length]!)
      room.fill(0xee).set(piece, 3)
      reader.read(room, 3, 3 + piece.length, { message: (one) => messages.push(one) > 0 })
      at += piece.length
    }
    ending = reader.isBetweenMessages
  } catch (thrown) {
    assert.ok(thrown instanceof Failure, String(thrown))
    ending = thrown.message
  }
  return [...messages.map((one) => one.toString('hex')), ending]
}

describe('fuzzing: messages of gRPC', function () {
  this.timeout(patience(20))
  const messages = fc.array(fc.tuple(fc.uint8Array({ maxLength: 200, size: 'max' }), fc.boolean()), { maxLength: 5 })

  it('reads what was framed, however it is cut', () => {
    const holds = fc.property(messages, sizes, (all, pieces) => {
      const octets = Buffer.concat(all.map(([one, gzip]) => framed(one, gzip)))
      assert.deepEqual(read(octets, pieces), [...all.map(([one]) => Buffer.from(one).toString('hex')), true])
    })
    fc.assert(holds, tries(200))
  })

  it('makes the same of damaged data, however it is cut', () => {
    const holds = fc.property(messages, sizes, fc.nat(), fc.nat(255), (all, pieces, at, octet) => {
      const octets = Buffer.concat([framed(new Uint8Array(), false), ...all.map(([one, gzip]) => framed(one, gzip))])
      octets[at % octets.length] = octet
      assert.deepEqual(read(octets, pieces), read(octets, [octets.length]))
    })
    fc.assert(holds, tries(200))
  })

  it('refuses a value, or sends what reads the same when it is sent again', async () => {
    const library = await loadLibrary()
    const root = compileFiles(library, { protos: Object.keys(FILES), importPaths: [] }, new Map(Object.entries(FILES)))
    const type = root.lookupType('lab.Everything')
    const again = (message: unknown) => jsonOf(library, type, type.decode(encodeMessage(library, type, message)))
    const names = fc.constantFrom(...type.fieldsArray.map(({ jsonName }) => jsonName!), '__proto__')
    const value = fc.oneof(fc.jsonValue({ maxDepth: 2 }), fc.bigInt(), fc.integer().map(String))
    const holds = fc.property(names, value, (name, one) => {
      let json: unknown
      try {
        json = again({ [name]: one })
      } catch (thrown) {
        return assert.ok(thrown instanceof Misfit, String(thrown))
      }
      assert.equal(JSON.stringify(again(json)), JSON.stringify(json))
    })
    fc.assert(holds, tries(1000))
  })
})
