/** What can be wrong with a suite's thresholds: their own syntax, read raw, and the names they select by. */

import type { Problem, Remark } from '../../base/errors.ts'
import { LIMITS } from '../../base/limits.ts'
import { unitNamed } from '../../suite/contents/measure-units.ts'
import type { Suite } from '../../suite/contents/spec.ts'
import { isMap, type RawMap } from '../../suite/notation/raw.ts'
import { formatPath, oneOf, show } from '../../suite/notation/show.ts'
import { closest, meantBy, wordsFor } from '../../suite/notation/suggest.ts'
import { parseThreshold, parseThresholdExpression } from './threshold.ts'
import { METRICS } from './threshold-metrics.ts'
import { measureOf } from './threshold-plan.ts'
import { scopeOf } from './threshold-scope.ts'
import { type Filter, type MetricSelector, parseMetricSelector, RESERVED_FILTERS } from './threshold-selector.ts'

type Path = readonly PropertyKey[]

/** Tags that k6 gives to requests by itself, and what JMeter calls them by. */
const OTHER_KEYS = wordsFor('name url label', 'step')

/** Names shown of a kind. */
const LISTED = 20

/**
 * Problems of the raw thresholds, as far as they can be told without the rest of the suite.
 *
 * @param measures names of the suite's own metrics
 */
export function thresholdProblems(
  thresholds: RawMap,
  scenarioNames: readonly string[],
  measures: readonly string[] = [],
): Remark[] {
  const problems: Remark[] = []
  let count = 0
  for (const [metric, list] of Object.entries(thresholds)) {
    problems.push(...metricProblems(metric, scenarioNames, measures))
    for (const [index, item] of (Array.isArray(list) ? list : typeof list === 'string' ? [list] : []).entries()) {
      count++
      const path = Array.isArray(list) ? ['thresholds', metric, index] : ['thresholds', metric]
      if (typeof item === 'string') problems.push(...conditionProblems(metric, item, path))
      else if (isMap(item) && typeof item.threshold === 'string') {
        problems.push(...conditionProblems(metric, item.threshold, [...path, 'threshold']))
        if (item.delayAbortEval !== undefined && item.abortOnFail === undefined) {
          const message = 'without `abortOnFail` nothing is aborted, sooner or later'
          const hint = 'add `abortOnFail: true`, or remove it'
          problems.push({ path: formatPath([...path, 'delayAbortEval']), message, hint, isWarning: true })
        }
      }
      if (problems.length > LIMITS.problems) return problems
    }
  }
  if (count > LIMITS.thresholds) {
    const message = `${count} thresholds; at most ${LIMITS.thresholds} are allowed`
    problems.push({ path: 'thresholds', message, hint: 'remove some' })
  }
  return problems
}

function metricProblems(metric: string, scenarioNames: readonly string[], measures: readonly string[]): Problem[] {
  const path = formatPath(['thresholds', metric])
  const selector = parseMetricSelector(metric)
  const [, name = '', rest = ''] = /^\s*([\w-]+)(.*)$/s.exec(metric) ?? []
  if ('error' in selector && measures.includes(name)) {
    return [{ path, message: `${name} is a metric of the suite's own`, hint: `write measure:${name}${rest.trim()}` }]
  }
  if ('error' in selector) return [{ path, message: selector.error, hint: selector.hint }]
  const scenario = selector.filters.find(({ key }) => key === 'scenario')
  if (scenario === undefined || scenarioNames.includes(scenario.value)) return []
  return [unknownName(path, scenario, scenarioNames)]
}

function conditionProblems(metric: string, text: string, path: Path): Problem[] {
  // With an unusable metric, which is told once, the condition's own syntax is all that can be checked.
  const known = !('error' in parseMetricSelector(metric))
  const result = known ? parseThreshold(metric, text) : parseThresholdExpression(text)
  return 'error' in result ? [{ path: formatPath(path), message: result.error, hint: result.hint }] : []
}

/**
 * Selectors of a suite that is right but for its thresholds which select nothing in it. Which nodes will take part,
 * and which names code will give, nobody knows before the run.
 */
export function selectionProblems(suite: Suite): Problem[] {
  const metrics = new Set(suite.thresholds.map(({ metric }) => metric))
  return [...metrics].flatMap((metric) => {
    const selector = parseMetricSelector(metric)
    if ('error' in selector) return []
    const path = formatPath(['thresholds', metric])
    const own = ownProblems(selector, suite, metric, path)
    return own.length > 0 ? own : [...unknownNames(selector, suite, path), ...unplannedProblems(selector, suite, path)]
  })
}

/** Of metrics that only some suites have: those that they measure in answers, and those of groups. */
function ownProblems(selector: MetricSelector, suite: Suite, written: string, path: string): Problem[] {
  if (METRICS[selector.metric].of === 'groups' && suite.scenarios.every(({ groups }) => groups === undefined)) {
    const message = `${selector.metric}: no steps are in a group`
    return [{ path, message, hint: 'put them into `{ group: NAME, steps: […] }`, or use iteration_duration' }]
  }
  if (selector.metric !== 'measure') return []
  const names = suite.scenarios.flatMap(({ steps }) => steps.flatMap(({ measure = [] }) => measure))
  const ofTasks = suite.scenarios.flatMap(({ steps }) =>
    steps.flatMap(({ metrics = {} }) => Object.entries(metrics).map(([name, unit]) => ({ name, unit }))),
  )
  const known = [...new Set([...names, ...ofTasks].map(({ name }) => name))]
  const hint =
    known.length === 0 ? 'steps measure with `measure: { queue: "json:$.queue" }`' : `it measures ${oneOf(known)}`
  if (selector.own === undefined) return [{ path, message: 'measure does not say which: measure:NAME', hint }]
  const measure = measureOf(selector, suite) ?? ofTasks.find(({ name }) => name === selector.own)
  if (measure === undefined) {
    if (hasCode(suite)) return []
    const near = closest(selector.own, known)
    const guess = near === undefined ? '' : `, did you mean \`measure:${near}\`?`
    return [{ path, message: `${selector.own}: the suite measures nothing of this name${guess}`, hint }]
  }
  return suite.thresholds.flatMap(({ metric, expression }) => {
    const parsed = parseThresholdExpression(expression)
    if (metric !== written || 'error' in parsed || parsed.aggregation === 'count') return []
    const { of } = unitNamed(measure.unit)
    if (parsed.unit === 'plain' || parsed.unit === of) return []
    const unit = measure.unit === null ? 'has no unit' : `is in ${measure.unit}`
    const message = `the value in ${show(expression)} is in the wrong unit: ${measure.name} ${unit}`
    const plain = 'write a number alone'
    return [{ path, message, hint: measure.unit === null ? `${plain}, or give the metric a \`unit\`` : plain }]
  })
}

function unknownNames(selector: MetricSelector, suite: Suite, path: string): Problem[] {
  const filters = selector.filters.filter(({ key }) => key !== 'node')
  const unknown = filters.flatMap((filter) => {
    if (isOfCode(filter, suite)) return []
    const known = namesOf(filter.key, suite)
    if (known === null) return [unknownKey(path, filter, suite)]
    return known.includes(filter.value) ? [] : [unknownName(path, filter, known)]
  })
  if (unknown.length > 0 || scopeOf(selector, suite).parts.length > 0) return unknown
  const { of } = METRICS[selector.metric]
  const what = of === 'iterations' ? 'scenario has all its steps' : of === 'groups' ? 'group is' : 'step is'
  const message = `nothing is selected: no ${what} ${filters.map(({ key, value }) => `${key}:${value}`).join(' and ')}`
  return [{ path, message, hint: 'all that is in braces must hold; leave something out' }]
}

/** Code of users may give any name. */
function hasCode({ scenarios }: Suite): boolean {
  return scenarios.some(({ needs }) => needs !== undefined)
}

function isOfCode({ key }: Filter, suite: Suite): boolean {
  if (key === 'check') return hasCode(suite)
  return key === 'step' && suite.scenarios.some(({ steps }) => steps.some(({ calls }) => calls === true))
}

/** What a key may select; null for one that is neither a key nor a tag. */
function namesOf(key: string, suite: Suite): readonly string[] | null {
  if (key === 'scenario') return suite.scenarios.map(({ name }) => name)
  const steps = suite.scenarios.flatMap(({ steps }) => steps)
  if (key === 'step') return [...new Set(steps.map(({ name }) => name))]
  if (key === 'ok') return ['true', 'false']
  if (key === 'check') return [...new Set(steps.flatMap(({ expect }) => expect.map(({ name }) => name)))]
  if (key === 'group') return [...new Set(steps.flatMap(({ group }) => pathsOf(group)))]
  const values = new Set(steps.flatMap(({ tags }) => (Object.hasOwn(tags, key) ? [tags[key]!] : [])))
  return values.size === 0 ? null : [...values]
}

/** A group within others is in all of them. */
function pathsOf(group: string): string[] {
  const names = group === '' ? [] : group.split('/')
  return names.map((_, index) => names.slice(0, index + 1).join('/'))
}

function unknownName(path: string, { key, value }: Filter, known: readonly string[]): Problem {
  const near = closest(value, known)
  const guess = near === undefined ? '' : `, did you mean \`${near}\`?`
  const what = RESERVED_FILTERS.includes(key) ? key : `tag \`${key}\``
  const plural = RESERVED_FILTERS.includes(key) ? `${key}s` : `values of ${key}`
  const message = `${value}: no ${what} has this ${RESERVED_FILTERS.includes(key) ? 'name' : 'value'}${guess}`
  const hint = known.length === 0 ? `the suite has no ${plural}` : `${plural} are ${oneOf(known.slice(0, LISTED))}`
  return { path, message, hint }
}

function unknownKey(path: string, { key }: Filter, suite: Suite): Problem {
  const tags = [...new Set(suite.scenarios.flatMap(({ steps }) => steps).flatMap((step) => Object.keys(step.tags)))]
  const near = meantBy(key, OTHER_KEYS)[0] ?? closest(key, [...RESERVED_FILTERS, ...tags])
  const message = `${key}: no step has this tag${near === undefined ? '' : `, did you mean \`${near}\`?`}`
  return { path, message, hint: `select by ${oneOf([...RESERVED_FILTERS, ...tags.slice(0, LISTED)])}` }
}

/** A share of the asked rate, where none is asked for. */
function unplannedProblems(selector: MetricSelector, suite: Suite, path: string): Problem[] {
  const { parts } = scopeOf(selector, suite)
  if (selector.metric !== 'rate' || parts.length === 0) return []
  if (parts.some(({ scenario }) => suite.scenarios[scenario]!.load.model === 'open')) return []
  const names = parts.map(({ scenario }) => show(suite.scenarios[scenario]!.name)).slice(0, LISTED)
  const message = `no rate is asked for: the load of ${names.join(', ')} is of users`
  return [{ path, message, hint: 'users send as fast as they are answered: use `requests` or `iterations`' }]
}
