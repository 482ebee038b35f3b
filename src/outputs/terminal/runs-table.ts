/** The table of `vajra runs`: fitted to a terminal, or whole, a line a run, for whatever reads it through a pipe. */

import { failedPart, type KeyFigures } from '../../metrics/history/key-figures.ts'
import { type ListedRun, limitOutcome, outcomeOf } from '../../metrics/history/outcome.ts'
import { type RunTags, writtenTags } from '../../metrics/history/run-tags.ts'
import { formatCount, formatMs, formatPercent, formatRate, formatRunTime } from '../../suite/notation/format.ts'
import { type Alignment, truncate, widthOf, wrap } from './layout.ts'
import { printable, styleFor } from './style.ts'
import { renderTable } from './table.ts'

/** What the table shows of `GET /v1/runs`. */
export interface RunsTableRow extends ListedRun {
  readonly runId: string
  readonly suite: string
  readonly createdAt: string
  readonly durationMs: number
  readonly shares: readonly unknown[]
  readonly pinned?: true
  readonly baseline?: true
  readonly tags?: RunTags
  readonly note?: string
}

interface Column {
  readonly head: string
  readonly cell: (run: RunsTableRow) => string
  readonly alignment: Alignment
}

const left = (head: string, cell: Column['cell']): Column => ({ head, cell, alignment: 'left' })
const right = (head: string, cell: Column['cell']): Column => ({ head, cell, alignment: 'right' })
const figure = (head: string, show: (figures: KeyFigures) => string) =>
  right(head, ({ figures }) => (figures === undefined ? '-' : show(figures)))

const SIZE = [
  right('duration', (run) => formatRunTime(run.durationMs)),
  right('nodes', (run) => formatCount(run.shares.length)),
]

const FIGURES = [
  figure('sent', ({ sent }) => formatCount(sent)),
  figure('rate', ({ rate }) => formatRate(rate)),
  figure('failed', (figures) => formatPercent(failedPart(figures))),
  ...(['p50', 'p95', 'p99'] as const).map((p) => figure(p, (all) => (all.p99 === 0 ? '-' : formatMs(all[p])))),
]

/** Scripts count these columns: new ones go to the end. */
const WHOLE = [
  left('run', (run) => run.runId),
  left('suite', (run) => run.suite),
  left('status', (run) => (run.degraded ? `${run.status} (degraded)` : run.status)),
  left('created', (run) => run.createdAt),
  ...SIZE,
  left('thresholds', (run) => verdict(run.thresholdsOk, 'hold', 'crossed')),
  left('coverage', (run) => verdict(run.complete, 'complete', 'incomplete')),
  ...FIGURES,
  left('remarks', (run) => [searchOf(run), remarksOn(run)].filter(Boolean).join(', ')),
]

/** Columns in the order in which they give way on a narrow terminal. */
const GIVING_WAY = ['nodes', 'sent', 'p50', 'duration', 'p99', 'rate', 'created (utc)', 'failed']

/** The part of an id that tells its millisecond; commands take it for the whole. */
const SHORT_ID = 9

export interface RunsTableOptions {
  readonly colour: boolean
  /** Of a terminal; left out for a pipe or a file. */
  readonly width?: number | undefined
  /** All are of the one suite that was asked for. */
  readonly oneSuite?: boolean
}

/** In the order given; says so when there is none. */
export function renderRuns(runs: readonly RunsTableRow[], options: RunsTableOptions): string {
  const { colour, width, oneSuite = false } = options
  if (runs.length === 0) return 'no runs'
  const columns = width === undefined ? WHOLE : columnsWithin(width, runs, oneSuite)
  const heads = columns.map(({ head }) => head)
  const rows = runs.map((run) => columns.map(({ cell }) => cell(run)))
  const table = renderTable(heads, rows, { colour, alignments: columns.map(({ alignment }) => alignment) })
  if (width === undefined) return table
  const { dim } = styleFor(colour)
  const below = (run: RunsTableRow) =>
    wrap(printable(remarksOn(run)), width - 2).flatMap((line) => (line === '' ? [] : `  ${dim(line)}`))
  const [head, ...lines] = table.split('\n')
  return [head, ...lines.flatMap((line, i) => [line, ...below(runs[i]!)])].join('\n')
}

function columnsWithin(width: number, runs: readonly RunsTableRow[], oneSuite: boolean): readonly Column[] {
  const shortId = ({ runId }: RunsTableRow) => runId.slice(0, SHORT_ID)
  const isShort = width < 140 && new Set(runs.map(shortId)).size === runs.length
  const all = [
    left('run', (run) => (isShort ? shortId(run) : run.runId)),
    ...(oneSuite ? [] : [left('suite', (run) => truncate(run.suite, Math.floor(width / 5)))]),
    left('created (utc)', (run) => run.createdAt.slice(0, 16).replace('T', ' ')),
    left('result', (run) => outcomeOf(run).word),
    ...SIZE,
    ...FIGURES,
  ]
  const widest = ({ head, cell }: Column) => runs.reduce((most, run) => Math.max(most, widthOf(cell(run))), head.length)
  const widths = new Map(all.map((column) => [column.head, widest(column)]))
  for (const head of GIVING_WAY) {
    if ([...widths.values()].reduce((sum, one) => sum + 2 + one) > width) widths.delete(head)
  }
  return all.filter(({ head }) => widths.has(head))
}

function searchOf({ figures }: RunsTableRow): string {
  return figures?.limit === undefined ? '' : `limit: ${limitOutcome(figures.limit).word}`
}

function remarksOn({ baseline, pinned, tags, note }: RunsTableRow): string {
  const noted = note && `"${note.replaceAll('\n', ' ')}"`
  return [baseline && 'baseline', pinned && 'pinned', ...writtenTags(tags), noted].filter(Boolean).join(', ')
}

function verdict(value: boolean | null, yes: string, no: string): string {
  if (value === null) return '-'
  return value ? yes : no
}
