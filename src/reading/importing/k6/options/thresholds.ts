/** Thresholds keep k6's words. Each is tried on the outline of the suite, so that none makes it invalid. */

import { LIMITS } from '../../../../base/limits.ts'
import { parseSuite } from '../../../suites/parse.ts'
import type { Written } from '../../common/importer.ts'
import type { Remarks } from '../../common/remarks.ts'
import { durationOf, validName } from '../code/names.ts'
import { fieldsOf, notPlain, settled, type Value } from '../code/values.ts'
import { attempt } from './settings.ts'

/** The script's own metrics: `Trend`, `Rate`, `Counter` or `Gauge` by name. */
export type OwnMetrics = ReadonlyMap<string, string>

const UNITS = /^(http_req_duration|iteration_duration|group_duration)\b/

export function readThresholds(given: Value, scenarios: readonly Written[], own: OwnMetrics, remarks: Remarks) {
  const thresholds: Record<string, unknown[]> = {}
  const outline = scenarios.map((scenario) => ({ ...outlineOf(scenario), load: { users: 1, iterations: 1 } }))
  let count = 0
  for (const [key, list] of attempt(remarks, 'options.thresholds', () => fieldsOf(given)) ?? []) {
    const place = `options.thresholds.${key}`
    const [, name = '', filters] = /^([^{]*)(?:\{(.*)\})?/s.exec(key)!
    const kind = own.get(name.trim())
    const metric = (kind ? `measure:${name.trim()}` : name.trim()) + (filters ? `{${selectorOf(filters)}}` : '')
    for (const item of Array.isArray(list) ? list : [list]) {
      const entry = attempt(remarks, place, () => entryOf(item, metric, kind))
      if (entry === undefined) continue
      const refused =
        ++count > LIMITS.thresholds
          ? `more than ${LIMITS.thresholds} thresholds`
          : refusalOf(metric, entry, kind, outline)
      if (refused !== undefined) {
        remarks.leftOut(place, refused)
        continue
      }
      const isFirst = !Object.hasOwn(thresholds, metric)
      thresholds[metric] = [
        ...(isFirst ? [] : thresholds[metric]!),
        Object.keys(entry).length > 1 ? entry : entry.threshold,
      ]
      if (kind === 'Counter')
        remarks.look(thresholds, 'if nothing is ever added, there is nothing to judge it by', metric)
      else if (name.trim() === 'iteration_duration' && scenarios.some(({ load }) => 'thinkTime' in (load as Written)))
        remarks.look(thresholds, 'k6 counted the pause at the end of an iteration too: take it off this time', metric)
      else if (typeof item !== 'string' && !(item instanceof Map))
        remarks.look(thresholds, "with the script's defaults", metric)
      else remarks.carried()
    }
  }
  return Object.keys(thresholds).length > 0 ? thresholds : undefined
}

function outlineOf({ name, group, tags, steps, script, expect }: Written): Written {
  const checks = (expect as Written[] | undefined)?.map((check) => ({ name: check.name, status: 200 }))
  if (Array.isArray(steps)) return { name, group, tags, steps: steps.map(outlineOf) }
  return script === undefined ? { name, tags, http: '/', expect: checks } : { name, tags, script: 'test.js' }
}

function selectorOf(filters: string): string {
  const selected = filters.split(',').map((filter) => {
    const [key = '', ...rest] = filter.split(':')
    const value = rest
      .join(':')
      .trim()
      .replace(/^(["'])(.*)\1$/, '$2')
    if (key.trim() !== 'group') return `${key.trim() === 'name' ? 'step' : key.trim()}:${validName(value)}`
    return `group:${value
      .split('::')
      .filter(Boolean)
      .map((name) => validName(name.replaceAll('/', ' ')))
      .join('/')}`
  })
  return selected.join(',')
}

function entryOf(item: Value, metric: string, kind: string | undefined): Written {
  const text = settled(item instanceof Map ? item.get('threshold') : item)
  if (typeof text !== 'string') return notPlain('the condition')
  let threshold = text.replace(/\s/g, '').replace('===', '==')
  if (UNITS.test(metric) && /\d$/.test(threshold)) threshold += 'ms'
  // Its values are 0 and 1.
  if (kind === 'Rate') threshold = threshold.replace(/^rate/, 'avg')
  if (!(item instanceof Map) || item.get('abortOnFail') !== true) return { threshold }
  const delay = item.get('delayAbortEval')
  return { threshold, abortOnFail: true, ...(delay !== undefined && { delayAbortEval: durationOf(delay) }) }
}

function refusalOf(metric: string, entry: Written, kind: string | undefined, scenarios: readonly Written[]) {
  if (kind !== undefined && /^(rate|value)/.test(`${entry.threshold}`)) {
    return 'metrics of your own have avg, min, med, max, p(N) and count, but no rate and no last value'
  }
  if (scenarios.some(({ script }) => script) && /^group_duration|[{,]group:/.test(metric)) {
    return 'the groups of a script are not measured: select by `step`'
  }
  const suite = { name: 'outline', target: 'http://localhost', scenarios, thresholds: { [metric]: [entry] } }
  const parsed = parseSuite({ text: JSON.stringify(suite), format: 'json' })
  const problem = parsed.ok ? undefined : parsed.problems.find(({ path }) => path.startsWith('thresholds'))
  return problem && [problem.message, problem.hint].filter(Boolean).join('; ')
}
