/**
 * What the keys of a load mean together: exactly one kind of load, with the keys that go with it.
 */

import type { Problem } from '../../../base/errors.ts'
import { LIMITS } from '../../../base/limits.ts'
import { mapOf, type RawMap, rawDuration, rawRate } from '../../notation/raw.ts'
import { formatPath, oneOf } from '../../notation/show.ts'
import { isMisspelled } from '../../notation/suggest.ts'
import { formatDuration } from '../../notation/units.ts'
import { MOST_MS, rateFor } from './load-end.ts'
import { LOAD_WORDS } from './other-words.ts'
import { profileLength, profileProblems } from './profile-rules.ts'
import { stageKey, stageProblems, stagesLength } from './stage-rules.ts'

/** Words of a problem for a load: its key, or where one key has two meanings, more. */
type Kind = 'rate' | 'stages' | 'stages of users' | 'profile' | 'users' | 'find' | 'hold'

/** The keys that go with each kind of load, the kind's own aside. */
const COMPANIONS: Readonly<Record<Kind, readonly string[]>> = {
  rate: ['duration', 'iterations', 'warmup', 'arrivals', 'maxInFlight'],
  stages: ['startRate', 'repeat', 'warmup', 'arrivals', 'maxInFlight'],
  'stages of users': ['startUsers', 'repeat', 'warmup', 'thinkTime'],
  profile: ['duration', 'repeat', 'warmup', 'arrivals', 'maxInFlight'],
  users: ['duration', 'iterations', 'iterationsPerUser', 'warmup', 'thinkTime'],
  find: ['duration', 'warmup', 'arrivals', 'maxInFlight'],
  hold: ['duration', 'warmup', 'arrivals', 'maxInFlight'],
}

const KINDS = Object.keys(COMPANIONS) as readonly Kind[]
/** The keys of which a load has exactly one. */
const KEYS = ['rate', 'stages', 'profile', 'users', 'find', 'hold'] as const

/** Why a key does not go with the load's kind. */
const REASONS: Readonly<Record<string, string>> = {
  duration: 'each stage has a duration of its own',
  startRate: 'only `stages` start from a rate',
  startUsers: 'only `stages` of users start from a number of them',
  repeat: 'a longer `duration` is the same',
  thinkTime: 'only `users` think',
  iterations: 'the course of the load says how many there are',
  iterationsPerUser: 'only `users` make iterations one after the other',
  arrivals: 'users arrive when their answers have come',
  maxInFlight: 'each user has at most one request in flight',
}

/** Problems of a load given raw; what its shape has already refused is skipped. */
export function loadProblems(load: RawMap, path: readonly PropertyKey[]): Problem[] {
  const given = KEYS.filter((key) => load[key] !== undefined)
  const [first] = given
  const keys = Object.keys(load)
  if (first === undefined) {
    if (KEYS.some((wanted) => isMisspelled(wanted, keys, LOAD_WORDS))) return []
    const hint =
      'give `rate` and `duration`, or `stages`, or `profile`, or `users` and `duration`; or `find`, or `hold`'
    return [{ path: formatPath(path), message: 'none of `rate`, `stages`, `profile` and `users` is given', hint }]
  }
  if (given.length > 1) {
    const names = given.map((name) => `\`${name}\``)
    const message = `${names.slice(0, -1).join(', ')} and ${names.at(-1)} are given together`
    return [{ path: formatPath(path), message, hint: 'keep one of them; use a scenario for each' }]
  }
  const kind = first === 'stages' && stageKey(load.stages) === 'users' ? 'stages of users' : first
  const problems = companionProblems(load, kind, path)
  if (first === 'stages') problems.push(...stageProblems(load, path))
  if (kind === 'profile') problems.push(...profileProblems(load.profile, load.duration, path))
  if (kind === 'find' || kind === 'hold') problems.push(...steeredRateProblems(load[kind], [...path, kind]))
  const total = lengthOf(load)
  if (total !== undefined && total > LIMITS.durationMs) {
    const what = load.repeat === undefined ? 'load' : 'all rounds of the load'
    const message = `warm-up and ${what} last ${formatDuration(total)} together`
    problems.push({ path: formatPath(path), message, hint: `at most ${formatDuration(LIMITS.durationMs)} are allowed` })
  }
  return problems
}

function steeredRateProblems(steering: unknown, path: readonly PropertyKey[]): Problem[] {
  const rates = mapOf(steering)
  const [low, high] = ASCENDING.find(([a, b]) => (rawRate(rates[a]) ?? 0) > (rawRate(rates[b]) || Infinity)) ?? []
  if (low === undefined) return []
  const message = `${rates[low]} is above \`${high}\`, which is ${rates[high]}`
  return [
    { path: formatPath([...path, low]), message, hint: 'it begins at `from`, and stays between `least` and `most`' },
  ]
}

const ASCENDING = [
  ['from', 'most'],
  ['least', 'from'],
  ['least', 'most'],
] as const

function companionProblems(load: RawMap, kind: Kind, path: readonly PropertyKey[]): Problem[] {
  const problems: Problem[] = []
  const needsDuration = kind === 'rate' || kind === 'users'
  if (needsDuration) problems.push(...endProblems(load, kind, path))
  const hasEnd = ENDS.some((key) => load[key] !== undefined)
  if (needsDuration && !hasEnd && !isMisspelled('duration', Object.keys(load), LOAD_WORDS)) {
    const hint = 'say how long, for example `duration: 30s`'
    problems.push({ path: formatPath([...path, 'duration']), message: `missing beside \`${kind}\``, hint })
  }
  for (const [key, reason] of Object.entries(REASONS)) {
    if (load[key] === undefined || COMPANIONS[kind].includes(key)) continue
    const goesWith = KINDS.filter((other) => COMPANIONS[other].includes(key)).map(quoted)
    const hint = `remove it; it goes with ${oneOf(goesWith)}`
    const message = `${key} does not go with ${quoted(kind)}: ${reason}`
    problems.push({ path: formatPath([...path, key]), message, hint })
  }
  return problems
}

const ENDS = ['duration', 'iterations', 'iterationsPerUser'] as const

/** Problems of a load that says how many iterations there are. */
function endProblems(load: RawMap, kind: Kind, path: readonly PropertyKey[]): Problem[] {
  const { duration, iterations, iterationsPerUser, arrivals, warmup } = load
  const problem = (key: string, message: string, hint: string) => [{ path: formatPath([...path, key]), message, hint }]
  if (iterations === undefined && iterationsPerUser === undefined) return []
  if (kind === 'users') {
    if (iterations !== undefined && iterationsPerUser !== undefined)
      return problem('iterations', 'is given together with `iterationsPerUser`', 'keep one of them')
    if (warmup === undefined) return []
    return problem('warmup', 'does not go with a number of iterations of users', 'use a scenario of its own before it')
  }
  if (iterations === undefined) return []
  if (duration !== undefined)
    return problem(
      'iterations',
      'is given together with `rate` and `duration`, which say how many there are',
      'leave out one',
    )
  if (arrivals !== 'poisson') return []
  return problem(
    'arrivals',
    'random gaps make a random number of iterations',
    'leave out `arrivals`, or give a `duration`',
  )
}

/** Warm-up plus measured part of a load given raw, in milliseconds; undefined when it cannot be read. */
export function lengthOf(load: RawMap): number | undefined {
  const warmup = load.warmup === undefined ? 0 : rawDuration(load.warmup)
  const round = roundLength(load)
  const repeat = load.repeat ?? 1
  if (warmup === undefined || round === undefined || typeof repeat !== 'number') return undefined
  return warmup + repeat * round
}

function roundLength(load: RawMap): number | undefined {
  const { stages, profile, rate, duration, iterations, iterationsPerUser } = load
  if (isSteered(load) && duration === undefined) return MOST_MS
  if (stages !== undefined) return stagesLength(stages)
  if (profile !== undefined) return profileLength(profile, duration)
  if (duration !== undefined || (iterations ?? iterationsPerUser) === undefined) return rawDuration(duration)
  if (rate === undefined) return MOST_MS
  const perSecond = rawRate(rate)
  return perSecond === undefined || typeof iterations !== 'number'
    ? undefined
    : rateFor(iterations, perSecond).durationMs
}

/** Whether the rate of a load given raw follows what is measured. */
export function isSteered({ find, hold }: RawMap): boolean {
  return find !== undefined || hold !== undefined
}

/** Whether a load given raw is one of users. */
export function isOfUsers({ users, stages }: RawMap): boolean {
  return users !== undefined || (stages !== undefined && stageKey(stages) === 'users')
}

function quoted(kind: Kind): string {
  return kind === 'stages of users' ? '`stages` of users' : `\`${kind}\``
}
