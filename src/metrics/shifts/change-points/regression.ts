/** Least squares of a few columns, by Gram and Schmidt. */

import { meanOf } from './series.ts'

/** What is left of a column that others explain is rounding. */
const NOTHING = 1e-9

/** What a constant and the columns leave unexplained of each value. */
export function residuals(values: Float64Array, columns: readonly Float64Array[]): Float64Array {
  const basis: Float64Array[] = []
  for (const column of columns) {
    const own = without(column, basis)
    if (squaresOf(own) > NOTHING) basis.push(own)
  }
  return without(values, basis)
}

/** And without its mean. */
function without(column: Float64Array, basis: readonly Float64Array[]): Float64Array {
  const mean = meanOf(column, [0, column.length])
  const rest = column.slice()
  for (let at = 0; at < rest.length; at++) rest[at]! -= mean
  for (const other of basis) {
    const weight = productOf(rest, other) / squaresOf(other)
    for (let at = 0; at < rest.length; at++) rest[at]! -= weight * other[at]!
  }
  return rest
}

export function squaresOf(values: Float64Array): number {
  return productOf(values, values)
}

/** Over the length of the first. */
export function productOf(one: Float64Array, other: Float64Array): number {
  let sum = 0
  for (let at = 0; at < one.length; at++) sum += one[at]! * other[at]!
  return sum
}
