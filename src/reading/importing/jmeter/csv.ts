/** A CSV Data Set Config as a source of data; where suites would read its file otherwise, with a copy of that. */

import { isColumnName } from '../../../suite/templates/column-names.ts'
import type { Written } from '../common/importer.ts'
import { copiedAsUtf8 } from '../common/remarks.ts'
import { type Element, isOn, said } from './plan/elements.ts'
import type { Reading } from './plan/reading.ts'

export function giveColumns(element: Element, doubts: string[], reading: Reading): void {
  const { values, ledger, context, data, files } = reading
  const path = values.literal(said(element, 'filename'))?.trim().replaceAll('\\', '/')
  const base = path?.split('/').at(-1) || 'rows.csv'
  // Plans often have the path that the file had on their author's machine.
  const found = [path || base, base].find((one) => context.beside(one) !== undefined)
  const file = found === undefined ? undefined : context.beside(found)
  const encoding = values.literal(said(element, 'fileEncoding')) ?? ''
  // UTF-16 is known by its bytes, which also tell their order.
  const declared = /^\s*utf/i.test(encoding) ? undefined : file?.textIn?.(encoding)
  const text = (declared ?? file?.text)?.replace(/^\uFEFF/, '')
  const delimiter = values.literal(said(element, 'delimiter'))?.replace('\\t', '\t') || ','
  const named = said(element, 'variableNames').trim()
  // A line of names may always have quotes.
  const isQuoted = named === '' || isOn(element, 'ignoreFirstLine') || isOn(element, 'quotedData')
  const top = text?.split(/[\r\n]/, 1)[0]
  const first = isQuoted ? top?.replaceAll(/"([^"]*)"/g, (_, inner) => inner.replaceAll(delimiter, '?')) : top
  const header = first?.split(delimiter).map((name) => name.trim())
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
  const isRecoded = file?.isBinary === true && text !== ''
  if (isRecoded) doubts.push(copiedAsUtf8(base, declared && encoding))
  if (!hasHeader && header?.join() === columns.join())
    doubts.push('its first line has the names of the columns, and is no row here; JMeter sent it')
  const layout = { delimiter, width: columns.length, hasHeader, keepsHeader, isRecoded }
  const copy = text === undefined ? undefined : copyOf(text, element, layout, doubts)
  if (copy !== undefined) {
    source.file = `${name}.csv`
    files.set(`${name}.csv`, copy)
  }
  if (!String(source.file ?? base).endsWith('.csv')) source.format = 'csv'
  if (!keepsHeader) source.columns = columns
  // Else it is guessed.
  if (delimiter !== ',' || /[;|\t]/.test(top ?? '')) source.delimiter = delimiter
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

interface Layout {
  readonly delimiter: string
  readonly width: number
  readonly hasHeader: boolean
  /** Whether its names are those of the columns in the suite. */
  readonly keepsHeader: boolean
  /** Whether its text was not in UTF-8, which suites read alone. */
  readonly isRecoded: boolean
}

/** Undefined where the file will do as it is. */
function copyOf(text: string, element: Element, layout: Layout, doubts: string[]): string | undefined {
  const { delimiter, width, hasHeader, keepsHeader, isRecoded } = layout
  const lines = text.split(/\r*\n|\r/)
  const head = lines.splice(0, hasHeader ? 1 : 0)
  if (!lines.some(Boolean)) doubts.push('its file has no rows, and the run does not start without any')
  const isQuoted = isOn(element, 'quotedData')
  if (!isQuoted && lines.some((line) => line !== '' && line.split(delimiter).length < width)) {
    doubts.push('rows that are too short are filled with nothing; JMeter kept the values of the row before')
  }
  const rows = isQuoted ? lines : lines.map((line) => line && rowOf(line, delimiter, width))
  const copy = [...(keepsHeader ? head : []), ...rows].join('\n')
  const isSame =
    copy === text.replaceAll('\r\n', '\n') && !isRecoded && !/^utf-?16/i.test(said(element, 'fileEncoding'))
  return isSame ? undefined : copy
}

/** Without "Allow quoted data" a quote is a part of its value. */
function rowOf(row: string, delimiter: string, width: number): string {
  const cells = row.split(delimiter).map((cell) => (cell.includes('"') ? `"${cell.replaceAll('"', '""')}"` : cell))
  return cells.join(delimiter) + delimiter.repeat(Math.max(0, width - cells.length))
}

/** Tells apart data sets whose files have the same name. */
function twin(element: Element, { sets }: Reading): string {
  if (!sets.includes(element)) sets.push(element)
  return sets.indexOf(element) === 0 ? '' : ` ${sets.indexOf(element) + 1}`
}
