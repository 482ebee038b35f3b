/** What the latencies of all steps do together, as when a machine is busy: noise that may hide the change of one of them. */

import type { Cells, Grid } from './cells.ts'

/** The median of fewer steps is itself too noisy; that of more is no better. */
const STEPS = { fewest: 5, most: 15 }

/** For each cell the median of how far steps are from their usual latency, in doublings. Undefined with too few steps. */
export function sharedCourse(steps: readonly Cells[], { length }: Grid): Float64Array | undefined {
  const busiest = steps
    .map((cells) => ({ cells, ...usualOf(cells) }))
    .filter(({ count }) => 2 * count > length)
    .sort((a, b) => b.count - a.count)
    .slice(0, STEPS.most)
  if (busiest.length < STEPS.fewest) return undefined
  const offsets = new Float64Array(busiest.length)
  return new Float64Array(length).map((_, cell) => {
    let count = 0
    for (const { cells, mean } of busiest)
      if (cells.succeeded[cell]! > 0) offsets[count++] = cells.latencyOf(cell) - mean
    if (count < STEPS.fewest) return 0
    offsets.fill(Infinity, count).sort()
    return (offsets[(count - 1) >> 1]! + offsets[count >> 1]!) / 2
  })
}

function usualOf(cells: Cells): { readonly count: number; readonly mean: number } {
  let [count, sum] = [0, 0]
  for (let cell = 0; cell < cells.succeeded.length; cell++) {
    if (cells.succeeded[cell]! <= 0) continue
    count++
    sum += cells.latencyOf(cell)
  }
  return { count, mean: sum / count }
}
