/** A function of k6 as steps, where it is no more than requests, checks, groups and pauses in a row. */

import { LIMITS } from '../../../../base/limits.ts'
import type { Written } from '../../common/importer.ts'
import type { Remarks } from '../../common/remarks.ts'
import { durationOf, validName } from '../code/names.ts'
import { computed } from '../code/operations.ts'
import type { Reader } from '../code/reader.ts'
import {
  Claim,
  Closure,
  Draw,
  fieldsOf,
  isSimple,
  Joined,
  notPlain,
  Part,
  Unknown,
  type Value,
} from '../code/values.ts'
import type { Settings } from '../options/settings.ts'
import { Request } from './request.ts'
import type { Slots } from './slots.ts'

export interface JourneyContext {
  readonly reader: Reader
  readonly slots: Slots
  readonly settings: Settings
  readonly remarks: Remarks
}

/** In milliseconds. */
export type Pause = readonly [least: number, most: number]

export class Journey {
  readonly steps: Written[] = []
  /** The steps that are no groups. */
  readonly requests: Written[] = []
  readonly result: Value
  /** After the last request so far. In the end it is that between two iterations. */
  pause: Pause | undefined
  /** The mean of all pauses between requests, in milliseconds. */
  thinking = 0
  readonly #context: JourneyContext
  readonly #names = new Set<string>()
  #into = this.steps

  /** @throws NotPlain */
  constructor(context: JourneyContext, entry: Value, given: Value) {
    this.#context = context
    this.result = context.reader.follow(entry, [given], (path, values, place) => this.#call(path, values, place))
    // k6 goes on whatever the answer is.
    for (const step of this.requests.slice(0, -1)) step.continueOnError = true
  }

  #call(path: string, values: readonly Value[], place: string): Value {
    const [first, second] = values
    const method = /^k6\/http (get|head|post|put|patch|del|options)$/.exec(path)?.[1]
    if (method === 'get' || method === 'head') return this.#request([method, first, null, second])
    if (method !== undefined) return this.#request([method === 'del' ? 'delete' : method, ...values])
    if (path === 'k6/http request') return this.#request(values)
    if (path === 'k6/http batch') return this.#batch(first)
    if (path === 'k6 check' && values.length === 2) return this.#check(first, second)
    if (path === 'k6 group' && typeof first === 'string') return this.#group(first, second)
    if (path === 'k6 sleep') return this.#sleep(first)
    if (!path.startsWith('console ')) return computed(path, values)
    return this.#context.remarks.leftOut(place, 'what is logged: `vajra try` shows requests and answers')
  }

  #request(values: readonly Value[], difference?: string): Part {
    const { slots, settings, remarks } = this.#context
    if (this.requests.length === LIMITS.steps) notPlain(`more than ${LIMITS.steps} requests`)
    const { step, differences } = new Request(slots, values, settings.redirects, settings.userAgent)
    if (difference !== undefined) differences.add(difference)
    if (typeof step.name === 'string') this.#claimName(`step ${step.name}`)
    if (differences.size > 0) remarks.look(step, [...differences].join('; '))
    else remarks.carried()
    if (this.pause !== undefined) {
      const [least, most] = this.pause.map(durationOf)
      this.requests.at(-1)!.think = least === most ? least : { uniform: [least, most] }
      this.thinking += (this.pause[0] + this.pause[1]) / 2
      this.pause = undefined
    }
    this.#into.push(step)
    this.requests.push(step)
    return new Part(step)
  }

  /** k6 counts together what has one name, and so does a script; steps would be told apart. */
  #claimName(name: string): void {
    if (this.#names.has(name)) notPlain('a name that comes twice')
    this.#names.add(name)
  }

  #batch(requests: Value): Value {
    const send = (one: Value) => {
      const isUrl = typeof one === 'string' || one instanceof Joined
      const fields = isUrl || Array.isArray(one) ? undefined : fieldsOf(one)
      const values = fields && [
        fields.get('method') ?? 'GET',
        ...['url', 'body', 'params'].map((key) => fields.get(key)),
      ]
      const difference = 'k6 sent the requests of this batch side by side; steps go one after the other'
      return this.#request(values ?? (Array.isArray(one) ? one : ['GET', one]), difference)
    }
    if (Array.isArray(requests)) return requests.map(send)
    return new Map([...fieldsOf(requests)].map(([key, one]) => [key, send(one)]))
  }

  #check(subject: Value, checks: Value): Value {
    const { reader, remarks, slots } = this.#context
    for (const [name, test] of fieldsOf(checks)) {
      const claim = test instanceof Closure ? reader.call(test, [subject]) : test
      if (!(claim instanceof Claim) || claim.statuses?.length === 0 || slots.ofSetup.has(claim.step))
        notPlain('a check')
      const { step, tests, statuses } = claim
      const earlier = (step.expect ?? []) as Written[]
      const expected = { name: validName(name), status: statuses && statusOf(statuses), ...tests }
      if (earlier.some((one) => one.name === expected.name)) notPlain('a name that comes twice')
      step.expect = [...earlier, expected]
      if (statuses?.some((status) => status >= 400)) {
        remarks.look(expected, 'these statuses are no failures here; in k6 those from 400 on were')
      } else remarks.carried()
    }
    return new Unknown()
  }

  #group(name: string, body: Value): Value {
    const outer = this.#into
    const steps: Written[] = []
    const group = validName(name.replaceAll('/', ' '))
    if (outer.some((step) => step.group === group)) notPlain('a name that comes twice')
    this.#into = steps
    const result = this.#context.reader.call(body, [])
    this.#into = outer
    if (steps.length > 0) outer.push({ group, steps })
    return result
  }

  #sleep(seconds: Value): undefined {
    const { remarks } = this.#context
    const last = this.requests.at(-1) ?? notPlain('a pause before the first request')
    const [least, most] = this.pause ?? [0, 0]
    if (seconds instanceof Draw && least === most) {
      const span = seconds.span - Number(seconds.isWhole)
      this.pause = [least + seconds.least * 1000, least + (seconds.least + span) * 1000]
      if (seconds.isWhole) return void remarks.look(last, 'the pause after it was one of whole seconds')
    } else if (isSimple(seconds) && Number(seconds) >= 0) {
      this.pause = [least + Number(seconds) * 1000, most + Number(seconds) * 1000]
    } else notPlain('a computed pause')
    this.pause = [Math.round(this.pause[0]), Math.round(this.pause[1])]
    // Told here, where its place is known.
    for (const bound of this.pause) durationOf(bound)
    remarks.carried()
  }
}

/** `200`, `'200-299'`, or a list of such. */
function statusOf(statuses: readonly number[]): unknown {
  const ends = statuses.filter((status) => !statuses.includes(status + 1))
  const ranges = statuses
    .filter((status) => !statuses.includes(status - 1))
    .flatMap<number | string>((first, index) => {
      const last = ends[index]!
      return last === first ? [first] : last === first + 1 ? [first, last] : [`${first}-${last}`]
    })
  return ranges.length === 1 ? ranges[0] : ranges
}
