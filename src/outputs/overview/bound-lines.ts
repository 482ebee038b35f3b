/** The bounds that charts can draw: thresholds, and the conditions of a load with `find` or `hold`. */

import type { ThresholdLine } from '../../metrics/documents/overview-document.ts'
import type { ReportHead, ThresholdResult } from '../../metrics/documents/report-document.ts'
import { parseThresholdExpression } from '../../metrics/thresholds/threshold.ts'
import type { MetricName } from '../../metrics/thresholds/threshold-metrics.ts'
import { parseMetricSelector } from '../../metrics/thresholds/threshold-selector.ts'

type Line = Omit<ThresholdLine, 'index'>

export interface ConditionLine extends Line {
  /** As it is written. */
  readonly text: string
}

export function thresholdLines(report: ReportHead): ThresholdLine[] {
  return report.thresholds.flatMap((result, index) => linesOf(result, report).map((line) => ({ index, ...line })))
}

/** Of those that somebody has written. They are about the steered scenario, unless they name another. */
export function conditionLines(report: ReportHead): ConditionLine[] {
  const steered = report.limit ?? report.hold
  const scenario = report.scenarios.length > 1 ? steered?.scenario : undefined
  const written = steered?.conditions.filter(({ implied }) => !implied) ?? []
  return written.flatMap((one) => linesOf(one, report, scenario).map((line) => ({ text: one.text, ...line })))
}

/** Service time is latency without the generator's own delay: its bounds belong on the same axis. */
const CHARTS: Readonly<Partial<Record<MetricName, ThresholdLine['chart']>>> = {
  duration: 'latency',
  service: 'latency',
  requests: 'rate',
  failed: 'failures',
}

/**
 * None for what no chart shows by itself, such as a node or a tag. Steps of several scenarios may have one name.
 *
 * @param implied the scenario that it is about where it names none
 */
function linesOf(
  bound: Pick<ThresholdResult, 'metric' | 'expression' | 'baseline'>,
  { scenarios }: ReportHead,
  implied?: string,
): Line[] {
  const selector = parseMetricSelector(bound.metric)
  const expression = parseThresholdExpression(bound.expression)
  if ('error' in selector || 'error' in expression || expression.aggregation === 'count') return []
  const chart = CHARTS[selector.metric]
  const value = expression.baseline === undefined ? expression.value : bound.baseline?.bound
  const {
    scenario = implied,
    step,
    ...others
  } = Object.fromEntries(selector.filters.map(({ key, value }) => [key, value]))
  if (chart === undefined || value === undefined || Object.keys(others).length > 0) return []
  if (step === undefined) return [{ chart, value, ...(scenario !== undefined && { scenario }) }]
  return scenarios
    .filter(({ name, steps }) => (scenario ?? name) === name && steps.some((one) => one.name === step))
    .map(({ name }) => ({ chart, value, scenario: name, step }))
}
