/**
 * From windows to the report. A pure function: the same header, suite, seed and windows give the same bytes on every
 * node, in whatever order the windows come and however often.
 *
 * How every planned request is accounted for:
 *
 * - A request counts as sent when its answer is known, or may still come. Requests of a lost node whose answers nobody
 *   knows are `unaccounted`, as are, once the run is settled, those whose answers would be in windows missing here.
 * - An open scenario is held against its plan once the run is settled: arrivals up to where the run ended that no
 *   window tells of are `unaccounted`. With `onNodeLoss: continue` those of a lost node's share are among them: nobody
 *   fired them, and nobody can tell them from those it fired in its last second.
 * - A journey or a mix is held against its plan by its iterations. Each one that was dropped or is unaccounted for is one
 *   request of the scenario, for nobody knows what it would have fired; the scenario's other requests are those of its
 *   steps.
 * - A closed scenario has no plan to be held against: what its windows tell is what was scheduled.
 *
 * So `scheduled = sent + dropped + unaccounted` in every totals of a report, and in a settled one
 * `sent = succeeded + failed`. Not so in the report of a span (`report-span.ts`), whose requests may be answered after it.
 */

import { WINDOW_MS } from '../../base/clock.ts'
import type { Suite } from '../../suite/contents/spec.ts'
import type { Report, ReportHeader } from '../documents/report-document.ts'
import { ShiftWatch } from '../shifts/shift-watch.ts'
import { type Replay, replayOf } from '../steering/replay.ts'
import { PlannedArrivals } from '../tallies/planned-arrivals.ts'
import { Timeline } from '../tallies/timeline.ts'
import { UserSeconds } from '../tallies/user-seconds.ts'
import type { WindowBatch } from '../windows/window.ts'
import { digestOf } from './digest.ts'
import { HeldWindows } from './held-windows.ts'
import { type HeadParts, reportHead } from './report-head.ts'
import { withinSpan } from './report-span.ts'

/**
 * Builds a run's report.
 *
 * @param seed the run's seed for Poisson arrivals, of which each scenario has its own derived
 * @param batches windows held of the run, each checked by `checkBatch` when it came; batches that do not belong to the
 *   header's participants and their sequences are passed over. Memory stays bounded: what is kept grows with seconds,
 *   nodes and steps, not with batches or requests.
 * @throws VajraError `MESSAGE_INVALID` when a histogram is malformed
 */
export function buildReport(header: ReportHeader, suite: Suite, seed: number, batches: Iterable<WindowBatch>): Report {
  const builder = new ReportBuilder(header, suite, seed)
  for (const batch of batches) builder.add(batch)
  return builder.build()
}

/**
 * {@link buildReport} in steps, for a caller that must not block: adding a batch takes some ten microseconds a
 * histogram, and an hour of ten nodes has 36,000 batches.
 */
export class ReportBuilder {
  readonly #parts: HeadParts
  readonly #timeline: Timeline
  readonly #steering: Replay | undefined
  readonly #shifts: ShiftWatch

  constructor(asked: ReportHeader, suite: Suite, seed: number) {
    const header = withinSpan(asked)
    this.#timeline = new Timeline(header.participants)
    this.#steering = replayOf(header, suite, seed)
    this.#shifts = new ShiftWatch(header, suite)
    this.#parts = {
      header,
      suite,
      seed,
      held: new HeldWindows(header, suite),
      arrivals: new PlannedArrivals(suite, seed, header.revisions, header.span?.from),
      users: suite.scenarios.map(({ load }) => (load.model === 'closed' ? new UserSeconds() : null)),
    }
  }

  /** @throws VajraError `MESSAGE_INVALID` when a histogram is malformed */
  add(batch: WindowBatch): void {
    const { held, users } = this.#parts
    const requests = held.add(batch)
    if (requests === null) return
    this.#steering?.add(batch)
    this.#timeline.add(batch.sequence, requests)
    this.#shifts.add(batch, requests)
    for (const window of requests) users[window.scenario]?.add(batch.sequence, window)
  }

  /** The report of what was added. Call it once, last. */
  build(): Report {
    const work = this.building()
    for (;;) {
      const { done, value } = work.next()
      if (done) return value
    }
  }

  /** {@link build} with pauses: looking through hundreds of steps of a long run may take seconds. */
  *building(): Generator<void, Report> {
    const head = { ...reportHead(this.#parts), ...this.#steering?.report() }
    const { from, to } = head.span ?? { from: 0, to: head.durationMs }
    const timeline = this.#timeline.points(Math.ceil(to / WINDOW_MS), from / WINDOW_MS)
    const report = { ...head, ...(yield* this.#shifts.look(head)), timeline }
    return { ...report, digest: digestOf(report) }
  }
}
