/**
 * The runs that a node knows: what it answers about each, and what it does as they go on. It puts together the book of
 * runs, live totals, reports, listeners, windows that are gathered, and the watch over thresholds.
 */

import type { HistogramsDocument, RunDocument, RunStreamItem } from '../../api/ports/node-port.ts'
import type { Clock, MonotonicMs } from '../../base/clock.ts'
import type { RunId } from '../../base/ids.ts'
import type { Log } from '../../base/log.ts'
import type { Input } from '../../coordination/state/io.ts'
import { isActiveRun, type RunState } from '../../coordination/state/run-state.ts'
import type { CoreState } from '../../coordination/state/state.ts'
import type { Report, RunStatus } from '../../metrics/documents/report-document.ts'
import type { WindowBatch } from '../../metrics/windows/window.ts'
import type { StorePort } from '../../stores/store-port.ts'
import type { Shelf } from '../results/shelf.ts'
import type { RunBook, SuiteCache } from './book/run-book.ts'
import type { RunMaterial } from './book/run-material.ts'
import { CoordinatorWatch } from './coordinator-watch.ts'
import { Gathering } from './gathering.ts'
import { isOver, tableOf } from './interrupted.ts'
import { LiveRuns } from './live-runs.ts'
import { runDocument, statusOf } from './run-document.ts'
import { histogramsOf } from './run-histograms.ts'
import { RunReports } from './run-reports.ts'
import { lastFigures, type RunFigures } from './told/node-metrics.ts'
import { RunLog } from './told/run-log.ts'
import { RunStreams } from './told/run-streams.ts'

/** Whoever asks about a run waits this long at most until its windows have been gathered, in milliseconds. */
const GATHER_MS = 3000

/** The last figures of a run are among the metrics for so long, for whoever collects them seldom. */
const SHOWN_MS = 300_000

/** A report is waited for while windows have come within this time, in milliseconds. */
const COMING_MS = 10_000

export interface NodeRunsParts {
  readonly state: () => CoreState
  readonly input: (input: Input) => void
  readonly clock: Pick<Clock, 'monotonic'>
  readonly store: StorePort
  readonly book: RunBook
  readonly suites: SuiteCache
  readonly shelf: Shelf
  readonly log: Log
}

export class NodeRuns {
  readonly #parts: NodeRunsParts
  readonly #live: LiveRuns
  readonly #reports: RunReports
  readonly #gathering: Gathering
  readonly #watch: CoordinatorWatch
  readonly #streams: RunStreams
  readonly #log: RunLog
  /** Runs whose figures are among the metrics: when they were last seen to go on. */
  readonly #shown = new Map<RunId, MonotonicMs>()
  /** The last figures of those that have left memory. */
  readonly #figures = new Map<RunId, RunFigures>()

  constructor(parts: NodeRunsParts) {
    this.#parts = parts
    const { state, input, store, book, log } = parts
    const now = parts.clock.monotonic
    this.#log = new RunLog(log)
    this.#live = new LiveRuns({ state, now, book, store })
    this.#reports = new RunReports({
      ...{ store, book, log, now },
      runs: () => state().runs,
      comesIn: (runId) => this.#gathering.isComing(runId, COMING_MS),
      reported: (runId) => {
        this.#streams.end(runId)
        this.#log.reported(this.#reports.final(runId)!)
        this.#gathering.progressed(runId)
      },
    })
    this.#gathering = new Gathering({
      ...{ state, input, now },
      isReported: (runId) => this.#reports.final(runId) !== undefined,
      isOver: (runId) => this.#isOver(runId),
    })
    const stored = (runId: RunId) => this.#live.stored(runId)
    this.#watch = new CoordinatorWatch({ state, input, book, stored, gathering: this.#gathering })
    this.#streams = new RunStreams({
      events: (runId) => (this.#run(runId) ?? parts.shelf.read(runId))?.table?.events ?? [],
      live: (runId) => this.#liveItem(runId),
      end: (runId) => this.#endItem(runId),
    })
  }

  #run(runId: RunId) {
    return this.#parts.state().runs.get(runId)
  }

  get #now() {
    return this.#parts.clock.monotonic()
  }

  #isOver(runId: RunId): boolean {
    const run = this.#run(runId)
    return run !== undefined && isOver(run, this.#now)
  }

  /** All runs, newest first. */
  list(): readonly RunDocument[] {
    const { state, shelf } = this.#parts
    const here = [...state().runs.values()].map((run) => this.#document(run))
    return shelf.listedWith(here)
  }

  #document(run: RunState): RunDocument {
    return this.#parts.shelf.withMarks(runDocument(run, this.#reports.final(run.record.runId), this.#now))
  }

  /** One run, with live totals while it goes on; undefined when this node does not know it. */
  get(runId: RunId): RunDocument | undefined {
    const run = this.#run(runId)
    const kept = this.#parts.shelf.get(runId)
    if (run === undefined) return kept === undefined ? undefined : this.#parts.shelf.withMarks(kept.document)
    const document = this.#document(run)
    const live = isActiveRun(run) ? this.#live.get(runId) : undefined
    return live === undefined ? document : { ...document, live }
  }

  /** All windows of the run are needed here. To be said again every few seconds. */
  want(runId: RunId): void {
    this.#gathering.want(runId)
  }

  gather(runId: RunId): Promise<void> {
    return this.#gathering.gather(runId, GATHER_MS)
  }

  addedUp(runIds = this.#parts.book.runIds()): Promise<void> {
    return this.#live.addedUp(runIds)
  }

  /** The final report, as far as it is in memory. */
  final(runId: RunId): Report | undefined {
    return this.#reports.final(runId)
  }

  /** Whether this node has a part of the run's windows, and looks after that. */
  isAggregated(runId: RunId): boolean {
    return this.#gathering.isPart(runId)
  }

  /** Whether nothing is left to be done for a run that is over. */
  isReported(runId: RunId): boolean {
    return this.#reports.final(runId) !== undefined && !this.#reports.isMaking(runId) && !this.#gathering.isPart(runId)
  }

  async report(runId: RunId): Promise<Report | undefined> {
    const kept = this.#parts.shelf.report(runId)
    if (kept !== undefined) return kept
    if (this.#isOver(runId)) this.#gathering.want(runId)
    else await this.gather(runId)
    return this.#reports.get(runId)
  }

  /** Undefined when this node does not know the run. */
  async material(runId: RunId): Promise<RunMaterial | undefined> {
    await this.gather(runId)
    const { shelf, suites } = this.#parts
    const run = this.#run(runId)
    const known = run === undefined ? shelf.read(runId) : { record: run.record, table: tableOf(run, this.#now) }
    const suite = known === undefined ? null : suites.get(known.record.source)
    if (known === undefined || suite === null) return undefined
    const over = run === undefined || this.#isOver(runId)
    return { runId, record: known.record, suite, table: known.table, over }
  }

  async histograms(runId: RunId, from: number): Promise<HistogramsDocument | undefined> {
    const run = await this.material(runId)
    return run === undefined ? undefined : histogramsOf(this.#parts.store, run, from)
  }

  subscribe(runId: RunId, listener: (item: RunStreamItem) => void): () => void {
    this.#gathering.want(runId)
    return this.#streams.subscribe(runId, listener)
  }

  /** How many runs there are of each status. */
  countByStatus(): ReadonlyMap<RunStatus, number> {
    const counts = new Map<RunStatus, number>()
    for (const run of this.#parts.state().runs.values()) {
      const status = statusOf(run, this.#now)
      counts.set(status, (counts.get(status) ?? 0) + 1)
    }
    for (const { document } of this.#parts.shelf.all()) {
      counts.set(document.status, (counts.get(document.status) ?? 0) + 1)
    }
    return counts
  }

  /** Figures of the runs that go on, and the last ones of those that ended a short time ago. */
  figures(): readonly RunFigures[] {
    return [...this.#shown.keys()].flatMap((runId): RunFigures | readonly RunFigures[] => {
      const last = this.#figures.get(runId)
      if (last !== undefined) return last
      const report = this.#reports.final(runId)
      return report === undefined ? (this.#live.get(runId) ?? []) : lastFigures(report)
    })
  }

  /** Has the metrics show the runs that go on, and forget the others in time. */
  #show(): void {
    const now = this.#now
    for (const [runId, run] of this.#parts.state().runs) if (isActiveRun(run)) this.#shown.set(runId, now)
    for (const [runId, activeAt] of this.#shown) {
      if (activeAt >= now - SHOWN_MS && (this.#figures.has(runId) || this.#run(runId) !== undefined)) continue
      this.#shown.delete(runId)
      this.#figures.delete(runId)
    }
  }

  /** The run leaves memory: what there is to know of it is in the store, or nowhere. */
  forget(runId: RunId): void {
    const report = this.#shown.has(runId) ? this.#reports.final(runId) : undefined
    if (report !== undefined) this.#figures.set(runId, lastFigures(report))
    this.#parts.book.close(runId)
    this.#log.forget(runId)
    this.#reports.forget(runId)
  }

  /** A run was taken here. @param by who asked for it */
  submitted(runId: RunId, by: string): void {
    const run = this.#run(runId)
    if (run !== undefined) this.#log.submitted(runId, run.facts.suite, by)
  }

  /** A run is new, or its table is. */
  changed(runId: RunId): void {
    const { book, suites } = this.#parts
    const run = this.#run(runId)
    const suite = run === undefined ? null : suites.get(run.record.source)
    if (run === undefined || suite === null) return
    const page = book.open(runId, suite)
    if (run.table !== null) page.noteTable(run.table)
    this.#streams.changed(runId)
    this.#watch.progressed(runId)
    if (isActiveRun(run)) this.#shown.set(runId, this.#now)
    // Of a dormant run nobody tells what happens, only what has.
    this.#log.happened(runId, run.table?.events ?? [], run.dormant || this.#isOver(runId))
    // What is gathered is added up as it comes, so that the first question need not wait.
    if (this.#gathering.isPart(runId) && !this.#isOver(runId)) this.#live.addUp(runId)
  }

  /** Windows of a run are stored. */
  stored(batch: WindowBatch): void {
    const { runId } = batch
    this.#parts.book.page(runId)?.add(batch, this.#run(runId)?.table ?? null)
    this.#gathering.progressed(runId)
    this.#watch.progressed(runId)
  }

  /** All windows of a run are here that will ever be. */
  settled(runId: RunId): void {
    this.#reports.settle(runId)
  }

  /** Once a second: live totals to listeners, interrupted runs, and the coordinator's look at thresholds. */
  tick(): void {
    for (const runId of [...this.#streams.runIds(), ...this.#reports.awaited()]) this.#gathering.want(runId)
    this.#gathering.tick()
    this.#show()
    for (const runId of this.#parts.book.runIds()) {
      if (this.#isOver(runId) && this.#gathering.isIdle(runId)) this.#parts.book.page(runId)?.forgetSums()
    }
    this.#streams.tick()
    this.#reports.settleInterrupted()
    this.#watch.tick()
  }

  #liveItem(runId: RunId) {
    const data = this.#live.get(runId)
    return data === undefined ? undefined : ({ type: 'live', data } as const)
  }

  #endItem(runId: RunId) {
    const isOver = this.#reports.final(runId) !== undefined || this.#parts.shelf.get(runId) !== undefined
    return isOver ? ({ type: 'end', data: this.get(runId)! } as const) : undefined
  }
}
