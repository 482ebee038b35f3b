/** Takes a run's windows as its report does, and says at the end what stands out. */

import { WINDOW_MS } from '../../base/clock.ts'
import type { Suite } from '../../suite/contents/spec.ts'
import type { ReportHead, ReportHeader } from '../documents/report-document.ts'
import { nameBounds, OTHER_NAME } from '../windows/code-names.ts'
import { NamedSums } from '../windows/named-sums.ts'
import type { Window, WindowBatch } from '../windows/window.ts'
import { Cells, Grid } from './cells.ts'
import { Horizon } from './horizon.ts'
import { SaturatedSeconds } from './saturated-seconds.ts'
import { sharedCourse } from './shared-course.ts'
import { standsOut } from './stands-out.ts'
import { changesOf, type StepChange, type WatchedStep } from './step-changes.ts'

/** Of a false alarm in a run, shared among all its series. */
const CHANCE = 0.05

/** Between two pauses: some milliseconds, and some tens where they are full of changes. */
const CELLS_AT_ONCE = 3600

export class ShiftWatch {
  readonly #header: ReportHeader
  readonly #suite: Suite
  readonly #grid: Grid
  /** By scenario and step. The calls of code are told apart as its report does; any other step has one name. */
  readonly #cells: readonly (readonly NamedSums<Cells>[])[]
  readonly #saturated: SaturatedSeconds
  readonly #horizon = new Horizon()

  constructor(header: ReportHeader, suite: Suite) {
    const { span, durationMs, participants } = header
    const bounds = nameBounds(suite)
    const most = suite.scenarios
      .flatMap(({ steps }) => steps)
      .reduce((sum, { calls }) => sum + (calls ? bounds.names + bounds.watched.size + 1 : 1), 0)
    const grid = new Grid(span?.from ?? 0, Math.min(durationMs, suite.durationMs, span?.to ?? durationMs), most)
    this.#header = header
    this.#suite = suite
    this.#grid = grid
    this.#cells = suite.scenarios.map(({ steps }) =>
      steps.map(() => new NamedSums(() => new Cells(grid.length), bounds)),
    )
    this.#saturated = new SaturatedSeconds(participants, grid)
  }

  /**
   * Adds a batch that the report has taken, and so has checked.
   *
   * @param requests what its windows say of requests
   */
  add(batch: WindowBatch, requests: readonly Window[]): void {
    const { sequence } = batch
    const grid = this.#grid
    const isWithin = sequence >= grid.first && sequence < grid.end
    if (isWithin) this.#saturated.add({ ...batch, windows: requests })
    this.#horizon.add(batch)
    for (const window of requests) {
      const { steps, startMs, durationMs } = this.#suite.scenarios[window.scenario]!
      // Also for no cell: the same names must find room as in the report.
      const cells = this.#cells[window.scenario]![window.step]?.open(
        (steps[window.step]!.calls && window.name) || OTHER_NAME,
      )
      const endMs = Math.min(startMs + durationMs, this.#header.durationMs)
      // What is answered after the end of the load are the slow ones alone.
      if (isWithin && sequence * WINDOW_MS < endMs) cells?.addLatencies(grid.cellOf(sequence), window)
      const isCut = (sequence + 1) * WINDOW_MS >= endMs && this.#horizon.cuts(sequence, window)
      if (!isCut) cells?.addOutcomes(grid, sequence, window)
    }
  }

  /** Comes to the field of the report, or to none where nothing stands out; with pauses for a caller that must not block. */
  *look(head: ReportHead): Generator<void, Pick<ReportHead, 'standsOut'>> {
    const [steps, grid] = [this.#steps(head), this.#grid]
    const shared = sharedCourse(
      steps.map(({ cells }) => cells),
      grid,
    )
    const changes: StepChange[] = []
    for (const [index, step] of steps.entries()) {
      changes.push(...changesOf(step, grid, CHANCE / (3 * steps.length), shared))
      if ((index + 1) % Math.ceil(CELLS_AT_ONCE / grid.length) === 0) yield
    }
    if (changes.length === 0) return {}
    const { revisions, durationMs } = this.#header
    const run = { suite: this.#suite, saturated: this.#saturated, events: head.events, revisions, durationMs }
    return { standsOut: standsOut(changes, steps, grid, run) }
  }

  #steps({ scenarios }: ReportHead): WatchedStep[] {
    return this.#suite.scenarios.flatMap(({ name: scenario, steps: own, startMs }, index) =>
      own.flatMap(({ name, calls }, number) =>
        this.#cells[index]![number]!.entries().flatMap(([call, cells]): WatchedStep[] => {
          const step = calls ? call : name
          const errors = scenarios[index]!.steps.find((one) => one.name === step)?.totals.errors
          return errors === undefined
            ? []
            : [{ scenario, step, cells, startMs, errors, horizon: this.#horizon.of(index) }]
        }),
      ),
    )
  }
}
