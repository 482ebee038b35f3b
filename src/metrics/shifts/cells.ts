/**
 * What is kept of each step over time: five whole numbers for each cell, so that the order of windows does not show. A cell is
 * a second; in long runs, and those of many steps, it is several, so that memory has a bound.
 */

import { type RunMs, WINDOW_MS } from '../../base/clock.ts'
import { BUCKET_COUNT, highestValue, lowestValue } from '../windows/bucket-layout.ts'
import { decodeAgain } from '../windows/histogram-codec.ts'
import type { EncodedHistogram, Window } from '../windows/window.ts'
import { log2 } from './change-points/logarithm.ts'

/** Cells of one step, and of all together: these take 26 MB. */
const MOST_CELLS = 3600
const MOST_OF_ALL = 1_000_000

/** Seconds of a cell; beyond the last, multiples of it. */
const WIDTHS = [1, 2, 5, 10, 15, 30, 60]

/** Logarithms are kept in these parts of a doubling. */
const PARTS_OF_A_DOUBLING = 1024

/** No latency in µs has a larger logarithm. */
const MOST_DOUBLINGS = 32

/** The cells of a stretch of a run. */
export class Grid {
  /** Sequences; `end` is not included. */
  readonly first: number
  readonly end: number
  /** Seconds of a cell. */
  readonly width: number
  readonly length: number

  /** @param steps how many there may be at most */
  constructor(from: RunMs, to: RunMs, steps: number) {
    this.first = Math.floor(from / WINDOW_MS)
    this.end = Math.max(this.first, Math.ceil(to / WINDOW_MS))
    const least = (this.end - this.first) / Math.min(MOST_CELLS, MOST_OF_ALL / steps)
    this.width = WIDTHS.find((width) => width >= least) ?? Math.ceil(least / WIDTHS.at(-1)!) * WIDTHS.at(-1)!
    this.length = Math.ceil((this.end - this.first) / this.width)
  }

  cellOf(sequence: number): number {
    return Math.floor((sequence - this.first) / this.width)
  }

  startOf(cell: number): RunMs {
    return (this.first + cell * this.width) * WINDOW_MS
  }
}

export class Cells {
  /** By when they were answered: successes, and the sum of the logarithms of their latencies in µs. */
  readonly succeeded: Float64Array
  readonly logarithms: Float64Array
  /**
   * By when they began: all requests, those that failed, and the most cells that one of these waited. A timeout comes long
   * after what it is a sign of, and among the answers to later requests.
   */
  readonly begun: Uint32Array
  readonly failed: Uint32Array
  readonly waited: Uint16Array

  constructor(length: number) {
    this.succeeded = new Float64Array(length)
    this.logarithms = new Float64Array(length)
    this.begun = new Uint32Array(length)
    this.failed = new Uint32Array(length)
    this.waited = new Uint16Array(length)
  }

  /** Of a window whose histograms have been checked. */
  addLatencies(cell: number, { counts, latency, failures }: Window): void {
    if (counts.succeeded === 0) return
    this.succeeded[cell]! += latency.count - (failures?.latency.count ?? 0)
    this.logarithms[cell]! += logarithmsOf(latency) - (failures === undefined ? 0 : logarithmsOf(failures.latency))
  }

  /** @param sequence of the window, which may lie beyond the grid */
  addOutcomes(grid: Grid, sequence: number, { counts, latency, failures }: Window): void {
    const isWithin = (seconds: number) => sequence - seconds >= grid.first && sequence - seconds < grid.end
    byWait(counts.succeeded + counts.failed, latency, (seconds, count) => {
      if (isWithin(seconds)) this.begun[grid.cellOf(sequence - seconds)]! += count
    })
    byWait(counts.failed, failures?.latency, (seconds, count) => {
      if (!isWithin(seconds)) return
      const cell = grid.cellOf(sequence - seconds)
      this.failed[cell]! += count
      this.waited[cell] = Math.max(this.waited[cell]!, Math.ceil(seconds / grid.width))
    })
  }

  /** Windows that contradict themselves cannot make it less than the failures. */
  requestsOf(cell: number): number {
    return Math.max(this.begun[cell]!, this.failed[cell]!)
  }

  /** The mean logarithm of a cell that has successes, to the base 2. Windows that contradict themselves cannot make it absurd. */
  latencyOf(cell: number): number {
    return Math.min(MOST_DOUBLINGS, Math.max(0, this.logarithms[cell]! / this.succeeded[cell]! / PARTS_OF_A_DOUBLING))
  }

  addSum(other: Cells): void {
    for (const field of ['succeeded', 'logarithms', 'begun', 'failed'] as const) {
      for (const [cell, value] of other[field].entries()) this[field][cell]! += value
    }
    for (const [cell, value] of other.waited.entries()) this.waited[cell] = Math.max(this.waited[cell]!, value)
  }
}

/** Divides so many requests by the seconds that they took, rounded. */
function byWait(
  all: number,
  times: EncodedHistogram | undefined,
  take: (seconds: number, count: number) => void,
): void {
  const secondsOf = (micros: number) => Math.round(micros / 1000 / WINDOW_MS)
  let quick = all
  if (times !== undefined && secondsOf(times.max) > 0) {
    const { length, indexes, counts } = decodeAgain(times)
    for (let at = length - 1; at >= 0 && secondsOf(lowestValue(indexes[at]!)) > 0; at--) {
      take(secondsOf(lowestValue(indexes[at]!)), counts[at]!)
      quick -= counts[at]!
    }
  }
  if (quick > 0) take(0, quick)
}

/** By bucket; 0 until it is needed. */
const known = new Uint16Array(BUCKET_COUNT)

function logarithmsOf(histogram: EncodedHistogram): number {
  const { length, indexes, counts } = decodeAgain(histogram)
  let sum = 0
  for (let at = 0; at < length; at++) {
    const index = indexes[at]!
    known[index] ||= Math.round(PARTS_OF_A_DOUBLING * log2(Math.max(1, (lowestValue(index) + highestValue(index)) / 2)))
    sum += known[index]! * counts[at]!
  }
  return sum
}
