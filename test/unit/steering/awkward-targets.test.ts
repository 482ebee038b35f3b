/** Targets at which a plain bisection tells a wrong limit. */

import assert from 'node:assert/strict'
import { seededRandom } from '../../../src/base/random.ts'
import { KEEPING_UP, SENDING } from '../../../src/metrics/documents/steering-document.ts'
import { limitNotes, limitSentence } from '../../../src/outputs/terminal/steering/limit-words.ts'
import { type Answering, TARGETS, UNTIL } from '../../support/limited-targets.ts'
import { type Play, play } from './played-run.ts'

const search = (target: Answering, find: object = {}, others: Partial<Play> = {}) =>
  play({ load: { find: { until: UNTIL, ...find } }, target, ...others }).report.limit!

function queueOf(limit: number, baseMs = 0): Answering {
  const queue = TARGETS.queue(() => limit)
  return (now) => ({ afterMs: baseMs + queue(now).afterMs, ok: true })
}

function assertNear(rate: number | undefined, limit: number): void {
  assert.ok(Math.abs((rate ?? 0) / limit - 1) <= 0.02, `${rate}/s for ${limit}/s`)
}

describe('the search for a limit, of an awkward target', () => {
  const failing = (part: number, seed: number): Answering => {
    const [random, queue] = [seededRandom(seed), queueOf(100)]
    return (now) => ({ ...queue(now), ok: random() >= part })
  }

  it('takes no lucky trial for a rate that holds, where too many fail at any', () => {
    for (let seed = 1; seed <= 6; seed++) {
      const limit = search(failing(0.02, seed))
      assert.deepEqual([limit.outcome, limit.holds, limit.broke?.threshold], ['nothing', null, 'failed<1%'], `${seed}`)
      assert.match(limitSentence(limit), /^no rate holds; at .* failed was/)
      assert.match(limitNotes(limit).join(), /not the load/)
    }
  })

  it('finds it where few enough do', () => {
    for (let seed = 1; seed <= 3; seed++) assertNear(search(failing(0.004, seed)).holds?.rate, 100)
  })

  it('waits until what its first rate has left is worked off', () => {
    assertNear(search(queueOf(3), { until: 'p(95)<1s' }).holds?.rate, 3)
    assertNear(search(queueOf(20), { from: '400/s' }).holds?.rate, 20)
  })

  it('counts requests that are never answered, and against the rate that lost them', () => {
    for (const known of [45, 60, 75]) {
      const [random, limiter] = [seededRandom(known), TARGETS.limiter(() => known)]
      const limit = search((now) =>
        limiter(now).ok ? { afterMs: 20 + 100 * random(), ok: true } : { afterMs: 30_000, ok: false },
      )
      assert.ok(Math.abs(limit.holds!.rate / known - 1) < 0.05, JSON.stringify(limit))
      assert.equal(limit.broke?.threshold, KEEPING_UP)
    }
  })

  it('sees a queue grow among the many requests that a slow one has in flight', () => {
    assertNear(search(queueOf(50, 10_000), { until: 'p(95)<15s' }).holds?.rate, 50)
  })

  it('lets no rate hold of which a few in a hundred are dropped', () => {
    const limit = search(queueOf(100), {}, { inFlight: 10 })
    assertNear(limit.holds?.rate, 100)
    assert.equal(limit.broke?.threshold, SENDING)
  })
})
