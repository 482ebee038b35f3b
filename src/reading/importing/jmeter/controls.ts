/** When and how often each kind of controller takes what is in it. Where that cannot be said exactly, it is less often. */

import { LIMITS } from '../../../base/limits.ts'
import { conditionsOf } from './conditions.ts'
import { type Element, isOn, said } from './plan/elements.ts'
import { endingOf, endingsWithin } from './plan/endings.ts'
import { flowOf, type Place, reachedIn, weightOf } from './plan/flow.ts'
import type { Reading } from './plan/reading.ts'

/** What a controller does to those in it. */
export interface Control {
  readonly when?: readonly unknown[]
  readonly repeat?: number
  readonly keeps?: boolean
  readonly isOff?: boolean
  /** Whether `when` is asked again before each step. */
  readonly asksAgain?: boolean
  /** For those that take one of their children: when that is this one. */
  readonly choice?: (index: number) => string
}

/** The part of all iterations that a Throughput Controller takes; undefined for others, and one that counts. */
export function percentOf(element: Element, { values }: Reading): number | undefined {
  if (element.kind !== 'ThroughputController' || said(element, 'ThroughputController.style') !== '1') return undefined
  return values.number(said(element, 'ThroughputController.percentThroughput'), 0, 'the percentage')
}

/** Undefined where nothing in it is ever taken. */
export function controlOf(element: Element, place: Place, reading: Reading, doubts: string[]): Control | undefined {
  const { values } = reading
  if (place.times > 1 && /^(Random|Interleave)Control/.test(element.kind)) {
    doubts.push('within a loop this decides for the whole iteration, not for each repetition')
  }
  switch (element.kind) {
    case 'GenericController':
    case 'RecordingController':
    case 'TransactionController':
    case 'ModuleController':
      return {}
    case 'LoopController': {
      const loops = Math.floor(values.number(said(element, 'LoopController.loops'), 1, 'the number of loops'))
      const room = Math.floor(LIMITS.stepsPerIteration / place.times / Math.max(1, weightOf(element, reading)))
      const isLeft = mayEndEarly(element, reading)
      const most = isLeft ? 1 : Math.max(1, Math.min(LIMITS.stepRepeat, room))
      const cut = isLeft
        ? 'is taken once: an action or the end of its rows could end it'
        : `is cut to ${most} repetitions`
      if (loops < 0 || loops > most) doubts.push(`this loop ${cut}`)
      return loops === 0 ? undefined : { repeat: loops < 0 ? most : Math.min(loops, most) }
    }
    case 'OnceOnlyController':
      // Directly in a loop it is once for each time that the loop is begun.
      if (place.around.at(-1)?.kind === 'LoopController') return place.isLaterRound ? undefined : {}
      if (place.isAgain) return undefined
      if (reusesThreads(place)) return switchedOff(element, reading)
      return values.hasUsers ? { when: ['{{iteration}} == 0'], keeps: true } : {}
    case 'IfController': {
      const when = conditionsOf(
        said(element, 'IfController.condition'),
        values,
        isOn(element, 'IfController.useExpression'),
      )
      if (when === undefined) return switchedOff(element, reading)
      const asksAgain = isOn(element, 'IfController.evaluateAll') && weightOf(element, reading) > 1
      return when === false ? undefined : { when, keeps: values.hasUsers, asksAgain }
    }
    case 'ThroughputController':
      return ofThroughput(element, place, reading, doubts)
    case 'InterleaveControl':
    case 'RandomController': {
      if (element.kind === 'InterleaveControl' && flowOf(element).length > 1)
        doubts.push('one of these is taken by chance, not in turns')
      return choiceAmong(flowOf(element).length, reading)
    }
    case 'RandomOrderController':
    case 'CriticalSectionController':
    case 'RunTime':
      if (element.kind === 'RunTime' && values.number(said(element, 'RunTime.seconds'), 1, 'the time') <= 0)
        return undefined
      doubts.push(`this was a ${element.kind}: its steps are taken once, in this order, by each user on its own`)
      return {}
    default:
      return switchedOff(element, reading)
  }
}

export function choiceAmong(count: number, { values }: Reading): Control {
  if (count < 2) return {}
  const name = values.add('choice', `{{random(1,${count})}}`)
  return { choice: (index) => `{{${name}}} == ${index + 1}`, keeps: values.hasUsers }
}

/** Whether it takes what is in it only in the first rounds of a loop. */
export function countsRounds(element: Element): boolean {
  const isCounted = element.kind === 'ThroughputController' && said(element, 'ThroughputController.style') !== '1'
  return isCounted || element.kind === 'OnceOnlyController'
}

/** An Arrivals Thread Group gives many arrivals to one thread; at a rate nothing is counted from one to the next. */
const reusesThreads = ({ around }: Place): boolean => around.some(({ kind }) => kind === 'ArrivalsThreadGroup')

function mayEndEarly(loop: Element, { plan }: Reading): boolean {
  const stops = (one: Element) =>
    one.kind === 'CSVDataSet' && said(one, 'recycle') === 'false' && isOn(one, 'stopThread')
  return endingsWithin(loop, plan).some((one) => endingOf(one) !== 'round') || reachedIn(loop, plan).some(stops)
}

function ofThroughput(element: Element, place: Place, reading: Reading, doubts: string[]): Control | undefined {
  const { hasUsers: keeps } = reading.values
  const percent = percentOf(element, reading)
  if (percent !== undefined) {
    if (percent >= 100) return {}
    doubts.push('this share is kept by chance, not by counting')
    const scale = Number.isInteger(percent) ? 1 : 100
    const when = [`{{random(1,${100 * scale})}} <= ${Math.round(percent * scale)}`]
    return percent <= 0 ? undefined : { when, keeps }
  }
  const count = Math.floor(reading.values.number(said(element, 'ThroughputController.maxThroughput'), 1, 'the count'))
  if (count <= 0 || place.isAgain) return undefined
  if (count > 1 && place.around.some(({ kind }) => kind === 'LoopController')) {
    doubts.push('within a loop this is taken in the first round only, and so maybe less often')
  }
  if (isOn(element, 'ThroughputController.perThread')) {
    if (reusesThreads(place)) return switchedOff(element, reading)
    return keeps ? { when: [`{{iteration}} < ${count}`], keeps } : {}
  }
  if (!keeps) return { when: [`{{iteration}} < ${count}`] }
  doubts.push(`the ${count} times are divided among the users beforehand`)
  if (count < place.users) return { when: ['{{iteration}} == 0', `{{user}} < ${count}`], keeps }
  return { when: [`{{iteration}} < ${Math.floor(count / place.users)}`], keeps }
}

/** Its steps are kept for who writes the rule anew, and are not taken until then: they might never have been. */
function switchedOff(element: Element, { values, ledger }: Reading): Control {
  const name = values.fromEnvironment(`take line ${element.line}`, 'false')
  const way = element.kind === 'WhileController' ? '`until`, or `repeat` with `when`' : '`when`'
  ledger.drop(element, `its rule is not carried over, and its steps are switched off by ${name}: write ${way} there`)
  return { when: [`{{${name}}}`], isOff: true }
}
