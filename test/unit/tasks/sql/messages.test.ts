import assert from 'node:assert/strict'
import fc from 'fast-check'
import { framed, MessageReader } from '../../../../src/tasks/sql/firing/postgres/messages.ts'
import { columnsOf, rowOf } from '../../../../src/tasks/sql/firing/postgres/rows.ts'
import { tries } from '../../../fuzz/runs.ts'

describe('messages of PostgreSQL', () => {
  it('are the same wherever they are cut', () => {
    const message = fc.tuple(fc.constantFrom('D', 'N'), fc.uint8Array({ maxLength: 20 }))
    const cuts = fc.array(fc.integer({ min: 1, max: 30 }), { minLength: 1 })
    fc.assert(
      fc.property(fc.array(message), cuts, (messages, sizes) => {
        const seen: unknown[] = []
        const reader = new MessageReader({
          wants: (type) => type === 'D',
          take: (type, body) => seen.push([type, body && [...body]]),
        })
        const all = Buffer.concat(messages.map(([type, body]) => framed(type, body)))
        for (let at = 0, turn = 0; at < all.length; at += sizes[turn++ % sizes.length]!) {
          reader.push(all.subarray(at, at + sizes[turn % sizes.length]!))
        }
        assert.deepEqual(
          seen,
          messages.map(([type, body]) => [type, type === 'D' ? [...body] : undefined]),
        )
      }),
      tries(500),
    )
  })

  it('are refused where they are to be kept and are too long, or shorter than nothing', () => {
    const push = (hex: string, isWanted: boolean) =>
      new MessageReader({ wants: () => isWanted, take() {} }).push(Buffer.from(hex, 'hex'))
    assert.throws(() => push('447fffffff', true), /SQL_PROTOCOL/)
    assert.throws(() => push('4400000003', false), /SQL_PROTOCOL/)
    assert.doesNotThrow(() => push('447fffffff', false))
  })

  it('give rows that are JSON, whatever stands in a number or a text', () => {
    const column = (name: string, oid: number) => {
      const rest = Buffer.alloc(19)
      rest.writeUInt32BE(oid, 7)
      return Buffer.concat([Buffer.from(name), rest])
    }
    const columns = columnsOf(Buffer.concat([Buffer.of(0, 2), column('n', 701), column('t', 25)]))
    const texts = fc.oneof(fc.string({ unit: 'binary' }), fc.double().map(String), fc.stringMatching(/^[-+0-9.e]*$/))
    fc.assert(
      fc.property(texts, (text) => {
        const value = Buffer.concat([Buffer.alloc(4), Buffer.from(text)])
        value.writeInt32BE(value.length - 4)
        const { n, t } = JSON.parse(rowOf(Buffer.concat([Buffer.of(0, 2), value, value]), columns))
        assert.deepEqual([n, t], [typeof n === 'number' ? Number(text) : text, text])
      }),
      tries(300),
    )
  })
})
