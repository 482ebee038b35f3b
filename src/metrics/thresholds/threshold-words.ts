import type { Suite } from '../../suite/contents/spec.ts'
import { formatMeasured } from '../../suite/measures/format.ts'
import { formatBytes, formatCount, formatMs, formatPercent, formatRate } from '../../suite/notation/format.ts'
import { formatDuration } from '../../suite/notation/units.ts'
import type { ThresholdResult } from '../documents/report-document.ts'
import { parseThresholdExpression, unitOf } from './threshold.ts'
import type { ThresholdUnit } from './threshold-metrics.ts'
import { parseMetricSelector } from './threshold-selector.ts'

/** What each threshold of a suite asks for, in words: which of the two kinds it is shows when it is read again. */
export function thresholdWords({ thresholds }: Suite): string[] {
  return thresholds.map(({ metric, expression, abortOnFail, delayAbortEvalMs }) => {
    const parsed = parseThresholdExpression(expression)
    const seconds = 'error' in parsed ? undefined : parsed.forSeconds
    const condition = expression.trim()
    const asked =
      seconds === undefined
        ? `must be ${condition}`
        : `must not be ${condition.replace(/\bfor\b.*/, '').trim()} in ${seconds === 1 ? 'any second' : `${seconds} seconds in a row`}`
    const delay = delayAbortEvalMs > 0 ? `, not before ${formatDuration(delayAbortEvalMs)}` : ''
    return `${metric} ${asked}${abortOnFail ? `; else the run stops${delay}` : ''}`
  })
}

type Written = Pick<ThresholdResult, 'metric' | 'expression' | 'unit'>

/** What was observed, with what it is: `p(95)=142ms`. */
export function valueText(result: Written, observed: number): string {
  const parsed = parseThresholdExpression(result.expression)
  if ('error' in parsed || 'error' in parseMetricSelector(result.metric)) return String(observed)
  return `${parsed.aggregation === 'p' ? `p(${parsed.percentile})` : parsed.aggregation}=${amountText(result, observed)}`
}

/** A value in the unit of its metric: `142ms`. */
export function amountText({ metric, expression, unit }: Written, observed: number): string {
  const selector = parseMetricSelector(metric)
  const parsed = parseThresholdExpression(expression)
  if ('error' in selector || 'error' in parsed) return String(observed)
  const format = unitOf(selector.metric, parsed.aggregation)
  return format === 'own' ? formatMeasured(observed, unit ?? null) : FORMATS[format](observed)
}

const FORMATS: Readonly<Record<ThresholdUnit, (value: number) => string>> = {
  plain: formatCount,
  ms: formatMs,
  fraction: formatPercent,
  perSecond: formatRate,
  bytes: formatBytes,
  bytesPerSecond: (value) => `${formatBytes(value)}/s`,
}
