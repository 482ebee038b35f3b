/** Controllers, as groups of steps. What is neither sampler nor controller holds for all below its parent, wherever it stands. */

import { LIMITS } from '../../../base/limits.ts'
import type { Written } from '../common/importer.ts'
import { type Control, choiceAmong, controlOf, countsRounds } from './controls.ts'
import { giveValues } from './data.ts'
import { stopStep } from './failures.ts'
import { type Element, isController, isGroup, isHttp, isSampler, refusal, said } from './plan/elements.ts'
import { endingAt } from './plan/endings.ts'
import { flowOf, moduleOf, type Place, reachedIn } from './plan/flow.ts'
import type { Reading } from './plan/reading.ts'
import { stepOf, titleOf } from './samplers.ts'
import { type Entry, waitOf } from './timing/pauses.ts'

const MOST_VISITS = 5000
const DEEPEST = 24
const CHOOSERS = /^(InterleaveControl|RandomController)$/
const METHODS = /^(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS|)$/i

/** The place within an element. */
export function enter(parent: Element, place: Place, reading: Reading): Place {
  const own = parent.children.filter((child) => !isSampler(child) && !isController(child) && !isGroup(child))
  for (const element of own) giveValues(element, place.times > 1, reading)
  // Later ones in a scope win; of settings side by side JMeter takes the first.
  const isSetting = ({ kind }: Element) => /^(ConfigTestElement|\w+Manager)$/.test(kind)
  const scope = [...place.scope, ...own.filter(isSetting).reverse(), ...own.filter((one) => !isSetting(one))]
  return { ...place, scope, around: [...place.around, parent] }
}

/** Samplers and controllers, one after the other. What an action may have left out is switched off. */
export function sequenceOf(flow: readonly Element[], place: Place, reading: Reading): Entry[] {
  const all: Entry[] = []
  for (const [index, child] of flow.entries()) {
    all.push(...entriesOf(child, place, reading))
    const action = place.isOff || index === flow.length - 1 ? undefined : endingAt(child, reading.plan)
    if (action === undefined) continue
    const rest = sequenceOf(flow.slice(index + 1), { ...place, isOff: true }, reading)
    if (stepsOf(rest).length === 0) return [...all, ...rest]
    const name = reading.values.fromEnvironment(`take after line ${action.line}`, 'false')
    reading.ledger.drop(action, `the steps that it may leave out are switched off by ${name}: write \`when\` there`)
    return [...all, ...grouped(`after ${titleOf(action)}`, rest, { when: `{{${name}}}` }, false)]
  }
  return all
}

function entriesOf(element: Element, place: Place, reading: Reading): Entry[] {
  if (++reading.visits > MOST_VISITS || place.around.length > DEEPEST) {
    const message = `it has more than ${MOST_VISITS} samplers and controllers, or more than ${DEEPEST} within each other`
    throw refusal(message, 'disable some, and import the plan in parts', element.line)
  }
  if (isController(element)) return ofController(element, place, reading)
  const isPause = element.kind === 'TestAction' && said(element, 'ActionProcessor.action') === '1'
  const { scope } = enter(element, place, reading)
  const waits = [...scope, ...(isPause ? [element] : [])].flatMap((one) => waitOf(one, reading))
  for (const wait of waits) reading.ledger.took(wait.element, {})
  // Of other samplers the pause stays: without it the rest would come faster.
  if (!isHttp(element)) return [{ waits }]
  if (!METHODS.test(reading.values.literal(said(element, 'HTTPSampler.method'))?.trim() ?? '')) {
    reading.ledger.drop(element, 'its method is none of those that `http` has')
    return [{ waits }]
  }
  if (place.met.length === LIMITS.steps) {
    reading.ledger.drop(element, `a scenario has at most ${LIMITS.steps} steps; divide the thread group`)
    return [{ waits }]
  }
  const written = stepOf(element, scope, place.keeps, reading)
  stopStep(written, scope, !place.isChore, reading)
  if (place.isOff) reading.ledger.took(element, written, ['this is not sent until its group is switched on'])
  place.met.push({ scope, times: place.times })
  const own: Entry[] = [{ waits, written }]
  return (place.asked ?? []).reduce<Entry[]>((inner, when) => grouped('and', inner, { when }, true), own)
}

function ofController(element: Element, place: Place, reading: Reading): Entry[] {
  const { values, ledger, plan } = reading
  const source = element.kind === 'ModuleController' ? moduleOf(element, plan) : element
  if (source === undefined || place.around.includes(source)) {
    ledger.drop(element, 'what it names is not in the plan, or has this controller in it')
    return []
  }
  if (element.kind === 'IncludeController') return []
  const [control, doubts] = values.noting((told) => controlOf(element, place, reading, told))
  if (control === undefined) {
    if (!place.isAgain) ledger.drop(element, 'it never takes what is in it')
    return []
  }
  const { repeat = 1 } = control
  const take = (how: Control, at: Place) => controlled(element, source, how, at, reading, doubts)
  if (place.takesOne && !CHOOSERS.test(element.kind)) {
    doubts.push('one of these is taken at a time, by chance')
    const count = flowOf(source).length
    return take({ ...control, ...choiceAmong(count, reading), repeat: 1 }, place)
  }
  if (element.kind !== 'LoopController') return take(control, place)
  const first = { ...place, isLaterRound: false }
  if (repeat === 1 || !reachedIn(element, plan).some(countsRounds)) return take(control, first)
  // No template counts rounds, so the first is written by itself.
  return [...take({}, first), ...take({ repeat: repeat - 1 }, { ...place, isLaterRound: true, isAgain: true })]
}

/** @param source what has the samplers: the controller itself, or what it names */
function controlled(
  element: Element,
  source: Element,
  control: Control,
  place: Place,
  reading: Reading,
  doubts: readonly string[],
): Entry[] {
  const { when = [], repeat = 1, keeps = place.keeps, isOff = place.isOff, choice, asksAgain } = control
  const asked = [...(place.asked ?? []), ...(asksAgain ? when : [])]
  // "Ignore sub-controller blocks".
  const takesOne = place.takesOne || (CHOOSERS.test(element.kind) && said(element, 'InterleaveControl.style') !== '1')
  const within = enter(element, { ...place, times: place.times * repeat, keeps, isOff, asked, takesOne }, reading)
  const isFrame = source === element || source.kind === 'TestFragmentController' || isGroup(source)
  const inside = source !== element && isFrame ? enter(source, within, reading) : within
  const flow = isFrame ? flowOf(source) : [source]
  let inner =
    choice === undefined
      ? sequenceOf(flow, inside, reading)
      : flow.flatMap((one, at) => grouped(titleOf(one), entriesOf(one, inside, reading), { when: choice(at) }, true))
  if (!inner.some(({ written }) => written)) return inner
  const outer = asksAgain ? [] : when
  for (const test of outer.slice(1).reverse()) inner = grouped('and', inner, { when: test }, true)
  const keys = { ...(outer.length > 0 && { when: outer[0] }), ...(repeat > 1 && { repeat }) }
  const made = grouped(titleOf(element), inner, keys, element.kind !== 'TransactionController')
  reading.ledger.took(element, made.find(({ written }) => written)!.written!, doubts)
  return made
}

/** @param mayMerge whether a single step or group may take the keys itself */
function grouped(name: string, inner: Entry[], keys: Written, mayMerge: boolean): Entry[] {
  const steps = stepsOf(inner)
  if (steps.length === 0) return inner
  if (mayMerge && inner.length === 1 && steps[0]!.when === undefined && steps[0]!.repeat === undefined) {
    Object.assign(steps[0]!, keys)
    return inner
  }
  return [{ waits: [], inner, written: { group: name, ...keys, steps } }]
}

export const stepsOf = (list: readonly Entry[]): Written[] => list.flatMap(({ written }) => (written ? [written] : []))
