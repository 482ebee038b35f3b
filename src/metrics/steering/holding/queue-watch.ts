/**
 * Whether requests wait in a queue, where no latency is held that would tell. Nothing need fail in one for minutes, and one that
 * grows by a few requests a second is lost in the noise of any single look. So it is told by how long it has become.
 */

import type { Stretch } from '../judging/stretch.ts'

/** Requests wait where they take so many times as long as at best, and so many milliseconds more. */
const QUEUED = { times: 1.5, ms: 500 }

/** What does not move in so many looks, each at a lower rate, is no queue: the target has become slower. */
const STILL_LOOKS = 3

export class QueueWatch {
  #bestMs = Number.POSITIVE_INFINITY
  #still = 0

  /**
   * Once for each look.
   *
   * @param meanMs how long requests take by those in flight (Little's law), which a few slow ones do not sway
   */
  isQueued({ lagMs, drift, worst }: Stretch, meanMs: number): boolean {
    this.#bestMs = this.#still < STILL_LOOKS ? Math.min(this.#bestMs, meanMs) : meanMs
    // Lost requests are in flight too, but delay no others; and once they fail, the share tells of them.
    const isQueued = Math.min(meanMs, lagMs) > QUEUED.times * this.#bestMs + QUEUED.ms && (worst.ratio ?? 0) < 1 / 2
    this.#still = isQueued && drift === 0 ? this.#still + 1 : 0
    return isQueued
  }
}
