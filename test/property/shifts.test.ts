import assert from 'node:assert/strict'
import fc from 'fast-check'
import { madeUpRun, NOISES, reportOf } from '../../bench/changes/made-up.ts'
import { seededRandom } from '../../src/base/random.ts'
import { Cells, Grid } from '../../src/metrics/shifts/cells.ts'
import { changesOf } from '../../src/metrics/shifts/step-changes.ts'

describe('what stands out, of any run', () => {
  it('is the same in any order of batches, and however often they come', () => {
    fc.assert(
      fc.property(fc.integer(), fc.integer({ min: 20, max: 40 }), (seed, from) => {
        const made = madeUpRun({
          ...{
            seed,
            seconds: 60,
            steps: ['cart', 'pay'],
            rate: 30,
            noise: NOISES['heavy tails'],
            nodes: ['a', 'b', 'c'],
          },
          factor: (_, second) => (second < from ? 1 : 5),
          failing: (step, second) => (step === 'pay' && second >= from ? 0.5 : 0),
        })
        const random = seededRandom(seed)
        const mixed = [...made.batches, ...made.batches]
          .map((one) => [random(), one] as const)
          .sort(([a], [b]) => a - b)
        const report = reportOf(made)
        assert.ok(report.standsOut !== undefined)
        assert.equal(
          JSON.stringify(reportOf({ ...made, batches: mixed.map(([, one]) => one) })),
          JSON.stringify(report),
        )
      }),
      { numRuns: 5 },
    )
  })

  it('has times in their order and within the run, and levels that are numbers', () => {
    const count = fc.oneof(fc.constant(0), fc.nat(3), fc.nat(1e6))
    const stretch = fc.record({
      ...{ cells: fc.integer({ min: 1, max: 30 }), succeeded: count, failed: count },
      ...{
        logarithm: fc.integer({ min: -5000, max: 40_000 }),
        slope: fc.oneof(fc.constant(0), fc.integer({ min: -300, max: 300 })),
      },
    })
    fc.assert(
      fc.property(fc.array(stretch, { maxLength: 10 }), fc.constantFrom(1, 100_000), (stretches, steps) => {
        const all = stretches.flatMap((one) =>
          Array.from({ length: one.cells }, (_, at) => ({ ...one, logarithm: one.logarithm + at * one.slope })),
        )
        const grid = new Grid(
          0,
          1000 * all.length * (steps === 1 ? 1 : 30),
          steps === 1 ? 1 : 1e6 / Math.max(1, all.length),
        )
        const cells = new Cells(grid.length)
        for (const [at, { succeeded, failed, logarithm }] of all.slice(0, grid.length).entries()) {
          cells.succeeded[at] = succeeded
          cells.begun[at] = succeeded + failed
          cells.waited[at] = failed % 40
          cells.failed[at] = failed
          cells.logarithms[at] = succeeded * logarithm
        }
        const step = { scenario: 'shop', step: 'pay', cells, startMs: 0, errors: {}, horizon: Infinity }
        for (const { at, reachedAt, until = reachedAt, told, weight } of changesOf(step, grid, 0.01)) {
          assert.ok(at > 0 && at <= reachedAt && reachedAt <= until && until < 1000 * grid.end)
          assert.ok([told.before, told.after, weight].every(Number.isFinite) && told.before !== told.after)
        }
      }),
      { numRuns: 100 },
    )
  })
})
