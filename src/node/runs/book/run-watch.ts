/** All that the coordinator decides by a run's seconds: thresholds that may end it, and a load that is steered. */

import type { LoadRevision } from '../../../metrics/documents/run-course.ts'
import { type Helm, helmOf, type Order } from '../../../metrics/steering/helm.ts'
import { steeredIn } from '../../../metrics/steering/written/conditions.ts'
import type { Teller } from '../../../metrics/thresholds/running/complete-seconds.ts'
import { type Crossing, ThresholdWatch } from '../../../metrics/thresholds/running/threshold-watch.ts'
import type { WindowBatch } from '../../../metrics/windows/window.ts'
import type { Suite } from '../../../suite/contents/spec.ts'

export function needsWatch(suite: Suite): boolean {
  return suite.thresholds.some(({ abortOnFail }) => abortOnFail) || steeredIn(suite).length > 0
}

export class RunWatch {
  readonly #thresholds: ThresholdWatch
  readonly #helm: Helm | undefined

  constructor(suite: Suite, seed: number, revisions: readonly LoadRevision[]) {
    this.#helm = helmOf(suite, seed, revisions)
    this.#thresholds = new ThresholdWatch(suite, seed, revisions, this.#helm)
  }

  get crossing(): Crossing | null {
    return this.#thresholds.crossing
  }

  get order(): Order | null {
    return this.#helm?.order ?? null
  }

  expect(tellers: readonly Teller[], revisions: readonly LoadRevision[]): void {
    this.#helm?.revise(revisions)
    this.#thresholds.expect(tellers, revisions)
  }

  add(node: string, batch: WindowBatch): void {
    this.#thresholds.add(node, batch)
  }
}
