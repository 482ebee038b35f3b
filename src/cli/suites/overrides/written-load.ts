/** Another load for scenarios of a suite, from `--rate`, `--users` and `--duration`. */

import { isSteered, lengthOf } from '../../../suite/load/written/load-rules.ts'
import { isMap, mapOf, type RawMap } from '../../../suite/notation/raw.ts'
import { formatPath, show } from '../../../suite/notation/show.ts'
import { closest } from '../../../suite/notation/suggest.ts'
import type { PerScenario } from '../../flags/per-scenario.ts'
import { optionError } from '../../flags/settings.ts'
import { withUnit } from '../../flags/values.ts'
import type { OverrideSettings } from './override-flags.ts'

/** Which flag has written a place, by the path of that. */
export type WrittenPlaces = Map<string, string>

/** What flags say of the load of one scenario. */
interface Given {
  readonly rate?: string
  readonly users?: number
  readonly duration?: string
}

const FLAGS = ['rate', 'users', 'duration'] as const

/** How a flag names a scenario, for hints. */
const EXAMPLES = { rate: '800/s', users: '50', duration: '1m' } as const

/**
 * The document with the loads that flags give.
 *
 * @param written gets the places that they have written
 * @param notices gets what the flags have left as it was, against what one would think
 * @throws VajraError OPTION_INVALID for a scenario that is not there, or where the flags do not say which
 */
export function writeLoads(
  document: RawMap,
  settings: OverrideSettings,
  written: WrittenPlaces,
  notices: string[] = [],
): RawMap {
  const { scenarios } = document
  if (!Array.isArray(scenarios) || FLAGS.every((flag) => settings[flag] === undefined)) return document
  const given = new Map<number, Given>()
  for (const flag of FLAGS) {
    for (const [index, value] of placed(flag, settings[flag], scenarios)) {
      given.set(index, { ...given.get(index), [flag]: value })
    }
  }
  return {
    ...document,
    scenarios: scenarios.map((scenario: unknown, index) => {
      const own = given.get(index)
      if (own === undefined || !isMap(scenario) || !isMap(scenario.load)) return scenario
      for (const flag of FLAGS) {
        if (own[flag] !== undefined) written.set(formatPath(['scenarios', index, 'load', flag]), `flag --${flag}`)
      }
      const changed = changedScenario(scenario, withoutOnce(scenario.load, own), own)
      notices.push(...countNotices(changed, own))
      if (isSteered(scenario.load) && !isSteered(mapOf(changed.load)))
        notices.push(`scenario ${scenario.name} has a constant load now, in place of one that follows the target`)
      return changed
    }),
  }
}

/** Values by the indices of their scenarios. */
function placed<T>(
  flag: (typeof FLAGS)[number],
  value: PerScenario<T> | undefined,
  scenarios: readonly unknown[],
): readonly (readonly [index: number, value: T])[] {
  if (value === undefined) return []
  const names = scenarios.map((scenario) => (isMap(scenario) ? String(scenario.name) : ''))
  const path = `flag --${flag}`
  if (!(value instanceof Map)) {
    if (scenarios.length === 1) return [[0, value as T]]
    const message = `the suite has ${scenarios.length} scenarios: ${names.slice(0, 10).join(', ')}${names.length > 10 ? ', …' : ''}`
    const hint = `name the one that is meant: --${flag} ${names[0] ?? 'NAME'}=${EXAMPLES[flag]}`
    throw optionError([{ path, message, hint }])
  }
  return [...(value as ReadonlyMap<string, T>)].map(([name, one]) => {
    const index = names.indexOf(name)
    if (index >= 0) return [index, one]
    const near = closest(name, names)
    const hint = near === undefined ? `it has: ${names.slice(0, 10).join(', ')}` : `did you mean ${near}?`
    throw optionError([{ path, message: `the suite has no scenario ${show(name)}`, hint }])
  })
}

/** One iteration of one user is what stands for no load at all. Any other count is a bound that its author has set. */
function withoutOnce(load: RawMap, { duration }: Given): RawMap {
  const { iterations, iterationsPerUser, ...rest } = load
  return duration !== undefined && load.users === 1 && (iterations ?? iterationsPerUser) === 1 ? rest : load
}

function countNotices({ name, load }: RawMap, { users = 0, duration }: Given): string[] {
  const { iterations, iterationsPerUser } = mapOf(load)
  const [key, count] = iterations === undefined ? ['iterationsPerUser', iterationsPerUser] : ['iterations', iterations]
  if (count === undefined || (duration === undefined && !(Number(iterations) < users))) return []
  const flag = duration === undefined ? '--users' : '--duration'
  return [
    `\`${key}: ${count}\` still ends the load of scenario ${name}, whatever ${flag} says: take it out of the suite, or give --rate with --duration`,
  ]
}

/** The scenario with another load; what does not go with that is left out. */
function changedScenario(scenario: RawMap, load: RawMap, { rate, users, duration }: Given): RawMap {
  const name = String(scenario.name)
  if (rate !== undefined && users !== undefined) {
    const message = `--rate and --users are both given for scenario ${name}`
    throw optionError([{ path: '', message, hint: 'give one of them' }])
  }
  if (rate === undefined && users === undefined) {
    // At a rate, a number of iterations says how long it is.
    const { iterations, ...others } = load
    const rest = load.rate === undefined ? load : others
    if (load.stages === undefined && (load.repeat ?? 1) === 1) return { ...scenario, load: { ...rest, duration } }
    const message = `the load of scenario ${name} has stages or repetitions, with durations of their own`
    throw optionError([{ path: 'flag --duration', message, hint: 'give --rate or --users too, for a constant load' }])
  }
  const { warmup, arrivals, maxInFlight, thinkTime, iterations, iterationsPerUser } = load
  const common = { duration: duration ?? plannedDuration(load), warmup }
  if (rate !== undefined) {
    const { pacing: _, ...rest } = scenario
    const isCounted = iterations !== undefined && duration === undefined
    const end = isCounted ? { iterations, warmup } : common
    return { ...rest, load: { rate: withUnit(rate), ...end, arrivals, maxInFlight } }
  }
  const { maxInFlight: _, ...rest } = scenario
  return { ...rest, load: { users, ...common, iterations, iterationsPerUser, thinkTime } }
}

/** How long the measured part is, as a suite has it; undefined where that cannot be read. */
function plannedDuration(load: RawMap): unknown {
  if (load.stages === undefined && load.profile === undefined && !isSteered(load)) return load.duration
  const length = lengthOf({ ...load, warmup: undefined })
  return length === undefined ? undefined : `${length}ms`
}
