/** Whether a change is sudden or gradual: a jump is held against a straight line, and against the best slope between two levels. */

import { LEAST_VARIANCE } from './evidence.ts'
import { productOf, residuals, squaresOf } from './regression.ts'
import { meanOf, type Stretch } from './series.ts'

/** These are sums of squares, in variances of the noise. A slope has more freedom, and may fit so much better by chance. */
const SLOPE_BY_CHANCE = 10
/** And so may two changes than one slope. */
const STAIRS_BY_CHANCE = 14
/** A jump must fit so much better than a line. */
const BETTER_THAN_LINE = 7
/** And add so much to a line that it stands on. */
const ON_A_LINE = 30

/** Points that a sudden change may take: its second is partly old and partly new, and answers take their time. */
export const SUDDEN = 2

const MOST_CORRELATION = 0.9
const ROUNDS = 3

export interface Shape {
  /** Empty for a sudden change. */
  readonly passage: Stretch
  /** It is sudden, and the level drifts before and after it. */
  readonly drifts: boolean
}

/** @param at the best place for a jump */
export function shapeOf(values: Float64Array, at: number): Shape {
  const { length } = values
  const whole: Stretch = [1, length - 1]
  const slope = bestSlope(values, [[at, at], whole])
  const [jump, line] = [courseOf([at, at], length), courseOf(whole, length)]
  const [ofSlope, ofBoth] = [residuals(values, [courseOf(slope, length)]), residuals(values, [jump, line])]
  const noise = Math.min(lastingVariance(ofSlope), lastingVariance(ofBoth))
  const [bySlope, byBoth, byJump, byLine] = [ofSlope, ofBoth, residuals(values, [jump]), residuals(values, [line])].map(
    (left) => squaresOf(left) / noise,
  ) as [number, number, number, number]
  const isShort = slope[1] - slope[0] <= SUDDEN
  const fitsAsWell = (squares: number) => isShort || squares <= bySlope + SLOPE_BY_CHANCE
  const drifts = byJump - byBoth >= ON_A_LINE
  if (fitsAsWell(byJump) && byJump + BETTER_THAN_LINE <= byLine) return { passage: [at, at], drifts }
  if (fitsAsWell(byBoth) && byBoth + ON_A_LINE <= byLine) return { passage: [at, at], drifts: true }
  return { passage: byLine <= bySlope + SLOPE_BY_CHANCE || isShort ? whole : slope, drifts: false }
}

/** Whether one slope tells two changes as well as they do themselves: a drift is not to be cut into stairs. */
export function isOneSlope(values: Float64Array, one: Stretch, other: Stretch): boolean {
  const { length } = values
  const ofTwo = residuals(values, [courseOf(one, length), courseOf(other, length)])
  const slope = bestSlope(values, [
    [one[0], other[1]],
    [1, length - 1],
  ])
  const ofSlope = residuals(values, [courseOf(slope, length)])
  return squaresOf(ofSlope) - squaresOf(ofTwo) <= STAIRS_BY_CHANCE * lastingVariance(ofTwo)
}

/** 0 before the passage, 1 after it, and a straight line between. */
export function courseOf([from, to]: Stretch, length: number): Float64Array {
  const course = new Float64Array(length).fill(1, to)
  for (let at = from; at < to; at++) course[at] = (at - from + 1) / (to - from + 1)
  return course
}

/** The variance of a point as it counts in long sums, where points are like their neighbours. */
function lastingVariance(left: Float64Array): number {
  const squares = squaresOf(left) + left.length * LEAST_VARIANCE
  const correlation = Math.min(MOST_CORRELATION, Math.max(0, productOf(left.subarray(1), left) / squares))
  return ((squares / left.length) * (1 + correlation)) / (1 - correlation)
}

/** Moves one end at a time to where it fits best. */
function bestSlope(values: Float64Array, starts: readonly Stretch[]): Stretch {
  const gainOf = slopeGains(values)
  const found = starts.map(([from, to]) => {
    const best = { from, to, gain: gainOf(from, to) }
    const attempt = (first: number, last: number) => {
      const gain = gainOf(first, last)
      if (gain > best.gain) Object.assign(best, { from: first, to: last, gain })
    }
    for (let round = 0, known = -1; round < ROUNDS && best.gain > known; round++) {
      known = best.gain
      for (let first = 1; first <= best.to; first++) attempt(first, best.to)
      for (let last = best.from; last < values.length; last++) attempt(best.from, last)
    }
    return best
  })
  const { from, to } = found.reduce((a, b) => (b.gain > a.gain ? b : a))
  return [from, to]
}

/** The sum of squares that {@link courseOf} a passage explains, without going through the values. */
function slopeGains(values: Float64Array): (from: number, to: number) => number {
  const { length } = values
  const mean = meanOf(values, [0, length])
  const [sums, moments] = [new Float64Array(length + 1), new Float64Array(length + 1)]
  for (let at = 0; at < length; at++) {
    sums[at + 1] = sums[at]! + values[at]! - mean
    moments[at + 1] = moments[at]! + (values[at]! - mean) * at
  }
  return (from, to) => {
    const points = to - from
    const within = (moments[to]! - moments[from]! - (from - 1) * (sums[to]! - sums[from]!)) / (points + 1)
    const product = within + sums[length]! - sums[to]!
    const sum = points / 2 + length - to
    const squares = (points * (2 * points + 1)) / (6 * (points + 1)) + length - to
    return (product * product) / (squares - (sum * sum) / length)
  }
}
