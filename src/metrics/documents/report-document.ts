/**
 * The report's document: the contract with users, field by field. Times are milliseconds; `at` is run time.
 */

import type { RunMs } from '../../base/clock.ts'
import type { BootId, RunId } from '../../base/ids.ts'
import type { PacingMode } from '../../base/pacing.ts'
import type { MeasureUnit } from '../../suite/contents/measure-units.ts'
import { type BuiltinLanguage, builtinLanguages } from '../../tasks/built-in/languages.ts'
import type { DriverOf } from '../../tasks/language.ts'
import type { ChoreReport, LoadRevision } from './run-course.ts'
import type { StandsOut } from './stands-out-document.ts'
import type { SteeringReport } from './steering-document.ts'
import type { CheckTotals, GroupReport, MeasureReport, Totals } from './totals.ts'
import type { TracesReport } from './traces-document.ts'

export type {
  CheckTotals,
  Figures,
  GroupReport,
  LatencySummary,
  MeasureReport,
  RequestParts,
  Totals,
} from './totals.ts'

/** States of a run; they only move forward. */
export type RunStatus = 'created' | 'distributing' | 'running' | 'stopping' | 'completed' | 'failed' | 'stopped'

/** Something that happened to a run, told by its coordinator, the same on every node. */
export interface RunEvent {
  /** Run time; negative or 0 before the start. */
  readonly at: RunMs
  readonly kind:
    | 'run-created'
    | 'run-distributing'
    | 'run-started'
    | 'run-stopping'
    | 'run-ended'
    | 'node-joined'
    | 'node-left'
    | 'node-lost'
    | 'node-failed'
    | 'node-unable'
    | 'scenario-unfired'
    | 'code-failed'
    | 'coordinator-changed'
    | 'shares-moved'
    | 'shares-revised'
    | 'scaled'
    | 'setup-done'
    | 'setup-failed'
    | 'teardown-done'
    | 'teardown-failed'
    | 'node-paused'
    | 'node-resumed'
    | 'threshold-crossed'
    | 'data-ended'
    | 'iterations-left'
    | 'output-failed'
    | 'output-resumed'
  /** Name of the node it is about, if any. */
  readonly node?: string
  readonly bootId?: BootId
  /** The threshold it is about, if any: its place in the suite, and what was observed. */
  readonly threshold?: { readonly index: number; readonly observed: number | null }
  /** One sentence for people. */
  readonly message: string
}

export interface NodeCoverage {
  readonly node: string
  readonly bootId: BootId
  /** Window batches held from this node. */
  readonly windows: number
  /** Requests this node is known to have sent, warm-up included. */
  readonly requests: number
  readonly firstAt: RunMs | null
  readonly lastAt: RunMs | null
  /** The node was lost: what it did after its last window is not known. */
  readonly lost: boolean
  /** How its load threads waited for arrivals; mixed when it changed. Null when it sent nothing measured. */
  readonly pacing: PacingMode | 'mixed' | null
}

/** A node could not generate its load: what the report shows is, in part, the generator and not the target. */
export interface GeneratorSaturation {
  readonly node: string
  readonly bootId: BootId
  /**
   * `lateness`: the 99th percentile of its lateness. `event-loop`: the event loop of its busiest load thread worked
   * without a rest. `cpu`: a load thread could have run and had no CPU.
   */
  readonly reason: 'lateness' | 'event-loop' | 'cpu'
  /** The 99th percentile in milliseconds, or the part of the time in percent, as the mean of `seconds`. */
  readonly observed: number
  readonly unit: 'ms' | '%'
  /** What it must stay below. */
  readonly bound: number
  /** Seconds in which it did not; null for lateness, which is of the whole run. */
  readonly seconds: number | null
  /** What to do. */
  readonly hint: string
}

export interface Coverage {
  readonly windowsExpected: number
  readonly windowsReceived: number
  readonly nodes: readonly NodeCoverage[]
}

export interface TimelinePoint {
  /** Start of the second, in run time. */
  readonly at: RunMs
  readonly scheduled: number
  readonly sent: number
  readonly succeeded: number
  readonly failed: number
  readonly dropped: number
  /** Requests sent in this second. */
  readonly rate: number
  /** Latency. */
  readonly p50: number
  readonly p99: number
  readonly latenessP50: number
  readonly latenessP99: number
}

export interface ThresholdResult {
  readonly metric: string
  readonly expression: string
  /** Whether it holds. Without anything to judge it by it does not: see `noData`. */
  readonly ok: boolean
  /** Nothing was measured that it is about: a step that never ran, for example. It is neither kept nor crossed. */
  readonly noData?: true
  /**
   * The value compared; null when there was nothing to measure. With `for`: of every stretch of that length the mildest
   * second, and of these the worst; null when nothing was measured for so long.
   */
  readonly observed: number | null
  /** Of a metric that the suite measures, and that has one: what `observed` is in. */
  readonly unit?: MeasureUnit
  /** Against a baseline: which run that was, what it had, and the bound that this gave; in the unit of `observed`. */
  readonly baseline?: { readonly runId: RunId; readonly value: number; readonly bound: number }
  /** With `for`: the longest stretch in which it was at fault; null when there was none. */
  readonly longest?: { readonly from: RunMs; readonly seconds: number } | null
  /**
   * A load that climbs, or was changed, broke it: the first of three seconds in a row in which it was not kept, and the load
   * then. Missing where there are none, and for loads that do not climb.
   */
  readonly broke?: { readonly at: RunMs; readonly rate?: number; readonly users?: number }
  /** This threshold stopped the run: when it was found to be crossed, and what had been observed by then. */
  readonly stoppedRun?: { readonly at: RunMs; readonly observed: number | null }
  /** Why it could not be judged. */
  readonly message?: string
}

/** How often one expectation held. */
export interface CheckReport extends CheckTotals {
  readonly name: string
}

export interface StepReport {
  readonly name: string
  /** Groups it stands in, outermost first, joined by `/`; missing for none. */
  readonly group?: string
  /** Missing where there are none. */
  readonly tags?: Readonly<Record<string, string>>
  /** Name of the step whose redirects these requests were; missing for those that the suite has. */
  readonly redirectsOf?: string
  readonly totals: Totals
  /** In the order of the suite, then those of code by name; missing where there are none. */
  readonly checks?: readonly CheckReport[]
}

/** What sends the requests of a task that has a choice. */
export type DriverName = DriverOf<BuiltinLanguage>

export const DRIVER_NAMES: readonly string[] = [...builtinLanguages.values()].flatMap(({ drivers = [] }) => drivers)

/** Users that waited for a target which did not answer, and sent next to nothing meanwhile. */
export interface Stall {
  readonly seconds: number
  /** How many more requests they would have sent at their usual pace: percentiles know nothing of these. */
  readonly keptBack: number
}

export interface ScenarioReport {
  readonly name: string
  /** The file whose code took its iterations: its steps are the calls of that, as they were first sent. Else missing. */
  readonly script?: string
  /** What sent its requests; null for tasks that have no choice, and where steps differ in it. */
  readonly driver: DriverName | null
  /** Some of its requests went to servers whose certificates nobody checked; missing where there were none. */
  readonly insecure?: true
  readonly totals: Totals
  /** Warm-up requests: shown, not part of any total. */
  readonly warmup: {
    readonly sent: number
    readonly succeeded: number
    readonly failed: number
    readonly dropped: number
  }
  /**
   * Journeys, mixes and scripts only: iterations in place of requests. Latency is from the planned start of the iteration to the
   * end of its last step, think time included; the bytes are those of its steps.
   */
  readonly iterations?: Totals
  /** Missing where its users were not kept from sending. */
  readonly stalled?: Stall
  /** In the order in which they begin; missing where none was taken. */
  readonly groups?: readonly GroupReport[]
  /** All checks that its code has named, in a step or in none, by name; missing for none. */
  readonly checks?: readonly CheckReport[]
  readonly steps: readonly StepReport[]
}

/** A stretch of run time, `to` not included. */
export interface ReportSpan {
  readonly from: RunMs
  readonly to: RunMs
}

export interface Report extends SteeringReport {
  readonly runId: RunId
  readonly suite: string
  /** What the run was tagged with when it was started; missing for nothing. */
  readonly tags?: Readonly<Record<string, string>>
  readonly status: RunStatus
  /** ISO 8601 wall-clock time of the start, as the coordinator saw it; null before the start. */
  readonly startedAt: string | null
  /** From the start to the end of the load, or to where the run was stopped; of a run that goes on, as far as it is known. */
  readonly durationMs: number
  /** Only in the report of a part of a run: all figures, thresholds and events are of this time. */
  readonly span?: ReportSpan
  /** A node was lost in mid-run, or none was left that could fire a scenario. */
  readonly degraded: boolean
  /** Every window of every node is in this report, and every scenario had a node to fire it. */
  readonly complete: boolean
  readonly coverage: Coverage
  /** Nodes that could not generate their load, by name; empty when all could. */
  readonly generatorSaturated: readonly GeneratorSaturation[]
  /** Where the suite has one that was begun. */
  readonly setup?: ChoreReport
  readonly teardown?: ChoreReport
  readonly totals: Totals
  /** What the suite measures in answers, in its order, then what code does, by name; missing where that is nothing. */
  readonly measures?: readonly MeasureReport[]
  readonly scenarios: readonly ScenarioReport[]
  readonly thresholds: readonly ThresholdResult[]
  /** Only of a suite with `tracing`. */
  readonly traces?: TracesReport
  readonly events: readonly RunEvent[]
  /** When which steps changed; missing where none did. */
  readonly standsOut?: StandsOut
  readonly timeline: readonly TimelinePoint[]
  /** SHA-256 (hex) of this document without the digest, in canonical JSON: equal on every node that holds the run. */
  readonly digest: string
}

/** A report without what grows with the run's length. */
export type ReportHead = Omit<Report, 'timeline' | 'digest'>

/** What a node took part with, as the run's final share table says: the manifest a report is made from. */
export interface Participation {
  readonly bootId: BootId
  readonly node: string
  /** First second in which the node had a share; -1 when it never did. */
  readonly firstSequence: number
  /** Last window batch that belongs to the run; firstSequence - 1 when there is none. */
  readonly lastSequence: number
  /** Run time at which a lost node was given up (its share moved, or the run ended); null when it was not lost. */
  readonly lostAt: RunMs | null
}

/** Everything a report is a function of, besides the windows. */
export interface ReportHeader {
  readonly runId: RunId
  readonly tags: Readonly<Record<string, string>> | null
  readonly status: RunStatus
  readonly startedAt: string | null
  readonly durationMs: number
  readonly degraded: boolean
  readonly participants: readonly Participation[]
  readonly events: readonly RunEvent[]
  /** Null where the suite has none, or it was not begun. */
  readonly setup: ChoreReport | null
  readonly teardown: ChoreReport | null
  /** Changes of the load that took effect, in the order of their times. */
  readonly revisions: readonly LoadRevision[]
  /** The run has ended and the participants' last sequences are settled. */
  readonly settled: boolean
  /** Whole seconds, where a part of the run is asked for. One that reaches the run's end has the answers that came after it. */
  readonly span?: ReportSpan
}
