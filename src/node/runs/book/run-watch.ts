/** All that the coordinator decides by a run's seconds: thresholds that may end it, and a load that is steered. */

import type { LoadRevision } from '../../../metrics/documents/run-course.ts'
import { type Helm, helmOf, type Order } from '../../../metrics/steering/helm.ts'
import { CompleteSeconds, type Teller } from '../../../metrics/thresholds/running/complete-seconds.ts'
import { type Crossing, ThresholdWatch } from '../../../metrics/thresholds/running/threshold-watch.ts'
import type { WindowBatch } from '../../../metrics/windows/window.ts'
import { type Suite, steeringOf } from '../../../suite/contents/spec.ts'

export function needsWatch({ thresholds, scenarios }: Suite): boolean {
  return thresholds.some(({ abortOnFail }) => abortOnFail) || scenarios.some(({ load }) => steeringOf(load))
}

export class RunWatch {
  readonly #thresholds: ThresholdWatch
  readonly #helm: Helm | undefined
  readonly #seconds: CompleteSeconds | undefined

  constructor(suite: Suite, seed: number, revisions: readonly LoadRevision[]) {
    this.#thresholds = new ThresholdWatch(suite, seed, revisions)
    this.#helm = helmOf(suite, seed, revisions)
    this.#seconds = this.#helm && new CompleteSeconds(this.#helm)
  }

  get crossing(): Crossing | null {
    return this.#thresholds.crossing
  }

  get order(): Order | null {
    return this.#helm?.order ?? null
  }

  expect(tellers: readonly Teller[], revisions: readonly LoadRevision[]): void {
    this.#thresholds.expect(tellers, revisions)
    this.#helm?.revise(revisions)
    this.#seconds?.expect(tellers)
  }

  add(node: string, batch: WindowBatch): void {
    this.#thresholds.add(node, batch)
    this.#seconds?.add(node, batch)
  }
}
