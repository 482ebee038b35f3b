/**
 * Ends runs whose thresholds say so, and changes loads that are steered: the coordinator looks at them as soon as a second
 * is complete. Where windows come to keepers, it asks for all of them.
 */

import type { RunId } from '../../base/ids.ts'
import { lastOf, NO_RANGES } from '../../base/ranges.ts'
import { lackingOf } from '../../coordination/runs/keeping.ts'
import type { Input } from '../../coordination/state/io.ts'
import type { RunState } from '../../coordination/state/run-state.ts'
import { type CoreState, isCoordinator } from '../../coordination/state/state.ts'
import type { Crossing } from '../../metrics/thresholds/running/threshold-watch.ts'
import type { WindowBatch } from '../../metrics/windows/window.ts'
import { observedText } from '../../outputs/terminal/summary/thresholds.ts'
import type { RunBook } from './book/run-book.ts'
import { needsWatch } from './book/run-watch.ts'
import type { Gathering } from './gathering.ts'

/** Seconds after which windows that nobody has sent are not waited for any more. */
const PATIENCE_TICKS = 5

export interface CoordinatorWatchParts {
  readonly state: () => CoreState
  readonly book: RunBook
  readonly gathering: Gathering
  readonly stored: (runId: RunId) => Iterable<WindowBatch>
  readonly input: (input: Input) => void
}

export class CoordinatorWatch {
  readonly #parts: CoordinatorWatchParts
  readonly #looks = new Set<RunId>()
  /** Ticks for which windows from before were waited for. */
  readonly #waited = new Map<RunId, number>()

  constructor(parts: CoordinatorWatchParts) {
    this.#parts = parts
  }

  /** A window of the run is here, or its table is new. */
  progressed(runId: RunId): void {
    if (this.#looks.has(runId) || !isCoordinator(this.#parts.state())) return
    // Windows come by the hundred: one look for all that are stored at once.
    this.#looks.add(runId)
    setImmediate(() => {
      this.#looks.delete(runId)
      this.#look(runId)
    })
  }

  /** Once a second: says again that all windows are wanted, and looks at runs taken over from another coordinator. */
  tick(): void {
    const state = this.#parts.state()
    const leads = isCoordinator(state)
    for (const [runId, run] of state.runs) {
      if (!leads || !this.#isWatched(runId, run)) {
        // Somebody else looks at it, or nobody needs to: it is made anew from what is stored.
        this.#parts.book.page(runId)?.forgetWatch()
        this.#waited.delete(runId)
        continue
      }
      this.#waited.set(runId, (this.#waited.get(runId) ?? 0) + 1)
      this.#parts.gathering.want(runId)
      this.#look(runId)
    }
  }

  /**
   * Whether the windows that have been are here. A coordinator that joined in mid-run is still given those from before;
   * what a lost node took with it is not waited for.
   */
  #isWhole(runId: RunId, run: RunState, gathering: Gathering): boolean {
    if (gathering.isPart(runId)) return gathering.isDone(runId)
    const members = run.table?.members ?? []
    const newest = Math.max(-1, ...members.map(({ bootId }) => lastOf(run.held.get(bootId) ?? NO_RANGES)))
    if (members.every((member) => lackingOf(run, member, newest - 1).length === 0)) return true
    return (this.#waited.get(runId) ?? 0) > PATIENCE_TICKS
  }

  #isWatched(runId: RunId, run: RunState): boolean {
    if (run.table?.phase !== 'running' || run.wish !== null) return false
    const page = this.#parts.book.page(runId)
    return page !== undefined && needsWatch(page.suite)
  }

  #look(runId: RunId): void {
    const { state, book, gathering, stored, input } = this.#parts
    const run = state().runs.get(runId)
    const page = book.page(runId)
    if (run?.table == null || page === undefined || !isCoordinator(state()) || !this.#isWatched(runId, run)) return
    // A part of the windows could cross what all of them do not.
    if (!page.isWatched && !this.#isWhole(runId, run, gathering)) return
    const { crossing = null, order = null } = page.watch(() => stored(runId), run.table) ?? {}
    if (crossing !== null) {
      const { index, observed } = crossing
      input({ kind: 'stop', runId, stop: 'threshold', reason: reasonOf(crossing), threshold: { index, observed } })
    } else if (order?.kind === 'end') {
      input({ kind: 'stop', runId, stop: 'done', reason: order.reason })
    } else if (order?.kind === 'change') {
      // One that a former coordinator has announced has this id too, and is not made twice.
      const change = { id: `steered-${order.number}`, scenario: order.scenario, value: order.rate }
      if (!run.changes.some((asked) => asked.change.id === change.id)) input({ kind: 'scale', runId, change })
    }
  }
}

function reasonOf({ at: _, index: __, ...crossed }: Crossing): string {
  return `threshold ${crossed.metric} '${crossed.expression}' is crossed: ${observedText({ ...crossed, ok: false })}`
}
