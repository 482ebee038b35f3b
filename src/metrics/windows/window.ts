/**
 * A window: one second of one node's measurements for one scenario and step. Immutable; known by its identity, so
 * that merging replaces and never adds twice.
 */

import type { RunMs } from '../../base/clock.ts'
import type { BootId, RunId } from '../../base/ids.ts'
import { LIMITS } from '../../base/limits.ts'
import type { PacingMode } from '../../base/pacing.ts'
import type { MeasureUnit } from '../../suite/contents/measure-units.ts'
import type { BatchTraces } from './traces.ts'

/** Counters of requests, or of iterations. An arrival is counted when it is planned, an answer when it comes. */
export interface Counts {
  /** Arrivals planned in this window. */
  readonly scheduled: number
  readonly sent: number
  /** Arrivals that were not sent: no room in flight, or the lease had lapsed. */
  readonly dropped: number
  readonly succeeded: number
  readonly failed: number
  /** Failures that never left: they count as sent in the window in which they were tried. */
  readonly unsent: number
}

/**
 * A histogram on the wire: HDR V2 encoding (3 significant digits, 1 to 3,600,000,000 microseconds), with what the
 * buckets cannot say.
 */
export interface EncodedHistogram {
  /** HdrHistogram V2 encoding, not compressed; empty when `count` is 0. */
  readonly data: Uint8Array
  readonly count: number
  /** Smallest value in microseconds; 0 when empty. */
  readonly min: number
  /** Largest value in microseconds; 0 when empty. */
  readonly max: number
  /** Sum of all values in microseconds: an integer, exact up to 2^53. */
  readonly sum: number
}

/** How often an expectation held and did not, in that order. */
export type CheckCounts = readonly [passed: number, failed: number]

/** Times of failures: those of successes are what is left of all without them. */
export interface FailureTimes {
  readonly latency: EncodedHistogram
  readonly serviceTime: EncodedHistogram
}

/** Parts of a request that a connection was opened for, in their order in time. */
export const PARTS = ['lookup', 'connecting', 'tls', 'waiting', 'receiving'] as const

/** Why a value was not measured: what {@link MeasuredValues.faults} counts. */
export const FAULTS = ['missing', 'negative', 'no_number', 'too_costly', 'too_large', 'unfinished'] as const
export type Fault = (typeof FAULTS)[number]

/** Values of one metric that a suite has itself. */
export interface MeasuredValues {
  /** In the smallest steps of the metric's unit, where the encoding says microseconds. */
  readonly values: EncodedHistogram
  /** Those that are none, by {@link FAULTS}. */
  readonly faults: Readonly<Partial<Record<Fault, number>>>
}

/** A check that code has named. */
export interface NamedCheck {
  readonly name: string
  readonly passed: number
  readonly failed: number
}

/** A metric that code has named. */
export interface NamedValues extends MeasuredValues {
  readonly name: string
  readonly unit: MeasureUnit | null
}

/** How many answers had each status. Its keys are whole numbers, so every engine lists them in the same order. */
export type StatusCounts = Readonly<Record<string, number>>

/** One second of one scenario and step on one node. All but `warmup`, `inFlight` and the times of sends is of the measured part only. */
export interface Window {
  /** Index of the scenario in its suite. */
  readonly scenario: number
  /**
   * Index of the step in its scenario; 0 for a scenario of one task. In a journey or a mix, the number of steps stands
   * for whole iterations.
   */
  readonly step: number
  /** Of a step that is code: which of its calls these are. Missing for those whose names found no room. */
  readonly name?: string
  readonly counts: Counts
  /** The same for the warm-up, which is shown but not part of the results. */
  readonly warmup: Counts
  /** Failures by kind; at most `LIMITS.errorKinds`, of at most `LIMITS.errorKindLength` characters. */
  readonly errors: Readonly<Record<string, number>>
  /**
   * What is known of failures beyond their kind, as kind, blank, cause: `tls CERT_HAS_EXPIRED`. Missing where there is
   * nothing. As many as `errors`, of at most `CAUSE_LENGTH` characters.
   */
  readonly causes?: Readonly<Record<string, number>>
  /** Checks of answers by the index of the expectation in its step; missing where there are none. */
  readonly checks?: readonly CheckCounts[]
  /** Answers by status; missing where none had one. */
  readonly statuses?: StatusCounts
  /** Requests that took a step again, as `until` and `retry` have it; missing where none did. */
  readonly retries?: number
  /** From the planned start to the end of the answer. */
  readonly latency: EncodedHistogram
  /** Of failures alone; missing where none failed. */
  readonly failures?: FailureTimes
  /** Of each of {@link PARTS}; missing where no request had a connection opened for it. */
  readonly parts?: readonly EncodedHistogram[]
  /** From the actual send to the end of the answer. */
  readonly serviceTime: EncodedHistogram
  /** From the planned start to the actual send: how late the generator was. */
  readonly lateness: EncodedHistogram
  /**
   * What the suite measures itself, missing where there is nothing. Of a step: what it takes out of answers, in the order of
   * the suite. Of iterations: of each group how long it took, and how long without its think time.
   */
  readonly measured?: readonly MeasuredValues[]
  /** Checks and metrics that code has named, by name and unit; missing where there are none. */
  readonly namedChecks?: readonly NamedCheck[]
  readonly namedMeasured?: readonly NamedValues[]
  /** What code of users did to its thread, with or without anything in flight, in sentences; missing for nothing. */
  readonly incidents?: readonly string[]
  readonly bytesSent: number
  readonly bytesReceived: number
  /** Requests in flight at the end of the window. */
  readonly inFlight: number
  /** Run time of the first and last send in this window; -1 when nothing was sent. */
  readonly firstAt: RunMs
  readonly lastAt: RunMs
}

/** How a node's load threads fared in one second: what tells whether the node could generate its load. */
export interface GeneratorSecond {
  /** How they waited for arrivals; mixed when some did otherwise than others. */
  readonly pacing: PacingMode | 'mixed'
  /** Part of the second in which the event loop of the busiest one worked, in thousandths; waiting is no work. */
  readonly busy: number
  /** Part of the second in which the one with the least CPU could have run and had none, in thousandths. */
  readonly starved: number
}

/** Their order is on the wire. */
export const NOTE_KINDS = ['output-failed', 'output-resumed'] as const

/** What has become of an output, told by the node that sends for it: reports have it as an event. */
export interface OutputNote {
  readonly kind: (typeof NOTE_KINDS)[number]
  /** One sentence, of at most {@link NOTE_LENGTH} characters. */
  readonly message: string
}

export const NOTE_LENGTH = 500

/**
 * All windows of one node for one second of a run: the unit that is stored, sent and asked for. Window identity is
 * (runId, bootId, scenario, step, name, sequence). A node's sequences are contiguous from its first; seconds without
 * traffic are batches without windows.
 */
export interface WindowBatch {
  readonly runId: RunId
  readonly bootId: BootId
  /** Second of the run: the batch covers [1000 sequence, 1000 (sequence + 1)) in run time. */
  readonly sequence: number
  readonly windows: readonly Window[]
  /** Missing where nobody measured it: in batches of version 1, and of seconds that were none. */
  readonly generator?: GeneratorSecond
  /** At most `LIMITS.outputs`; missing for none. */
  readonly notes?: readonly OutputNote[]
  /** Missing without `tracing`, and where nothing has ended that is kept. */
  readonly traces?: BatchTraces
}

export const ZERO_COUNTS: Counts = Object.freeze({
  scheduled: 0,
  sent: 0,
  dropped: 0,
  succeeded: 0,
  failed: 0,
  unsent: 0,
})

export const EMPTY_HISTOGRAM: EncodedHistogram = Object.freeze({
  data: new Uint8Array(0),
  count: 0,
  min: 0,
  max: 0,
  sum: 0,
})

/** What a window tells beside its counts, where no request was sent and none has ended. */
export const NOTHING_MEASURED: Omit<
  Window,
  | 'scenario'
  | 'step'
  | 'counts'
  | 'warmup'
  | 'checks'
  | 'statuses'
  | 'causes'
  | 'failures'
  | 'parts'
  | 'measured'
  | 'retries'
  | 'incidents'
  | 'name'
  | 'namedChecks'
  | 'namedMeasured'
> = Object.freeze({
  errors: Object.freeze({}),
  latency: EMPTY_HISTOGRAM,
  serviceTime: EMPTY_HISTOGRAM,
  lateness: EMPTY_HISTOGRAM,
  bytesSent: 0,
  bytesReceived: 0,
  inFlight: 0,
  firstAt: -1,
  lastAt: -1,
})

export const NO_VALUES: MeasuredValues = Object.freeze({ values: EMPTY_HISTOGRAM, faults: Object.freeze({}) })

/** What tells a window from the others of its batch. */
export function windowKey({ scenario, step, name }: Pick<Window, 'scenario' | 'step' | 'name'>): string {
  return name === undefined ? `${scenario}/${step}` : `${scenario}/${step}/${name}`
}

/** Whether code has named it, or anything in it. */
export function hasNames({ name, namedChecks, namedMeasured }: Window): boolean {
  return name !== undefined || namedChecks !== undefined || namedMeasured !== undefined
}

export function ended({ succeeded, failed }: Pick<Counts, 'succeeded' | 'failed'>): number {
  return succeeded + failed
}

export function addCounts(a: Counts, b: Counts): Counts {
  return {
    scheduled: a.scheduled + b.scheduled,
    sent: a.sent + b.sent,
    dropped: a.dropped + b.dropped,
    succeeded: a.succeeded + b.succeeded,
    failed: a.failed + b.failed,
    unsent: a.unsent + b.unsent,
  }
}

/** Counts failures of a kind; of kinds beyond what a window may tell apart, as `other`. */
export function addError(errors: Map<string, number>, kind: string, count: number): void {
  const known = errors.has(kind) || errors.size < LIMITS.errorKinds - 1
  const key = known ? kind : 'other'
  errors.set(key, (errors.get(key) ?? 0) + count)
}
