/** Targets are slow at first: connections are opened, code is compiled, caches fill. That they get over it does not stand out. */

import type { RunMs } from '../../base/clock.ts'

/** From the start of a scenario: by when it is over; and where it passes gradually, by when it begins to, and has. */
const WARMING_MS = { over: 15_000, ends: 45_000 }

/** A point is cold that is so much above the median of so many after it, in doublings. */
const COLD = { above: 0.1, points: 11 }

/** How many of the first points are left out: their fall would count as noise, and hide what changes later. */
export function coldPoints(values: Float64Array, times: readonly RunMs[], startMs: RunMs): number {
  let count = 0
  for (; count + COLD.points < values.length && times[count]! - startMs < WARMING_MS.over; count++) {
    const median = values.slice(count + 1, count + 1 + COLD.points).sort()[COLD.points >> 1]!
    // One of two is enough: noise must not end it.
    if (Math.max(values[count]!, values[count + 1]!) < median + COLD.above) break
  }
  return count
}

/** Of a step's first change, which makes it faster between these times. */
export function isWarmingUp(at: RunMs, reachedAt: RunMs, startMs: RunMs): boolean {
  const [begins, ends] = [at - startMs, reachedAt - startMs]
  return ends <= WARMING_MS.over || (begins <= WARMING_MS.over && ends > begins && ends <= WARMING_MS.ends)
}
