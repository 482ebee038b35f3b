/** What the watch over thresholds makes of windows: each counts once, against what is planned by now. */

import assert from 'node:assert/strict'
import { AWAITED_SECONDS, type Teller } from '../../../src/metrics/thresholds/running/complete-seconds.ts'
import { type Crossing, ThresholdWatch } from '../../../src/metrics/thresholds/running/threshold-watch.ts'
import { batch, counts, encoded, openLoad, scenario, suite, threshold, window } from './fixtures.ts'

const RATE = 4
const teller = (bootId: string): Teller => ({ bootId, firstSequence: 0, lastSequence: 99 })
const told = (bootId: string, sequence: number, sent: number, millis = 5) => {
  const latency = encoded(...Array(sent).fill(millis * 1000))
  return batch(bootId, sequence, window({ counts: counts({ sent, succeeded: sent }), latency, lateness: latency }))
}

function watchOf(metric: string, expression: string, ...bootIds: readonly string[]): ThresholdWatch {
  const thresholds = [threshold(metric, expression, { abortOnFail: true })]
  const watch = new ThresholdWatch(suite([scenario('browse', openLoad(RATE, 60))], { thresholds }), 7)
  if (bootIds.length > 0) watch.expect(bootIds.map(teller))
  return watch
}

const found = (watch: ThresholdWatch): Crossing | null => watch.crossing

describe('the watch over thresholds', () => {
  it('judges nothing before it is known who takes part', () => {
    const watch = watchOf('duration', 'max<10ms')
    for (const sequence of [0, 1]) watch.add('alpha', told('a', sequence, 1, 50))
    assert.equal(found(watch), null)
    watch.expect([teller('a')])
    assert.equal(found(watch)?.at, 1000)
  })

  it('goes on at once with seconds that were complete when one before them is given up', () => {
    const watch = watchOf('duration', 'max<10ms', 'a', 'b')
    for (let sequence = 1; sequence <= AWAITED_SECONDS; sequence++) watch.add('beta', told('b', sequence, 1))
    for (let sequence = 0; sequence <= AWAITED_SECONDS; sequence++) {
      watch.add('alpha', told('a', sequence, 1, sequence === 2 ? 50 : 5))
    }
    assert.equal(found(watch), null)
    watch.add('alpha', told('a', AWAITED_SECONDS + 1, 1))
    assert.equal(found(watch)?.at, 3000)
  })

  it('counts a window that comes again, early or late, once', () => {
    const watch = watchOf('requests', 'count<7', 'a')
    for (const sequence of [0, 0, 1, 1, 0, 2]) watch.add('alpha', told('a', sequence, 2))
    assert.equal(found(watch), null)
    watch.add('alpha', told('a', 3, 2))
    assert.deepEqual([found(watch)?.observed, found(watch)?.at], [8, 4000])
  })

  it('asks of all nodes the planned rate, and of one what it planned itself', () => {
    const observed = (metric: string, expression = 'rate>=90%') => {
      const watch = watchOf(metric, expression, 'a')
      watch.add('alpha', told('a', 0, RATE / 2))
      return found(watch)?.observed
    }
    assert.equal(observed('rate'), 0.5)
    assert.equal(observed('rate{node:alpha}'), undefined)
    assert.equal(observed('rate{node:alpha}', 'rate<50%'), 1)
  })

  it('asks for the changed rate from when the load was changed', () => {
    const watch = watchOf('rate', 'rate>=90%', 'a')
    watch.add('alpha', told('a', 0, RATE))
    watch.expect([teller('a')], [{ scenario: 0, at: 1000, value: 1 }])
    watch.add('alpha', told('a', 1, 1))
    assert.equal(found(watch), null)
    watch.add('alpha', told('a', 2, 0))
    assert.deepEqual([found(watch)?.observed, found(watch)?.at], [(RATE + 1) / (RATE + 2), 3000])
  })

  it('counts requests as sent that have no answer yet', () => {
    const watch = watchOf('requests', 'count<5', 'a')
    watch.add('alpha', batch('a', 0, window({ counts: counts({ sent: 5, succeeded: 3 }) })))
    assert.equal(found(watch)?.observed, 5)
  })

  it('counts what was dropped as a part of what nodes tell of', () => {
    const watch = watchOf('dropped', 'rate<40%', 'a')
    watch.add('alpha', batch('a', 0, window({ counts: counts({ sent: 1, dropped: 1, succeeded: 1 }) })))
    assert.equal(found(watch)?.observed, 0.5)
  })

  it('counts nodes that cannot generate their load, of the name that is asked for', () => {
    const observed = (metric: string) => {
      const watch = watchOf(metric, 'count==0', 'a', 'b')
      for (const sequence of [0, 1]) {
        for (const [node, bootId, busy] of [
          ['alpha', 'a', 100],
          ['beta', 'b', 990],
        ] as const) {
          watch.add(node, { ...told(bootId, sequence, 1), generator: { pacing: 'eco', busy, starved: 0 } })
        }
      }
      return found(watch)?.observed
    }
    assert.equal(observed('generatorSaturated'), 1)
    assert.equal(observed('generatorSaturated{node:beta}'), 1)
    assert.equal(observed('generatorSaturated{node:alpha}'), undefined)
  })
})
