/** Thread groups, as scenarios, and as the steps of `setup` and `teardown`. */

import type { Written } from '../common/importer.ts'
import { namesOf } from './answers/extractors.ts'
import { enter, sequenceOf, stepsOf } from './controllers.ts'
import { percentOf } from './controls.ts'
import { tellExcessOfLoad } from './excess.ts'
import { goOn, stopGroup } from './failures.ts'
import { type Element, entries, isOn, property, said } from './plan/elements.ts'
import { flowOf, type Place, reachedIn } from './plan/flow.ts'
import type { Reading } from './plan/reading.ts'
import { titleOf } from './samplers.ts'
import { type Shaped, seconds } from './timing/loads.ts'
import { type Entry, placePauses, thinkTimeOf } from './timing/pauses.ts'
import { holdRates, pacingOf } from './timing/throughput.ts'

/** How often a user that has had its iterations looks whether the load is over. */
const IDLE_MS = 100

/** Threads have nothing of each other's variables. */
function begin(group: Element, users: number, hasUsers: boolean, reading: Reading): Place {
  Object.assign(reading.values, { extracted: new Map(), given: new Map(), unread: undefined, hasUsers })
  reading.values.ofGroup = new Set(reachedIn(group, reading.plan).flatMap(namesOf))
  const outside = { scope: [], around: [], times: 1, users, keeps: false, isOff: false, met: [] }
  return enter(group, enter(reading.plan, outside, reading), reading)
}

/** @param allUsers of all thread groups that run at once */
export function scenarioOf(group: Element, shaped: Shaped, allUsers: number, reading: Reading): Written | undefined {
  const { load, users, repeat = 1, loops } = shaped
  const hasUsers = !('rate' in load || 'startRate' in load)
  const place = begin(group, users, hasUsers, reading)
  const scenario: Written = { name: titleOf(group), load }
  const around = repeat > 1 ? { repeat } : loops === undefined ? undefined : { when: `{{iteration}} < ${loops}` }
  const mix = around === undefined ? mixOf(group, place, reading) : undefined
  const courses = mix?.map(({ inner }) => inner) ?? [courseOf(group, place, reading, around)]
  if (place.met.length === 0) return undefined

  thinkTimeOf(
    courses.map((course) => placePauses(course, load, reading)),
    load,
    reading,
  )
  const pacing = hasUsers
    ? Math.max(loops === undefined ? 0 : IDLE_MS, pacingOf(place, allUsers, scenario, reading))
    : 0
  if (pacing >= 1) scenario.pacing = seconds(pacing / 1000)
  if (pacing >= 1 && typeof load.iterationsPerUser === 'number' && load.iterationsPerUser * pacing > 300_000) {
    load.duration ??= seconds((load.iterationsPerUser * pacing) / 1000 + 600)
  }
  if (!hasUsers) holdRates(load, (users * 1000) / pacingOf(place, users, scenario, reading))
  else tellExcessOfLoad(load, place, reading)
  const isNew = said(group, 'ThreadGroup.same_user_on_next_iteration') === 'false'
  if (isNew) scenario.connections = 'perIteration'
  scenario.cookies = cookiesOf(place, scenario, repeat, isNew, reading)
  const parts = mix?.map(({ weight, name, inner }) => ({ weight, name, steps: stepsOf(inner) }))
  const tops = parts ?? stepsOf(courses[0]!)
  goOn(group, tops)
  stopGroup(group, scenario, !hasUsers || (loops ?? load.iterationsPerUser) === 1, reading)
  return Object.assign(scenario, { [parts ? 'mix' : 'steps']: tops })
}

function courseOf(group: Element, place: Place, reading: Reading, around?: Written): Entry[] {
  const inner = sequenceOf(flowOf(group), place, reading)
  return around ? [{ waits: [], inner, written: { group: 'loop', ...around, steps: stepsOf(inner) } }] : inner
}

/** Throughput Controllers that divide all iterations among them are how JMeter's users write a mix. */
function mixOf(group: Element, place: Place, reading: Reading) {
  const flow = flowOf(group)
  const weights = flow.map((child) => reading.values.noting(() => percentOf(child, reading))[0] ?? 0)
  const isWhole =
    weights.reduce((all, one) => all + one, 0) === 100 && weights.every((one) => Number.isInteger(one) && one > 0)
  const isFilled = (child: Element): boolean =>
    flowOf(child).some(
      (one) => /^HTTPSampler/.test(one.kind) || (/^(Generic|Transaction)/.test(one.kind) && isFilled(one)),
    )
  if (flow.length < 2 || !isWhole || !flow.every(isFilled)) return undefined
  return flow.map((child, index) => {
    reading.values.extracted = new Map()
    reading.ledger.took(child, {})
    const inner = courseOf(child, enter(child, place, reading), reading)
    return { weight: weights[index]!, name: titleOf(child), inner }
  })
}

/** @param isNew whether each iteration is another user */
function cookiesOf({ met }: Place, at: object, repeat: number, isNew: boolean, { ledger }: Reading): unknown {
  const managers = met.map(({ scope }) => scope.find(({ kind }) => kind === 'CookieManager'))
  const used = [...new Set(managers)].filter((manager) => manager !== undefined)
  const isCleared = used.some((manager) =>
    isOn(manager, 'CookieManager.controlledByThreadGroup') ? isNew : isOn(manager, 'CookieManager.clearEachIteration'),
  )
  for (const manager of used) {
    ledger.took(manager, at, [
      ...(new Set(managers).size > 1 ? ['all steps of this scenario share their cookies'] : []),
      ...(isCleared && repeat > 1 ? ['cookies are kept from one repetition to the next'] : []),
      ...(entries(manager, 'CookieManager.cookies').length > 0
        ? ['the cookies that the plan sets itself are left out: send them in a header `cookie`']
        : []),
    ])
  }
  return used.length === 0 ? false : isCleared ? 'iteration' : undefined
}

/** The steps of a setUp or tearDown Thread Group. */
export function choresOf(group: Element, reading: Reading): Written[] {
  const counts = [
    said(group, 'ThreadGroup.num_threads'),
    said(property(group, 'ThreadGroup.main_controller'), 'LoopController.loops'),
  ].map((one) => reading.values.literal(one)?.trim())
  if (counts.includes('0')) {
    reading.ledger.drop(group, 'it has no threads, or no loops')
    return []
  }
  const place = { ...begin(group, 1, false, reading), isChore: true }
  const course = courseOf(group, place, reading)
  const steps = stepsOf(course)
  const [first] = steps
  if (first === undefined) return []
  const isOnce = counts.every((one) => one === '1')
  reading.ledger.took(group, first, isOnce ? [] : ['these steps are taken once, not by several threads or in loops'])
  for (const { element } of placePauses(course, first, reading)) {
    reading.ledger.took(element, first, ['there is no pause before the first of these steps, nor after the last'])
  }
  cookiesOf(place, first, 1, false, reading)
  goOn(group, steps)
  if (group.kind === 'SetupThreadGroup')
    for (const [name, one] of reading.values.extracted) reading.values.ofSetup.set(name, one)
  return steps
}
