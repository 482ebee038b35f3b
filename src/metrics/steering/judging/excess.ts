/**
 * By how much something was beyond what is allowed, second by second, and whether noise explains that. Requests of one second
 * are not independent: a pause of the target hits all of them. So seconds are the samples (batch means), and Student's t
 * tells whether their mean is other than 0.
 */

import { criticalT, MANY_DEGREES } from '../../comparison/student.ts'
import { round3 } from '../../windows/rounding.ts'

/** Of being wrong where something is called clear. */
const CHANCE = 0.05

/** Fewer tell nothing of their noise. */
export const FEWEST_SECONDS = 3

const criticals: number[] = []

/** Rounded as in a table: the last bits of a cosine may differ between machines, and every node must judge the same. */
export function critical(degrees: number): number {
  const kept = Math.min(degrees, MANY_DEGREES)
  criticals[kept] ??= round3(criticalT(CHANCE, kept))
  return criticals[kept]
}

export class Excess {
  sum = 0
  /** Seconds up to the last one that were all beyond. */
  inARow = 0
  /** How many such rows there were. */
  rows = 0
  #seconds = 0
  #squares = 0
  #variance = 0

  /** @param variance that it would have by chance alone, if it were just at what is allowed */
  add(excess: number, variance = 0): void {
    this.sum += excess
    this.inARow = excess > 0 ? this.inARow + 1 : 0
    if (this.inARow === 1) this.rows++
    this.#seconds++
    this.#squares += excess * excess
    this.#variance += variance
  }

  /** Whether the sum is more than the noise of counting. One bad request too many never is. */
  get isBeyondChance(): boolean {
    return Math.abs(this.sum) > critical(MANY_DEGREES) * Math.sqrt(this.#variance) + (this.sum > 0 ? 1 : 0)
  }

  /** Whether its sign is more than noise: of counting, and of the seconds. */
  get isClear(): boolean {
    const seconds = this.#seconds
    if (seconds < FEWEST_SECONDS || !this.isBeyondChance) return false
    const spread = Math.max(0, this.#squares - (this.sum * this.sum) / seconds) / (seconds - 1)
    return Math.abs(this.sum) > critical(seconds - 1) * Math.sqrt(spread * seconds)
  }
}
