/** Whether a step is known not to have changed when others did. That nothing was found in it does not say so: it may be too noisy. */

import { type RunMs, WINDOW_MS } from '../../base/clock.ts'
import type { Cells, Grid } from './cells.ts'
import type { Stretch } from './change-points/series.ts'
import type { StepChange } from './step-changes.ts'
import { isOfLatency } from './words.ts'

/** Cells on either side that are looked at. */
const REACH = 30
/** Of these so many must have a latency. */
const FEWEST = 3
/** Standard errors. */
const SURE = 2
/** In doublings: 15 %. */
const SAME_LATENCY = 0.2

/** @param change the largest of those that it is held against */
export function isSteady(cells: Cells, grid: Grid, { kind, at, reachedAt, until, told, weight }: StepChange): boolean {
  const cellAt = (time: RunMs) => grid.cellOf(time / WINDOW_MS)
  const [from, to] = [cellAt(at), cellAt(reachedAt)]
  // Of a slope, its own ends: nothing may lie beyond them.
  const inner = Math.floor((to - from) / 10)
  const old: Stretch = [Math.max(0, from - REACH), from + inner]
  const young: Stretch = [to - inner, Math.min(to + REACH, until === undefined ? grid.length : cellAt(until))]
  const [estimate, size] = isOfLatency(kind) ? [latencyIn, weight] : [failuresIn, Math.abs(told.after - told.before)]
  const same = isOfLatency(kind) ? SAME_LATENCY : Math.min(0.01, size / 4)
  const [one, other, between] = [old, young, [old[1], young[0]] as const].map((stretch) => estimate(cells, stretch))
  if (one === undefined || other === undefined) return false
  const stayed = ({ mean, variance }: Estimate) => {
    const difference = Math.abs(mean - one.mean)
    return difference < same && difference + SURE * Math.sqrt(one.variance + variance) < size
  }
  return stayed(other) && (between === undefined || stayed(between))
}

interface Estimate {
  readonly mean: number
  /** Of the mean. */
  readonly variance: number
}

function latencyIn(cells: Cells, [from, to]: Stretch): Estimate | undefined {
  const values: number[] = []
  for (let cell = from; cell < to; cell++) {
    if (cells.succeeded[cell]! > 0) values.push(cells.latencyOf(cell))
  }
  const { length } = values
  if (length < FEWEST) return undefined
  const mean = values.reduce((sum, value) => sum + value, 0) / length
  return {
    mean,
    variance: values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0) / (length - 1) / length,
  }
}

function failuresIn({ begun, failed }: Cells, stretch: Stretch): Estimate | undefined {
  const sumOf = (counts: Uint32Array) => counts.subarray(...stretch).reduce((sum, count) => sum + count, 0)
  const [bad, ended] = [sumOf(failed), sumOf(begun)]
  // One more than were seen: none of few requests says little.
  return ended === 0 ? undefined : { mean: bad / ended, variance: (bad + 1) / (ended * ended) }
}
