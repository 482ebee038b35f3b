import assert from 'node:assert/strict'
import { STANDSTILL_MS } from '../../../../src/tasks/common/firing/connecting/standstill.ts'
import { type Ending, endingOf, failed } from '../../../../src/tasks/common/firing/ending.ts'
import { Execution } from '../../../../src/tasks/common/firing/execution.ts'

describe('an execution of a task with connections', () => {
  const { now } = performance
  let time = 0
  beforeEach(() => {
    time = 1000
    performance.now = () => time
  })
  afterEach(() => {
    performance.now = now
  })

  function begin(user = -1) {
    const ended: Ending[] = []
    return { ended, execution: new Execution({}, { index: 0, user, measured() {} }, (ending) => ended.push(ending)) }
  }
  const success = () => endingOf({ ok: true }, '', String)

  it('has its service time from the send, and what connecting took beside it', () => {
    const { execution, ended } = begin()
    execution.waiting()
    time += 30
    execution.connected({ connecting: 20, tls: Number.NaN })
    assert.ok(execution.sending())
    time += 5
    execution.end(success())
    const { left, waitedMs, times } = ended[0]!.outcome
    assert.deepEqual(
      [left, waitedMs, times],
      [true, 30, { lookup: 0, connecting: 20, tls: 0, waiting: Number.NaN, receiving: Number.NaN }],
    )
  })

  it('is unsent where it is given up while it waits, and may send nothing then', () => {
    const { execution, ended } = begin()
    let told = 0
    execution.waiting('turn')
    execution.onAbort(() => told++)
    execution.abort(failed('timeout'))
    assert.deepEqual([execution.sending(), told, ended.length, ended[0]!.outcome.left], [false, 1, 1, false])
  })

  it('of an open load is not sent after a standstill; users and those who wait their turn are', () => {
    const sends = (user: number, what: 'connection' | 'turn') => {
      const { execution, ended } = begin(user)
      execution.waiting(what)
      time += STANDSTILL_MS
      return execution.sending() || ended[0]!.outcome.cause
    }
    assert.deepEqual([sends(-1, 'connection'), sends(0, 'connection'), sends(-1, 'turn')], ['HELD_BACK', true, true])
  })

  it('releases what it keeps with its end where it is all of its iteration, and at once what comes too late', () => {
    const { execution } = begin()
    const released: string[] = []
    execution.keep('a', 'first', (value) => released.push(value))
    execution.keep('a', 'second', (value) => released.push(value))
    assert.equal(execution.kept('a'), 'second')
    execution.end(success())
    execution.keep('a', 'late', (value) => released.push(value))
    assert.deepEqual(released, ['first', 'second', 'late'])
  })
})
