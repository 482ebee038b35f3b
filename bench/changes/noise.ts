/** Seeded noise of latencies, for the made-up runs and for the real target. */

import type { Random } from '../../src/base/random.ts'

export function normal(random: Random): number {
  return Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random())
}

/** A factor for each second whose logarithm is autoregressive, with this deviation and this correlation from one to the next. */
export function wander(random: Random, seconds: number, deviation: number, correlation: number): number[] {
  let value = deviation * normal(random)
  return Array.from({ length: seconds }, () => {
    value = correlation * value + deviation * Math.sqrt(1 - correlation ** 2) * normal(random)
    return Math.exp(value)
  })
}
