/** A step's cells as the two series that changes are looked for in: how long its successes take, and which part of it fails. */

import type { RunMs } from '../../base/clock.ts'
import type { ShiftKind } from '../documents/stands-out-document.ts'
import type { Cells, Grid } from './cells.ts'
import { exp2, ln } from './change-points/logarithm.ts'
import { type ChangePoint, meanOf, runningSums, type Series, type Stretch } from './change-points/series.ts'
import { withoutSpikes } from './change-points/spikes.ts'
import { coldPoints } from './warming-up.ts'

/** What is told of latency: a factor and a difference in milliseconds, both at least. */
const SLOWER = { clear: 1.3, vague: 1.5, ms: 1 }
/** And of failures: a difference of their part, which is also so many times the part, or large by itself. */
const FAILING = { part: 0.01, times: 2, large: 0.2 }

/** What lasts no longer is a spike. */
const SPIKE_SECONDS = { latency: 3, failures: 2 }

/** Answers after a silence have waited through it where they are so many for each of its seconds, and took this part of it. */
const BACKLOG = { perSecond: 2, waited: 0.125 }

/** Cells that tell how long successes took in the end. */
const LAST_CELLS = 5

export interface Signal extends Series {
  /** What a rise is called, and a fall. */
  readonly kinds: readonly [up: ShiftKind, down: ShiftKind]
  /** When the cell of each point begins; cells in which nothing ended are no points. */
  readonly times: readonly RunMs[]
  /** How much a change matters: 1 for twice the latency, or for a tenth of the requests. */
  weight(before: number, after: number): number
  /** Whether a level is the one before a change again. */
  isBack(change: ChangePoint, level: number): boolean
}

export interface LatencySignal extends Signal {
  /** Its values less a course by cells. Its levels stay what was measured. */
  without(course: Float64Array): Series
}

/** @param startMs of the step's scenario */
export function latencySignal(all: Cells, grid: Grid, startMs: RunMs): LatencySignal {
  const { cells, means } = latencyPoints(all, grid)
  const reach = Math.ceil(SPIKE_SECONDS.latency / grid.width)
  const times = cells.map((cell) => grid.startOf(cell))
  const cold = coldPoints(means, times, startMs)
  const values = withoutSpikes(means.subarray(cold), reach)
  return {
    kinds: ['slower', 'faster'],
    without(course) {
      const own = means.map((mean, at) => mean - course[cells[at]!]!)
      return { ...this, values: withoutSpikes(own.subarray(cold), reach) }
    },
    times: times.slice(cold),
    values,
    shortest: reach + 2,
    least: 0.25,
    large: 1.5,
    level: (stretch) => exp2(meanOf(values, stretch)) / 1000,
    differ: latenciesDiffer,
    isBack: ({ before }, level) => !latenciesDiffer(before, level),
    weight: (before, after) => Math.abs(ln(after / before)) / Math.LN2,
  }
}

/** A target that stands still answers all at once afterwards. That is no spike of one second: it was slow for all that time. */
function latencyPoints(all: Cells, grid: Grid): { cells: number[]; means: Float64Array } {
  const [cells, means]: [number[], number[]] = [[], []]
  for (const cell of cellsWhere(grid, (one) => all.succeeded[one]! > 0)) {
    const mean = all.latencyOf(cell)
    const silent = cell - 1 - (cells.at(-1) ?? cell - 1)
    const seconds = silent * grid.width
    const isBacklog =
      silent > 0 && all.succeeded[cell]! >= BACKLOG.perSecond * seconds && exp2(mean) >= BACKLOG.waited * seconds * 1e6
    for (let one = isBacklog ? cell - silent : cell; one <= cell; one++) {
      cells.push(one)
      means.push(mean)
    }
  }
  return { cells, means: Float64Array.from(means) }
}

function latenciesDiffer(one: number, other: number, isVague = false): boolean {
  const [low, high] = [Math.min(one, other), Math.max(one, other)]
  return high >= low * (isVague ? SLOWER.vague : SLOWER.clear) && high - low >= SLOWER.ms
}

export interface FailureSignal extends Signal {
  failedIn(stretch: Stretch): number
}

/** @param horizon the first second of which nothing is known */
export function failureSignal(counted: Cells, grid: Grid, horizon: number): FailureSignal {
  // Later ones would seem to fail less or more than they do: their timeouts, or their slow answers, are still to come.
  const pending = Math.max(usualWait(counted), lastWait(counted, grid))
  const known = Math.min(grid.length, grid.cellOf(horizon - 1) + 1 - pending)
  const { cells, bad, all } = failurePoints(counted, known)
  const [failedIn, endedIn] = [summing(bad), summing(all)]
  const level = (stretch: Stretch) => failedIn(stretch) / endedIn(stretch)
  return {
    kinds: ['more-failures', 'fewer-failures'],
    times: cells.map((cell) => grid.startOf(cell)),
    // The root of a count scatters alike, whatever its mean.
    values: bad.map((count, at) => Math.sqrt(count / all[at]!)),
    shortest: Math.ceil((SPIKE_SECONDS.failures + 1) / grid.width),
    least: 0.02,
    large: 0.4,
    level,
    failedIn,
    differ: partsDiffer,
    // Small parts scatter by more than they must differ.
    isBack: ({ before, after }, part) =>
      !partsDiffer(before, part) || 10 * Math.abs(part - before) < Math.abs(after - before),
    weight: (before, after) => 10 * Math.abs(after - before),
    counted(one, other) {
      const [low, high] = level(one) < level(other) ? [one, other] : [other, one]
      const spike = spikeIn(bad.subarray(...high), all.subarray(...high), grid.width)
      return likelihoodRatio([failedIn(low), endedIn(low)], [failedIn(high) - spike, endedIn(high) - spike])
    },
  }
}

/** The median of failures, in cells. */
function usualWait({ failed, waited }: Cells): number {
  const cells = [...failed.keys()].filter((cell) => failed[cell]! > 0).sort((a, b) => waited[a]! - waited[b]!)
  let left = cells.reduce((sum, cell) => sum + failed[cell]!, 0) / 2
  for (const cell of cells) {
    left -= failed[cell]!
    if (left <= 0) return waited[cell]!
  }
  return 0
}

/** Of the last successes, in cells. */
function lastWait(counted: Cells, grid: Grid): number {
  const last = cellsWhere(grid, (cell) => counted.succeeded[cell]! > 0).slice(-LAST_CELLS)
  return Math.max(0, ...last.map((cell) => Math.round(exp2(counted.latencyOf(cell)) / 1e6 / grid.width)))
}

/** Users that wait for their timeouts begin nothing else. That is no spike: their failures are spread over that silence. */
function failurePoints(counted: Cells, known: number): { cells: number[]; bad: Float64Array; all: Float64Array } {
  const [cells, bad, all]: [number[], number[], number[]] = [[], [], []]
  for (let cell = 0; cell < known; cell++) {
    const [failed, requests] = [counted.failed[cell]!, counted.requestsOf(cell)]
    if (requests === 0) continue
    const limit = Math.min(known, cell + counted.waited[cell]!)
    let end = cell + 1
    while (end < limit && counted.requestsOf(end) === 0) end++
    const share = failed / (end - cell)
    for (let one = cell; one < end; one++) {
      cells.push(one)
      bad.push(share)
      all.push(one === cell ? share + (requests - failed) : share)
    }
  }
  return { cells, bad: Float64Array.from(bad), all: Float64Array.from(all) }
}

function partsDiffer(one: number, other: number): boolean {
  const [low, high] = [Math.min(one, other), Math.max(one, other)]
  return high - low >= FAILING.large || (high - low >= FAILING.part && high >= low * FAILING.times)
}

/** The most failures that one spike could account for. */
function spikeIn(failed: Float64Array, ended: Float64Array, width: number): number {
  const part = Math.min(1, SPIKE_SECONDS.failures / width)
  const most = failed.map((count, at) => Math.min(count, ended[at]! * part)).sort()
  return most.subarray(-Math.ceil(SPIKE_SECONDS.failures / width)).reduce((sum, count) => sum + count, 0)
}

type Share = readonly [failed: number, ended: number]

/** The G test of two shares, which is about -2 ln p; 0 unless the second is the higher. */
function likelihoodRatio(low: Share, high: Share): number {
  if (high[0] * low[1] <= low[0] * high[1]) return 0
  const term = (count: number, of: number) => (count > 0 ? count * ln(count / of) : 0)
  const likelihood = ([failed, ended]: Share) => term(failed, ended) + term(ended - failed, ended)
  return 2 * (likelihood(low) + likelihood(high) - likelihood([low[0] + high[0], low[1] + high[1]]))
}

function cellsWhere({ length }: Grid, has: (cell: number) => boolean): number[] {
  const cells: number[] = []
  for (let cell = 0; cell < length; cell++) if (has(cell)) cells.push(cell)
  return cells
}

function summing(values: Float64Array): (stretch: Stretch) => number {
  const sums = runningSums(values)
  return ([from, to]) => sums[to]! - sums[from]!
}
