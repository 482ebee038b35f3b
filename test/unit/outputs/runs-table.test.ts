import assert from 'node:assert/strict'
import { outcomeOf } from '../../../src/metrics/history/outcome.ts'
import { type RunsTableRow, renderRuns } from '../../../src/outputs/terminal/runs-table.ts'

const running: RunsTableRow = {
  ...{ runId: 'r00000002-0000000001', suite: 'shop', status: 'running', createdAt: '2026-01-02T03:04:05.678Z' },
  ...{ durationMs: 30_000, degraded: false, complete: null, thresholdsOk: null, shares: [{}, {}] },
}
const figures = {
  ...{ sent: 15_000, succeeded: 14_985, failed: 15, dropped: 0, rate: 500 },
  ...{ p50: 12.3, p95: 45.6, p99: 123, thresholds: 1, crossed: 0, saturated: false },
}
const ended: RunsTableRow = {
  ...{ ...running, runId: 'r00000001-0000000001', status: 'completed', complete: true, thresholdsOk: true },
  ...{ figures, baseline: true, tags: { version: '1.4.2' }, note: 'new\ncache' },
}

describe('the table of runs', () => {
  it('has a line a run in a pipe, with the figures behind the verdicts', () => {
    assert.deepEqual(
      renderRuns([{ ...ended, degraded: true, complete: false }, running], { colour: false }).split('\n'),
      [
        'RUN                   SUITE  STATUS                CREATED                   DURATION  NODES  THRESHOLDS  COVERAGE      SENT   RATE  FAILED     P50     P95    P99  REMARKS',
        'r00000001-0000000001  shop   completed (degraded)  2026-01-02T03:04:05.678Z     30.0s      2  hold        incomplete  15,000  500/s   0.10%  12.3ms  45.6ms  123ms  baseline, version=1.4.2, "new cache"',
        'r00000002-0000000001  shop   running               2026-01-02T03:04:05.678Z     30.0s      2  -           -                -      -       -       -       -      -',
      ],
    )
    assert.equal(renderRuns([], { colour: false }), 'no runs')
  })

  it('fits a terminal', () => {
    assert.deepEqual(renderRuns([running, ended], { colour: false, width: 80, oneSuite: true }).split('\n'), [
      'RUN        CREATED (UTC)     RESULT   DURATION   RATE  FAILED     P95    P99',
      'r00000002  2026-01-02 03:04  running     30.0s      -       -       -      -',
      'r00000001  2026-01-02 03:04  passed      30.0s  500/s   0.10%  45.6ms  123ms',
      '  baseline, version=1.4.2, "new cache"',
    ])
    const long = { ...ended, runId: 'r00000001-0000000002', suite: 's'.repeat(64), note: 'word '.repeat(99) }
    for (const width of [60, 80, 120, 200]) {
      const table = renderRuns([ended, long], { colour: false, width })
      assert.ok(table.includes(long.runId), 'ids that begin alike are whole')
      for (const line of table.split('\n')) assert.ok(line.length <= width, line)
    }
  })

  it('tells a pipe what a search has found', () => {
    const search = { ...ended, figures: { ...figures, limit: { rate: null, atLeast: false } } }
    assert.match(renderRuns([search], { colour: false }), /limit: not found/)
  })

  it('calls no run passed that cannot be trusted, or had no thresholds', () => {
    const changes = {
      crossed: { figures: { ...figures, crossed: 1 }, thresholdsOk: false, degraded: true },
      incomplete: { complete: false },
      degraded: { degraded: true },
      dropped: { figures: { ...figures, dropped: 1 } },
      stopped: { status: 'stopped' },
      saturated: { figures: { ...figures, saturated: true } },
      'no success': { figures: { ...figures, succeeded: 0 } },
      'not judged': { thresholdsOk: false },
      'holds 1,430/s': { figures: { ...figures, dropped: 9, limit: { rate: 1430, atLeast: false } }, degraded: true },
      'holds ≥ 500/s': { figures: { ...figures, limit: { rate: 500, atLeast: true } } },
      'not found': { figures: { ...figures, limit: { rate: null, atLeast: false } } },
      completed: { figures: { ...figures, thresholds: 0 } },
    }
    for (const [word, change] of Object.entries(changes)) assert.equal(outcomeOf({ ...ended, ...change }).word, word)
  })
})
