/**
 * Which rate keeps a figure at its value. Nothing is known of how the target answers a change: gently, with a cliff, or with a
 * queue that adds up every excess. So the figure says the direction, and a step is halved when that turns and doubled while it
 * stays. Where the target shows what it gets done, by a queue that moves or by refusing the rest, that is gone to at once.
 */

import type { Holding } from '../../../suite/contents/spec.ts'
import { allowedRate } from '../judging/pilot.ts'

/** A figure within this part of its value is at it. */
export const BAND = 0.1

/** Parts of the rate. At first it is doubled. */
const FIRST_STEP = 1
const LEAST_STEP = 0.005
const MOST_STEP = 0.25

/** So many times its value, a figure is over a cliff. After each such time, twice as many looks go by before the rate rises. */
const FAR_BEYOND = 2
const MOST_PATIENCE = 32

/**
 * A queue is worked off within about this time, in milliseconds; or within so many times the latency that is held. A change
 * shows only after that latency, and is left as long before it is judged: whoever is quicker overshoots, to and fro for ever.
 */
const DRAIN_MS = 5000
const DRAIN_LATENCIES = 5

/** Where no latency is held, a queue is worked off with this part of what the target gets done. */
const SPARED = 0.1

/** What some seconds at one rate have shown. */
export interface Look {
  /** Of the figure that is nearest to its value, or farthest beyond: as a multiple of that. */
  readonly ratio: number
  /** The value of a latency, in milliseconds; null for a share. */
  readonly valueMs: number | null
  /** By how much a share is above its value, as a part of all; null for a latency. */
  readonly overPart: number | null
  /** The part of the requests by which a queue grew; negative where it shrank. */
  readonly growth: number
  /** Answers fall behind, and no figure shows it yet. */
  readonly isStuck: boolean
  /** No latency is held, and requests wait much longer than they used to. */
  readonly isQueued: boolean
  /** Iterations a second that the nodes began, where they could not send all; else null. */
  readonly sent: number | null
}

export class Stepping {
  readonly #holding: Holding
  #step = FIRST_STEP
  /** Steps in the same direction: up where positive. */
  #run = 0
  /** The last rate that was too much. Below it steps do not grow. */
  #ceiling = 0
  /** What came out of a queue, to be gone back to when that is worked off. */
  #drained: number | null = null
  #patience = 0
  #waited = 0

  constructor(holding: Holding) {
    this.#holding = holding
  }

  next(rate: number, look: Look): number {
    return allowedRate(this.#next(rate, look), this.#holding)
  }

  #next(rate: number, look: Look): number {
    const { ratio, valueMs, growth, sent } = look
    if (sent !== null) return Math.min(this.#down(rate, look), sent)
    if (valueMs !== null && growth !== 0 && ratio > 1 / 2) {
      const drainMs = Math.max(DRAIN_MS, DRAIN_LATENCIES * valueMs)
      return this.#done(rate, growth) * Math.max(1 / 2, 1 - ((ratio - 1) * valueMs) / drainMs)
    }
    if (look.isQueued) return growth < 0 ? rate : this.#done(rate, growth) * (1 - SPARED)
    if (look.isStuck) return this.#done(rate, growth)
    if (ratio > 1 + BAND) return this.#down(rate, look)
    if (ratio < 1 - BAND && growth <= 0) return this.#up(rate, look)
    this.#step = Math.min(this.#step, MOST_STEP / 4)
    this.#run = 0
    return rate
  }

  /** What the target gets done, by how its queue moves. One that shrank may have been empty for a part of the time. */
  #done(rate: number, growth: number): number {
    this.#drained = Math.max(rate * Math.max(1 / 4, 1 - growth), (growth < 0 && this.#drained) || 0)
    this.#step = Math.min(this.#step, 2 * LEAST_STEP)
    this.#run = 0
    return this.#drained
  }

  #down(rate: number, { ratio, valueMs, overPart }: Look): number {
    const isTurn = this.#run > 0
    // The target has changed, and is far from its value: there is no time for small steps.
    const sudden = !isTurn && valueMs !== null && ratio > FAR_BEYOND && this.#drained === null ? MOST_STEP : 0
    // Else back by all of the step that was too much: beyond the value is the worse side to stay on.
    const blind = Math.max(sudden, this.#run < 0 ? 2 * this.#step : this.#step)
    const refused = overPart === null ? null : overPart / (1 - Math.min(overPart, 1 / 2))
    const wanted =
      refused === null ? Math.min(blind, Math.abs(ratio - 1)) : Math.max(refused, this.#run < -1 ? blind : 0)
    const step = Math.max(LEAST_STEP, Math.min(FIRST_STEP, wanted))
    if (isTurn && ratio > FAR_BEYOND) this.#patience = Math.min(MOST_PATIENCE, Math.max(1, 2 * this.#patience))
    this.#step = Math.max(LEAST_STEP, refused !== null ? Math.min(step, this.#step) / 4 : isTurn ? step / 2 : step)
    this.#run = Math.min(this.#run, 0) - 1
    this.#ceiling = rate
    this.#waited = 0
    return byADigitAtLeast(rate, 1 / (1 + step))
  }

  #up(rate: number, { ratio, valueMs }: Look): number {
    const drained = (1 - LEAST_STEP) * (this.#drained ?? 0)
    this.#drained = null
    if (drained > rate) return drained
    if (this.#step === LEAST_STEP && this.#waited++ < this.#patience) return rate
    if (this.#run < -1) this.#step /= 2
    if (this.#run === 0 && ratio < 1 / FAR_BEYOND && drained === 0) this.#step = Math.max(this.#step, MOST_STEP / 4)
    const isFree = rate >= this.#ceiling
    if (this.#run >= (isFree ? 2 : 4)) {
      this.#step = Math.max(this.#step, Math.min(MOST_STEP, 2 * this.#step))
      this.#patience = 0
    }
    // A latency seldom grows more slowly than the rate.
    this.#step = Math.max(LEAST_STEP, valueMs === null ? this.#step : Math.min(this.#step, (1 / ratio - 1) / 2))
    this.#run = Math.max(this.#run, 0) + 1
    return byADigitAtLeast(rate, 1 + this.#step)
  }
}

/** Rates have three digits, and the least step must change one. */
function byADigitAtLeast(rate: number, factor: number): number {
  const next = rate * factor
  return Number(next.toPrecision(3)) === rate ? next * factor : next
}
