/** What gives variables new values in each iteration: CSV data sets, random variables and counters. */

import { isColumnName } from '../../../suite/templates/column-names.ts'
import type { Written } from '../common/importer.ts'
import { type Element, isOn, said } from './plan/elements.ts'
import { randomOf } from './plan/functions.ts'
import type { Reading } from './plan/reading.ts'

/** Makes the variables of an element known, if it is one that has some. */
export function giveValues(element: Element, isRepeated: boolean, reading: Reading): void {
  const { values, ledger } = reading
  const get = (key: string) => values.literal(said(element, key))?.trim()
  const doubts = isRepeated
    ? [`${element.kind} gives one value for an iteration here, not one for each repetition`]
    : []
  if (element.kind === 'CSVDataSet') giveColumns(element, doubts, reading)
  else if (element.kind === 'RandomVariableConfig') {
    const random = randomOf(get('minimumValue') || '1', get('maximumValue'))
    if (random === undefined) return
    const name = said(element, 'variableName')
    values.given.set(name, values.add(name, `{{${random}}}`))
    if (get('outputFormat') !== '') doubts.push(`${name} is a plain number here, without its format`)
    ledger.took(element, values.variables, doubts)
  } else if (element.kind === 'CounterConfig') {
    const name = said(element, 'CounterConfig.name')
    values.given.set(name, values.add(name, '{{iteration}}'))
    ledger.took(element, values.variables, [`${name} counts each user's iterations from 0, without a format or an end`])
  }
}

function giveColumns(element: Element, doubts: string[], reading: Reading): void {
  const { values, ledger, context, data, files } = reading
  const path = values.literal(said(element, 'filename'))?.trim().replaceAll('\\', '/')
  const base = path?.split('/').at(-1) || 'rows.csv'
  // Plans often have the path that the file had on their author's machine.
  const found = [path || base, base].find((one) => context.beside(one) !== undefined)
  const text = found === undefined ? undefined : context.beside(found)!.text.replace(/^\uFEFF/, '')
  const delimiter = values.literal(said(element, 'delimiter'))?.replace('\\t', '\t') || ','
  const first = text?.split(/\r?\n/, 1)[0]?.replaceAll(/"([^"]*)"/g, (_, inner) => inner.replaceAll(delimiter, '?'))
  const header = first?.split(delimiter).map((name) => name.trim())
  const named = said(element, 'variableNames').trim()
  const names =
    named === '' ? (header ?? []) : named.split(named.includes(',') ? ',' : delimiter).map((one) => one.trim())
  const hasHeader = named === '' || isOn(element, 'ignoreFirstLine')
  const keepsHeader =
    hasHeader && (header ?? names).every((name, at, all) => isColumnName(name) && all.indexOf(name) === at)
  const columns = keepsHeader
    ? (header ?? names)
    : (header ?? names).map((_, at) =>
        isColumnName(names[at] ?? '') && names.indexOf(names[at]!) === at ? names[at]! : `column${at + 1}`,
      )

  const name = values.nameOf(`${base.replace(/\.\w+$/, '')} rows${twin(element, reading)}`)
  const source: Written = found === undefined ? { path: `/data/${base}` } : { file: context.pathOf(found) }
  if (found === undefined)
    doubts.push(`${base} was not found: put it beside the suite, and write \`file\` for \`path\``)
  if (found === undefined && hasHeader && named !== '')
    doubts.push('its first line has to have the names that are used')
  const start = hasHeader ? (text ?? '').indexOf('\n') + 1 : 0
  const rows = text?.slice(start) ?? ''
  // Without "Allow quoted data" a quote is a part of its value.
  const keepsQuotes = !isOn(element, 'quotedData') && rows.includes('"')
  if (text !== undefined && (keepsQuotes || (hasHeader && !keepsHeader))) {
    source.file = `${name}.csv`
    files.set(`${name}.csv`, (keepsHeader ? text.slice(0, start) : '') + (keepsQuotes ? quoted(rows, delimiter) : rows))
  }
  if (!String(source.file ?? base).endsWith('.csv')) source.format = 'csv'
  if (!keepsHeader) source.columns = columns
  if (delimiter !== ',') source.delimiter = delimiter
  if (values.literal(said(element, 'recycle')) === 'false') {
    source.onEnd = 'stop'
    if (!isOn(element, 'stopThread')) doubts.push('the load ends with the rows; JMeter went on with <EOF>')
  }
  const sharing = said(element, 'shareMode')
  if (sharing !== '' && sharing !== 'shareMode.all')
    doubts.push('all users share these rows: none begins anew at the top')
  data[name] ??= source
  ledger.took(element, data[name] as object, doubts)
  for (const [at, column] of columns.entries()) if (names[at]) values.given.set(names[at], `${name}.${column}`)
  if (names.length === 0) values.unread = name
}

function quoted(rows: string, delimiter: string): string {
  const cellOf = (cell: string) => (cell.includes('"') ? `"${cell.replaceAll('"', '""')}"` : cell)
  return rows.replaceAll(/[^\r\n]+/g, (row) => row.split(delimiter).map(cellOf).join(delimiter))
}

/** Tells apart data sets whose files have the same name. */
function twin(element: Element, { sets }: Reading): string {
  if (!sets.includes(element)) sets.push(element)
  return sets.indexOf(element) === 0 ? '' : ` ${sets.indexOf(element) + 1}`
}
