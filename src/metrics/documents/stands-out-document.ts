/** What stands out in a run: when which steps changed, and what happened then. Times are run time. */

import type { RunMs } from '../../base/clock.ts'

export const SHIFT_KINDS = ['slower', 'faster', 'more-failures', 'fewer-failures'] as const
export type ShiftKind = (typeof SHIFT_KINDS)[number]

export const CIRCUMSTANCE_KINDS = ['load', 'node', 'generator', 'steps'] as const

/** Shifts that are not told are counted up to here. */
export const MOST_OMITTED = 100

export interface NamedStep {
  readonly scenario: string
  readonly step: string
}

export interface ShiftedStep extends NamedStep {
  /** Of latency the geometric mean of successes in milliseconds; of failures their part, from 0 to 1. */
  readonly before: number
  readonly after: number
  /** The kind of most of its failures; missing where that is not certain. */
  readonly error?: string
}

/** What happened at the time of a shift. It need not be its cause. */
export interface Circumstance {
  readonly at: RunMs
  readonly kind: (typeof CIRCUMSTANCE_KINDS)[number]
  readonly message: string
}

/** Steps that changed in the same way at the same time. */
export interface Shift {
  readonly kind: ShiftKind
  readonly at: RunMs
  /** Only where no second can be named, as of a gradual change: it came about between `at` and this. */
  readonly reachedAt?: RunMs
  /** When it was as before again; missing where it never was. */
  readonly until?: RunMs
  /** Those that changed most, and how many changed. */
  readonly steps: readonly ShiftedStep[]
  readonly stepCount: number
  /** Some that are known not to have changed so, and how many are. */
  readonly steady: readonly NamedStep[]
  readonly steadyCount: number
  /** What changed, for people; without the time. */
  readonly message: string
  readonly meanwhile: readonly Circumstance[]
}

export interface StandsOut {
  /** How exact times are: a second, but in long runs. */
  readonly resolutionMs: number
  /** The largest, in the order of their times. */
  readonly shifts: readonly Shift[]
  /** How many smaller ones there were, up to {@link MOST_OMITTED}. */
  readonly omitted: number
}
