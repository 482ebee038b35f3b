/** The conditions of `find` and `hold`: thresholds in short, of such figures as a few seconds can tell. */

import { type Scenario, type Steering, type Suite, steeringOf, type Threshold } from '../../../suite/contents/spec.ts'
import { oneOf, show } from '../../../suite/notation/show.ts'
import type { SteeringCondition } from '../../documents/steering-document.ts'
import { AGGREGATION_NAMES } from '../../thresholds/aggregations.ts'
import { parseThreshold } from '../../thresholds/threshold.ts'
import { METRICS, type MetricName } from '../../thresholds/threshold-metrics.ts'
import { parseMetricSelector, type ThresholdError } from '../../thresholds/threshold-selector.ts'

/** Times, and shares of something: they do not grow with the time that is looked at, and get worse with the load. */
const STEERING_METRICS: readonly MetricName[] = [
  'duration',
  'service',
  'failed',
  'checks',
  'checks_failed',
  'iteration_duration',
  'iterations_failed',
  'group_duration',
  'group_active',
  'measure',
]

const EXAMPLES = 'write p(95)<200ms, failed<1%, or with a metric: "duration{step:pay}: p(99)<1s"'
const LONGEST_TEXT = 1024

/** The scenario whose load is steered: a suite has one at most. */
export interface Steered {
  readonly index: number
  readonly scenario: Scenario
  readonly steering: Steering
}

export function steeredIn({ scenarios }: Suite): Steered[] {
  return scenarios.flatMap((scenario, index) => {
    const steering = steeringOf(scenario.load)
    return steering === undefined ? [] : [{ index, scenario, steering }]
  })
}

/** Reads a condition of `until`. */
export function readCondition(written: string): SteeringCondition | ThresholdError {
  const text = written.trim()
  const [, figure = '', bound] = text.length > LONGEST_TEXT ? [] : (/^(.*?)([<>=!]+[^<>=!{}]*)$/s.exec(text) ?? [])
  if (bound === undefined) return { error: `${show(written)} is not a condition`, hint: EXAMPLES }
  const { metric, aggregation } = figureOf(figure)
  return checked({ text, metric, expression: `${aggregation}${bound}` })
}

/** Reads an entry of `hold`: as the condition that the figure is not beyond the value. */
export function readHeld(figure: string, value: string): SteeringCondition | ThresholdError {
  const hint = 'write a figure and its value: "p(95)": 200ms, failed: 1%; beside them `from`, `least` and `most`'
  if (/[<>=]/.test(value) || /[<>=][^{}]*$/.test(figure) || figure.length > LONGEST_TEXT) {
    return { error: 'a value is held, not compared', hint }
  }
  if (['duration', 'warmup', 'arrivals', 'maxInFlight'].includes(figure)) {
    return {
      error: `${figure} stands beside \`hold\`, not in it`,
      hint: 'write { hold: { "p(95)": 200ms }, duration: 1h }',
    }
  }
  const { metric, aggregation } = figureOf(figure)
  const selector = parseMetricSelector(metric)
  if ('error' in selector) return { ...selector, hint }
  if (aggregation === 'max')
    return { error: '`max` is one request, and cannot be held', hint: 'the highest rate is `most`' }
  const expression = `${aggregation}${METRICS[selector.metric].bad === 'low' ? '>' : '<'}${value}`
  const condition = checked({ text: `${figure.trim()} at ${value}`, metric, expression })
  return 'error' in condition || !/^(0+(\.0*)?\D*|100(\.0*)? ?%)$/.test(value)
    ? condition
    : { error: `${value} is kept at any lower rate too`, hint: 'give a value that tells rates apart, as failed: 0.1%' }
}

/** `p(95)` is of `duration`, and `failed` means its rate. */
function figureOf(written: string): { readonly metric: string; readonly aggregation: string } {
  const figure = written.trim()
  const isAggregation = (text: string) =>
    AGGREGATION_NAMES.some((name) => name === /^([a-z]+) *(\(.*|\d.*)?$/.exec(text)?.[1])
  const spelled = (text: string) => text.replace(/^p(\d[\d.]*)$/, 'p($1)')
  if (isAggregation(figure)) return { metric: 'duration', aggregation: spelled(figure) }
  const colon = figure.lastIndexOf(':')
  const last = figure.slice(colon + 1).trim()
  if (colon > 0 && isAggregation(last)) return { metric: figure.slice(0, colon).trim(), aggregation: spelled(last) }
  return { metric: figure, aggregation: 'rate' }
}

function checked(condition: SteeringCondition): SteeringCondition | ThresholdError {
  const { text, metric, expression } = condition
  const selector = parseMetricSelector(metric)
  if ('error' in selector) return { ...selector, hint: EXAMPLES }
  if (!STEERING_METRICS.includes(selector.metric)) {
    const hint = `that the rate is sent is looked at in any case; conditions may be of ${oneOf(STEERING_METRICS)}`
    return { error: `${selector.metric} does not tell how the target bears a rate`, hint }
  }
  const { aggregations, bad } = METRICS[selector.metric]
  if (!aggregations.includes('rate') && expression.startsWith('rate')) {
    return { error: `${show(text)} does not say which figure of ${metric}`, hint: EXAMPLES }
  }
  const parsed = parseThreshold(metric, expression)
  if ('error' in parsed) return parsed
  const { aggregation, operator, baseline, forSeconds } = parsed.expression
  if (aggregation === 'count' || aggregation === 'min') {
    return { error: `${aggregation} depends on how long a rate is tried (in ${show(text)})`, hint: EXAMPLES }
  }
  if (baseline !== undefined || forSeconds !== undefined) {
    return { error: `${show(text)}: \`baseline\` and \`for\` are for thresholds`, hint: EXAMPLES }
  }
  const wanted = bad === 'low' ? '>' : '<'
  if (operator.startsWith(wanted)) return condition
  return { error: `${show(text)} does not say what must hold`, hint: `write ${wanted} or ${wanted}= for ${operator}` }
}

/** Each as it is read, in the order of the suite. */
export function readConditions(steering: Steering): (SteeringCondition | ThresholdError)[] {
  return steering.kind === 'find'
    ? steering.until.map(readCondition)
    : steering.values.map(([figure, value]) => readHeld(figure, value))
}

/** Refusals are quick, and a server that is gone has no latency at all: a rate at which so many fail is not held. */
const FEW_FAIL: SteeringCondition = { text: 'failed<5%', metric: 'failed', expression: 'rate<5%', implied: true }

/** Of a suite that is valid. Where none bounds all failures, one that does is added. */
export function conditionsOf(steering: Steering): readonly SteeringCondition[] {
  const written = readConditions(steering).flatMap((one) => ('error' in one ? [] : [one]))
  const isBounded = written.some(({ metric }) => {
    const selector = parseMetricSelector(metric)
    return (
      !('error' in selector) &&
      selector.filters.length === 0 &&
      ['failed', 'iterations_failed'].includes(selector.metric)
    )
  })
  return isBounded ? written : [...written, FEW_FAIL]
}

/** As a threshold: of the steered scenario, unless it names another. */
export function thresholdOf({ metric, expression }: SteeringCondition, scenario: string): Threshold {
  const selector = parseMetricSelector(metric)
  const isPlaced = 'error' in selector || selector.filters.some(({ key }) => key === 'scenario')
  const filter = `scenario:"${scenario.replace(/["\\]/g, '\\$&')}"`
  const placed = metric.endsWith('}') ? `${metric.slice(0, -1)},${filter}}` : `${metric}{${filter}}`
  return { metric: isPlaced ? metric : placed, expression, abortOnFail: false, delayAbortEvalMs: 0 }
}
