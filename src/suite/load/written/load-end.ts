/** Loads that end with a number of iterations: how long they are planned to be. */

/** Users that have a number of iterations, and steered loads, are cut without a `duration` after this long, in milliseconds. */
export const MOST_MS = 600_000

interface Constant {
  /** Arrivals per second. */
  readonly rate: number
  readonly durationMs: number
}

/**
 * A rate that makes so many arrivals in whole milliseconds: so that there are exactly as many. It differs from the rate
 * that was asked for by half a millisecond of the whole time at most.
 */
export function rateFor(iterations: number, rate: number): Constant {
  const durationMs = Math.max(1, Math.round((iterations * 1000) / rate))
  return { rate: (iterations * 1000) / durationMs, durationMs }
}
