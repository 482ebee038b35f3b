import assert from 'node:assert/strict'
import type { MadeUpRun } from '../../../../bench/changes/made-up.ts'
import { batch, counts, encoded, header, participant, window } from '../fixtures.ts'
import { run, told } from './runs.ts'

const [SECONDS, TIMEOUT] = [90, 30]

/** @param begun how many of the requests of a second are answered at once, and how many never */
function timingOut(begun: (second: number) => [number, number], gracefulStop = TIMEOUT): MadeUpRun {
  const at = (second: number) => (second >= 0 && second < SECONDS ? begun(second) : ([0, 0] as const))
  const last = SECONDS + gracefulStop
  const batches = Array.from({ length: last + 1 }, (_, second) => {
    const waits = (second === last ? [...Array(TIMEOUT).keys()] : []).concat(TIMEOUT)
    const lost = waits.flatMap((wait) => Array<number>(at(second - wait)[1]).fill(wait * 1e6))
    const [succeeded, failures] = [at(second)[0], encoded(...lost)]
    const own = window({
      counts: counts({ succeeded, failed: lost.length }),
      latency: encoded(...Array<number>(succeeded).fill(40_000), ...lost),
      inFlight: second < last ? 1 : 0,
      ...(lost.length > 0 && {
        failures: { latency: failures, serviceTime: failures },
        errors: { [second === last ? 'interrupted' : 'timeout']: lost.length },
      }),
    })
    return batch('a', second, own)
  })
  return {
    suite: run({ steps: ['pay'], rate: 0 }).suite,
    header: header([participant('a', { lastSequence: last })], { durationMs: 1000 * SECONDS }),
    batches,
  }
}

describe('what stands out of requests that time out', () => {
  it('is the time in which they began, also where they end after the load', () => {
    assert.deepEqual(told(timingOut((at) => (at >= 20 && at < 70 ? [0, 10] : [10, 0]))), ['more-failures pay 20-70'])
    assert.deepEqual(told(timingOut((at) => (at >= 70 ? [0, 10] : [10, 0]))), ['more-failures pay 70'])
  })

  it('is nothing where as many do all the time, however the report ends', () => {
    const made = timingOut(() => [8, 2])
    const part = { ...made, header: { ...made.header, span: { from: 0, to: 70_000 } } }
    for (const one of [made, part, timingOut(() => [8, 2], 3)]) assert.deepEqual(told(one), [])
  })

  it('is nothing where it is the successes that are still to come', () => {
    const made = run({ steps: ['pay'], factor: () => 500, failing: () => 0.1 })
    const batches = made.batches.map((one) => ({ ...one, windows: [{ ...one.windows[0]!, inFlight: 400 }] }))
    assert.deepEqual(told({ ...made, batches }), [])
  })

  it('is the time for which all users wait, but not that of a single request', () => {
    const waiting = (users: number) =>
      timingOut((at) => (at === 30 ? [0, users] : at > 30 && at < 60 ? [0, 0] : [10, 0]))
    assert.deepEqual([told(waiting(5)), told(waiting(1))], [['more-failures pay 30-60'], []])
  })
})
