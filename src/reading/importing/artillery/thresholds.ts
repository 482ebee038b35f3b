/** `ensure` as thresholds. Artillery's response time is of the request alone: `service`. */

import { mapOf } from '../../../suite/notation/raw.ts'
import type { Remarks } from '../common/remarks.ts'
import { textOf } from '../common/text-of.ts'
import { listOf, numberOf, tellOthers } from './script.ts'

const LEGACY = ['min', 'max', 'median', 'p95', 'p99']
const FAILS =
  'here an iteration also fails by a check, or a status of 400 and more, unless the step has continueOnError'
const TIME = "Artillery's response time ends with the first byte, this one with the last"

const WORDS: ReadonlyMap<string, string> = new Map([
  ['min', 'min'],
  ['max', 'max'],
  ['mean', 'avg'],
  ['median', 'med'],
  ['p999', 'p(99.9)'],
])

/** Metric, aggregation, unit, and what differs. */
type Like = readonly [string, string, string, string?]

const COUNTERS: ReadonlyMap<string, Like> = new Map<string, Like>([
  ['http.request_rate', ['requests', 'rate', '/s']],
  ['http.requests', ['requests', 'count', '']],
  ['vusers.failed', ['iterations_failed', 'count', '', FAILS]],
  ['vusers.created', ['iterations', 'count', '']],
  ['plugins.expect.failed', ['checks_failed', 'count', '']],
  ['maxErrorRate', ['iterations_failed', 'rate', '%', FAILS]],
])

function likeOf(name: string): Like | undefined {
  const [, metric, word = ''] = /^(http\.response_time|vusers\.session_length)\.(\w+)$/.exec(name) ?? []
  const aggregation = /^p\d\d$/.test(word) ? `p(${word.slice(1)})` : WORDS.get(word)
  if (aggregation === undefined) return COUNTERS.get(name)
  return metric === 'http.response_time'
    ? ['service', aggregation, 'ms', TIME]
    : ['iteration_duration', aggregation, 'ms']
}

export function thresholdsOf(written: unknown, remarks: Remarks): Record<string, string[]> {
  const ensure = mapOf(written)
  const thresholds: Record<string, string[]> = {}
  const add = (place: string, condition: string) => {
    const [, name = '', operator, value] = /^([\w.]+)\s*(<=?|>=?|==)\s*(\d+(?:\.\d+)?)$/.exec(condition.trim()) ?? []
    const like = likeOf(name)
    if (like === undefined) return remarks.leftOut(`ensure.${place}`, 'is no bound on a metric that there is here')
    const [metric, aggregation, unit, doubt] = like
    const isTold = metric in thresholds
    thresholds[metric] = [...(thresholds[metric] ?? []), `${aggregation}${operator}${value}${unit}`]
    if (doubt === undefined) remarks.carried()
    else if (isTold) remarks.changed++
    else remarks.look(thresholds, doubt, metric)
  }
  for (const key of LEGACY) if (key in ensure) add(key, `http.response_time.${key}<${numberOf(ensure[key])}`)
  if ('maxErrorRate' in ensure) add('maxErrorRate', `maxErrorRate<=${numberOf(ensure.maxErrorRate)}`)
  for (const [index, one] of listOf(ensure.thresholds).entries()) {
    for (const [name, most] of Object.entries(mapOf(one))) add(`thresholds[${index}]`, `${name}<${numberOf(most)}`)
  }
  for (const [index, one] of listOf(ensure.conditions).entries()) {
    const { expression, strict } = mapOf(one)
    const place = `conditions[${index}]`
    const text = textOf(expression)
    if (strict === false)
      remarks.leftOut(`ensure.${place}`, 'is not strict, and a threshold always decides the exit code')
    // A part of `a or b and c` need not hold by itself.
    else for (const part of /\b(or|not)\b|[(?]/.test(text) ? [text] : text.split(/\band\b/)) add(place, part)
  }
  tellOthers(remarks, ensure, [...LEGACY, 'maxErrorRate', 'thresholds', 'conditions'], 'ensure')
  return thresholds
}
