/** The changes of one step, in run time: a change that is taken back is one episode, and warming up is none. */

import { type RunMs, WINDOW_MS } from '../../base/clock.ts'
import type { NamedStep, ShiftedStep, ShiftKind } from '../documents/stands-out-document.ts'
import type { Cells, Grid } from './cells.ts'
import { changePointsIn } from './change-points/change-points.ts'
import { type ChangePoint, isRise, meanOf, type Stretch } from './change-points/series.ts'
import { type FailureSignal, failureSignal, type LatencySignal, latencySignal, type Signal } from './signals.ts'
import { isWarmingUp } from './warming-up.ts'

/** A second can be named where no more cells than these lie between the old level and the new. */
const UNSEEN_CELLS = 2

/** A jump that is this part of what looked gradual is told in its place. */
const MOST_OF_A_SLOPE = 0.7

export interface WatchedStep extends NamedStep {
  readonly cells: Cells
  /** Of its scenario. */
  readonly startMs: RunMs
  /** The first second of which nothing is known; infinite where all its requests have come to their end. */
  readonly horizon: number
  /** All its failures, by kind. */
  readonly errors: Readonly<Record<string, number>>
}

export interface StepChange {
  readonly step: WatchedStep
  readonly told: ShiftedStep
  readonly kind: ShiftKind
  readonly at: RunMs
  /** `at` for a sudden one. */
  readonly reachedAt: RunMs
  readonly until: RunMs | undefined
  readonly weight: number
}

/**
 * @param chance of a false one, for each of its three series
 * @param shared what the latencies of all steps do together
 */
export function changesOf(step: WatchedStep, grid: Grid, chance: number, shared?: Float64Array): StepChange[] {
  const latency = latencySignal(step.cells, grid, step.startMs)
  const points = latencyChanges(latency, chance, shared)
  const [first] = points
  const isWarming = first !== undefined && !isRise(first) && isWarmingUp(...timesOf(first, latency, grid), step.startMs)
  const changes = episodesOf(step, latency, points.slice(isWarming ? 1 : 0), grid)
  if (!step.cells.failed.some((count) => count > 0)) return changes
  const failures = failureSignal(step.cells, grid, step.horizon)
  return [...changes, ...episodesOf(step, failures, changePointsIn(failures, chance), grid)]
}

/** Where no second was found, a jump may yet show against the other steps. */
function latencyChanges(latency: LatencySignal, chance: number, shared: Float64Array | undefined): ChangePoint[] {
  const points = changePointsIn(latency, chance)
  const isJump = ({ from, to }: ChangePoint) => from === to
  if (shared === undefined || points.length > 1 || points.some(isJump)) return points
  const own = latency.without(shared)
  const risesAt = (at: number) =>
    meanOf(own.values, [at, at + own.shortest]) > meanOf(own.values, [at - own.shortest, at])
  const jumps = changePointsIn(own, chance).filter((one) => isJump(one) && risesAt(one.from) === isRise(one))
  const [slope] = points
  if (slope === undefined) return jumps
  const weightOf = ({ before, after }: ChangePoint) => latency.weight(before, after)
  const isIt = (one: ChangePoint) => isRise(one) === isRise(slope) && weightOf(one) >= MOST_OF_A_SLOPE * weightOf(slope)
  return jumps.some(isIt) ? jumps : points
}

function episodesOf(
  step: WatchedStep,
  signal: Signal | FailureSignal,
  points: readonly ChangePoint[],
  grid: Grid,
): StepChange[] {
  const changes: StepChange[] = []
  const ends = endsOf(points, signal)
  for (const [index, point] of points.entries()) {
    if (ends.includes(index)) continue
    const [next, end] = [points[index + 1], ends[index]]
    const { before, after } = point
    const isUp = isRise(point)
    const [at, reachedAt] = timesOf(point, signal, grid)
    const high: Stretch = isUp
      ? [point.from, next?.to ?? signal.values.length]
      : [points[index - 1]?.from ?? 0, point.to]
    const error = 'failedIn' in signal ? mainError(step.errors, signal.failedIn(high)) : undefined
    changes.push({
      step,
      told: { scenario: step.scenario, step: step.step, before, after, ...(error !== undefined && { error }) },
      kind: signal.kinds[isUp ? 0 : 1],
      at,
      reachedAt,
      until: end === undefined ? undefined : timesOf(points[end]!, signal, grid)[1],
      weight: signal.weight(before, after),
    })
  }
  return changes
}

/** For each change the one that takes it back, if any does. What changes within an episode is over with it at the latest. */
function endsOf(points: readonly ChangePoint[], signal: Signal): (number | undefined)[] {
  const ends: (number | undefined)[] = points.map(() => undefined)
  for (const [index, point] of points.entries()) {
    if (ends.includes(index)) continue
    const isBack = (one: ChangePoint) => isRise(one) !== isRise(point) && signal.isBack(point, one.after)
    const isBeyond = ({ after }: ChangePoint) => after > point.before !== isRise(point)
    const end = points.findIndex((one, place) => place > index && (isBack(one) || isBeyond(one)))
    if (end >= 0 && end < (ends[index] ?? Infinity) && isBack(points[end]!)) ends.fill(end, index, end)
  }
  return ends
}

/** From the end of the old level to the beginning of the new. Of a step that is seldom taken nobody knows when in between. */
function timesOf({ from, to }: ChangePoint, { times }: Signal, { width }: Grid): [at: RunMs, reachedAt: RunMs] {
  const [left, reached] = [times[from - 1]! + width * WINDOW_MS, times[to]!]
  return from === to && reached - left <= UNSEEN_CELLS * width * WINDOW_MS ? [reached, reached] : [left, reached]
}

/** Kinds are known of the whole run only: one is certain where all others together are less than half of these failures. */
function mainError(errors: WatchedStep['errors'], failed: number): string | undefined {
  const all = Object.values(errors).reduce((sum, count) => sum + count, 0)
  return Object.keys(errors).find((kind) => all - errors[kind]! < failed / 2)
}
