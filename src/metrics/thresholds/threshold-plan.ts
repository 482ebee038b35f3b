/** A suite's thresholds, read once: what each is about, and of which windows. */

import { VajraError } from '../../base/errors.ts'
import type { Measure } from '../../suite/contents/journey-spec.ts'
import { type MeasureUnit, unitNamed } from '../../suite/contents/measure-units.ts'
import type { Suite, Threshold } from '../../suite/contents/spec.ts'
import { parseThresholdExpression, type ThresholdExpression } from './threshold.ts'
import type { MetricName } from './threshold-metrics.ts'
import { type Scope, scopeOf } from './threshold-scope.ts'
import { type MetricSelector, parseMetricSelector } from './threshold-selector.ts'

/** Which of a window's histograms a metric is read from. */
export type HistogramKind = 'latency' | 'serviceTime' | 'lateness' | 'measured'

export interface PlannedThreshold {
  /** Its place among the suite's. */
  readonly index: number
  readonly threshold: Threshold
  readonly metric: MetricName
  /** Its value is the bound, in the unit of the metric; see {@link hasBound}. */
  readonly expression: ThresholdExpression
  /** Of a metric that the suite measures itself. */
  readonly unit: MeasureUnit | null
  readonly scope: Scope
  /** Null for metrics that are counts. */
  readonly histogram: HistogramKind | null
  /** Of `{ok:true}` and `{ok:false}`: only such requests count. */
  readonly outcome: 'succeeded' | 'failed' | null
  /** Equal for thresholds that the same figures are observed for. */
  readonly source: string
}

const HISTOGRAMS: Readonly<Partial<Record<MetricName, HistogramKind>>> = {
  duration: 'latency',
  iteration_duration: 'latency',
  service: 'serviceTime',
  lateness: 'lateness',
  group_duration: 'measured',
  group_active: 'measured',
  measure: 'measured',
}

/** What was observed of a metric that the suite measures is in its unit; how often, in none. */
export function observedUnit({ unit, expression }: PlannedThreshold): { readonly unit?: MeasureUnit } {
  return unit === null || expression.aggregation === 'count' ? {} : { unit }
}

/** Whether it is of what the suite measures itself. */
export function isOwn({ histogram }: PlannedThreshold): boolean {
  return histogram === 'measured'
}

/** @throws VajraError `SUITE_INVALID` for a suite of another version's syntax: those of this one were validated */
export function plannedThresholds(suite: Suite): PlannedThreshold[] {
  return suite.thresholds.map((threshold, index) => {
    const selector = parsed(parseMetricSelector(threshold.metric))
    const written = parsed(parseThresholdExpression(threshold.expression))
    const { metric } = selector
    const unit = measureOf(selector, suite)?.unit ?? null
    const expression = { ...written, ...boundOf(written, threshold, unit) }
    const scope = metric === 'rate' ? openOnly(scopeOf(selector, suite), suite) : scopeOf(selector, suite)
    const histogram = HISTOGRAMS[metric] ?? null
    const outcome = outcomeOf(selector)
    const planned = { index, threshold, metric, expression, unit, scope, histogram, outcome }
    return { ...planned, source: sourceOf(planned) }
  })
}

/** The same for a metric in a unit that code gave. */
export function inUnit(planned: PlannedThreshold, unit: MeasureUnit | null): PlannedThreshold {
  if (unit === planned.unit) return planned
  const written = parsed(parseThresholdExpression(planned.threshold.expression))
  return {
    ...planned,
    unit,
    expression: { ...planned.expression, value: boundOf(written, planned.threshold, unit).value },
  }
}

export function sourceOf({ scope, histogram, outcome, metric, expression }: Omit<PlannedThreshold, 'source'>): string {
  const bySecond = expression.forSeconds !== undefined
  return JSON.stringify([scope, histogram, outcome, metric === 'generatorSaturated', bySecond])
}

/** The metric of the suite's own that a selector names. */
export function measureOf({ own }: MetricSelector, { scenarios }: Suite): Measure | undefined {
  if (own === undefined) return undefined
  return scenarios.flatMap(({ steps }) => steps.flatMap(({ measure = [] }) => measure)).find(({ name }) => name === own)
}

/** False where it is against a baseline that gives none: it cannot be judged. */
export function hasBound({ expression }: PlannedThreshold): boolean {
  return !Number.isNaN(expression.value)
}

function boundOf(
  written: ThresholdExpression,
  { baseline }: Threshold,
  unit: MeasureUnit | null,
): Pick<ThresholdExpression, 'operator' | 'value'> {
  const value = valueIn(written, unit)
  if (written.baseline === undefined) return { operator: written.operator, value }
  const figure = baseline?.figure
  if (figure == null || figure === 'unread') return { operator: written.operator, value: Number.NaN }
  const operator = figure.value === 0 ? operatorAtZero(written) : written.operator
  if (written.aggregation !== 'count' && (figure.unit ?? null) !== unit) return { operator, value: Number.NaN }
  const margin = written.baseline === 'part' ? figure.value * value : value
  return { operator, value: margin === 0 ? figure.value : Number((figure.value + margin).toPrecision(12)) }
}

/** A tenth more than no failures is none, and a run that has none again is within that margin. */
function operatorAtZero({ operator, baseline, value }: ThresholdExpression): ThresholdExpression['operator'] {
  if (baseline !== 'part' || value <= 0) return operator
  return operator === '<' ? '<=' : operator === '>=' ? '>' : operator
}

/** What a condition compares with: one with a unit is put into that of the metric. */
export function valueIn({ value, unit: written, aggregation }: ThresholdExpression, unit: MeasureUnit | null): number {
  if (unit === null || written === 'plain' || aggregation === 'count') return value
  // 7% is 7 of a metric in %, and not a hair more.
  return Number((value / unitNamed(unit).size).toPrecision(12))
}

function outcomeOf({ filters }: MetricSelector): PlannedThreshold['outcome'] {
  const ok = filters.find(({ key }) => key === 'ok')?.value
  return ok === undefined ? null : ok === 'true' ? 'succeeded' : 'failed'
}

/** Of users no rate is asked. */
function openOnly(scope: Scope, suite: Suite): Scope {
  return { ...scope, parts: scope.parts.filter(({ scenario }) => suite.scenarios[scenario]!.load.model === 'open') }
}

function parsed<T extends object>(result: T | { readonly error: string; readonly hint: string }): T {
  if ('error' in result) throw new VajraError('SUITE_INVALID', `threshold: ${result.error}`, { hint: result.hint })
  return result as T
}
