/** What change points are looked for in, and what is found. Places are indexes of points. */

/** `to` is not included. */
export type Stretch = readonly [from: number, to: number]

export interface Series {
  /** In a scale in which noise is about as large at every level. */
  readonly values: Float64Array
  /** Points for which a level must last. */
  readonly shortest: number
  /** No difference of values below this can matter. */
  readonly least: number
  /** A difference of values that noise does not wander by. */
  readonly large: number
  /** What is told of a stretch: milliseconds, or a part. */
  level(stretch: Stretch): number
  /**
   * Whether two levels are far enough apart to be told.
   *
   * @param isVague the change is gradual, or one of the levels brief: as noise is, too
   */
  differ(one: number, other: number, isVague: boolean): boolean
  /** What counts of requests say for a difference, as -2 ln p, where they have a say. */
  counted?(one: Stretch, other: Stretch): number
}

export interface ChangePoint {
  /** The first point that is not at the old level, and the first that is at the new one: the same for a sudden change. */
  readonly from: number
  readonly to: number
  readonly before: number
  readonly after: number
}

export function isRise({ before, after }: ChangePoint): boolean {
  return after > before
}

export function meanOf(values: Float64Array, [from, to]: Stretch): number {
  let sum = 0
  for (let at = from; at < to; at++) sum += values[at]!
  return sum / (to - from)
}

/** At each index the sum of the values before it. */
export function runningSums(values: Float64Array): Float64Array {
  const sums = new Float64Array(values.length + 1)
  for (let at = 0; at < values.length; at++) sums[at + 1] = sums[at]! + values[at]!
  return sums
}
