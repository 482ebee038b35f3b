/**
 * The summary at the end of a run, laid out as k6's users know it: thresholds, totals, scenarios; then what k6 does
 * not have: nodes, coverage, events and the digest.
 */

import type { Report } from '../../../metrics/documents/report-document.ts'
import { standsOutLines } from '../stands-out.ts'
import { answerLines, steeringLines } from '../steering/lines.ts'
import { toldSteering } from '../steering/told.ts'
import { styleFor } from '../style.ts'
import { coverageLines, eventLines } from './coverage.ts'
import { measureLines } from './measures.ts'
import { type Page, section } from './page.ts'
import { thresholdLines } from './thresholds.ts'
import { scenarioLines, totalsLines } from './totals.ts'
import { traceLines } from './traces.ts'
import { verdictLines } from './verdict.ts'

export interface SummaryOptions {
  readonly colour: boolean
  /** Columns of the terminal; made for 80 and more. */
  readonly width: number
}

/** Renders a report for people. Lines are joined by `\n`, none at the end. */
export function renderSummary(report: Report, options: SummaryOptions): string {
  const page: Page = {
    style: styleFor(options.colour),
    width: Math.max(60, options.width),
    isOfSpan: report.span !== undefined,
  }
  const steering = toldSteering(report, ['completed', 'failed', 'stopped'].includes(report.status))
  return [
    ...(steering ? section(page, steering.title, steeringLines(page, steering)) : []),
    ...section(page, 'thresholds', thresholdLines(page, report)),
    ...section(page, 'totals', totalsLines(page, report)),
    ...section(page, 'measures', measureLines(page, report)),
    ...section(page, 'scenarios', scenarioLines(page, report)),
    ...section(page, 'what stands out', standsOutLines(page.style, page.width, report.standsOut)),
    ...section(page, 'traces', traceLines(page, report)),
    ...section(page, 'nodes', coverageLines(page, report)),
    ...section(page, 'events', eventLines(page, report)),
    ...verdictLines(page, report),
    ...(steering ? answerLines(page, steering) : []),
  ].join('\n')
}
