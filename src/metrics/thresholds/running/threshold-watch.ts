/**
 * The thresholds that may end a run, while it goes on. A second is judged as soon as it is complete. What comes later than
 * that still counts for the whole of the run. What is kept grows neither with the length of the run nor with what no such
 * threshold selects.
 */

import { type RunMs, WINDOW_MS } from '../../../base/clock.ts'
import type { MeasureUnit } from '../../../suite/contents/measure-units.ts'
import type { Suite } from '../../../suite/contents/spec.ts'
import type { LoadRevision } from '../../documents/run-course.ts'
import type { WindowBatch } from '../../windows/window.ts'
import { plannedThresholds } from '../threshold-plan.ts'
import { CompleteSeconds, type SecondTaker, type Teller } from './complete-seconds.ts'
import { RunningJudge } from './running-judge.ts'

/** A threshold that ends the run. */
export interface Crossing {
  /** Its place in the suite. */
  readonly index: number
  readonly metric: string
  readonly expression: string
  readonly observed: number
  /** What that is in, of a metric that the suite measures. */
  readonly unit?: MeasureUnit
  /** End of the second with which it was found, in run time. */
  readonly at: RunMs
}

export class ThresholdWatch {
  readonly #judge: RunningJudge
  readonly #also: SecondTaker | undefined
  readonly #seconds = new CompleteSeconds({
    add: (node, batch, isLate) => {
      this.#judge.add(node, batch, isLate)
      this.#also?.add(node, batch, isLate)
    },
    close: (sequence) => {
      this.#judge.closeSecond(sequence)
      this.#crossing ??= this.#crossingAt(sequence)
      this.#also?.close(sequence)
    },
  })
  #crossing: Crossing | null = null

  /**
   * @param seed the run's seed for Poisson arrivals
   * @param revisions changes of the load so far
   * @param also is given the same seconds
   */
  constructor(suite: Suite, seed: number, revisions: readonly LoadRevision[] = [], also?: SecondTaker) {
    this.#also = also
    const ending = plannedThresholds(suite).filter(({ threshold }) => threshold.abortOnFail)
    this.#judge = new RunningJudge(suite, ending, seed, revisions)
  }

  /** The first threshold, in time and then in the suite's order, that ends the run; null while there is none. */
  get crossing(): Crossing | null {
    return this.#crossing
  }

  /**
   * Who is to tell of the seconds to come: those that are heard and take part.
   *
   * @param revisions changes of the load so far
   */
  expect(tellers: readonly Teller[], revisions: readonly LoadRevision[] = []): void {
    this.#judge.revise(revisions)
    this.#seconds.expect(tellers)
  }

  /**
   * Adds a batch, unless it was added before.
   *
   * @param node name of the node it is from, which takes part
   * @throws VajraError `MESSAGE_INVALID` when a histogram is malformed
   */
  add(node: string, batch: WindowBatch): void {
    this.#seconds.add(node, batch)
  }

  #crossingAt(sequence: number): Crossing | null {
    const at = (sequence + 1) * WINDOW_MS
    for (const planned of this.#judge.thresholds) {
      if (at < planned.threshold.delayAbortEvalMs) continue
      const standing = this.#judge.standing(planned, sequence)
      if (standing?.isCrossed !== true) continue
      const { metric, expression } = planned.threshold
      const { isCrossed: _, ...observed } = standing
      return { index: planned.index, metric, expression, ...observed, at }
    }
    return null
  }
}
