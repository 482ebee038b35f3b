/**
 * What is stored of a run, read again. What another version wrote, or a disk changed, is held to what peers' messages are
 * held to: the core plans with it.
 */

import type { ShareTable } from '../../coordination/shares/share-table.ts'
import { checkMessage } from '../../coordination/state/message-schema.ts'
import type { RunRecord } from '../../coordination/state/messages.ts'
import type { Report } from '../../metrics/documents/report-document.ts'
import { type KeyFigures, keyFigures } from '../../metrics/history/key-figures.ts'
import type { StoredRun } from '../../stores/store-port.ts'

/** @throws Error when it is none */
export function recordIn({ runId, record }: Pick<StoredRun, 'runId' | 'record'>): RunRecord {
  const message = checkMessage({ kind: 'run', record: JSON.parse(record) as unknown, version: null, dormant: true })
  if (message.kind !== 'run' || message.record.runId !== runId) throw new Error('its record is that of another run')
  return message.record
}

/** @throws Error when it is none */
export function tableIn({ runId, table }: Pick<StoredRun, 'runId' | 'table'>): ShareTable | null {
  if (table === null) return null
  const message = checkMessage({ kind: 'table', table: JSON.parse(table) as unknown, dormant: true })
  if (message.kind !== 'table' || message.table.runId !== runId) throw new Error('its table is that of another run')
  return message.table
}

/** The report, or null when it is none: it is then made anew of the windows. */
export function reportIn({ runId, report }: Pick<StoredRun, 'runId' | 'report'>): Report | null {
  if (report === null) return null
  try {
    const value = JSON.parse(report) as Partial<Report> | null
    const isReport = value?.runId === runId && typeof value.digest === 'string' && typeof value.totals === 'object'
    return isReport ? (value as Report) : null
  } catch {
    return null
  }
}

/** Null where the report is none. Its timeline is not read: that comes last, and is nearly all of a long run's. */
export function figuresIn({ report }: Pick<StoredRun, 'report'>): KeyFigures | null {
  if (report === null) return null
  const end = report.indexOf(',"timeline":[')
  try {
    const figures = keyFigures(JSON.parse(end < 0 ? report : `${report.slice(0, end)}}`) as Report)
    const { saturated: _, limit: __, ...numbers } = figures
    return Object.values(numbers).every(Number.isFinite) ? figures : null
  } catch {
    return null
  }
}
