/** A suite as `vajra limit` runs it: the load of one scenario is a search. */

import type { SuiteSource } from '../../../api/ports/node-port.ts'
import { readCondition } from '../../../metrics/steering/written/conditions.ts'
import { readDocument } from '../../../reading/suites/document.ts'
import { laidOutAs } from '../../../reading/suites/laid-out.ts'
import { lengthOf } from '../../../suite/load/written/load-rules.ts'
import { isMap, listOf, mapOf, type RawMap, rawRate } from '../../../suite/notation/raw.ts'
import { show } from '../../../suite/notation/show.ts'
import { optionError } from '../../flags/settings.ts'
import { withUnit } from '../../flags/values.ts'
import type { SearchSettings } from './override-flags.ts'
import { parsePresuming } from './presumed-tasks.ts'
import { refuse } from './refusal.ts'
import type { WrittenSuite } from './written-suite.ts'

/**
 * One that cannot be read stays as it is: whoever it is given to says why.
 *
 * @param isOwn somebody has written its load, whose rate is one to begin with
 * @throws VajraError OPTION_INVALID for flags that are wrong or missing, SUITE_INVALID
 */
export function writeSearch(source: SuiteSource, settings: SearchSettings, isOwn: boolean): WrittenSuite {
  const read = readDocument(source)
  const { thresholds, ...document } = mapOf(read.ok ? read.value : undefined)
  const scenarios = listOf(document.scenarios).map(mapOf)
  if (scenarios.length === 0) return { source, notices: [] }
  const index = scenarioOf(scenarios, settings.scenario)
  const { pacing: _, load: written, ...scenario } = scenarios[index]!
  const load = mapOf(written)
  const { from, least, most: ceiling } = mapOf(load.hold)
  const own: RawMap = { from, least, most: ceiling, ...mapOf(load.find) }
  const { until, notices } = conditionsOf(settings.until.length > 0 ? settings.until : own.until, mapOf(thresholds))
  const most = settings.most === undefined ? own.most : withUnit(settings.most)
  const usual = own.from ?? (isOwn && settings.from === undefined ? load.rate : undefined)
  const first = (rawRate(usual) ?? 0) > (rawRate(most) ?? Infinity) ? most : usual
  const find = {
    ...own,
    ...{ until, most, from: settings.from === undefined ? first : withUnit(settings.from) },
    ...{ for: settings.for ?? own.for, precision: settings.precision ?? own.precision },
  }
  const searching = {
    find,
    duration: settings.within ?? (isMap(load.find) ? load.duration : undefined),
    warmup: settings.warmup ?? load.warmup,
    arrivals: settings.arrivals ?? load.arrivals,
    maxInFlight: load.maxInFlight,
  }
  const others = document.mode === 'sequential' ? scenarios : scenarios.map((one) => lasting(one, lengthOf(searching)))
  const named = isOwn ? {} : { name: 'limit' }
  const all = others.with(index, { ...scenario, ...named, load: searching })
  const text = laidOutAs({ ...document, ...named, scenarios: all }, source.text)
  const changed: SuiteSource = { ...source, text, format: 'json' }
  const parsed = parsePresuming(changed)
  if (!parsed.ok) refuse(parsed.problems, (path) => flagAt(path, `scenarios[${index}].load.`, settings), source)
  return { source: changed, notices }
}

/** A constant load beside the search goes on for as long as that may: its end would change the limit. */
function lasting(scenario: RawMap, ms: number | undefined): RawMap {
  const load = mapOf(scenario.load)
  const isConstant =
    (load.rate ?? load.users) !== undefined && (load.iterations ?? load.iterationsPerUser) === undefined
  return isConstant && (lengthOf(load) ?? Infinity) < (ms ?? 0)
    ? { ...scenario, load: { ...load, duration: `${ms}ms` } }
    : scenario
}

function scenarioOf(scenarios: readonly RawMap[], name: string | undefined): number {
  const names = scenarios.map((scenario) => String(scenario.name))
  const searching = scenarios.findIndex(({ load }) => mapOf(load).find !== undefined)
  const index = name !== undefined ? names.indexOf(name) : scenarios.length === 1 ? 0 : searching
  if (index >= 0) return index
  const message = name === undefined ? 'the limit of which scenario?' : `the suite has no scenario ${show(name)}`
  const hint = `it has: ${names.slice(0, 10).join(', ')}; the others keep their loads beside it`
  throw optionError([{ path: 'flag --scenario', message, hint }])
}

/** Thresholds are of a whole run, which overloads the target: those that a rate can keep are its conditions, if none are given. */
function conditionsOf(
  given: unknown,
  thresholds: RawMap,
): { readonly until: unknown; readonly notices: readonly string[] } {
  const all = Object.entries(thresholds).flatMap(([metric, list]) =>
    [list].flat().map((one) => `${metric}: ${isMap(one) ? one.threshold : one}`),
  )
  const until = given === undefined ? all.filter((text) => !('error' in readCondition(text))) : []
  if (given === undefined && until.length === 0) {
    const message = 'nothing says when a rate is too much'
    throw optionError([{ path: 'flag --until', message, hint: 'write --until "p(95)<200ms" --until "failed<1%"' }])
  }
  const left = all.filter((text) => !until.includes(text))
  const notices = [
    ...(until.length > 0 ? [`until a threshold of the suite breaks: ${until.join('; ')}`] : []),
    ...(left.length > 0 ? [`thresholds that are not looked at: ${left.join('; ')}`] : []),
  ]
  return { until: given ?? until, notices }
}

/** The flag that has written what stands at a path, if any. @param load the path of the search's load */
function flagAt(path: string, load: string, settings: SearchSettings): string | undefined {
  const key = path.startsWith(load) ? /^(?:find\.)?(\w+)/.exec(path.slice(load.length))?.[1] : undefined
  const flag = key === 'duration' || key === 'find' ? 'within' : key
  const isGiven = flag !== undefined && [(settings as RawMap)[flag] ?? []].flat().length > 0
  return isGiven ? `flag --${flag}` : undefined
}
