/** When the users of each slot may begin iterations on this thread, in run time. Asked before every iteration. */

import type { RunMs } from '../../../base/clock.ts'

const FROM = 0
const UNTIL = 1
const STRIDE = 2

export class SlotSpans {
  /** Side by side, so that one look at memory finds both. A slot that was never held has ended before anything began. */
  readonly #times: Float64Array

  constructor(slotCount: number) {
    this.#times = new Float64Array(slotCount * STRIDE).fill(Number.NEGATIVE_INFINITY)
  }

  from(slot: number): RunMs {
    return this.#times[slot * STRIDE + FROM]!
  }

  /** Infinity while it is held. */
  until(slot: number): RunMs {
    return this.#times[slot * STRIDE + UNTIL]!
  }

  isHeld(slot: number): boolean {
    return this.until(slot) === Number.POSITIVE_INFINITY
  }

  get held(): number[] {
    return Array.from({ length: this.#times.length / STRIDE }, (_, slot) => slot).filter((slot) => this.isHeld(slot))
  }

  hold(slot: number, from: RunMs): void {
    this.#times[slot * STRIDE + FROM] = from
    this.#times[slot * STRIDE + UNTIL] = Number.POSITIVE_INFINITY
  }

  release(slot: number, at: RunMs): void {
    if (this.until(slot) > Number.NEGATIVE_INFINITY) this.#times[slot * STRIDE + UNTIL] = at
  }
}
