/** What a node keeps in memory of each run besides the core's state: the parsed suite, live totals, the report. */

import type { RunId } from '../../../base/ids.ts'
import { firstSequenceOf, memberOf, revisionsIn, type ShareTable } from '../../../coordination/shares/share-table.ts'
import type { RunSuite } from '../../../coordination/state/messages.ts'
import { withBaseline } from '../../../metrics/baseline/baseline-thresholds.ts'
import type { Report } from '../../../metrics/documents/report-document.ts'
import { RunAccumulator } from '../../../metrics/report/accumulator.ts'
import type { Teller } from '../../../metrics/thresholds/running/complete-seconds.ts'
import type { WindowBatch } from '../../../metrics/windows/window.ts'
import { parseSuite } from '../../../reading/suites/parse.ts'
import type { Suite } from '../../../suite/contents/spec.ts'
import { endWithRows } from '../../../suite/load/planned/data-end.ts'
import { seedOf } from '../../firing/run-workers.ts'
import { Backlog, type Told } from './backlog.ts'
import { RunWatch } from './run-watch.ts'

/** Parsed suites kept by their text: a run's record is seen several times on its way in. */
const PARSED_LIMIT = 64

/** Parses suites, each once: the same text with other files is another suite. */
export class SuiteCache {
  readonly #parsed = new Map<string, Suite | null>()

  /** Null for a suite with errors. */
  get(source: RunSuite): Suite | null {
    const { text, ...others } = source
    const key = `${JSON.stringify(others)}${text}`
    const known = this.#parsed.get(key)
    if (known !== undefined) return known
    const result = parseSuite(source)
    const suite = result.ok ? withBaseline(endWithRows(result.suite), source.baseline) : null
    if (this.#parsed.size >= PARSED_LIMIT) {
      const [oldest] = this.#parsed.keys()
      if (oldest !== undefined) this.#parsed.delete(oldest)
    }
    this.#parsed.set(key, suite)
    return suite
  }
}

/** One run's page. */
export class RunPage {
  readonly runId: RunId
  readonly suite: Suite
  /** The final report, once it is built. */
  report: Report | undefined
  #accumulator: Backlog<RunAccumulator> | undefined
  #watch: Backlog<RunWatch> | undefined
  /** The table that the watch knows who takes part from. */
  #watchTable: ShareTable | undefined
  /** How many changes of the load the watch was begun with. */
  #watchedRevisions = 0
  /** Windows came from nodes that the table did not name yet. */
  readonly #strangers = new Set<string>()

  constructor(runId: RunId, suite: Suite) {
    this.runId = runId
    this.suite = suite
  }

  /** Takes a batch into the live totals, if they are being kept and its node takes part. */
  add(batch: WindowBatch, table: ShareTable | null): void {
    const member = table === null ? undefined : memberOf(table, batch.bootId)
    if (member === undefined) {
      this.#strangers.add(batch.bootId)
      return
    }
    this.#accumulator?.add(member.node, batch)
    this.#watch?.add(member.node, batch)
  }

  /** A new table may make strangers members: the totals are then made anew from what is stored. */
  noteTable(table: ShareTable): void {
    // A watch that still catches up would judge the newest seconds by the load from before.
    if (this.#watchTable === undefined && this.isWatched && revisionsIn(table).length !== this.#watchedRevisions)
      this.forgetWatch()
    const known = [...this.#strangers].filter((stranger) => memberOf(table, stranger) !== undefined)
    if (known.length === 0) return
    for (const stranger of known) this.#strangers.delete(stranger)
    this.forgetSums()
  }

  /** The live totals; undefined while they are being made from the stored batches. */
  totals(stored: () => Iterable<WindowBatch>, table: ShareTable | null): RunAccumulator | undefined {
    if (this.#accumulator === undefined) {
      const totals = new RunAccumulator(this.suite)
      this.#accumulator = new Backlog(totals, ofMembers(stored(), table), (_, batch) => totals.add(batch))
    }
    return this.#sumOf(this.#accumulator)
  }

  /** Resolves when the live totals are not being made any more. */
  async addedUp(): Promise<void> {
    await this.#accumulator?.ended
  }

  /** Whether the run's seconds are watched here. */
  get isWatched(): boolean {
    return this.#watch !== undefined
  }

  /** What watches them; undefined while it is being made from the stored batches. */
  watch(stored: () => Iterable<WindowBatch>, table: ShareTable): RunWatch | undefined {
    if (this.#watch === undefined) {
      const made = new RunWatch(this.suite, seedOf(this.runId), revisionsIn(table))
      this.#watch = new Backlog(made, ofMembers(stored(), table), (node, batch) => made.add(node, batch))
      this.#watchTable = undefined
      this.#watchedRevisions = revisionsIn(table).length
    }
    const watch = this.#sumOf(this.#watch)
    if (watch === undefined) return undefined
    if (this.#watchTable !== table) watch.expect(tellersIn(table), revisionsIn(table))
    this.#watchTable = table
    return watch
  }

  /** After a failure the next question begins anew. */
  #sumOf<Sum>(backlog: Backlog<Sum>): Sum | undefined {
    try {
      return backlog.sum
    } catch (error) {
      this.forgetSums()
      throw error
    }
  }

  forgetWatch(): void {
    this.#watch?.end()
    this.#watch = undefined
  }

  /** Of an ended run neither live totals nor the watch are needed any more. */
  forgetSums(): void {
    this.#accumulator?.end()
    this.#accumulator = undefined
    this.forgetWatch()
  }
}

function* ofMembers(batches: Iterable<WindowBatch>, table: ShareTable | null): Iterable<Told> {
  if (table === null) return
  for (const batch of batches) {
    const member = memberOf(table, batch.bootId)
    if (member !== undefined) yield [member.node, batch]
  }
}

/** The nodes whose windows are still to come, or may be. */
function tellersIn({ members }: ShareTable): Teller[] {
  return members.flatMap((member) => {
    const { bootId, firstFrom, lostAt, left, final } = member
    if (firstFrom === null || lostAt !== null || left) return []
    const lastSequence = final?.lastSequence ?? Number.POSITIVE_INFINITY
    return [{ bootId, firstSequence: firstSequenceOf(member), lastSequence }]
  })
}

export class RunBook {
  readonly #pages = new Map<RunId, RunPage>()

  page(runId: RunId): RunPage | undefined {
    return this.#pages.get(runId)
  }

  open(runId: RunId, suite: Suite): RunPage {
    const page = this.#pages.get(runId) ?? new RunPage(runId, suite)
    this.#pages.set(runId, page)
    return page
  }

  close(runId: RunId): void {
    this.#pages.get(runId)?.forgetSums()
    this.#pages.delete(runId)
  }

  runIds(): RunId[] {
    return [...this.#pages.keys()]
  }
}
