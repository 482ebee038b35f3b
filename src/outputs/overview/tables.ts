/** A report as tables of plain text, for the formats that lay them out: HTML and Markdown. */

import type { Verdict } from '../../metrics/documents/overview-document.ts'
import type { ReportHead, Totals } from '../../metrics/documents/report-document.ts'
import { writtenTags } from '../../metrics/history/run-tags.ts'
import { formatMeasured } from '../../suite/measures/format.ts'
import { formatCount, formatMs, formatPercent, formatRate, formatRunTime } from '../../suite/notation/format.ts'
import { statusesText } from '../terminal/statuses.ts'
import { baselineText, brokeText, observedText, stoppedText } from '../terminal/summary/thresholds.ts'
import { count, spanText } from '../terminal/summary/verdict.ts'
import { hasEnded, outcomeOf } from './standing.ts'

export interface TextTable {
  readonly title: string
  readonly columns: readonly { readonly name: string; readonly align: 'left' | 'right' }[]
  readonly rows: readonly TextRow[]
}

export interface TextRow {
  readonly cells: readonly string[]
  /** It adds up the rows below it. */
  readonly isSum?: boolean
  /** It tells of something that went wrong. */
  readonly isBad?: boolean
  /** Of its first cell. */
  readonly colour?: Verdict['colour']
}

export const words = (...names: string[]): TextTable['columns'] => names.map((name) => ({ name, align: 'left' }))
export const numbers = (...names: string[]): TextTable['columns'] => names.map((name) => ({ name, align: 'right' }))

const NONE = '–'

/** The rows that a table keeps where it has no room for all, in their order: the first, what went wrong, sums, then others. */
export function keptRows(rows: readonly TextRow[], most: number): TextRow[] {
  const weight = (row: TextRow) => (row === rows[0] ? 3 : row.isBad ? 2 : row.isSum ? 1 : 0)
  const kept = new Set(rows.toSorted((a, b) => weight(b) - weight(a)).slice(0, most))
  return rows.filter((row) => kept.has(row))
}

/** Which run it is, and which part of it. */
export function factsOf({ runId, status, startedAt, durationMs, coverage, span, tags }: ReportHead): string[] {
  return [
    ...(span === undefined ? [] : [spanText(span)]),
    `${status}, ${formatRunTime(durationMs)}`,
    count(new Set(coverage.nodes.map(({ node }) => node)).size, 'node', 'nodes'),
    ...(startedAt === null ? [] : [`${startedAt.slice(0, 19).replace('T', ' ')} UTC`]),
    ...writtenTags(tags),
    `run ${runId}`,
  ]
}

export function stepName(scenario: string, step: string): string {
  return scenario === step ? step : `${scenario} › ${step}`
}

export function stepsTable({ totals, scenarios }: ReportHead): TextTable {
  const rows = scenarios.flatMap(({ name, totals: own, steps, iterations }) => [
    ...(scenarios.length > 1 && steps.length > 1 ? [totalsRow(name, own, true)] : []),
    ...steps
      .filter(({ redirectsOf, totals }) => redirectsOf === undefined || totals.sent > 0)
      .map((step) => totalsRow(steps.length > 1 ? `${name} › ${step.name}` : stepName(name, step.name), step.totals)),
    ...(iterations === undefined ? [] : [totalsRow(`${name} (whole iterations)`, iterations)]),
  ])
  return {
    title: 'Scenarios and steps',
    columns: [...words('Step'), ...numbers('Sent', 'Rate', 'Failed', 'p50', 'p95', 'p99', 'Max'), ...words('Statuses')],
    rows: rows.length > 1 ? [totalsRow('All requests', totals, true), ...rows] : rows,
  }
}

function totalsRow(name: string, totals: Totals, isSum = false): TextRow {
  const { sent, rate, succeeded, failed, latency } = totals
  const ended = succeeded + failed
  // What fails before it is sent has no latency.
  const times = [latency.p50, latency.p95, latency.p99, latency.max].map((ms) =>
    latency.max === 0 ? NONE : formatMs(ms),
  )
  const share = ended === 0 ? NONE : formatPercent(failed / ended)
  const cells = [name, formatCount(sent), formatRate(rate), share, ...times, statusesText(totals)]
  return { cells, isSum, isBad: failed > 0 }
}

/** Those that do not hold first. */
export function thresholdsTable(report: ReportHead): TextTable {
  const rows = report.thresholds
    .toSorted((a, b) => Number(a.ok) - Number(b.ok))
    .map((one): TextRow => {
      const { colour, outcome } = outcomeOf(one, hasEnded(report))
      const condition = one.longest === undefined ? one.expression : `never ${one.expression}`
      const observed = [observedText(one), baselineText(one), one.ok ? '' : brokeText(one), stoppedText(one)].filter(
        (text) => text !== '',
      )
      return { colour, cells: [outcome, one.metric, condition, observed.join('; ')] }
    })
  return { title: 'Thresholds', columns: words('Outcome', 'Metric', 'Condition', 'Observed'), rows }
}

export function errorsTable({ totals: { errors, causes = {} } }: ReportHead): TextTable {
  const mostFirst = (counted: Totals['errors']) => Object.entries(counted).sort(([, a], [, b]) => b - a)
  const rows = mostFirst(errors).map(([kind, times]) => {
    const cause = mostFirst(causes).find(([text]) => text.startsWith(`${kind} `))
    return { cells: [kind, formatCount(times), cause?.[0].slice(kind.length + 1) ?? NONE] }
  })
  return { title: 'Errors', columns: [...words('Kind'), ...numbers('Requests'), ...words('Most frequent cause')], rows }
}

export function checksTable({ scenarios }: ReportHead): TextTable {
  const rows = scenarios.flatMap(({ name: scenario, script, checks, steps }) =>
    (script === undefined ? steps : [{ name: scenario, checks }]).flatMap((step) =>
      (step.checks ?? []).map(({ name, passed, failed }) => ({
        cells: [stepName(scenario, step.name), name, formatCount(passed), formatCount(failed)],
        isBad: failed > 0,
      })),
    ),
  )
  return { title: 'Checks', columns: [...words('Step', 'Check'), ...numbers('Passed', 'Failed')], rows }
}

export function measuresTable({ measures = [] }: ReportHead): TextTable {
  const rows = measures.map(({ name, unit, count: values, p50, p95, p99, max }) => ({
    cells: [
      name,
      formatCount(values),
      ...[p50, p95, p99, max].map((one) => (values === 0 ? NONE : formatMeasured(one, unit))),
    ],
  }))
  return { title: 'Measures', columns: [...words('Metric'), ...numbers('Values', 'p50', 'p95', 'p99', 'Max')], rows }
}

export function nodesTable({ coverage, generatorSaturated = [] }: ReportHead): TextTable {
  const rows = coverage.nodes.map(({ node, bootId, requests, lost }) => {
    const isSaturated = generatorSaturated.some((one) => one.bootId === bootId)
    const state = lost ? 'lost' : isSaturated ? 'saturated' : requests === 0 ? 'sent nothing' : 'kept up'
    return { cells: [node, state, formatCount(requests)], isBad: lost || isSaturated }
  })
  return { title: 'Nodes', columns: [...words('Node', 'State'), ...numbers('Requests')], rows }
}

export function eventsTable({ events }: ReportHead): TextTable {
  const rows = events.map(({ at, message }) => ({ cells: [formatRunTime(Math.max(0, at)), message] }))
  return { title: 'Events', columns: words('Time', 'What happened'), rows }
}
