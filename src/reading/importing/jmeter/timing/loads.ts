/** The load of a thread group: JMeter's own, and those of jmeter-plugins. */

import { LIMITS } from '../../../../base/limits.ts'
import { formatDuration } from '../../../../suite/notation/units.ts'
import type { Written } from '../../common/importer.ts'
import { descendants, type Element, entries, isOn, property, said } from '../plan/elements.ts'
import { endsThreads } from '../plan/endings.ts'
import { weightOf } from '../plan/flow.ts'
import type { Reading } from '../plan/reading.ts'

export interface Shaped {
  readonly load: Written
  /** At most. */
  readonly users: number
  /** Where each thread is one arrival: how often it takes its steps. */
  readonly repeat?: number
  /** Where users are ramped, and so cannot end by themselves: the iterations in which each takes its steps. */
  readonly loops?: number
}

/** In so many seconds, to so many users or arrivals. */
type Stage = readonly [seconds: number, level: number]
type Get = (key: string, otherwise?: number) => number

export const seconds = (count: number): string => formatDuration(Math.min(Math.round(count * 1000), LIMITS.durationMs))

/** Undefined where it has no threads. */
export function loadOf(group: Element, reading: Reading, doubts: string[]): Shaped | undefined {
  const isOnce = endsThreads(group, reading.plan)
  if (isOnce) doubts.push('each thread has one iteration, since an action could stop it')
  const shaped = shapeOf(group, isOnce, reading, doubts)
  const { load = {} } = shaped ?? {}
  const goesOn = !['iterations', 'iterationsPerUser', 'startRate'].some((key) => key in load)
  return shaped && isOnce && goesOn ? { ...shaped, loops: 1 } : shaped
}

function shapeOf(group: Element, isOnce: boolean, reading: Reading, doubts: string[]): Shaped | undefined {
  const get: Get = (key, otherwise = 0) =>
    Math.max(0, reading.values.number(said(group, key), otherwise, key.replace('ThreadGroup.', '')))
  switch (group.kind) {
    case 'ThreadGroup':
    case 'SetupThreadGroup':
    case 'PostThreadGroup':
      return ofThreads(group, get, isOnce, reading, doubts)
    case 'SteppingThreadGroup':
      return ofUsers(stepping(get), doubts)
    case 'UltimateThreadGroup':
      return ofUsers(ultimate(group, reading), doubts)
    case 'ConcurrencyThreadGroup':
    case 'ArrivalsThreadGroup':
      return ofLevel(group, get, doubts)
    default:
      doubts.push(`the load of ${group.kind} is not carried over: this takes the steps once`)
      return { load: { users: 1, iterations: 1 }, users: 1 }
  }
}

function ofThreads(group: Element, get: Get, isOnce: boolean, reading: Reading, doubts: string[]): Shaped | undefined {
  const users = Math.min(Math.floor(get('ThreadGroup.num_threads', 1)), LIMITS.users)
  const written = said(property(group, 'ThreadGroup.main_controller'), 'LoopController.loops')
  const asked = Math.floor(reading.values.number(written, 1, 'the number of loops'))
  if (users === 0 || asked === 0) return undefined
  const isTimed = isOn(group, 'ThreadGroup.scheduler')
  const [length, delay] = isTimed ? [get('ThreadGroup.duration'), get('ThreadGroup.delay')] : [0, 0]
  if (!isTimed && written.trim() === '' && get('ThreadGroup.duration') > 0)
    doubts.push('it has no loops, and its duration does not count without a scheduler: each thread has one iteration')
  const hasNoEnd = isTimed && length === 0 && asked < 0
  if (hasNoEnd) doubts.push('its scheduler has no duration, so each thread has one iteration: write the duration here')
  const loops = isOnce || hasNoEnd ? 1 : asked
  const ramp = users > 1 ? get('ThreadGroup.ramp_time') : 0
  const ramped = (total: number) => {
    const climb: Stage = ramp > total ? [total, Math.ceil((users * total) / ramp)] : [ramp, users]
    return ofUsers([[delay, 0], climb, [Math.max(0, total - ramp), climb[1]]], doubts)
  }
  if (loops < 0) {
    if (length === 0) doubts.push('JMeter went on until it was stopped: here it ends 10 minutes after the ramp-up')
    return ramped(length || ramp + 600)
  }
  const each = Math.min(loops, Math.floor(LIMITS.iterations / users))
  const load = { users, iterationsPerUser: each, ...(length > 0 && { duration: seconds(length) }) }
  const steps = each * weightOf(group, reading)
  const atOnce = (): Shaped => {
    if (length === 0 && steps > 600) doubts.push('users have 10m for this, unless `duration` gives more')
    return { load, users }
  }
  if (ramp === 0 && delay === 0) return atOnce()
  // Users with a number of iterations cannot be ramped, but threads that begin one after the other are arrivals.
  const held = [...reading.plan.children, ...descendants(group)]
  const counts =
    /^(CSVDataSet|OnceOnly|Throughput|Random(Controller|Variable)|Interleave|Counter|Module)|ThroughputTimer/
  const fits = each <= LIMITS.stepRepeat && steps <= LIMITS.stepsPerIteration
  const isPlain = each === 1 ? !held.some(isPacer) : fits && !held.some(({ kind }) => counts.test(kind))
  if (isPlain && length === 0 && delay === 0) {
    if (each > 1) doubts.push('each thread is one iteration here, and its loops are `repeat`')
    return { load: { rate: `${users}/${ramp}s`, iterations: users }, users, repeat: each }
  }
  if (ramp <= 1 && delay === 0) {
    doubts.push('the users begin at once, not within a second')
    // As much earlier as they begin on average.
    if (length > ramp) load.duration = seconds(length - ramp / 2)
    return atOnce()
  }
  doubts.push(
    `users idle after ${each} iterations, and \`pacing\` keeps them from spinning: it slows shorter iterations too`,
  )
  if (length === 0) doubts.push('the duration is a guess: say how long the users need')
  const shaped = ramped(length || ramp + Math.max(30, 2 * steps))
  return shaped && { ...shaped, loops: each }
}

export const isPacer = ({ kind }: Element): boolean => kind.endsWith('ThroughputTimer')

/** Without stages that say nothing, and within the limits of a load. */
function tidy(stages: readonly Stage[], doubts: string[]): Stage[] {
  const kept: Stage[] = []
  let left = LIMITS.durationMs / 1000
  for (const stage of stages) {
    if (stage[0] === 0 && stage[1] === (kept.at(-1)?.[1] ?? 0)) continue
    if (stage[0] > left || kept.length === LIMITS.stages) {
      doubts.push(`the load is cut to ${LIMITS.stages} stages and ${seconds(LIMITS.durationMs)}`)
      if (kept.at(-1)?.[1] === stage[1] && kept.length < LIMITS.stages) kept.push([left, stage[1]])
      break
    }
    left -= stage[0]
    kept.push(stage)
  }
  return kept.some(([length]) => length > 0) && kept.some(([, level]) => level > 0) ? kept : []
}

function ofUsers(given: readonly Stage[], doubts: string[]): Shaped | undefined {
  const stages = tidy(
    given.map(([length, level]) => [length, Math.min(Math.floor(level + 1e-9), LIMITS.users)]),
    doubts,
  )
  if (stages.length === 0) return undefined
  const users = Math.max(...stages.map(([, level]) => level))
  const [first, second] = stages
  if (stages.length === 2 && first![0] === 0 && first![1] === second![1]) {
    return { load: { users, duration: seconds(second![0]) }, users }
  }
  return { load: { stages: stages.map(([length, level]) => ({ duration: seconds(length), users: level })) }, users }
}

function stepping(get: Get): Stage[] {
  const users = get('ThreadGroup.num_threads', 1)
  const step = get('Start users count') || users
  const stages: Stage[] = [[get('Threads initial delay'), 0]]
  let level = Math.min(users, get('Start users count burst') || step)
  for (; level < users && stages.length <= LIMITS.stages; level += step) {
    stages.push([get('rampUp'), level], [get('Start users period'), level])
  }
  stages.push([get('rampUp'), users], [get('flighttime'), users])
  const down = get('Stop users count') || users
  for (level = users - down; level > 0 && stages.length <= LIMITS.stages; level -= down) {
    stages.push([0, level], [get('Stop users period'), level])
  }
  return stages
}

/** Rows of a table of a plugin, as numbers. */
export function rowsOf(element: Element, key: string, { values }: Reading): number[][] {
  return entries(element, key)
    .slice(0, LIMITS.stages / 8)
    .map((row) => row.inner.map(({ text }) => Math.max(0, values.number(text, 0, 'a number of the schedule'))))
}

/** Each row rises, stays and falls; their sum is straight between the moments at which one of them bends. */
function ultimate(group: Element, reading: Reading): Stage[] {
  const rows = rowsOf(group, 'ultimatethreadgroupdata', reading).map(
    ([users = 0, delay = 0, up = 0, hold = 0, down = 0]) => ({ users, delay, up, end: delay + up + hold, down }),
  )
  const moments = new Set(rows.flatMap(({ delay, up, end, down }) => [delay, delay + up, end, end + down]))
  const part = (since: number, length: number, isAfter: boolean) =>
    length === 0 ? Number(isAfter ? since >= 0 : since > 0) : Math.min(1, Math.max(0, since / length))
  const levelAt = (at: number, isAfter: boolean) =>
    rows.reduce(
      (all, row) => all + row.users * (part(at - row.delay, row.up, isAfter) - part(at - row.end, row.down, isAfter)),
      0,
    )
  return [...moments]
    .sort((one, other) => one - other)
    .flatMap((at, index, all): Stage[] => [
      [at - (all[index - 1] ?? 0), levelAt(at, false)],
      [0, levelAt(at, true)],
    ])
}

function ofLevel(group: Element, get: Get, doubts: string[]): Shaped | undefined {
  const unit = said(group, 'Unit') === 'M' ? 60 : 1
  const [level, ramp, hold] = [get('TargetLevel', 1), get('RampUp') * unit, get('Hold') * unit]
  const steps = ramp > 0 ? Math.min(Math.floor(get('Steps')), LIMITS.stages / 4) : 0
  const stairs = Array.from({ length: steps }, (_, index) => (level * (index + 1)) / steps).flatMap((one): Stage[] => [
    [0, one],
    [ramp / steps, one],
  ])
  const stages: Stage[] = [...(steps > 0 ? stairs : [[ramp, level] as const]), [hold, level]]
  const limit = Math.floor(get('Iterations'))
  if (group.kind === 'ConcurrencyThreadGroup') {
    const shaped = ofUsers(stages, doubts)
    if (limit === 0 || shaped === undefined) return shaped
    doubts.push(`users idle after ${limit} iterations, and no others take their place`)
    return { ...shaped, loops: limit }
  }
  const most = Math.floor(get('ArrivalsLimit'))
  const users = Math.floor(get('ConcurrencyLimit'))
  const load = ofRates(most > 0 ? upTo(most * unit, stages) : stages, unit === 1 ? 's' : 'm', doubts)
  return load && { load: { ...load, ...(users > 0 && { maxInFlight: users }) }, users: users || 1 }
}

/** The stages until the area below them is so large. */
function upTo(area: number, stages: readonly Stage[]): Stage[] {
  let [left, from] = [area, 0]
  for (const [index, [length, to]] of stages.entries()) {
    const own = (length * (from + to)) / 2
    if (own >= left) {
      const level = Math.sqrt(from ** 2 + (2 * left * (to - from)) / length)
      return [...stages.slice(0, index), [Math.floor((2000 * left) / (from + level)) / 1000, level]]
    }
    left -= own
    from = to
  }
  return [...stages]
}

function ofRates(given: readonly Stage[], unit: 's' | 'm', doubts: string[]): Written | undefined {
  const stages = tidy(given, doubts).map(([length, level]) => ({
    duration: seconds(length),
    rate: `${Math.floor(Math.min(level, LIMITS.rate) * 1000) / 1000}/${unit}`,
  }))
  return stages.length === 0 ? undefined : { startRate: '0/s', stages }
}
