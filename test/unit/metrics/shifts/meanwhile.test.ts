import assert from 'node:assert/strict'
import { type MadeUpRun, reportOf } from '../../../../bench/changes/made-up.ts'
import type { ReportHeader } from '../../../../src/metrics/documents/report-document.ts'
import { renderMarkdown } from '../../../../src/outputs/markdown/markdown.ts'
import { renderSummary } from '../../../../src/outputs/terminal/summary/summary.ts'
import type { OpenLoad } from '../../../../src/suite/contents/spec.ts'
import { ofPay, run, shiftsOf } from './runs.ts'

const SLOWER = run({ factor: ofPay((second) => (second < 40 ? 1 : 3)) })

const meanwhile = (made: MadeUpRun) => shiftsOf(made)[0]!.meanwhile.map(({ at, message }) => `${at / 1000} ${message}`)
const withHeader = (given: Partial<ReportHeader>) => ({ ...SLOWER, header: { ...SLOWER.header, ...given } })

function withLoad(
  made: MadeUpRun,
  ...segments: readonly (readonly [seconds: number, from: number, to: number])[]
): MadeUpRun {
  const [shop] = made.suite.scenarios
  const load: OpenLoad = {
    ...(shop!.load as OpenLoad),
    segments: segments.map(([seconds, fromRate, toRate]) => ({ durationMs: 1000 * seconds, fromRate, toRate })),
  }
  return { ...made, suite: { ...made.suite, scenarios: [{ ...shop!, load }] } }
}

describe('what happened at the time of a shift', () => {
  it('is nothing in a quiet run', () => assert.deepEqual(meanwhile(SLOWER), []))

  it('is a step of the profile, and where a ramp was', () => {
    assert.deepEqual(meanwhile(withLoad(SLOWER, [39, 20, 20], [51, 50, 50])), [
      '39 the load went from 20.0/s to 50.0/s',
    ])
    assert.deepEqual(meanwhile(withLoad(SLOWER, [20, 20, 20], [70, 50, 50])), [])
    assert.deepEqual(meanwhile(withLoad(SLOWER, [90, 0, 90])), ['40 around then the load went from 35.0/s to 42.0/s'])
    const gradual = withLoad(run({ factor: ofPay((second) => 1 + second / 20) }), [90, 0, 90])
    assert.match(meanwhile(gradual).join(), /^\d+ from then on the load went from [\d.]+\/s to [78][\d.]+\/s$/)
  })

  it('is the peak of a load that has fallen again while a step still gets slower', () => {
    const made = withLoad(run({ factor: ofPay((second) => 1 + second / 20) }), [50, 20, 60], [40, 60, 20])
    assert.match(meanwhile(made).join(), /^\d+ from then on the load went from 2[\d.]+\/s to (59|60)\.\d\/s$/)
  })

  it('is the last one of many changes of the load', () => {
    const revisions = Array.from({ length: 29 }, (_, index) => ({
      scenario: 0,
      at: 3000 * index + 2700,
      value: 30 + 10 * index,
    }))
    assert.deepEqual(meanwhile(withHeader({ revisions })), ['38.7 the load went from 140/s to 150/s'])
  })

  it('is a node that was given up a little later, and none of another time', () => {
    const lost = (at: number) => ({ at, kind: 'node-lost' as const, message: 'b is lost' })
    assert.deepEqual(meanwhile(withHeader({ events: [lost(20_000), lost(44_500), lost(60_000)] })), ['44.5 b is lost'])
  })

  it('is a generator that became saturated', () => {
    const batches = SLOWER.batches.map((one) => ({
      ...one,
      generator: { pacing: 'eco' as const, busy: one.sequence < 40 ? 100 : 990, starved: 0 },
    }))
    assert.deepEqual(meanwhile({ ...SLOWER, batches }), ['40 the generator on node-a became saturated'])
  })

  it('is what other steps did', () => {
    const made = run({
      factor: ofPay((at) => (at < 40 ? 1 : 3)),
      failing: (step, at) => Number(step === 'mail' && at >= 41),
    })
    assert.deepEqual(meanwhile(made), ['41 "mail" fails more often'])
  })
})

describe('shifts for people', () => {
  const summary = (made: MadeUpRun) => renderSummary(reportOf(made), { colour: false, width: 100 })

  it('are a section of the summary and of the Markdown, where there are any', () => {
    const made = withLoad(SLOWER, [40, 20, 20], [50, 50, 50])
    assert.match(
      summary(made),
      /█ WHAT STANDS OUT\n\n {2}▲ from 40\.0s on "pay" is 3\.0 × slower .*\n {4}↳ 40\.0s: the load went/,
    )
    assert.match(
      renderMarkdown(reportOf(made)),
      /#### What stands out[^#]*\| from 40\.0s on \| "pay" is .* \| 40\.0s: the load went/,
    )
    assert.doesNotMatch(summary(run()) + renderMarkdown(reportOf(run())), /stands out/i)
  })

  it('have names that stay text', () => {
    const made = run({ steps: ['\u001b[2J|@all'], factor: (_, second) => (second < 40 ? 1 : 3) })
    assert.ok(!summary(made).includes('\u001b'))
    assert.doesNotMatch(renderMarkdown(reportOf(made)), /\|@|@all/)
  })
})
