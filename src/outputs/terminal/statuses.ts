import type { Totals } from '../../metrics/documents/report-document.ts'
import { formatCount } from '../../suite/notation/format.ts'

/** Statuses shown; the report has all. */
const SHOWN = 6

/** 0 is what remote calls answer where all is well; alone it would read as nothing. */
export function statusText(status: number): string {
  return status === 0 ? '0 (OK)' : String(status)
}

/** Answers by status, the most frequent first: `941 × 200, 12 × 302`. Empty where no answer had one. */
export function statusesText({ statuses = {} }: Pick<Totals, 'statuses'>): string {
  const byCount = Object.entries(statuses).sort(([, a], [, b]) => b - a)
  const rest = byCount.slice(SHOWN).reduce((sum, [, count]) => sum + count, 0)
  const shown = byCount
    .slice(0, SHOWN)
    .map(([status, count]) => `${formatCount(count)} × ${statusText(Number(status))}`)
  return [...shown, ...(rest > 0 ? [`${formatCount(rest)} others`] : [])].join(', ')
}
