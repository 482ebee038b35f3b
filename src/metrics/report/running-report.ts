/**
 * The report of a run that goes on, to be asked for again and again: neither its memory nor its time grows with the run's
 * length. So it has no timeline, and does not tell of users that stalled.
 */

import type { BootId } from '../../base/ids.ts'
import { lastOf, missingIn } from '../../base/ranges.ts'
import type { Suite } from '../../suite/contents/spec.ts'
import type { ReportHead, ReportHeader } from '../documents/report-document.ts'
import { type Helm, helmOf } from '../steering/helm.ts'
import { PlannedArrivals } from '../tallies/planned-arrivals.ts'
import { LastingFaults } from '../thresholds/lasting-faults.ts'
import { AWAITED_SECONDS } from '../thresholds/running/complete-seconds.ts'
import type { WindowBatch } from '../windows/window.ts'
import { HeldWindows } from './held-windows.ts'
import { type HeadParts, reportHead } from './report-head.ts'

/** Seconds of one node, both ends included. */
export interface NodeSeconds {
  readonly bootId: BootId
  readonly from: number
  readonly to: number
}

export class RunningReport {
  #parts: Required<HeadParts>
  readonly #helm: Helm | undefined
  /** The second that thresholds with `for` judge next. */
  #next = 0

  constructor(header: ReportHeader, suite: Suite, seed: number) {
    const held = new HeldWindows(header, suite)
    const faults = new LastingFaults([...held.thresholds, ...held.breakingPoints.values()], null)
    const arrivals = new PlannedArrivals(suite, seed, header.revisions)
    this.#helm = helmOf(suite, seed, header.revisions)
    this.#parts = { header, suite, seed, held, faults, arrivals, users: [] }
  }

  /** The run has another table. */
  revise(header: ReportHeader): void {
    this.#parts = { ...this.#parts, header }
    this.#parts.held.expect(header.participants)
    this.#parts.arrivals.revise(header.revisions)
    this.#helm?.revise(header.revisions)
  }

  /** What has not been added, with all that is yet to be measured. */
  missing(): NodeSeconds[] {
    return this.#parts.held.nodes.flatMap(({ participation: { bootId, firstSequence, lastSequence }, sequences }) =>
      missingIn(sequences, firstSequence, lastSequence).map(([from, to]) => ({ bootId, from, to })),
    )
  }

  /** A batch that comes after its second was judged counts for the whole, but not for that second. */
  add(batch: WindowBatch): void {
    const { held } = this.#parts
    const isLate = batch.sequence < this.#next
    if (held.add(batch, isLate) !== null && this.#helm !== undefined) {
      const { participation } = held.nodes.find((node) => node.participation.bootId === batch.bootId)!
      this.#helm.add(participation.node, batch, isLate)
    }
    this.#closeBefore(held.newest - AWAITED_SECONDS)
  }

  #closeBefore(end: number): void {
    const { faults, held, header } = this.#parts
    for (; this.#next < end; this.#next++) {
      faults.closeSecond(held.thresholdTallies, this.#next, header.durationMs)
      this.#helm?.close(this.#next, header.durationMs)
    }
  }

  head(): ReportHead {
    const { nodes, newest } = this.#parts.held
    const told = nodes.flatMap(({ participation: { lostAt, lastSequence }, sequences }) =>
      lostAt === null && lastOf(sequences) < lastSequence ? lastOf(sequences) : [],
    )
    this.#closeBefore(Math.min(newest, ...told) + 1)
    const head = { ...reportHead(this.#parts), ...this.#helm?.report(this.#parts.header.events) }
    // How many there will be is known when the nodes have had their last word.
    return { ...head, coverage: { ...head.coverage, windowsExpected: head.coverage.windowsReceived } }
  }
}
