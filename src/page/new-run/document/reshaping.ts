/** Changes of what a part of a suite is. They take along what still has a meaning. */

import type { Editing } from './edits.ts'
import { blankOf, isLeaf, type Schema, schemaAt, shapeOf } from './schema.ts'
import { itemsOf, type Path, type Value, valueAt } from './values.ts'

/** One value becomes the first of a list, or the main key of a map: `POST /orders` its method and its URL. */
export function reshape(suite: Editing, path: Path, value: Value | undefined, variant: Schema): void {
  const main = variant.required?.[0] ?? ['file', 'total', 'times', 'equals'].find((key) => variant.properties?.[key])
  const key = shapeOf(variant) === 'list' ? 0 : main
  if (!isLeaf(value) || key === undefined) return suite.set(path, blankOf(variant))
  suite.move(path, [...path, key])
  const [, word = '', rest] = /^(\w+) +(\S.*)$/.exec(String(value)) ?? []
  if (!schemaAt(variant, 'method').enum?.includes(word.toUpperCase())) return
  suite.set([...path, key], rest)
  suite.set([...path, 'method'], word.toUpperCase())
}

/** What is said of a task's answer stands beside the task. */
export const OF_ANSWERS = ['extract', 'expect', 'measure', 'until', 'retry']

export const FIRST_STEP = { http: { url: '' } }

/**
 * Has a scenario or a step do something else: another task, `steps` or a `mix`.
 *
 * @param inner the keys that a step or a part of the new kind may have
 */
export function changeKind(suite: Editing, path: Path, from: string, to: string, inner: readonly string[]): void {
  const isStep = path.at(-2) !== 'scenarios' && path.at(-2) !== 'mix'
  if (isStep && from === 'steps') suite.rename([...path, 'group'], 'name')
  if (to !== 'steps' && to !== 'mix') {
    suite.rename([...path, from], to)
    return suite.set([...path, to], {})
  }
  const first = [...path, to, 0]
  if (inner.includes(from)) for (const key of [from, ...OF_ANSWERS]) suite.move([...path, key], [...first, key])
  else {
    suite.take([...path, from])
    suite.set(first, FIRST_STEP)
  }
  if (to === 'mix') suite.set([...first, 'weight'], 1)
  if (!isStep) return
  suite.move([...path, 'name'], [...first, 'name'])
  suite.set([...path, 'group'], `group-${Number(path.at(-1)) + 1}`)
}

interface LoadKind {
  readonly words: string
  /** What it begins as; these keys are always shown. */
  readonly first: Readonly<Record<string, unknown>>
  /** The other keys that go with it. */
  readonly also: readonly string[]
}

const OPEN = ['warmup', 'arrivals', 'maxInFlight']
const CLOSED = ['warmup', 'thinkTime']

const stages = (level: object) => ['30s', '1m'].map((duration) => ({ duration, ...level }))
const profile = (words: string, shape: object, lasts = true): LoadKind => ({
  words,
  first: { profile: shape, ...(lasts && { duration: '1m' }) },
  also: [...OPEN, 'repeat', 'duration'],
})

export const LOADS: Readonly<Record<string, LoadKind>> = {
  rate: { words: 'Constant rate', first: { rate: '10/s', duration: '30s' }, also: [...OPEN, 'iterations'] },
  users: {
    words: 'Constant users',
    first: { users: 10, duration: '30s' },
    also: [...CLOSED, 'iterations', 'iterationsPerUser'],
  },
  ramp: profile('Ramp', { ramp: { from: '1/s', to: '50/s' } }),
  steps: profile('Stairs', { steps: { from: '10/s', to: '50/s', step: '10/s', every: '10s' } }, false),
  spike: profile('Spike', { spike: { base: '10/s', peak: '50/s', at: '5s', length: '5s' } }),
  sine: profile('Sine', { sine: { min: '10/s', max: '50/s', period: '30s' } }),
  custom: profile('Points', { custom: [{ at: '0s', rate: '10/s' }] }),
  rateStages: {
    words: 'Stages of rates',
    first: { stages: stages({ rate: '10/s' }) },
    also: [...OPEN, 'repeat', 'startRate'],
  },
  userStages: {
    words: 'Stages of users',
    first: { stages: stages({ users: 10 }) },
    also: [...CLOSED, 'repeat', 'startUsers'],
  },
  find: {
    words: 'Find the limit',
    first: { find: { until: ['p(95)<200ms', 'failed<1%'], most: '1000/s' } },
    also: [...OPEN, 'duration'],
  },
  hold: { words: 'Hold a value', first: { hold: { 'p(95)': '200ms', most: '1000/s' }, duration: '10m' }, also: OPEN },
}

export function loadKindOf(load: Value | undefined): string {
  const has = (...path: Path) => valueAt(load, ...path) !== undefined
  if (has('profile')) return Object.keys(LOADS).find((kind) => has('profile', kind)) ?? 'ramp'
  if (!has('stages')) return ['find', 'hold', 'users'].find((kind) => has(kind)) ?? 'rate'
  return itemsOf(valueAt(load, 'stages')).some((_, index) => has('stages', index, 'users'))
    ? 'userStages'
    : 'rateStages'
}

export const keysOfLoad = (kind: string): string[] => [...Object.keys(LOADS[kind]!.first), ...LOADS[kind]!.also]

export function changeLoad(suite: Editing, path: Path, load: Value | undefined, to: string): void {
  const { first, also } = LOADS[to]!
  const stays = (key: string) => key in first || (also.includes(key) && key !== 'duration')
  const hasEnd = ['duration', 'iterations'].some((key) => stays(key) && valueAt(load, key) !== undefined)
  for (const [key, value] of Object.entries(first)) if (key !== 'duration' || !hasEnd) suite.set([...path, key], value)
  for (const key of keysOfLoad(loadKindOf(load))) if (!stays(key)) suite.take([...path, key])
}
