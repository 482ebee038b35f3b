/**
 * Whether a change is more than noise. Seconds that follow each other are alike, so each value is explained by the one before
 * it, once without the change and once with it. Noise that wanders explains itself; a change does not.
 */

import { ln } from './logarithm.ts'
import { residuals, squaresOf } from './regression.ts'
import { meanOf } from './series.ts'

/** Longer stretches are taken in blocks: what wanders for minutes is hidden in the scatter of single seconds. */
const MOST_BLOCKS = 100

/** The constant, the value before, and the course at both. */
const PARAMETERS = 4

const TOWERING = { deviations: 10, points: 15, ofLarge: 3 }

/** No value is believed to be more exact, as a variance. */
export const LEAST_VARIANCE = 1e-5

/**
 * The F test of two added columns, as -2 ln p: with two, p is the ratio of the sums of squares to the power of half the degrees
 * of freedom.
 *
 * @param course of the change at each value, from 0 to 1
 * @param at where a block has to begin
 */
export function evidenceFor(values: Float64Array, course: Float64Array, at: number): number {
  const size = Math.ceil(values.length / MOST_BLOCKS)
  const [own, change] = [inBlocks(values, size, at), inBlocks(course, size, at)]
  const [now, before] = [own.subarray(1), own.subarray(0, -1)]
  const degrees = now.length - PARAMETERS
  if (degrees <= 0) return 0
  const left = (...columns: Float64Array[]) => squaresOf(residuals(now, columns)) + now.length * LEAST_VARIANCE
  return degrees * ln(left(before) / left(before, change.subarray(1), change.subarray(0, -1)))
}

/**
 * Whether a change towers over all scatter around its course. The test cannot see a smooth climb, however high: each of its
 * values is explained by the one before. Nor has it much to go by between two other changes.
 *
 * @param large a height that needs less
 */
export function isTowering(values: Float64Array, course: Float64Array, isGradual: boolean, large: number): boolean {
  if (values.length <= PARAMETERS) return false
  const left = squaresOf(residuals(values, [course])) + values.length * LEAST_VARIANCE
  const height = Math.sqrt((squaresOf(residuals(values, [])) - left) / squaresOf(residuals(course, [])))
  const deviations = height / Math.sqrt(left / (values.length - PARAMETERS))
  if (height >= large) return deviations >= TOWERING.ofLarge
  return isGradual && values.length >= TOWERING.points && deviations >= TOWERING.deviations
}

function inBlocks(values: Float64Array, size: number, at: number): Float64Array {
  const first = at % size
  const blocks = new Float64Array(Math.floor((values.length - first) / size))
  return blocks.map((_, block) => meanOf(values, [first + block * size, first + (block + 1) * size]))
}
