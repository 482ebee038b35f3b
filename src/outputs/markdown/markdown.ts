/** A report as a comment on a pull request: the verdict, thresholds, differences to the baseline, and steps. */

import { differenceWords } from '../../metrics/comparison/difference-words.ts'
import type { ComparisonDocument, Difference } from '../../metrics/documents/comparison-document.ts'
import type { ReportHead } from '../../metrics/documents/report-document.ts'
import { formatCount, formatMs, formatPercent, formatRate } from '../../suite/notation/format.ts'
import { hasEnded } from '../overview/standing.ts'
import { standsOutTable } from '../overview/stands-out-table.ts'
import {
  errorsTable,
  eventsTable,
  factsOf,
  keptRows,
  numbers,
  stepName,
  stepsTable,
  type TextRow,
  type TextTable,
  thresholdsTable,
  words,
} from '../overview/tables.ts'
import { traceTables } from '../overview/trace-tables.ts'
import { trialsTable } from '../overview/trials-table.ts'
import { verdictOn } from '../overview/verdict.ts'
import { plain } from './plain.ts'

/** GitHub takes 65,536 characters in a comment; the rest is for what a job writes around the report. */
export const LONGEST_MARKDOWN = 60_000

/** Lines of a table or a list, where there is room. */
const MOST_ROWS = 128

const MARKS = { green: '✅', amber: '⚠️', red: '❌' } as const

/** @param comparison with the baseline, where there is one */
export function renderMarkdown(report: ReportHead, comparison?: ComparisonDocument): string {
  const { colour, headline, reasons } = verdictOn(report, hasEnded(report))
  const ofOutputs = report.events.filter(({ kind }) => kind === 'output-failed' || kind === 'output-resumed')
  for (let most = MOST_ROWS; ; most = Math.floor(most / 2)) {
    const blocks = [
      `### ${MARKS[colour]} Load test: ${plain(report.suite)}`,
      `**${plain(headline)}**`,
      `<sub>${factsOf(report).map(plain).join(' · ')}</sub>`,
      ...lines(
        [],
        reasons.map((one) => `- ${MARKS[one.colour]} ${plain(one.text)}`),
        most,
      ),
      ...section(trialsTable(report), most),
      ...section(thresholdsTable(report), most),
      ...(comparison === undefined ? [] : comparisonBlocks(comparison, most)),
      ...section(standsOutTable(report), most),
      ...section(stepsTable(report), most),
      ...section(errorsTable(report), most),
      ...traceTables(report).flatMap((one) => section(one, most)),
      ...section({ ...eventsTable({ ...report, events: ofOutputs }), title: 'Outputs' }, most),
    ]
    const text = `${blocks.join('\n\n')}\n`
    if (text.length <= LONGEST_MARKDOWN || most === 0) return text
  }
}

/** All figures of the whole; of steps those that differ, the worse ones first. */
function comparisonBlocks(
  { runs, headline, notes, totals, steps, unmatched }: ComparisonDocument,
  most: number,
): string[] {
  const differing = ['slower', 'faster'].flatMap((kind) => steps.filter(({ verdict }) => verdict === kind))
  const isOneStep = steps.length === totals.length && unmatched.length === 0
  const rows = [
    ...totals.map((one) => differenceRow('All requests', one)),
    ...(isOneStep ? [] : differing.map((one) => differenceRow(stepName(one.scenario, one.step), one))),
  ]
  const columns = [...words('Step', 'Figure'), ...numbers('Baseline', 'This run'), ...words('Difference')]
  const alone = unmatched.map(
    ({ scenario, step, only }) =>
      `Only ${only === 'before' ? 'the baseline' : 'this run'} has ${stepName(scenario, step)}.`,
  )
  return [
    `#### Against the baseline ${plain(runs[0].runId)}`,
    plain(headline),
    ...table({ columns, rows }, most),
    ...lines(
      [],
      [...notes, ...alone].map((note) => `- ${plain(note)}`),
      most,
    ),
  ]
}

function differenceRow(name: string, difference: Difference): TextRow {
  const { metric, before, after, verdict } = difference
  const format = metric === 'rate' ? formatRate : metric === 'errors' ? formatPercent : formatMs
  const cells = [name, metric, format(before), format(after), differenceWords(difference)]
  return verdict === 'same' ? { cells } : { cells, colour: verdict === 'slower' ? 'amber' : 'green' }
}

function section(content: TextTable, most: number): string[] {
  return content.rows.length === 0 ? [] : [`#### ${content.title}`, ...table(content, most)]
}

function table({ columns, rows }: Omit<TextTable, 'title'>, most: number): string[] {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`
  const head = [columns.map(({ name }) => name), columns.map(({ align }) => (align === 'right' ? '--:' : ':--'))]
  const body = keptRows(rows, most).map(({ cells, isSum, colour }) => {
    const [first, ...others] = cells.map(plain)
    return line([`${colour === undefined ? '' : `${MARKS[colour]} `}${isSum ? `**${first}**` : first}`, ...others])
  })
  return lines(head.map(line), body, most, rows.length)
}

function lines(head: readonly string[], body: readonly string[], most: number, all = body.length): string[] {
  if (all === 0) return []
  const shown = [...head, ...body.slice(0, most)].join('\n')
  return all > most ? [shown, `And ${formatCount(all - most)} more, which have no room here.`] : [shown]
}
