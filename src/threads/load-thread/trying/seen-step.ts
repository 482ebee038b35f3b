/** A step of which every request is told: it does with them what it does in a run, and looks on. */

import { LIMITS } from '../../../base/limits.ts'
import { faultOf } from '../../../metrics/windows/measured-recorder.ts'
import { Answer, extractionReader, partReader, type RawAnswer, type ReadPart } from '../../../suite/answers/answer.ts'
import {
  type Expectation,
  type Extraction,
  type Measure,
  type Step,
  UNTIL_KIND,
} from '../../../suite/contents/journey-spec.ts'
import { type MeasureUnit, unitNamed } from '../../../suite/contents/measure-units.ts'
import { formatMeasured } from '../../../suite/measures/format.ts'
import { MeasureWork } from '../../../suite/measures/measure-work.ts'
import { templateParts } from '../../../suite/templates/template.ts'
import { fillAnyway, type Values } from '../../../suite/templates/text.ts'
import { NO_STATUS, type Onlooker, type Outcome, type SentRequest, type StepPort } from '../../../tasks/lane.ts'
import type { TriedCheck, TriedMeasure, TriedPlace, TriedStep } from '../../../tasks/tried.ts'
import type { StepTimes } from '../iterations/iteration-work.ts'
import type { ShownTexts } from './shown-texts.ts'

/** What everything that is tried out is told to. */
export interface Audience {
  readonly texts: ShownTexts
  /** Has a text taken for a secret. */
  readonly hide: (text: string) => void
  requested(place: TriedPlace, request: SentRequest): void
  tried(step: TriedStep): void
}

export interface SeenStepOptions {
  readonly step: Step
  readonly place: TriedPlace
  /** What there is to do with its requests; undefined for nothing. */
  readonly port: StepPort | undefined
  readonly times: StepTimes
  /** By expectation: whether it has held. */
  readonly held: readonly boolean[]
  readonly audience: Audience
}

const NO_VALUES: Values = { get: () => undefined }

/** What is known of the request in flight: there is one at a time. */
interface Seen {
  request: SentRequest | null
  answer: RawAnswer | null
  url: string
  elapsedMs: number
}

function nothingSeen(): Seen {
  return { request: null, answer: null, url: '', elapsedMs: 0 }
}

export class SeenStep implements StepPort, Onlooker {
  readonly #options: SeenStepOptions
  readonly #read: ReadonlyMap<Expectation | Extraction, ReadPart>
  #seen: Seen = nothingSeen()
  #isUntold = false
  /** Redirects that were followed. */
  #hops = 0
  /** The last value of each metric that the task has named. */
  readonly #named = new Map<string, TriedMeasure>()

  constructor(options: SeenStepOptions) {
    this.#options = options
    const { extract, expect } = options.step
    this.#read = new Map<Expectation | Extraction, ReadPart>([
      ...expect.map((each) => [each, partReader(each.part)] as const),
      ...extract.map((each) => [each, extractionReader(each)] as const),
    ])
  }

  readonly wantsHeaders = true
  readonly wantsBody = true

  get onlooker(): Onlooker {
    return this
  }

  get alone(): boolean {
    return this.#options.port?.wantsBody !== true
  }

  get sparesBody(): boolean {
    return this.#options.port?.sparesBody === true
  }

  get hasCookies(): boolean {
    return this.#options.port?.hasCookies === true
  }

  valuesOf(ticket: number): Values {
    return this.#options.port?.valuesOf(ticket) ?? NO_VALUES
  }

  cookiesOf(ticket: number, site: string): string | undefined {
    return this.#options.port?.cookiesOf(ticket, site)
  }

  /** Told of once it is on its way: what that takes is no part of its time. */
  requested(request: SentRequest): void {
    this.#seen.request = request
    this.#isUntold = true
    queueMicrotask(() => this.#tellRequest())
  }

  get #place(): TriedPlace {
    const { place } = this.#options
    return this.#hops === 0 ? place : { ...place, redirects: this.#hops }
  }

  #tellRequest(): void {
    const { request } = this.#seen
    if (this.#isUntold && request !== null) this.#options.audience.requested(this.#place, request)
    this.#isUntold = false
  }

  #see(ticket: number, url: string, { status, headers, body }: RawAnswer): void {
    this.#seen.url = url
    // The driver may use its memory for the next one.
    this.#seen.answer = { status, headers: [...headers], body: Uint8Array.from(body) }
    this.#seen.elapsedMs = this.#options.times.elapsedMs(ticket)
  }

  passed(ticket: number, url: string, answer: RawAnswer): void {
    this.#see(ticket, url, answer)
    this.#options.port?.passed?.(ticket, url, answer)
  }

  answered(ticket: number, url: string, answer: RawAnswer, kind: string | null): string | null {
    const { port } = this.#options
    this.#see(ticket, url, answer)
    return port === undefined ? kind : port.answered(ticket, url, answer, kind)
  }

  measured(name: string, unit: MeasureUnit | null, value: number): void {
    if (this.#named.size >= LIMITS.namesOfCode && !this.#named.has(name)) return
    this.#named.set(name, namedMeasure(name, unit, value))
  }

  /** The request has ended, and leads to another one of its step. */
  goesOn(ticket: number, outcome: Readonly<Outcome>): void {
    this.#tell(ticket, outcome, true)
    this.#hops++
  }

  /** The request has ended, or could not be made. Told before anybody else is. */
  settled(ticket: number, outcome: Readonly<Outcome>): void {
    this.#tell(ticket, outcome, false)
    this.#hops = 0
  }

  #tell(ticket: number, outcome: Readonly<Outcome>, goesOn: boolean): void {
    const { kind, cause, left, status, bytesReceived } = outcome
    const { times, audience, step } = this.#options
    const again = !goesOn && kind !== null && times.isTriedAgain?.(ticket, outcome) === true
    // Nothing is done with an answer that leads elsewhere, or is not what the step waits for.
    const isEarly = goesOn || kind?.startsWith(UNTIL_KIND) === true
    const { texts } = audience
    const endedMs = times.elapsedMs(ticket)
    this.#tellRequest()
    const { request, answer: raw, url, elapsedMs } = this.#seen
    this.#seen = nothingSeen()
    const answer = raw && new Answer(raw, elapsedMs, url)
    // First: what is secret in it must be known before any of it is shown.
    const extracted = answer === null || isEarly ? [] : this.#extracted(answer, this.valuesOf(ticket))
    const measured = [
      ...this.#named.values(),
      ...(answer === null || goesOn ? [] : measuredIn(answer, step.measure ?? [])),
    ]
    this.#named.clear()
    const bare = status === NO_STATUS ? null : { status, headers: [], body: null }
    audience.tried({
      ...this.#place,
      leftOut: null,
      request: request && texts.request(request),
      answer: raw === null ? bare : texts.answer(status === NO_STATUS ? { ...raw, status } : raw, bytesReceived),
      // Where there is an answer, what expectations of the duration have seen.
      durationMs: left ? Math.round((raw === null ? endedMs : elapsedMs) * 1000) / 1000 : null,
      extracted,
      ...(measured.length > 0 && { measured }),
      checks: answer === null || isEarly ? [] : this.#checks(answer, this.valuesOf(ticket)),
      ...(again ? { again: kind } : {}),
      failure: kind === null || again ? null : { kind, cause: cause && texts.value(cause) },
    })
  }

  #extracted(answer: Answer, values: Values): TriedStep['extracted'] {
    const { step, audience } = this.#options
    const found = step.extract.map((each) => {
      const { name, secret, random, default: text } = each
      const first = seenBy(this.#read.get(each)!, answer) ?? text
      // What has been drawn, later steps have too.
      const value = random === true && first !== null ? (values.get(name) ?? first) : first
      if (secret && value !== null) audience.hide(value)
      return { name, value: secret && value !== null ? '***' : value }
    })
    return found.map(({ name, value }) => ({ name, value: value && audience.texts.value(value) }))
  }

  #checks(answer: Answer, values: Values): TriedCheck[] {
    const { step, held, audience } = this.#options
    const show = (text: string | undefined): string | null => (text === undefined ? null : audience.texts.value(text))
    return step.expect.map((each, index) => {
      const { name, test } = each
      const against = 'text' in test && test.kind !== 'matches' ? fillAnyway(templateParts(test.text), values) : null
      return {
        name,
        passed: held[index] === true,
        seen: show(seenBy(this.#read.get(each)!, answer)),
        against: against === null || name.includes(against) ? null : audience.texts.value(against),
      }
    })
  }
}

/** @param amount in its unit */
export function namedMeasure(name: string, unit: MeasureUnit | null, amount: number): TriedMeasure {
  const fault = faultOf(amount * unitNamed(unit).steps)
  return { name, value: fault === null ? formatMeasured(amount, unit) : null, fault }
}

function measuredIn(answer: Answer, measures: readonly Measure[]): TriedMeasure[] {
  const measured: TriedMeasure[] = []
  new MeasureWork(measures).measure(answer, (index, amount) => {
    const { name, unit } = measures[index]!
    const fault = faultOf(amount)
    const value = fault === null ? formatMeasured((amount as number) / unitNamed(unit).steps, unit) : null
    measured.push({ name, value, fault })
  })
  return measured
}

/** What would take too long to look for is not found. */
function seenBy(read: ReadPart, answer: Answer): string | undefined {
  try {
    return read(answer)
  } catch {
    return undefined
  }
}
