/** What is said of a run first: the verdict, the thresholds that charts can draw, and the loads as they are now. */

import type { CurrentLoad, OverviewDocument, ThresholdLine } from '../../metrics/documents/overview-document.ts'
import type { ReportHead, ThresholdResult } from '../../metrics/documents/report-document.ts'
import type { LoadRevision } from '../../metrics/documents/run-course.ts'
import { parseThresholdExpression } from '../../metrics/thresholds/threshold.ts'
import type { MetricName } from '../../metrics/thresholds/threshold-metrics.ts'
import { parseMetricSelector } from '../../metrics/thresholds/threshold-selector.ts'
import { round3 } from '../../metrics/windows/rounding.ts'
import { type Suite, steeringOf } from '../../suite/contents/spec.ts'
import { loadProfile } from '../../suite/load/planned/planned-load.ts'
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
    lines: report.thresholds.flatMap((result, index) => linesOf(result, index, report)),
    loads: hasEnded(report) ? [] : loadsOf(report, suite, revisions),
    plannedMs: suite.durationMs,
    final,
  }
}

/** Service time is latency without the generator's own delay: its bounds belong on the same axis. */
const CHARTS: Readonly<Partial<Record<MetricName, ThresholdLine['chart']>>> = {
  duration: 'latency',
  service: 'latency',
  requests: 'rate',
  failed: 'failures',
}

/** None for what no chart shows by itself, such as a node or a tag. Steps of several scenarios may have one name. */
function linesOf(result: ThresholdResult, index: number, { scenarios }: ReportHead): ThresholdLine[] {
  const selector = parseMetricSelector(result.metric)
  const expression = parseThresholdExpression(result.expression)
  if ('error' in selector || 'error' in expression || expression.aggregation === 'count') return []
  const chart = CHARTS[selector.metric]
  const value = expression.baseline === undefined ? expression.value : result.baseline?.bound
  const { scenario, step, ...others } = Object.fromEntries(selector.filters.map(({ key, value }) => [key, value]))
  if (chart === undefined || value === undefined || Object.keys(others).length > 0) return []
  if (step === undefined) return [{ index, chart, value, ...(scenario !== undefined && { scenario }) }]
  return scenarios
    .filter(({ name, steps }) => (scenario ?? name) === name && steps.some((one) => one.name === step))
    .map(({ name }) => ({ index, chart, value, scenario: name, step }))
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
