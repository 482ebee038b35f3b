/** What happened at the time of a change: to the load, to nodes, and to generators. */

import { type RunMs, WINDOW_MS } from '../../base/clock.ts'
import type { Suite } from '../../suite/contents/spec.ts'
import { loadProfile } from '../../suite/load/planned/planned-load.ts'
import type { Profile } from '../../suite/load/planned/profile.ts'
import type { ReportHeader, RunEvent } from '../documents/report-document.ts'
import type { Circumstance } from '../documents/stands-out-document.ts'
import type { SaturatedSeconds } from './saturated-seconds.ts'
import { loadWords } from './words.ts'

/** What came so long before a change may have led to it; and so much later it may have been found than it was. */
const LEAD_MS = 5000
const LAG_MS = 2000
/** A silent node is given up so long after it fell silent. */
const LOSS_LAG_MS = 6000

/** What comes later in a gradual change has not set it off. */
const ONSET_MS = 10_000

/** At the load during a gradual change. */
const MOST_LOOKS = 200

/** Loads that differ by a smaller part are the same. */
const SAME_LOAD = 0.02

/** A generator is told of that was saturated for this part of the time on one side of a change, and far less on the other. */
const SATURATED = { part: 0.5, times: 2, ms: 10_000 }

const OF_NODES: ReadonlySet<RunEvent['kind']> = new Set<RunEvent['kind']>([
  'node-joined',
  'node-left',
  'node-lost',
  'node-failed',
  'node-paused',
  'node-resumed',
  'code-failed',
  'scenario-unfired',
])

export interface RunCourse extends Pick<ReportHeader, 'events' | 'revisions' | 'durationMs'> {
  readonly suite: Suite
  readonly saturated: SaturatedSeconds
  readonly resolutionMs: number
}

export class Meanwhile {
  readonly #run: RunCourse
  readonly #profiles: readonly Profile[]
  /** What times may be off by, beyond a second. */
  readonly #blurMs: number

  constructor(run: RunCourse) {
    this.#run = run
    this.#profiles = run.suite.scenarios.map(({ load }) => loadProfile(load))
    this.#blurMs = run.resolutionMs - WINDOW_MS
  }

  /**
   * What says most comes first.
   *
   * @param to `from` for a sudden change
   * @param until when the state that it led to ended
   */
  around(from: RunMs, to: RunMs, until = Infinity): Circumstance[] {
    const loads = this.#run.suite.scenarios.flatMap((_, scenario) => this.#load(scenario, from, to))
    return [
      ...this.#generator(from, to, until),
      ...loads.slice(0, 1),
      ...this.#nodes(from, onsetOf(from, to)),
      ...loads.slice(1),
    ]
  }

  #nodes(from: RunMs, to: RunMs): Circumstance[] {
    const isNear = ({ at, kind }: RunEvent) =>
      at > 0 &&
      at >= from - LEAD_MS - this.#blurMs &&
      at <= to + this.#blurMs + (kind === 'node-lost' ? LOSS_LAG_MS : LAG_MS)
    return this.#run.events
      .filter((event) => OF_NODES.has(event.kind) && isNear(event))
      .map(({ at, message }) => ({ at: Math.round(at), kind: 'node', message }))
  }

  #generator(from: RunMs, to: RunMs, until: RunMs): Circumstance[] {
    const { saturated } = this.#run
    const reach = SATURATED.ms + this.#blurMs
    const before = saturated.within(from - reach, from)
    const after = saturated.within(Math.max(from, to - reach), Math.min(until, to + reach))
    const [low, high] = before.part < after.part ? [before, after] : [after, before]
    if (high.part < SATURATED.part) return []
    const state =
      high.part < low.part * SATURATED.times
        ? 'was saturated, as before'
        : high === after
          ? 'became saturated'
          : 'kept up again'
    return [{ at: from, kind: 'generator', message: `the generator on ${high.node} ${state}` }]
  }

  #load(scenario: number, from: RunMs, to: RunMs): Circumstance[] {
    const { suite, durationMs } = this.#run
    const first = Math.max(0, from - LEAD_MS - this.#blurMs)
    const last = Math.min(durationMs - 1, to + LAG_MS + this.#blurMs)
    const jump = from === to ? this.#jump(scenario, first, last, from) : undefined
    const [begins, ends] =
      jump !== undefined
        ? [jump - 1, jump]
        : from === to
          ? [first, last]
          : [from, this.#farthest(scenario, from, Math.min(to, last))]
    const [before, after] = [this.#loadAt(scenario, begins), this.#loadAt(scenario, ends)]
    if (jump === undefined && !differ(before, after)) {
      // A change whose second is not known may still have come with a jump at one of its ends.
      return from === to ? [] : [...this.#load(scenario, from, from), ...this.#load(scenario, to, to)].slice(0, 1)
    }
    const when = jump !== undefined ? '' : from === to ? 'around then ' : 'from then on '
    return [{ at: Math.round(jump ?? from), kind: 'load', message: when + loadWords(suite, scenario, before, after) }]
  }

  /** When a load is farthest from where it was: one that has fallen again by the end of a change may yet have led to it. */
  #farthest(scenario: number, from: RunMs, to: RunMs): RunMs {
    const times = Array.from({ length: MOST_LOOKS }, (_, index) => to - (index * (to - from)) / MOST_LOOKS)
    const before = this.#loadAt(scenario, from)
    const distances = times.map((at) => Math.abs(this.#loadAt(scenario, at) - before))
    return times[distances.indexOf(Math.max(...distances))]!
  }

  /** Of the times at which a load jumps, the nearest. A change is seen in the second in which it comes, or in the next. */
  #jump(scenario: number, first: RunMs, last: RunMs, near: RunMs): RunMs | undefined {
    const revised = this.#run.revisions.filter((one) => one.scenario === scenario).map(({ at }) => at)
    const seconds = Array.from(
      { length: Math.floor((last - first) / WINDOW_MS) + 1 },
      (_, at) => first + at * WINDOW_MS,
    )
    const distance = (at: RunMs) => (at > near + WINDOW_MS / 2 ? LEAD_MS + at - near : Math.abs(near - at))
    return [...revised, ...seconds]
      .filter((at) => at > 0 && at >= first && at <= last)
      .filter((at) => differ(this.#loadAt(scenario, at - 1), this.#loadAt(scenario, at)))
      .sort((a, b) => distance(a) - distance(b))[0]
  }

  #loadAt(scenario: number, at: RunMs): number {
    const { startMs, durationMs } = this.#run.suite.scenarios[scenario]!
    if (at < startMs || at >= startMs + durationMs) return 0
    const revised = this.#run.revisions.findLast((one) => one.scenario === scenario && one.at <= at)
    return revised?.value ?? this.#profiles[scenario]!.rateAt(at - startMs)
  }
}

/** The end of a change's beginning. */
export function onsetOf(from: RunMs, to: RunMs): RunMs {
  return Math.min(to, from + ONSET_MS)
}

function differ(one: number, other: number): boolean {
  return Math.abs(one - other) > SAME_LOAD * Math.max(one, other)
}
