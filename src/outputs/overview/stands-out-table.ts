/** What stands out in a run, as a table of plain text. */

import type { ReportHead } from '../../metrics/documents/report-document.ts'
import { omittedWords, whenWords } from '../../metrics/shifts/words.ts'
import { formatRunTime } from '../../suite/notation/format.ts'
import { type TextTable, words } from './tables.ts'

export function standsOutTable({ standsOut }: ReportHead): TextTable {
  const table = { title: 'What stands out', columns: words('When', 'What', 'Meanwhile') }
  if (standsOut === undefined) return { ...table, rows: [] }
  const rows = standsOut.shifts.map((shift) => [
    whenWords(shift, standsOut, formatRunTime),
    shift.message,
    shift.meanwhile.map(({ at, message }) => `${formatRunTime(at)}: ${message}`).join('; ') || '–',
  ])
  const more = omittedWords(standsOut).map((text) => ['–', text, '–'])
  return { ...table, rows: [...rows, ...more].map((cells) => ({ cells })) }
}
