import assert from 'node:assert/strict'
import { STANDSTILL_MS } from '../../../../src/tasks/common/firing/connecting/standstill.ts'
import type { PoolClient } from '../../../../src/tasks/http/firing/wire/connection-owner.ts'
import { WaitingRequests } from '../../../../src/tasks/http/firing/wire/waiting-requests.ts'

/** Requests by their tickets, of which those below ten are late. */
function queue() {
  const gone = new Set<number>()
  const failed: [number, string, string | null][] = []
  const client = {
    isWaiting: (ticket: number) => !gone.has(ticket),
    isLate: (ticket: number) => ticket < 10,
    unconnected: (...failure: [number, string, string | null]) => {
      gone.add(failure[0])
      failed.push(failure)
    },
  }
  const waiting = new WaitingRequests(client as unknown as PoolClient<unknown>)
  return { waiting, gone, failed, moves: (now: number) => waiting.moves(now, () => waiting.withdraw()) }
}

describe('requests that wait for a connection', () => {
  it('are served as they have come, without those that wait no more', () => {
    const { waiting, gone } = queue()
    for (const ticket of [3, 1, 2]) waiting.add(ticket, 0)
    gone.add(1)
    waiting.withdraw()
    assert.deepEqual([waiting.take(), waiting.take(), waiting.count], [3, 2, 0])
  })

  it('are given up where they are late after a standstill, and not because they are many', () => {
    const { waiting, gone, failed, moves } = queue()
    for (const ticket of [1, 11, 2, 3, 12]) waiting.add(ticket, 1000)
    for (let now = 1000; now < 20_000; now += STANDSTILL_MS - 1) moves(now)
    assert.deepEqual(failed, [])
    gone.add(2)
    waiting.withdraw()
    moves(30_000)
    assert.deepEqual(
      failed,
      [1, 3].map((ticket) => [ticket, 'connect_timeout', 'HELD_BACK']),
    )
    assert.deepEqual([waiting.count, waiting.take(), waiting.take()], [2, 11, 12])
  })

  it('stand still only from when one waits', () => {
    const { waiting, failed, moves } = queue()
    waiting.add(1, 50_000)
    moves(50_000 + STANDSTILL_MS - 1)
    assert.deepEqual([failed, waiting.take()], [[], 1])
    waiting.add(2, 90_000)
    moves(90_000 + STANDSTILL_MS)
    assert.equal(failed.length, 1)
  })
})
