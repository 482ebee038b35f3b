/** The trials of a search as a table of plain text. */

import type { ReportHead } from '../../metrics/documents/report-document.ts'
import { toldSteering } from '../terminal/steering/told.ts'
import { hasEnded } from './standing.ts'
import { numbers, type TextTable, words } from './tables.ts'

/** Without rows for a run without `find`. */
export function trialsTable(report: ReportHead): TextTable {
  const { heads = [], rows = [] } = toldSteering(report, hasEnded(report)) ?? {}
  return {
    title: 'Search for the limit',
    columns: [...words(...heads.slice(0, 1)), ...numbers(...heads.slice(1))],
    rows,
  }
}
