/** From two runs to their comparison. Figures are those of the reports; the seconds tell how far they can be trusted. */

import type { Suite } from '../../suite/contents/spec.ts'
import type {
  ComparedRun,
  ComparisonDocument,
  StepDifference,
  UnmatchedStep,
} from '../documents/comparison-document.ts'
import type { Report, Totals } from '../documents/report-document.ts'
import type { LoadRevision } from '../documents/run-course.ts'
import type { Layout, Stretch } from '../spans/layout.ts'
import { type Part, rowOf } from '../spans/parts.ts'
import type { Slice } from '../spans/slice.ts'
import { ended } from '../windows/window.ts'
import { blocksOf, measuredStretch } from './blocks.ts'
import { notesOn, outcomeOf } from './conclusions.ts'
import { type Block, differencesOf } from './differences.ts'
import { otherLoads } from './other-loads.ts'

export interface RunToCompare {
  readonly report: Omit<Report, 'timeline' | 'digest'>
  readonly suite: Suite
  readonly revisions: readonly LoadRevision[]
  readonly layout: Layout
  readonly slice: (stretch: Stretch) => Promise<Slice>
}

/** @param breathe is awaited between pieces of work */
export async function compareRuns(
  before: RunToCompare,
  after: RunToCompare,
  breathe: () => Promise<void>,
): Promise<ComparisonDocument> {
  const [early, late] = [stepsOf(before, after), stepsOf(after, before)]
  const shared = [...late].filter(([key]) => early.has(key))
  const unmatched = [...onlyIn(early, late, 'before'), ...onlyIn(late, early, 'after')]
  const changed = otherLoads(before, after)
  const [readBefore, readAfter] = [blockReader(before, breathe), blockReader(after, breathe)]
  const parts = shared.length === 1 && unmatched.length === 0 ? 1 : shared.length + 1
  const compare = async (first: Measured, second: Measured, isOtherLoad: boolean) => {
    const cuts = blocksOf([before, after].map(({ layout }) => measuredStretch(layout, first.scenario)))
    const was = { totals: first.totals, blocks: await readBefore(first, cuts[0]!) }
    return differencesOf(
      [was, { totals: second.totals, blocks: await readAfter(second, cuts[1]!) }],
      parts,
      isOtherLoad,
    )
  }
  const isOtherLoad = changed.length > 0 || unmatched.length > 0
  const totals = early.size > 0 && late.size > 0 ? await compare(before.report, after.report, isOtherLoad) : []
  const steps: StepDifference[] = []
  const renamed: string[] = []
  for (const [key, second] of shared) {
    const { scenario, step } = second
    const first = early.get(key)!
    if (first.step !== step) renamed.push(`The only step of ${scenario} was ${first.step}, and is ${step} now.`)
    const differences = await compare(first, second, changed.includes(scenario))
    steps.push(...differences.map((difference) => ({ scenario, step, ...difference })))
  }
  const found = { totals, steps, unmatched }
  const notes = [...notesOn(before.report, after.report, changed, found), ...renamed]
  return { runs: [runOf(before), runOf(after)], ...outcomeOf(found), notes, ...found }
}

type Measured = Part & { readonly totals: Totals }
type Steps = ReadonlyMap<string, Required<Measured>>

/** Those of which requests have ended. The only step of a scenario may have another name in the other run, as for its URL. */
function stepsOf({ report }: RunToCompare, other: RunToCompare): Steps {
  const isOnly = (scenario: string) =>
    [report, other.report].every(({ scenarios }) => scenarios.find(({ name }) => name === scenario)?.steps.length === 1)
  const steps = report.scenarios.flatMap(({ name: scenario, steps }) =>
    steps.map(({ name: step, totals }) => ({ scenario, step, totals })),
  )
  return new Map(
    steps
      .filter(({ totals }) => ended(totals) > 0)
      .map((one) => [JSON.stringify([one.scenario, isOnly(one.scenario) || one.step]), one]),
  )
}

function onlyIn(own: Steps, others: Steps, only: UnmatchedStep['only']): UnmatchedStep[] {
  return [...own].flatMap(([key, { scenario, step }]) => (others.has(key) ? [] : { scenario, step, only }))
}

/** Most steps are cut as the one before them: the slices of that are kept, and no others. */
function blockReader({ layout, slice }: RunToCompare, breathe: () => Promise<void>) {
  const kept: (Stretch & { readonly slice: Slice })[] = []
  return async (part: Part, cuts: readonly Stretch[]): Promise<Block[]> => {
    const blocks: Block[] = []
    for (const [index, cut] of cuts.entries()) {
      if (kept[index]?.from !== cut.from || kept[index].to !== cut.to) kept[index] = { ...cut, slice: await slice(cut) }
      const { sent, unsent, succeeded, failed, latency } = rowOf(kept[index]!.slice, layout, part)
      blocks.push({ seconds: cut.to - cut.from, sent: Math.max(0, sent - unsent), succeeded, failed, latency })
      await breathe()
    }
    return blocks
  }
}

function runOf({ report }: RunToCompare): ComparedRun {
  const { runId, suite, status, startedAt, durationMs, complete } = report
  return { runId, suite, status, startedAt, durationMs, complete }
}
