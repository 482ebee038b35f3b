/** Takes the height off single spikes, and leaves edges where they are. */

/** How far a value may be from the median around it, in deviations. */
const DEVIATIONS = 2.5

/** The median of how far normal values are from the next, in deviations. */
const MEDIAN_DIFFERENCE = 0.954

/** Differences that the deviation is taken from. */
const SAMPLE = 256

/** @param reach a spike of so many points is one */
export function withoutSpikes(values: Float64Array, reach: number): Float64Array {
  const width = 2 * reach + 1
  if (values.length < width) return values
  const allowed = DEVIATIONS * deviationOf(values)
  const around = values.slice(0, width).sort()
  return values.map((value, at) => {
    if (at > reach && at + reach < values.length) replace(around, values[at - reach - 1]!, values[at + reach]!)
    const median = around[reach]!
    return Math.min(median + allowed, Math.max(median - allowed, value))
  })
}

/** From differences between neighbours, which a change of the level hardly touches. */
function deviationOf(values: Float64Array): number {
  const stride = Math.ceil((values.length - 1) / SAMPLE)
  const differences = new Float64Array(Math.floor((values.length - 1) / stride))
    .map((_, at) => Math.abs(values[at * stride + 1]! - values[at * stride]!))
    .sort()
  return differences[differences.length >> 1]! / MEDIAN_DIFFERENCE
}

/** Keeps them in order. */
function replace(sorted: Float64Array, gone: number, come: number): void {
  let at = 0
  while (sorted[at] !== gone) at++
  for (; at > 0 && sorted[at - 1]! > come; at--) sorted[at] = sorted[at - 1]!
  for (; at < sorted.length - 1 && sorted[at + 1]! < come; at++) sorted[at] = sorted[at + 1]!
  sorted[at] = come
}
