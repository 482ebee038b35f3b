import assert from 'node:assert/strict'
import { LIMITS } from '../../../src/base/limits.ts'
import { seededRandom } from '../../../src/base/random.ts'
import type { HoldReport } from '../../../src/metrics/documents/steering-document.ts'
import { holdBrief, holdNotes, holdSentence, isHeld } from '../../../src/outputs/terminal/steering/hold-words.ts'
import { type Answering, TARGET_NAMES, TARGETS } from '../../support/limited-targets.ts'
import { play } from './played-run.ts'

const P95 = { 'p(95)': '200ms' }

/** A target that gets worse, and then better than it was. */
const limitAt = (ms: number): number => (ms < 200_000 ? 250 : ms < 400_000 ? 150 : 350)

/** A queue in front of work that takes its time. */
function slowQueue(limit: number, workMs: number): Answering {
  const queue = TARGETS.queue(() => limit)
  return (now) => ({ afterMs: queue(now).afterMs + workMs, ok: true })
}

function meanRate({ course }: HoldReport, from: number, to: number): number {
  const rates = Array.from(
    { length: to - from },
    (_, at) => course.findLast((one) => one.at <= (from + at) * 1000)!.rate,
  )
  return rates.reduce((sum, rate) => sum + rate) / rates.length
}

describe('a value that is held', function () {
  this.timeout(20_000)

  for (const name of TARGET_NAMES) {
    it(`has the rate follow "${name}" down and up`, () => {
      const hold = name === 'limiter' ? { failed: '1%' } : P95
      const { report, reportOf } = play({
        load: { hold },
        target: TARGETS[name](limitAt, seededRandom(1)),
        killedAt: 250,
      })
      for (const end of [200, 400, 600]) {
        const rate = meanRate(report.hold!, end - 40, end)
        assert.ok(Math.abs(rate / limitAt(end * 1000 - 1) - 1) < 0.07, `${rate}/s before ${end} s`)
      }
      if (name !== 'bend') return
      assert.match(holdSentence(report.hold!), /^p\(95\) at 200ms: from \S+ on p\(95\) was (19|20|21)\dms, with /)
      assert.deepEqual(
        reportOf((all) => all.reverse()),
        report,
      )
    })
  }

  it('stays within its bounds, and says so', () => {
    const within = (bounds: object) =>
      play({ load: { hold: { ...P95, ...bounds }, duration: '1m' }, target: TARGETS.bend(() => 100) }).report.hold!
    const low = within({ most: '50/s' })
    assert.equal(holdSentence(low), 'p(95) at 200ms was not reached: p(95) was 65.2ms, with up to 50.0/s')
    assert.match(holdNotes(low).join(), /the most that is allowed/)
    const high = within({ least: '150/s', from: '300/s' })
    assert.deepEqual([high.rate?.last, high.bounded.least > 0], [150, true])
  })

  it('says that the value was not reached where failures ruled the rate', () => {
    const hold = play({ load: { hold: P95, duration: '70s' }, target: TARGETS.limiter(() => 60) }).report.hold!
    assert.equal(isHeld(hold), false)
    assert.match(
      holdSentence(hold),
      /^p\(95\) at 200ms was not reached: .*; failures ruled the rate: 5% is their bound/,
    )
    assert.match(holdNotes(hold)[0]!, /^failed was within a tenth of 5% for /)
    assert.equal(holdBrief(hold), 'p(95) at 200ms was not reached')
  })

  it('keeps a queue short where only a share is held, and says so', () => {
    const { report } = play({ load: { hold: { failed: '1%' }, duration: '3m' }, target: slowQueue(60, 0) })
    const hold = report.hold!
    assert.ok(Math.abs(meanRate(hold, 60, 180) - 60) < 0.5, JSON.stringify(hold.course))
    assert.match(holdSentence(hold), /^failed at 1% was not reached: failed was 0%/)
    assert.match(holdNotes(hold).join(), /^requests queued up at higher rates/)
  })

  it('does not take a target that has become slower for a queue', () => {
    const limiter = TARGETS.limiter((ms) => (ms < 60_000 ? 30 : 60))
    const target = (now: number) => ({ ...limiter(now), afterMs: now < 60_000 ? 5 : 3000 })
    const hold = play({ load: { hold: { failed: '2%' }, duration: '5m' }, target }).report.hold!
    assert.ok(meanRate(hold, 240, 300) > 55, JSON.stringify(hold.course))
  })

  for (const seconds of [2, 6]) {
    it(`settles at a target that takes ${seconds} s to show a change`, () => {
      const load = { hold: { 'p(95)': `${2 * seconds}s`, from: '20/s' }, duration: '5m' }
      const hold = play({ load, target: slowQueue(50, seconds * 1000) }).report.hold!
      assert.ok(isHeld(hold) && hold.seconds.at > 0.95 * (hold.seconds.above + hold.seconds.at), JSON.stringify(hold))
      assert.ok(hold.course.every(({ at, rate }) => rate >= 20 && (at < 240_000 || Math.abs(rate - 50) < 2)))
    })
  }

  it('seldom goes over a cliff', () => {
    const hold = play({ load: { hold: P95, duration: '30m' }, target: TARGETS.cliff(() => 77) }).report.hold!
    assert.ok(hold.seconds.above < 0.07 * hold.seconds.below, JSON.stringify(hold.seconds))
  })

  it('does not ask for more than the nodes send', () => {
    const nodes = (rate: number) => ({ part: Math.min(1, 200 / rate) })
    const { hold } = play({ load: { hold: P95, duration: '3m' }, target: TARGETS.bend(() => 5000), nodes }).report
    assert.ok(meanRate(hold!, 120, 180) < 220 && hold!.bounded.generator > 0, JSON.stringify(hold))
  })

  it('goes down where no answers come', () => {
    const bend = TARGETS.bend(() => 100)
    const target = (now: number) => (now < 60_000 ? bend(now) : { afterMs: 1e6, ok: false })
    assert.ok(play({ load: { hold: P95, duration: '2m' }, target }).report.hold!.rate!.last <= 5)
  })

  it('goes down at once where what is too much is never answered', () => {
    const limiter = TARGETS.limiter(() => 100)
    const target = (now: number) => (limiter(now).ok ? { afterMs: 10, ok: true } : { afterMs: 30_000, ok: false })
    const { course } = play({ load: { hold: P95, duration: '40s' }, target }).report.hold!
    const over = course.findIndex(({ rate }) => rate > 150)
    assert.ok(course[over + 1]!.rate < 105 && course[over + 1]!.at - course[over]!.at < 8000, JSON.stringify(course))
  })

  it('has changes left at the end of a long run', () => {
    const target = TARGETS.bend((ms) => (Math.floor(ms / 30_000) % 2 === 0 ? 12 : 6))
    const { revisions } = play({ load: { hold: P95, duration: '3h' }, target })
    assert.ok(
      revisions.length > 700 && revisions.length <= LIMITS.steeredRevisions - LIMITS.revisionsPerRun,
      `${revisions.length}`,
    )
    assert.ok(revisions.at(-1)!.at > 3 * 3600_000 - 60_000)
  })
})
