/** What is said of a run first: the verdict, the thresholds that charts can draw, and the loads as they are now. */

import type { CurrentLoad, OverviewDocument } from '../../metrics/documents/overview-document.ts'
import type { ReportHead } from '../../metrics/documents/report-document.ts'
import type { LoadRevision } from '../../metrics/documents/run-course.ts'
import { round3 } from '../../metrics/windows/rounding.ts'
import { type Suite, steeringOf } from '../../suite/contents/spec.ts'
import { loadProfile } from '../../suite/load/planned/planned-load.ts'
import { thresholdLines } from './bound-lines.ts'
import { hasEnded } from './standing.ts'
import { verdictOn } from './verdict.ts'

export function overviewOf(
  report: ReportHead,
  suite: Suite,
  { final, revisions }: { readonly final: boolean; readonly revisions: readonly LoadRevision[] },
): OverviewDocument {
  return {
    verdict: verdictOn(report, final),
    report,
    lines: thresholdLines(report),
    loads: hasEnded(report) ? [] : loadsOf(report, suite, revisions),
    plannedMs: suite.durationMs,
    final,
  }
}

/** A change that is certain counts at once, though it takes effect a moment later: who made it wants to see it. */
function loadsOf(
  { durationMs: now, status }: ReportHead,
  suite: Suite,
  revisions: readonly LoadRevision[],
): CurrentLoad[] {
  return suite.scenarios.map(({ name, load, startMs, durationMs }, index) => {
    const isOver = now >= startMs + durationMs
    const changed = revisions.findLast(({ scenario }) => scenario === index)
    const value = isOver ? 0 : (changed?.value ?? loadProfile(load).rateAt(now - startMs))
    return {
      scenario: name,
      model: load.model,
      value: load.model === 'open' ? round3(value) : Math.round(value),
      changeable: status === 'running' && !isOver && steeringOf(load) === undefined,
    }
  })
}
