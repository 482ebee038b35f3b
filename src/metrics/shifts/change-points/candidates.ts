/**
 * Places where a series may have changed, by seeded binary segmentation: the best split of each of a fixed set of stretches,
 * which halve in length and overlap by half. So a short episode is alone in one of them, whatever else the series has.
 */

import { runningSums, type Series, type Stretch } from './series.ts'

/** The strongest of a series; each costs a test. */
const MOST_CANDIDATES = 48

/** What a split must explain, in variances of a point: less than a change must. */
const LEAST_GAIN = 15

/** Of settling; most series need two. */
const MOST_ROUNDS = 10

export interface Split {
  readonly at: number
  /** The sum of squares that two means explain, and one does not: the square of the CUSUM statistic. */
  readonly gain: number
  readonly difference: number
}

/** In their order, at least `shortest` apart. */
export function candidatesIn({ values, shortest, least }: Series): number[] {
  const sums = runningSums(values)
  const needed = LEAST_GAIN * varianceOf(values)
  const matters = ({ gain, difference }: Split) => gain > needed && Math.abs(difference) >= least
  const splits: (Split & { readonly stretch: Stretch })[] = []
  for (let length = values.length; length >= 2 * shortest; length = Math.floor(length / 2)) {
    for (let from = 0, isLast = false; !isLast; from += Math.ceil(length / 2)) {
      isLast = from + length >= values.length
      const stretch: Stretch = isLast ? [values.length - length, values.length] : [from, from + length]
      const split = bestSplit(sums, stretch, shortest)
      if (matters(split)) splits.push({ ...split, stretch })
    }
  }
  const chosen: number[] = []
  for (const { at, stretch } of splits.sort((a, b) => b.gain - a.gain)) {
    const isTaken = chosen.some((one) => (one > stretch[0] && one < stretch[1]) || Math.abs(one - at) < shortest)
    if (!isTaken && chosen.push(at) === MOST_CANDIDATES) break
  }
  chosen.sort((a, b) => a - b)
  return settled(chosen, sums, shortest, matters)
}

/**
 * No stretch of the set need have an edge to itself where others are near, so it is missed, or its candidate is beside it. That
 * would spoil the test of its neighbour, and so one after the other. Each moves to the best place between its neighbours, and
 * what lies between two is split again.
 */
function settled(places: number[], sums: Float64Array, shortest: number, matters: (split: Split) => boolean): number[] {
  const between = (one: number, other: number): Stretch => [places[one] ?? 0, places[other] ?? sums.length - 1]
  for (let round = 0, known = ''; round < MOST_ROUNDS && known !== places.join(); round++) {
    known = places.join()
    for (const index of places.keys()) places[index] = bestSplit(sums, between(index - 1, index + 1), shortest).at
    for (let index = places.length; index >= 0 && places.length < MOST_CANDIDATES; index--) {
      const [from, to] = between(index - 1, index)
      const split = to - from >= 2 * shortest ? bestSplit(sums, [from, to], shortest) : undefined
      if (split !== undefined && matters(split)) places.splice(index, 0, split.at)
    }
  }
  return places
}

/** @param shortest points on either side; the stretch has twice as many at least */
export function bestSplit(sums: Float64Array, [from, to]: Stretch, shortest: number): Split {
  const mean = (sums[to]! - sums[from]!) / (to - from)
  let best = from + shortest
  let most = 0
  for (let at = best; at <= to - shortest; at++) {
    const excess = sums[at]! - sums[from]! - mean * (at - from)
    const gain = (excess * excess) / ((at - from) * (to - at))
    if (gain <= most) continue
    best = at
    most = gain
  }
  const difference = (sums[to]! - sums[best]!) / (to - best) - (sums[best]! - sums[from]!) / (best - from)
  return { at: best, gain: most * (to - from), difference }
}

/** From differences between neighbours; by their mean size, in which a few edges weigh little. */
function varianceOf(values: Float64Array): number {
  let sum = 0
  for (let at = 1; at < values.length; at++) sum += Math.abs(values[at]! - values[at - 1]!)
  const mean = sum / Math.max(1, values.length - 1)
  return (mean * mean * Math.PI) / 4
}
