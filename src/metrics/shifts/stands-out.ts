/** From the changes of all steps to the short list of a report: those of one time together, and the largest of these. */

import { type RunMs, WINDOW_MS } from '../../base/clock.ts'
import {
  type Circumstance,
  MOST_OMITTED,
  type Shift,
  type ShiftedStep,
  type StandsOut,
} from '../documents/stands-out-document.ts'
import type { Grid } from './cells.ts'
import { Meanwhile, onsetOf, type RunCourse } from './meanwhile.ts'
import { isSteady } from './steady.ts'
import type { StepChange, WatchedStep } from './step-changes.ts'
import { briefWords, isOfLatency, shiftWords } from './words.ts'

const MOST = { shifts: 8, steps: 10, circumstances: 4 }

/** Changes that are no more cells apart are of one time. */
const TOGETHER_CELLS = 3

/** The largest first: its times are those of all. */
type Group = readonly [StepChange, ...StepChange[]]

/** @param steps in the order of the report */
export function standsOut(
  changes: readonly StepChange[],
  steps: readonly WatchedStep[],
  grid: Grid,
  run: Omit<RunCourse, 'resolutionMs'>,
): StandsOut {
  const resolutionMs = grid.width * WINDOW_MS
  const nearMs = TOGETHER_CELLS * resolutionMs
  const { groups, omitted } = grouped(changes, nearMs)
  const meanwhile = new Meanwhile({ ...run, resolutionMs })
  const shifts = groups.map((group): Shift => {
    const [largest] = group
    const { kind, at, reachedAt, until } = largest
    const changing = new Set(
      changes
        .filter((one) => isOfLatency(one.kind) === isOfLatency(kind) && overlap(wholeOf(one), wholeOf(largest), nearMs))
        .map(({ step }) => step),
    )
    const steady = steps.filter((step) => !changing.has(step) && isSteady(step.cells, grid, largest))
    const said = {
      ...stepsOf(group),
      steady: steady.slice(0, MOST.steps).map(({ scenario, step }) => ({ scenario, step })),
      steadyCount: steady.length,
    }
    const others = groups
      .filter(([other]) => other.kind !== kind && overlap(beginningOf(other), beginningOf(largest), nearMs))
      .map(
        (other): Circumstance => ({
          at: other[0].at,
          kind: 'steps',
          message: briefWords({ ...said, ...stepsOf(other) }, run.suite),
        }),
      )
    const atItsEnd =
      until === undefined ? [] : meanwhile.around(until, until).filter((one) => one.at > reachedAt + nearMs)
    return {
      ...said,
      at,
      ...(reachedAt > at && { reachedAt }),
      ...(until !== undefined && { until }),
      message: shiftWords(said, reachedAt === at, run.suite),
      meanwhile: [...meanwhile.around(at, reachedAt, until).slice(0, MOST.circumstances - 1), ...others, ...atItsEnd]
        .slice(0, MOST.circumstances)
        .sort(byTime),
    }
  })
  return { resolutionMs, shifts: shifts.sort(byTime), omitted }
}

function byTime(a: { readonly at: RunMs }, b: { readonly at: RunMs }): number {
  return a.at - b.at
}

/** The largest that is left takes all of its kind and time with it, each step once. */
function grouped(changes: readonly StepChange[], nearMs: number): { groups: Group[]; omitted: number } {
  const groups: Group[] = []
  let left = changes.toSorted((a, b) => b.weight - a.weight)
  let omitted = 0
  while (left.length > 0 && omitted < MOST_OMITTED) {
    const group = new Map<WatchedStep, StepChange>()
    const largest = left[0]!
    left = left.filter((one) => {
      const belongs = one.kind === largest.kind && !group.has(one.step) && isTogether(one, largest, nearMs)
      if (belongs) group.set(one.step, one)
      return !belongs
    })
    if (groups.length < MOST.shifts) groups.push([largest, ...[...group.values()].slice(1)])
    else omitted++
  }
  return { groups, omitted }
}

/** The ends of gradual changes are vague: these may differ by half of the time that the shorter takes. */
function isTogether(one: StepChange, other: StepChange, nearMs: number): boolean {
  const slack = nearMs + Math.min(one.reachedAt - one.at, other.reachedAt - other.at) / 2
  const isNear = (time: 'at' | 'reachedAt' | 'until') =>
    Math.abs((one[time] ?? -Infinity) - (other[time] ?? Infinity)) <= slack
  return isNear('at') && isNear('reachedAt') && (one.until === other.until || isNear('until'))
}

type Passage = Pick<StepChange, 'at' | 'reachedAt'>

function beginningOf({ at, reachedAt }: Passage): Passage {
  return { at, reachedAt: onsetOf(at, reachedAt) }
}

/** All the time that its sentence speaks of. */
function wholeOf({ at, until = Infinity }: StepChange): Passage {
  return { at, reachedAt: until }
}

function overlap(one: Passage, other: Passage, nearMs: number): boolean {
  return one.at <= other.reachedAt + nearMs && other.at <= one.reachedAt + nearMs
}

function stepsOf(group: Group): Pick<Shift, 'kind' | 'steps' | 'stepCount'> {
  return { kind: group[0].kind, steps: group.slice(0, MOST.steps).map(rounded), stepCount: group.length }
}

/** Latencies to microseconds, parts to millionths. */
function rounded({ told, kind }: StepChange): ShiftedStep {
  const scale = kind === 'slower' || kind === 'faster' ? 1000 : 1_000_000
  return { ...told, before: Math.round(told.before * scale) / scale, after: Math.round(told.after * scale) / scale }
}
