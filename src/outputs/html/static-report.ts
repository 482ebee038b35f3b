/**
 * The report for where no script runs. Jenkins serves files with `sandbox allow-same-origin; default-src 'none'; img-src
 * 'self'; style-src 'self'`, which refuses `<style>`, `style=` and images in `data:` too. So all looks come from the
 * attributes that HTML had before there were style sheets, which are also what programs for mail keep.
 */

import type { OverviewDocument, Verdict } from '../../metrics/documents/overview-document.ts'
import type { SeriesDocument } from '../../metrics/documents/span-document.ts'
import { formatCount } from '../../suite/notation/format.ts'
import { conditionLines } from '../overview/bound-lines.ts'
import { hasEnded } from '../overview/standing.ts'
import { standsOutTable } from '../overview/stands-out-table.ts'
import {
  checksTable,
  errorsTable,
  eventsTable,
  factsOf,
  keptRows,
  measuresTable,
  nodesTable,
  stepsTable,
  type TextRow,
  type TextTable,
  thresholdsTable,
} from '../overview/tables.ts'
import { traceTables } from '../overview/trace-tables.ts'
import { trialsTable } from '../overview/trials-table.ts'
import { html, INK, type Markup } from './markup.ts'
import { staticCharts } from './static-charts.ts'

const GROUNDS = { green: '#e9f6ee', amber: '#fdf4e0', red: '#fdeeee' } as const
const MARKS = { green: '✓', amber: '!', red: '✗' } as const

/** What no attribute can do: a table that is wider than a phone scrolls by itself. Where this is refused, it juts out. */
export const STATIC_STYLE = '@media screen{.plain-table{contain:inline-size;overflow-x:auto}}'

/** Rows of a table. */
const MOST_ROWS = 200

export function staticReport({ report, verdict, lines }: OverviewDocument, series: SeriesDocument): Markup {
  const sections = [
    html`<h1><font size="5">${breakable(report.suite)}</font></h1>${muted(factsOf(report).join(' · '))}${verdictBox(verdict)}`,
    ...[trialsTable, thresholdsTable, standsOutTable, stepsTable].flatMap((of) => table(of(report))),
    ...staticCharts(series, [...lines, ...conditionLines(report)], hasEnded(report) ? report.durationMs : undefined),
    ...[errorsTable, checksTable, measuresTable].flatMap((of) => table(of(report))),
    ...traceTables(report).flatMap(table),
    ...[nodesTable, eventsTable].flatMap((of) => table(of(report))),
    muted(
      'This is the plain version of a report of Vajra Mesh. For all charts and filters, save the file and open it in a browser.',
    ),
  ]
  return html`${sections.map(column)}`
}

/** As wide as is good to read, or as the window. Each section has its own, so that a wide table widens no text. */
function column(content: Markup): Markup {
  return html`<table role="presentation" width="100%" cellspacing="0" cellpadding="3"><tr><td></td><td width="1080">
  <font face="system-ui, Segoe UI, Helvetica, Arial, sans-serif" size="2" color="${INK.text}">${content}</font></td><td></td></tr></table>`
}

/** A long word, such as a URL, may be broken: it would widen all around it. */
function breakable(text: string): Markup {
  const pieces = text.split(/(\S{16})(?=\S{4})/u)
  return html`${pieces.map((piece, index) => (index % 2 === 0 ? piece : html`${piece}<wbr>`))}`
}

function muted(text: string): Markup {
  return html`<p><font color="${INK.muted}">${breakable(text)}</font></p>`
}

function marked(colour: Verdict['colour'], text = ''): Markup {
  return html`<font color="${INK[colour]}"><b>${MARKS[colour]}&nbsp;${text}</b></font>`
}

function verdictBox({ colour, headline, reasons }: Verdict): Markup {
  const rows = reasons.map(
    (one) => html`<tr valign="top"><td align="center">${marked(one.colour)}</td><td>${breakable(one.text)}</td></tr>`,
  )
  return html`<table role="presentation" width="100%" cellspacing="0" cellpadding="12" bgcolor="${GROUNDS[colour]}"><tr><td>
  <table role="presentation" cellspacing="0" cellpadding="3">
  <tr><td><font size="3">${marked(colour, headline)}</font></td></tr></table>
  <table role="presentation" cellspacing="0" cellpadding="3">${rows}</table></td></tr></table>`
}

function table({ title, columns, rows }: TextTable): Markup[] {
  if (rows.length === 0) return []
  const head = columns.map(
    ({ name, align }) => html`<th scope="col" align="${align}"><font color="${INK.muted}">${name}</font></th>`,
  )
  return [
    html`<h2><font size="3">${title}</font></h2>
    <div class="plain-table" tabindex="0"><table aria-label="${title}" width="100%" cellspacing="0" cellpadding="7" rules="rows" frame="below" bordercolor="${INK.border}">
    <tr bgcolor="${INK.ground}">${head}</tr>${keptRows(rows, MOST_ROWS).map((one) => row(one, columns))}</table></div>
    ${rows.length > MOST_ROWS && muted(`And ${formatCount(rows.length - MOST_ROWS)} more, which the report has as JSON.`)}`,
  ]
}

function row({ cells, colour, isSum }: TextRow, columns: TextTable['columns']): Markup {
  const all = cells.map((text, index) => {
    const content =
      index === 0 && colour !== undefined
        ? marked(colour, text)
        : isSum
          ? html`<b>${breakable(text)}</b>`
          : breakable(text)
    return html`<td${columns[index]!.align === 'right' && html` align="right"`}>${content}</td>`
  })
  return html`<tr valign="top">${all}</tr>\n`
}
