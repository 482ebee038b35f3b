/** A steered load in a report: its seconds are replayed in their order, each as soon as all nodes have told it. */

import type { Suite } from '../../suite/contents/spec.ts'
import type { ReportHeader } from '../documents/report-document.ts'
import type { SteeringReport } from '../documents/steering-document.ts'
import type { WindowBatch } from '../windows/window.ts'
import { type Helm, helmOf } from './helm.ts'

/** Undefined for a suite without `find` and `hold`, and for a span, which has a part of the story only. */
export function replayOf(header: ReportHeader, suite: Suite, seed: number): Replay | undefined {
  const helm = header.span === undefined ? helmOf(suite, seed, header.revisions) : undefined
  return helm && new Replay(helm, header)
}

export class Replay {
  readonly #helm: Helm
  readonly #header: ReportHeader
  /** Batches of each second that is not closed. */
  readonly #told = new Map<number, number>()
  #next = 0

  constructor(helm: Helm, header: ReportHeader) {
    this.#helm = helm
    this.#header = header
  }

  /** Once each, in any order. */
  add(batch: WindowBatch): void {
    const { participants } = this.#header
    this.#helm.add(participants.find(({ bootId }) => bootId === batch.bootId)!.node, batch)
    this.#told.set(batch.sequence, (this.#told.get(batch.sequence) ?? 0) + 1)
    const awaited = (sequence: number) =>
      participants.filter((one) => one.firstSequence <= sequence && sequence <= one.lastSequence).length
    while (this.#told.get(this.#next) === awaited(this.#next)) this.#close()
  }

  #close(): void {
    this.#told.delete(this.#next)
    this.#helm.close(this.#next++, this.#header.durationMs)
  }

  /** Of what was added. Call it once, last. */
  report(): SteeringReport {
    while (this.#told.size > 0) this.#close()
    return this.#helm.report(this.#header.events)
  }
}
