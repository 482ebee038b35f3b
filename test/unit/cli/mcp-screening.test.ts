/** What `vajra mcp` makes of lines that the protocol's SDK would pass over. */

import assert from 'node:assert/strict'
import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { screening } from '../../../src/cli/commands/mcp/screening.ts'

/** Byte by byte. */
async function screen(...lines: string[]) {
  const refused: unknown[] = []
  const bytes = [...Buffer.from(`${lines.join('\r\n')}\n`)].map((byte) => Buffer.of(byte))
  const passed = await text(Readable.from(bytes).pipe(screening(({ id, error }) => refused.push([id, error.code]))))
  return { passed: passed.split('\n').filter(Boolean), refused }
}

const call = (params?: unknown, id = 0) => JSON.stringify({ jsonrpc: '2.0', id, method: 'tools/call', params })

describe('lines to vajra mcp', () => {
  it('pass without a byte order mark and blank lines', async () => {
    const lines = [call({ name: 'é😀' }), '{"jsonrpc":"2.0","method":"notifications/initialized"}']
    assert.deepEqual(await screen(`\ufeff${lines[0]}`, '', lines[1]!), { passed: lines, refused: [] })
  })

  it('have null for what is left out', async () => {
    const { passed } = await screen(
      call(null),
      call({ arguments: null }),
      call({ arguments: { limit: null, offset: 0 } }),
    )
    assert.deepEqual(passed, [call(), call({}), call({ arguments: { offset: 0 } })])
  })

  it('are answered where they ask and cannot be read', async () => {
    const { passed, refused } = await screen('{bad', call(7), `[${call({}, 1)},${call({}, 2)}]`, '{"method":7}', call())
    assert.deepEqual(passed, [call()])
    assert.deepEqual(refused, [
      [undefined, -32700],
      [0, -32600],
      [1, -32600],
      [2, -32600],
    ])
  })
})
