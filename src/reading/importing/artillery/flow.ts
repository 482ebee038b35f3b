/** A flow as steps: requests, messages of a WebSocket, pauses, loops and conditions. */

import { VajraError } from '../../../base/errors.ts'
import { LIMITS } from '../../../base/limits.ts'
import { isMap, mapOf } from '../../../suite/notation/raw.ts'
import type { Written } from '../common/importer.ts'
import { Remarks } from '../common/remarks.ts'
import { textOf } from '../common/text-of.ts'
import { addCaptures, addChecks, type Reading } from './answers.ts'
import { type Defaults, headerOf, httpOf, REQUEST_KEYS } from './request.ts'
import { CODE_ADVICE, count, type Fields, listOf, numberOf, tellOthers, timeOf, writtenTime } from './script.ts'
import { Templates } from './templates.ts'
import { literalValue } from './values.ts'

export interface FlowReading extends Reading {
  readonly defaults: Defaults
  readonly jitter: unknown
  /** Whether a failed `expect` ends a user. */
  readonly expectsEnd: boolean
  /** Where a flow of the engine ws connects to, and with what; undefined for HTTP. */
  readonly socket?: Fields | undefined
  /** Entries that may still be read: loops in loops multiply them. */
  readonly budget: { left: number }
}

const METHODS = ['get', 'post', 'put', 'patch', 'delete', 'head', 'options']

export function stepsOf(flow: unknown, place: string, reading: FlowReading): Written[] {
  const steps: Written[] = []
  const { socket } = reading
  if (socket !== undefined) steps.push(connectOf(mapOf(listOf(flow)[0]).connect, socket, reading))
  addFlow(steps, flow, place, reading)
  // Nothing comes after it that it could keep from being taken.
  if (steps.at(-1)?.steps === undefined) delete steps.at(-1)?.continueOnError
  // So that the last pause holds the connection.
  if (socket !== undefined) steps.push({ websocket: 'close' })
  return steps
}

/** A list among the entries, as an alias of YAML gives one, stands for its own. */
function addFlow(steps: Written[], flow: unknown, place: string, reading: FlowReading): void {
  const { remarks, socket } = reading
  for (const [index, one] of listOf(flow).flat().entries()) {
    if (reading.budget.left-- <= 0) {
      const hint = `a scenario has at most ${LIMITS.steps} steps: shorten the flow, or take what loops go over from data`
      throw new VajraError('SUITE_INVALID', `the script has too many steps, at ${place}`, { hint })
    }
    const entry = mapOf(one)
    const here = `${place}[${index}]`
    const method = socket === undefined ? METHODS.find((key) => key in entry) : undefined
    if ('loop' in entry) addLoop(steps, entry, here, reading)
    else if ('parallel' in entry) {
      const inner: Written[] = []
      addFlow(inner, entry.parallel, `${here}.parallel`, reading)
      if (inner[0] !== undefined)
        remarks.look(inner[0], 'the requests of a parallel, from here on, are sent one after the other')
      steps.push(...inner)
    } else if ('think' in entry) addThink(steps, entry, here, reading)
    else if (method !== undefined) {
      tellOthers(remarks, entry, [method], here)
      addRequest(steps, method, mapOf(entry[method]), `${here}.${method}`, reading)
    } else if (socket !== undefined && 'send' in entry) steps.push(sendOf(entry.send, `${here}.send`, reading))
    else if ('function' in entry) remarks.leftOut(here, `calls the processor: ${CODE_ADVICE}`)
    else if ('log' in entry) remarks.leftOut(here, 'a log: vajra try shows requests and values')
    else if (socket === undefined || index > 0 || !('connect' in entry))
      remarks.leftOut(here, 'is no step that is known here')
  }
}

function addRequest(steps: Written[], method: string, request: Fields, place: string, reading: FlowReading): void {
  const { remarks, values, scope } = reading
  const templates = new Templates(values, scope)
  const conditions = conditionsOf(request, templates)
  if (conditions === undefined)
    return remarks.leftOut(place, 'a request whose ifTrue is code, or more than a when can say')
  if (typeof (request.url ?? request.uri) !== 'string') return remarks.leftOut(place, 'a request without a url')
  const [when, ...outer] = conditions
  const step: Written = {
    ...(request.name !== undefined && { name: textOf(request.name) }),
    ...(when !== undefined && { when }),
    http: httpOf(method, request, reading.defaults, templates),
  }
  count(remarks, step, templates.doubts)
  tellOthers(remarks, request, REQUEST_KEYS, place)
  const captures = addCaptures(step, request.capture, place, reading)
  const matches = addChecks(step, request, place, reading)
  // Artillery's users go on whatever the status is.
  if (!captures && !matches && !(reading.expectsEnd && step.expect !== undefined)) step.continueOnError = true
  steps.push(
    outer.reduce<Written>((inner, one) => ({ group: `if ${steps.length + 1}`, when: one, steps: [inner] }), step),
  )
}

/** All of them have to hold. Undefined where they cannot be said. */
function conditionsOf({ ifTrue, probability }: Fields, templates: Templates): string[] | undefined {
  const conditions = probability === undefined ? [] : [`{{random(0,100)}} < ${numberOf(probability) ?? 0}`]
  for (const part of ifTrue === undefined ? [] : textOf(ifTrue).split(/\band\b/)) {
    const [, not, name = '', operator, other = ''] =
      /^(not\s+)?([\w$.]+)(?:\s*(==|!=|<=?|>=?)\s*(-?[\d.]+|"[^"{]+"|'[^'{]+'))?$/.exec(part.trim()) ?? []
    const slot = templates.named(name)?.slot
    if (slot === undefined || (not !== undefined && operator !== undefined)) return undefined
    const comparison = operator === undefined ? '' : ` ${operator} ${other.replace(/^["']|["']$/g, '')}`
    conditions.push(`${not === undefined ? '' : '!'}{{${slot}}}${comparison}`)
  }
  return conditions
}

function addThink(steps: readonly Written[], entry: Fields, place: string, { remarks, jitter }: FlowReading): void {
  const [, least, most] = /^\{\{\s*\$randomNumber\((\d+),\s*(\d+)\)\s*\}\}$/.exec(textOf(entry.think)) ?? []
  const [from, to] = [timeOf(least ?? entry.think), timeOf(most ?? entry.think)]
  if (from === undefined || to === undefined) return remarks.leftOut(place, 'a think that is no literal time')
  let step = steps.at(-1)
  if (step === undefined) return remarks.leftOut(place, 'a think before the first step: pauses come after steps')
  const doubts = least === undefined ? [] : ['Artillery drew whole seconds']
  while (Array.isArray(step.steps)) {
    if (step.repeat !== undefined) doubts.push('has the pause that came after the loop, and so in each round')
    step = step.steps.at(-1) as Written
  }
  if (step.when !== undefined) doubts.push('Artillery also paused where this step was not taken')
  const spread = textOf(entry.jitter ?? jitter)
  const amount = numberOf(spread.replace('%', '')) ?? 0
  const by = Math.round(spread.endsWith('%') ? (from * amount) / 100 : amount)
  const before = listOf(mapOf(step.think).uniform ?? step.think).map((one) => timeOf(one) ?? 0)
  const bounds = [Math.max(0, from - by) + (before[0] ?? 0), to + by + (before.at(-1) ?? 0)].map(writtenTime)
  step.think = bounds[0] === bounds[1] ? bounds[0] : { uniform: bounds }
  count(remarks, step, doubts, 'think')
}

function addLoop(steps: Written[], entry: Fields, place: string, reading: FlowReading): void {
  const { remarks, scope } = reading
  tellOthers(remarks, entry, ['loop', 'count', 'over', 'whileTrue', 'loopValue', 'loopElement'], place)
  const counter = textOf(entry.loopValue ?? '$loopCount')
  const element = textOf(entry.loopElement ?? '$loopElement')
  const over = typeof entry.over === 'string' ? scope.get(entry.over)?.literal : entry.over
  const [, start = '0', end] = /^(?:(\d+)-)?(\d+)$/.exec(textOf(entry.count)) ?? []
  // A count of 0 is none, and so no end.
  const counted =
    entry.over === undefined && end !== undefined && entry.count !== 0 ? Number(end) - Number(start) : undefined
  if (typeof entry.over === 'string' && scope.get(entry.over)?.isNoList) {
    return remarks.leftOut(
      place,
      'a loop over what is no list has no round; of a list in `variables` a user has one item',
    )
  }
  const times = entry.whileTrue !== undefined ? undefined : Array.isArray(over) ? over.length : counted
  const round = (into: Written[], at: number) => {
    const inner = new Map(scope)
    inner.set(counter, literalValue(Number(start) + at))
    if (Array.isArray(over)) inner.set(element, literalValue(over[at]))
    else if (entry.over === undefined) inner.set(element, literalValue(Number(start)))
    // What is in a loop is counted once.
    addFlow(into, entry.loop, `${place}.loop`, {
      ...reading,
      scope: inner,
      remarks: at === 0 ? remarks : new Remarks(),
    })
    for (const [name, value] of inner) if (name !== counter && name !== element) scope.set(name, value)
  }
  if (times !== undefined && times <= 0) return remarks.leftOut(place, 'a loop without a round')
  const body = textOf(entry.loop)
  const differs = body.includes(counter) || body.includes(element)
  if (times !== undefined && differs && times * listOf(entry.loop).length <= LIMITS.steps / 2) {
    for (let at = 0; at < times; at++) round(steps, at)
    remarks.carried()
    return
  }
  const inner: Written[] = []
  round(inner, 0)
  if (inner.length === 0) return remarks.leftOut(place, 'a loop in which nothing is left')
  const group = { group: `loop ${steps.length + 1}`, repeat: Math.min(times ?? 1, LIMITS.stepRepeat), steps: inner }
  const doubts: string[] = []
  if (times === undefined) doubts.push('the loop had no literal number of rounds, and is taken once: set repeat')
  else if (times > LIMITS.stepRepeat) doubts.push(`the loop had ${times} rounds`)
  if (times !== undefined && differs) doubts.push('all rounds have the values of the first: take them from data')
  count(remarks, group, doubts)
  steps.push(group)
}

function connectOf(written: unknown, socket: Fields, { remarks, values, scope }: FlowReading): Written {
  const own = { ...socket, ...(isMap(written) ? written : written !== undefined && { target: written }) }
  const templates = new Templates(values, scope)
  const headers = Object.entries(mapOf(own.headers)).map(([name, value]) => [name, headerOf(name, value, templates)])
  const websocket = {
    connect: templates.text(own.target, 'url'),
    ...(headers.length > 0 && { headers: Object.fromEntries(headers) }),
    ...(own.subprotocols !== undefined && { protocols: listOf(own.subprotocols).map(textOf) }),
  }
  tellOthers(remarks, own, ['target', 'headers', 'subprotocols'], 'ws')
  count(remarks, websocket, templates.doubts)
  return { websocket }
}

function sendOf(written: unknown, place: string, reading: FlowReading): Written {
  const templates = new Templates(reading.values, reading.scope)
  const fields = mapOf(written)
  const waits = 'capture' in fields || 'match' in fields
  const payload = waits ? fields.payload : written
  const send = typeof payload === 'object' && payload !== null ? templates.json(payload) : templates.text(payload)
  const step: Written = { websocket: { ...(payload !== undefined && { send }), ...(waits && { receive: true }) } }
  count(reading.remarks, step, templates.doubts)
  if (waits) {
    addCaptures(step, fields.capture, place, reading)
    addChecks(step, fields, place, reading)
  }
  return step
}
