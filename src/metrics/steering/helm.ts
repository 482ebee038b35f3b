/**
 * A steered load, second by second: which rate it should have now, and what it has shown so far. A function of the suite, the
 * changes of the load and the windows. So a new coordinator replays it and goes on, and every report tells the same.
 */

import { type RunMs, WINDOW_MS } from '../../base/clock.ts'
import type { Suite } from '../../suite/contents/spec.ts'
import type { RunEvent } from '../documents/report-document.ts'
import type { LoadRevision } from '../documents/run-course.ts'
import type { SteeringCondition, SteeringReport } from '../documents/steering-document.ts'
import { BUSY_THOUSANDTHS } from '../tallies/generator-tally.ts'
import { PlannedArrivals } from '../tallies/planned-arrivals.ts'
import type { SecondTaker } from '../thresholds/running/complete-seconds.ts'
import type { WindowBatch } from '../windows/window.ts'
import { Search } from './finding/search.ts'
import { Holder } from './holding/holder.ts'
import type { Pilot } from './judging/pilot.ts'
import { type SteeredSecond, SteeredSeconds } from './judging/seconds.ts'
import { conditionsOf, type Steered, steeredIn } from './written/conditions.ts'

/** Least time from a change of the rate to the first second that is judged by it, in milliseconds. */
const SETTLE_MS = 300

export const SEARCHED = 'the search has ended'

/** What the coordinator is to do. */
export type Order =
  /** `number` counts the changes of the scenario: whoever comes to the same change gives it the same. */
  | { readonly kind: 'change'; readonly scenario: number; readonly number: number; readonly rate: number }
  | { readonly kind: 'end'; readonly reason: string }

/** Undefined for a suite without `find` and `hold`. @param seed the run's seed for Poisson arrivals */
export function helmOf(suite: Suite, seed: number, revisions: readonly LoadRevision[]): Helm | undefined {
  const [steered] = steeredIn(suite)
  return steered && new Helm(suite, steered, seed, revisions)
}

export class Helm implements SecondTaker {
  readonly #steered: Steered
  readonly #conditions: readonly SteeringCondition[]
  readonly #seconds: SteeredSeconds
  readonly #arrivals: PlannedArrivals
  readonly #pilot: Pilot
  /** Whether the run is over when this scenario is. */
  readonly #endsRun: boolean
  #revisions: readonly LoadRevision[] = []
  /** How many of them the seconds so far have reached. */
  #reached = 0
  /** When the present rate began, or was whole again. */
  #since: RunMs
  #isOutOfRows = false

  constructor(suite: Suite, steered: Steered, seed: number, revisions: readonly LoadRevision[]) {
    const { steering, scenario } = steered
    this.#steered = steered
    this.#endsRun = steering.kind === 'find' || suite.scenarios.length === 1
    this.#conditions = conditionsOf(steering)
    this.#seconds = new SteeredSeconds(suite, steered, this.#conditions)
    this.#arrivals = new PlannedArrivals(suite, seed)
    this.#pilot =
      steering.kind === 'find'
        ? new Search(steering, this.#conditions)
        : new Holder(steering, scenario, this.#conditions.length)
    this.#since = scenario.startMs + Math.max(0, scenario.load.warmupMs - SETTLE_MS)
    this.revise(revisions)
  }

  /** @param revisions all changes that took effect so far, or will */
  revise(revisions: readonly LoadRevision[]): void {
    this.#arrivals.revise(revisions)
    this.#revisions = revisions.filter(({ scenario }) => scenario === this.#steered.index)
  }

  add(node: string, batch: WindowBatch, isLate = false): void {
    if (!isLate) this.#seconds.add(node, batch)
  }

  /** @param until where the run ended, if it has */
  close(sequence: number, until: RunMs = Number.POSITIVE_INFINITY): void {
    const { index, scenario } = this.#steered
    const [from, to] = [sequence * WINDOW_MS, (sequence + 1) * WINDOW_MS]
    const end = scenario.startMs + scenario.durationMs
    const second = this.#seconds.read(sequence, this.#arrivals.count(index, from, to) ?? 0)
    this.#reach(Math.min(to, until))
    if (to > Math.min(end, until) || from < this.#since + Math.max(SETTLE_MS, this.#pilot.lagMs)) return
    if (scenario.iterations !== undefined) this.#isOutOfRows ||= to < end && this.#arrivals.count(index, to, end) === 0
    if (this.#isOutOfRows) return
    if (isWhole(second)) this.#pilot.take(second)
    else this.#since = to
  }

  #reach(time: RunMs): void {
    for (let next = this.#revisions[this.#reached]; next !== undefined && next.at < time; ) {
      this.#since = next.at
      this.#pilot.changed(next.value, next.at)
      next = this.#revisions[++this.#reached]
    }
  }

  /** Null where the load is as it should be, or about to be. */
  get order(): Order | null {
    const { index: scenario, steering } = this.#steered
    const rate = this.#pilot.wanted
    if (this.#reached < this.#revisions.length) return null
    if (rate === null) return { kind: 'end', reason: SEARCHED }
    if (this.#isOutOfRows) return this.#endsRun ? { kind: 'end', reason: 'no rows of data are left' } : null
    if (rate === (this.#revisions.at(-1)?.value ?? steering.from)) return null
    return { kind: 'change', scenario, number: this.#reached + 1, rate }
  }

  /** @param events of the run */
  report(events: readonly RunEvent[]): SteeringReport {
    const isEnded = events.some(({ kind, message }) => kind === 'run-stopping' && message === SEARCHED)
    return this.#pilot.report(this.#steered.scenario.name, this.#conditions, isEnded)
  }
}

/**
 * Whether the windows tell of the second's arrivals. If not, a node was lost and the target had less than the rate: that says
 * nothing of it. Unless the nodes are so far behind that they have not come to them.
 */
function isWhole({ planned, iterations, busy }: SteeredSecond): boolean {
  return iterations.scheduled >= 0.95 * planned - 2 || busy >= BUSY_THOUSANDTHS
}
