/**
 * What the HTTP API needs of a node, and nothing else. The node's composition root implements it.
 */

import type { Problem } from '../../base/errors.ts'
import type { PreflightDocument } from '../../base/finding.ts'
import type { BootId, RunId } from '../../base/ids.ts'
import type { NodeInfo } from '../../base/node-info.ts'
import type { BaselineReport } from '../../metrics/documents/baseline-report.ts'
import type { LiveTotals } from '../../metrics/documents/live-document.ts'
import type { Report, RunEvent, RunStatus } from '../../metrics/documents/report-document.ts'
import type { KeyFigures } from '../../metrics/history/key-figures.ts'
import type { RunTags } from '../../metrics/history/run-tags.ts'
import type { ComparisonPort } from './comparison-port.ts'
import type { DraftPort } from './draft-port.ts'
import type { HistoryPort } from './history-port.ts'
import type { ReportPort } from './report-port.ts'
import type { SpanPort } from './span-port.ts'

/** One row of `GET /v1/runs` and the body of `GET /v1/runs/:id` (there with `live`). */
export interface RunDocument {
  readonly runId: RunId
  /** Name of the suite. */
  readonly suite: string
  readonly status: RunStatus
  /** ISO 8601; when the run was accepted. */
  readonly createdAt: string
  readonly startedAt: string | null
  readonly durationMs: number
  readonly degraded: boolean
  /** Name of the node that accepted it. */
  readonly submittedTo: string
  /** Why a run failed or was stopped; null otherwise. */
  readonly reason: string | null
  /** Nodes that fire, or fired, with the fraction of the load each has now (sums to 1 while none is vacant). */
  readonly shares: readonly { readonly node: string; readonly bootId: BootId; readonly fraction: number }[]
  /** Whether this node's report for the run is complete; null while the run goes on, and until the report is made. */
  readonly complete: boolean | null
  /** Whether the thresholds hold; null while unknown. */
  readonly thresholdsOk: boolean | null
  /** The run is kept for good; missing where it is not. */
  readonly pinned?: true
  /** The shared store has the run, and this node has not; missing otherwise. */
  readonly archived?: true
  /** Other runs of its suite are held against this one, and it is not deleted; missing where that is not so. */
  readonly baseline?: true
  /** Missing where it was given none. */
  readonly tags?: RunTags
  /** What somebody has written about it. */
  readonly note?: string
  /** Of its report; missing until that is made. */
  readonly figures?: KeyFigures
  readonly live?: LiveTotals
  /** Only where one run is asked for; missing where it has none. */
  readonly outputs?: readonly OutputDocument[]
}

/** How far a receiver of a run's seconds is. */
export interface OutputDocument {
  readonly name: string
  /** Its address, without credentials. */
  readonly to: string
  /** How many it has. */
  readonly seconds: number
  /** It has all of them, and the end. */
  readonly done: boolean
  /** Name of the node that has sent last. */
  readonly node?: string
  /** Why it takes nothing now. */
  readonly problem?: string
  /** Why it will never have all. */
  readonly refused?: string
  /** Where people can look at the results. */
  readonly link?: string
}

export interface NodeDocument extends NodeInfo {
  readonly bootId: BootId
  readonly coordinator: boolean
  readonly state: 'alive' | 'silent' | 'leaving'
  readonly runs: number
  /** Name of the node over which the one that answers reaches it; missing where the two are connected. */
  readonly over?: string
}

/** Body of `GET /v1/nodes`. */
export interface NodesDocument {
  /** Name of the node that answers. */
  readonly self: string
  readonly selfBootId: BootId
  /** Name of the coordinator; null while none is elected. */
  readonly coordinator: string | null
  readonly term: number
  readonly nodes: readonly NodeDocument[]
  /** What the node that answers has warned of in the last hour, of the mesh and of itself; missing where that is nothing. */
  readonly warnings?: readonly string[]
}

/** One row of `GET /v1/tasks`. */
export interface TaskDocument {
  readonly name: string
  readonly title: string
  readonly description: string
  readonly category: string
  /** JSON Schema of the task's parameters. */
  readonly parameters: Readonly<Record<string, unknown>>
  readonly version?: string
  /** Where it came from: a package or a file. */
  readonly source?: string
}

/** A suite document as it came in. */
export interface SuiteSource {
  readonly text: string
  readonly format: 'yaml' | 'json'
  /** Files that came with it, by the path that the suite has for them. */
  readonly files?: ReadonlyMap<string, Uint8Array>
  /** What its thresholds are held against, in place of the suite's baseline: a run, or in this process its report. */
  readonly baseline?: RunId | BaselineReport
  /** Tags of the run: `{ version: '1.4.2' }`. */
  readonly tags?: RunTags
}

/** What is said of a run with its suite, and is no part of the suite. Reports tell it. */
export type RunFact = Exclude<keyof SuiteSource, 'text' | 'format' | 'files' | 'baseline'>

/** Body of `POST /v1/validate` answers. */
export interface ValidationDocument {
  readonly valid: boolean
  readonly errors: readonly Problem[]
  /** What is allowed and seldom meant; missing where there is nothing. */
  readonly warnings?: readonly Problem[]
  /** What the suite amounts to, when valid. */
  readonly summary: {
    readonly name: string
    readonly durationMs: number
    readonly scenarios: readonly {
      readonly name: string
      readonly model: 'open' | 'closed'
      readonly startMs: number
      readonly durationMs: number
      /** Arrivals planned in the measured part; null for a closed model. */
      readonly planned: number | null
      readonly users: number | null
      readonly peakRate: number | null
      /** The rate follows what is measured, up to `peakRate`; missing where it is planned. */
      readonly steered?: 'find' | 'hold'
      /** Steps that an iteration may take; missing where each is one request. */
      readonly steps?: number
    }[]
  } | null
  /** Only where it was asked for; null when the suite is not valid. */
  readonly preflight?: PreflightDocument | null
}

/** What `GET /v1/runs/:id/events` streams, one server-sent event each, the event's name being `type`. */
export type RunStreamItem =
  | { readonly type: 'live'; readonly data: LiveTotals }
  | { readonly type: 'event'; readonly data: RunEvent }
  | { readonly type: 'end'; readonly data: RunDocument }

/** Body of `POST /v1/runs/:id/scale`: a scenario's new load, from shortly after now to its end. One of rate and users. */
export interface ScaleRequest {
  /** May be left out of a run with one scenario. */
  readonly scenario?: string
  /** As in suites: `800/s`. */
  readonly rate?: unknown
  readonly users?: number
}

/** The answer: the change is certain. */
export interface ScaledDocument {
  readonly runId: RunId
  readonly scenario: string
  /** Arrivals per second of an open load. */
  readonly rate?: number
  /** Users of a closed one. */
  readonly users?: number
  /** Run time from which, on all nodes. */
  readonly at: number
}

/** Body of `GET /v1/runs/:id/histograms`: of the measured requests of all nodes, some seconds at a time. */
export interface HistogramsDocument {
  readonly runId: RunId
  /** The second of the run with which `latency` begins. */
  readonly from: number
  /**
   * For each second the latencies in microseconds, as HdrHistogram encodes them (V2, compressed, base64); null where no
   * request ended.
   */
  readonly latency: readonly (string | null)[]
  /** What to ask for next; null at the end. */
  readonly next: number | null
}

/** Seconds of a run: `to` is the first that is not wanted. */
export interface RecordsQuery {
  readonly from: number
  readonly to?: number
}

/** Of `GET /v1/runs/:id/records`. */
export interface RecordsPage {
  /** Its body: lines of JSON. */
  readonly lines: string
  /** The second to ask for next; null at the end. */
  readonly next: number | null
}

export interface ReadinessDocument {
  readonly ready: boolean
  /** Why not, when not. */
  readonly reasons: readonly string[]
  /** What is amiss and keeps no run from being taken; left out where there is nothing. */
  readonly warnings?: readonly string[]
}

/** A node, as its HTTP API sees it. Methods throw or reject with VajraError only. */
export interface NodePort {
  readonly name: string
  readonly version: string
  /** Notes and baselines. */
  readonly history?: HistoryPort
  /**
   * Resolves once the run is held by the coordinator and one more node where there is one.
   *
   * @param by who asks for it, for the log
   */
  submit(source: SuiteSource, by?: string): Promise<{ readonly runId: RunId }>
  validate(source: SuiteSource): ValidationDocument | Promise<ValidationDocument>
  /** The same, and where the suite is valid what all nodes of the mesh find before a run. Takes up to 5 s. */
  preflight(source: SuiteSource): Promise<ValidationDocument>
  readonly drafts?: DraftPort<ValidationDocument>
  readonly comparing?: ComparisonPort
  runs(): readonly RunDocument[]
  /**
   * Resolves when this node has what it takes to answer for a run: at once where every node has all windows, else when
   * it has gathered them from the others, or a short patience is over.
   */
  gather(runId: RunId): Promise<void>
  /** Undefined when this node does not know the run. */
  run(runId: RunId): RunDocument | undefined
  /** Undefined when this node does not know the run. Of a run that goes on: the report so far. */
  report(runId: RunId): Promise<Report | undefined>
  /** From a second of the run on. Undefined when this node does not know the run. */
  histograms(runId: RunId, from: number): Promise<HistogramsDocument | undefined>
  /** As the output `ndjson` has them. Undefined when this node does not know the run. */
  records?(runId: RunId, query: RecordsQuery): Promise<RecordsPage | undefined>
  /** Asks the mesh to stop a run gracefully; resolves once the coordinator has it. False when it had ended. */
  stop(runId: RunId, reason: string): Promise<boolean>
  /**
   * Keeps the result of a run for good, or lets it go as others do, on every node.
   *
   * @param by who asks for it, for the log
   */
  pin(runId: RunId, pinned: boolean, by: string): void
  /** Deletes a run that has ended, with its result, on every node. */
  delete(runId: RunId, by: string): void
  /** Changes a scenario's load; resolves once that is certain, which may be before it takes effect. */
  scale(runId: RunId, request: ScaleRequest): Promise<ScaledDocument>
  /** Calls back with what has happened so far, then with what happens, `end` last. Returns the unsubscriber. */
  subscribe(runId: RunId, listener: (item: RunStreamItem) => void): () => void
  nodes(): NodesDocument
  tasks(): readonly TaskDocument[]
  /** JSON Schema of suites, with the tasks of this node. */
  schema?(): object
  readonly reporting?: ReportPort
  /** Without it, there are no spans and series. */
  readonly spans?: SpanPort
  readiness(): ReadinessDocument
  /** Resolves when the runs that go on are added up for `metrics`, or a short patience is over. */
  gatherMetrics?(): Promise<void>
  /** Prometheus text format. */
  metrics(): string
}
