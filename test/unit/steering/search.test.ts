import assert from 'node:assert/strict'
import { seededRandom } from '../../../src/base/random.ts'
import { verdictOf } from '../../../src/cli/following/exit-codes.ts'
import { notesOn } from '../../../src/metrics/comparison/conclusions.ts'
import { KEEPING_UP, SENDING } from '../../../src/metrics/documents/steering-document.ts'
import { keyFigures } from '../../../src/metrics/history/key-figures.ts'
import { renderJunit } from '../../../src/outputs/junit/junit.ts'
import { renderMarkdown } from '../../../src/outputs/markdown/markdown.ts'
import { conditionLines } from '../../../src/outputs/overview/bound-lines.ts'
import { limitSentence } from '../../../src/outputs/terminal/steering/limit-words.ts'
import { renderSummary } from '../../../src/outputs/terminal/summary/summary.ts'
import { type Answering, TARGET_NAMES, TARGETS, type TargetName, UNTIL } from '../../support/limited-targets.ts'
import { type Play, play } from './played-run.ts'

const targetOf = (name: TargetName, limit: number, seed = 1) => TARGETS[name](() => limit, seededRandom(seed))

function search(target: Answering, find: object = {}, others: Partial<Play> = {}) {
  const played = play({ load: { find: { from: '20/s', until: UNTIL, ...find } }, target, ...others })
  const { code } = verdictOf(played.report, { interrupted: false, thresholds: true })
  return { ...played, code, limit: played.report.limit! }
}

function assertNear(rate: number | undefined, limit: number): void {
  assert.ok(Math.abs((rate ?? 0) / limit - 1) <= 0.05, `${rate}/s for ${limit}/s`)
}

describe('the search for a limit', function () {
  this.timeout(20_000)

  for (const name of TARGET_NAMES) {
    it(`finds that of "${name}" within 5 % and 3 minutes, also where the coordinator is killed`, () => {
      for (let seed = 1; seed <= 4; seed++) {
        const [known, most] = [90 + 47 * seed, 130 + 70 * seed]
        const killed = seed % 2 === 0 ? { killedAt: 9 * seed } : {}
        const { limit, report, revisions } = search(targetOf(name, known, seed), { most: `${most}/s` }, killed)
        const about = `seed ${seed}: ${JSON.stringify(limit)}`
        assertNear(limit.holds?.rate, known)
        assert.deepEqual([limit.outcome, limit.by, limit.holds!.seconds], ['found', 'target', 20], about)
        assert.ok(report.durationMs < 180_000 && revisions.every(({ value }) => value <= most), about)
      }
    })
  }

  it('tells the same whatever order the windows come in, in every format', () => {
    const { report, reportOf, limit, code } = search(targetOf('cliff', 143), {}, { killedAt: 30 })
    const random = seededRandom(7)
    assert.deepEqual(
      reportOf((all) => all.reverse()),
      report,
    )
    assert.deepEqual(
      reportOf((all) => [...all, ...all].sort(() => random() - 0.5)),
      report,
    )
    const sentence = 'holds 143/s (143 … 146); at 146/s p(95) went from 20.2ms to 600ms; nodes had room'
    assert.equal(limitSentence(limit), sentence)
    assert.ok(renderSummary(report, { colour: false, width: 120 }).endsWith(`✓ ${sentence}`))
    assert.match(renderMarkdown(report), /Holds 143\/s.*#### Search for the limit/s)
    assert.match(renderJunit(report), /finds a limit"[^>]*\/>/)
    assert.deepEqual([report.complete, code], [false, 0])
    assert.deepEqual(conditionLines(report), [
      { text: 'p(95)<200ms', chart: 'latency', value: 200 },
      { text: 'failed<1%', chart: 'failures', value: 0.01 },
    ])
    const [note] = notesOn({ ...report, runId: 'other' }, report, [], { totals: [], steps: [], unmatched: [] })
    assert.match(note!, /^The limit before: holds 143\/s; after: holds 143\/s/)
    assert.deepEqual(keyFigures(report).limit, { rate: 143, atLeast: false })
  })

  it('is not misled by a bad moment of the target on the way up', () => {
    const cliff = targetOf('cliff', 300)
    const { limit } = search((now) => (now > 5000 && now < 10_000 ? { afterMs: 500, ok: false } : cliff(now)))
    assert.ok(limit.trials.some(({ rate, broke }) => rate === 40 && broke !== null))
    assertNear(limit.holds?.rate, 300)
  })

  it('goes down from a first rate that is too much', () => {
    assertNear(search(targetOf('queue', 60), { from: '500/s' }).limit.holds?.rate, 60)
  })

  it('waits for a circuit breaker that the first rate has opened', () => {
    const cliff = targetOf('cliff', 130)
    let openTo = 0
    const breaker: Answering = (now) => {
      if (cliff(now).afterMs > 100 && now > openTo) openTo = now + 15_000
      return { afterMs: 5, ok: now > openTo }
    }
    assertNear(search(breaker, { from: '200/s' }).limit.holds?.rate, 130)
  })

  it('finds the limit of a target that gets less done under overload', () => {
    const [cliff, limiter] = [targetOf('cliff', 215), targetOf('limiter', 75)]
    const collapsing: Answering = (now) => ({ ...limiter(now), ...(cliff(now).afterMs < 100 && { ok: true }) })
    const { limit, report } = search(collapsing, { from: '25/s' })
    assertNear(limit.holds?.rate, 215)
    assert.ok(limit.outcome === 'found' && report.durationMs < 180_000, JSON.stringify(limit))
  })

  it('comes to an end in the report too, where the coordinator has lacked windows', () => {
    for (let second = 2; second < 110; second += 4) {
      const { limit } = search(targetOf('limiter', 115), { from: '25/s' }, { late: [second, second + 1] })
      assert.equal(limit.outcome, 'found', `second ${second}: ${JSON.stringify(limit)}`)
    }
  })

  it('sees a queue grow before anything fails', () => {
    const { limit } = search(targetOf('queue', 200), { until: 'failed<1%' })
    assertNear(limit.holds?.rate, 200)
    assert.deepEqual([limit.broke?.threshold, limit.by], [KEEPING_UP, 'target'])
  })

  it('takes no slow target for one that falls behind', () => {
    const [random, limiter] = [seededRandom(1), targetOf('limiter', 100)]
    const slow: Answering = (now) => ({ ...limiter(now), afterMs: 1000 + 3000 * random() })
    assertNear(search(slow, { until: 'failed<1%' }).limit.holds?.rate, 100)
  })

  it('sees that a target which answers in bunches has recovered', () => {
    const queue = targetOf('queue', 70)
    const bunched: Answering = (now) => ({
      afterMs: Math.ceil((now + queue(now).afterMs) / 3000) * 3000 - now,
      ok: true,
    })
    const { limit } = search(bunched, {}, { load: { find: { from: '20/s', until: 'p(95)<5s' }, duration: '20m' } })
    assert.ok(limit.outcome === 'found' && Math.abs(limit.holds!.rate / 70 - 1) < 0.1, JSON.stringify(limit))
  })

  it('takes no refusal for a quick answer, where only latencies are asked for', () => {
    const { limit } = search(targetOf('limiter', 100), { until: 'p(95)<200ms' })
    assert.ok(limit.holds!.rate < 110 && limit.broke?.threshold === 'failed<5%', JSON.stringify(limit))
  })

  it('ends at the most that it may try', () => {
    const { limit, code } = search(targetOf('cliff', 1000), { most: '50/s' })
    assert.deepEqual([limit.outcome, limit.holds?.rate, limit.broke, limit.by, code], ['most', 50, null, null, 0])
  })

  it('says that no rate holds, that the target did not recover, or that the time was over', () => {
    const dead = search(() => ({ afterMs: 1, ok: false }))
    assert.deepEqual([dead.limit.outcome, dead.limit.holds, dead.code], ['nothing', null, 99])
    let isDown = false
    const cliff = targetOf('cliff', 100)
    const crashed = search((now) => {
      isDown ||= cliff(now).afterMs > 100
      return { afterMs: 10, ok: !isDown }
    })
    assert.deepEqual([crashed.limit.outcome, crashed.limit.holds?.rate, crashed.code], ['unrecovered', 80, 99])
    const late = search(targetOf('cliff', 300), {}, { load: { find: { until: UNTIL }, duration: '25s' } })
    assert.deepEqual([late.limit.outcome, late.code], ['unfinished', 102])
  })

  it('does not pass a condition that nothing was measured for', () => {
    const { limit, code } = search(targetOf('cliff', 1000), { most: '20/s', until: 'checks>99%' })
    assert.deepEqual([limit.outcome, code], ['most', 99])
  })

  describe('tells the nodes from the target', () => {
    const beyond = (effect: object) => ({ nodes: (rate: number) => (rate > 200 ? effect : {}) })
    for (const [sign, effect, threshold] of [
      ['lateness', { lateMs: 300 }, UNTIL[0]],
      ['event-loop', { lateMs: 300, busy: 990 }, UNTIL[0]],
      ['dropped', { part: 0.8 }, SENDING],
    ] as const) {
      it(`by ${sign}`, () => {
        const { limit } = search(targetOf('cliff', 1000), {}, beyond(effect))
        assertNear(limit.holds?.rate, 200)
        assert.deepEqual([limit.by, limit.broke?.threshold], ['generator', threshold])
        assert.ok(limit.trials.every(({ broke, generator }) => generator === (broke === null ? undefined : sign)))
        assert.match(limitSentence(limit), /at least; .*the nodes were the limit, not the target/)
      })
    }

    it('by arrivals that are dropped in waves, for lack of room in flight', () => {
      const { limit } = search(() => ({ afterMs: 4000, ok: true }), { until: 'failed<1%' }, { inFlight: 400 })
      assertNear(limit.holds?.rate, 100)
      assert.equal(limit.by, 'generator')
    })

    it('and blames the target where its queue has used up that room', () => {
      const { limit } = search(targetOf('queue', 100), { until: 'p(95)<1s' }, { inFlight: 30 })
      assertNear(limit.holds?.rate, 100)
      assert.equal(limit.by, 'target')
    })

    it('and blames none that is a little late, or only beyond the limit', () => {
      const late = search(targetOf('cliff', 150), {}, { nodes: () => ({ lateMs: 15 }) }).limit
      assert.match(limitSentence(late), /^holds 1[45]\d\/s \(.*nodes kept up, with little room$/)
      assert.equal(search(targetOf('cliff', 170), {}, beyond({ lateMs: 300, busy: 990 })).limit.by, 'target')
    })
  })
})
