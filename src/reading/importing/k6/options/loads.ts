/** The executors of k6 as loads. */

import { LIMITS } from '../../../../base/limits.ts'
import type { Written } from '../../common/importer.ts'
import type { Remarks } from '../../common/remarks.ts'
import { durationOf, millisecondsOf, validName } from '../code/names.ts'
import { type Fields, fieldsOf, Joined, notPlain, settled, Unknown, type Value, Variable } from '../code/values.ts'
import { attempt, countOf, tagsOf } from './settings.ts'

export interface Planned {
  readonly name: string
  readonly load: Written
  readonly isRate: boolean
  /** The export that it calls. */
  readonly exec: string
  readonly env: Fields
  readonly tags: Written | undefined
  readonly gracefulStop: number | undefined
  /** In milliseconds from the start; the end is the latest one. */
  readonly start: number
  readonly length: number
}

const KNOWN =
  'executor exec env tags startTime gracefulStop vus duration iterations maxDuration stages startVUs rate startRate timeUnit preAllocatedVUs maxVUs'.split(
    ' ',
  )
const ONCE = '; the suite has one iteration in its place'

/** Without these the load would be more than the script's. */
const CAPS: ReadonlyMap<string, string> = new Map([
  ['rps', 'users cannot be held to a rate: write the load as a `rate`'],
  ['executionSegment', 'the script fired a part of its load only: write that part, or all for a whole mesh'],
])

export function readPlans(given: Value, remarks: Remarks): Planned[] {
  const options = attempt(remarks, 'options', () => fieldsOf(given), ONCE)
  const named = options && attempt(remarks, 'options.scenarios', () => fieldsOf(options.get('scenarios')), ONCE)
  const caps = [...CAPS].filter(([key]) => Boolean(options?.get(key)))
  for (const [key, way] of caps) remarks.leftOut(`options.${key}`, way + ONCE)
  const isCapped = caps.length > 0
  const scenarios = named?.size ? [...named] : [['default', shortcut(named && options)] as const]
  return scenarios.map(([name, scenario]) => {
    const place = named?.size ? `options.scenarios.${name}` : 'options'
    const fields: Fields = scenario instanceof Map ? scenario : new Map()
    const read = <T>(key: string, of: (value: Value) => T) =>
      fields.has(key) ? attempt(remarks, `${place}.${key}`, () => of(fields.get(key))) : undefined
    for (const key of fields.keys()) {
      if (!KNOWN.includes(key)) remarks.leftOut(`${place}.${key}`, 'there is no such setting here')
    }
    const shape = isCapped ? undefined : attempt(remarks, place, () => shapeOf(fields), ONCE)
    const load = shape?.load ?? { users: 1, iterations: 1 }
    const names = variablesIn([...fields].flatMap(([key, value]) => (key === 'env' || key === 'tags' ? [] : [value])))
    if (shape === undefined) remarks.comment(load, 'this is not the load of the script: write that here')
    else if (names.length > 0) remarks.look(load, `with the script's defaults of ${[...new Set(names)].join(', ')}`)
    else remarks.carried()
    if (load.maxInFlight) remarks.comment(load, "k6's most users; here it holds for each node", 'maxInFlight')
    const exec = settled(fields.get('exec') ?? 'default')
    return {
      name: validName(name),
      load,
      isRate: 'maxInFlight' in load,
      exec: typeof exec === 'string' ? exec : '',
      env: read('env', fieldsOf) ?? new Map(),
      tags: read('tags', tagsOf),
      gracefulStop: read('gracefulStop', millisecondsOf),
      start: read('startTime', millisecondsOf) ?? 0,
      length: shape?.length ?? 600_000,
    }
  })
}

function variablesIn(values: readonly Value[], depth = 0): string[] {
  return values.flatMap((value) => {
    if (value instanceof Variable) return [value.name]
    const inner = value instanceof Map ? [...value.values()] : value instanceof Joined ? value.parts : value
    return Array.isArray(inner) && depth < 3 ? variablesIn(inner.slice(0, 100), depth + 1) : []
  })
}

/** The scenario that `vus`, `duration`, `iterations` and `stages` stand for. */
function shortcut(options: Fields | undefined): Fields {
  const made = (fields: Written) => new Map(Object.entries(fields).filter(([, value]) => value !== undefined))
  if (options === undefined) return made({ executor: 'shared-iterations' })
  const [vus, duration, iterations, stages] = ['vus', 'duration', 'iterations', 'stages'].map((key) => options.get(key))
  if (iterations !== undefined) return made({ executor: 'shared-iterations', vus, iterations, maxDuration: duration })
  if (stages !== undefined) return made({ executor: 'ramping-vus', startVUs: vus, stages })
  return duration === undefined
    ? made({ executor: 'shared-iterations' })
    : made({ executor: 'constant-vus', vus, duration })
}

function shapeOf(fields: Fields): { readonly load: Written; readonly length: number } {
  const count = (key: string, usual: number) => countOf(fields.get(key) ?? usual)
  const some = (key: string) => count(key, 1) || notPlain('a load of nothing')
  const rate = (value: Value) =>
    `${countOf(value)}/${durationOf(fields.get('timeUnit') ?? '1s').replace(/^1(?=[a-z]+$)/, '')}`
  const maxInFlight = () => Math.max(count('maxVUs', 1), count('preAllocatedVUs', 1), 1)
  const lasting = (load: Written, time: Value) => ({
    load: {
      ...load,
      duration: time === undefined && 'users' in load && !('duration' in load) ? undefined : durationOf(time),
    },
    length: millisecondsOf(time ?? '10m'),
  })
  const staged = (before: Written, level: (target: Value) => Written, after?: Written) => {
    const list = fields.get('stages')
    if (!Array.isArray(list) || list.length === 0 || list.length > LIMITS.stages) return notPlain('the list of stages')
    const all = list.map(fieldsOf)
    const stages = all.map((one) => ({ duration: durationOf(one.get('duration')), ...level(one.get('target')) }))
    const length = all.reduce((sum, one) => sum + millisecondsOf(one.get('duration')), 0)
    return { load: { ...before, stages, ...after }, length }
  }
  switch (settled(fields.get('executor'))) {
    case 'shared-iterations':
      return lasting(
        { users: Math.min(some('vus'), some('iterations')), iterations: some('iterations') },
        fields.get('maxDuration'),
      )
    case 'per-vu-iterations':
      return lasting({ users: some('vus'), iterationsPerUser: some('iterations') }, fields.get('maxDuration'))
    case 'constant-vus':
    // Without anybody to control it, it stays as it begins.
    case 'externally-controlled':
      return lasting({ users: some('vus') }, fields.get('duration') ?? new Unknown())
    case 'ramping-vus':
      return staged({ startUsers: count('startVUs', 1) || undefined }, (target) => ({ users: countOf(target) }))
    case 'constant-arrival-rate': {
      const { load, length } = lasting({ rate: rate(fields.get('rate')) }, fields.get('duration'))
      return { load: { ...load, maxInFlight: maxInFlight() }, length }
    }
    case 'ramping-arrival-rate':
      return staged({ startRate: rate(fields.get('startRate') ?? 0) }, (target) => ({ rate: rate(target) }), {
        maxInFlight: maxInFlight(),
      })
    default:
      return notPlain('the executor')
  }
}
