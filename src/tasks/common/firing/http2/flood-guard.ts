/**
 * Frames that bring no answer nearer cost time, and some a reply: PING, SETTINGS, empty ones, those of streams that are over.
 * A server has an allowance of them, which grows with the work that is done on the connection, and slowly with time.
 */

import { performance } from 'node:perf_hooks'
import { ENHANCE_YOUR_CALM, Violation } from './frames.ts'

const FIRST = 1000
/** Thousands of streams may be given up at once, and all be answered. */
const MOST = 100_000
const PER_MS = 0.1

export class FloodGuard {
  #left = FIRST
  #filledAt = performance.now()

  earn(frames: number): void {
    if (this.#left < MOST) this.#left += frames
  }

  /** @throws Violation */
  spend(what: string): void {
    if (--this.#left >= 0) return
    const now = performance.now()
    this.#left += Math.min(FIRST, (now - this.#filledAt) * PER_MS)
    this.#filledAt = now
    if (this.#left < 0) throw new Violation(ENHANCE_YOUR_CALM, `H2_FLOOD ${what}`)
  }
}
