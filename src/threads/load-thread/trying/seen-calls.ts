/** The calls of code that is tried out: each is told as a step, with what the code then checks and measures. */

import type { MeasureUnit } from '../../../suite/contents/measure-units.ts'
import type { Outcome, SentRequest } from '../../../tasks/lane.ts'
import type { TriedPlace, TriedStep } from '../../../tasks/tried.ts'
import type { CallWatch, WatchedCall } from '../calls/surroundings.ts'
import type { Audience } from './seen-step.ts'
import { namedMeasure } from './seen-step.ts'

const NOTHING = {
  leftOut: null,
  request: null,
  answer: null,
  durationMs: null,
  extracted: [],
  checks: [],
  failure: null,
}

export class SeenCalls implements CallWatch {
  readonly #place: TriedPlace
  readonly #audience: Audience
  /** The failures that have been told. */
  readonly #told = new Set<string>()
  /** Not told yet: its code is still looking at it. */
  #step: TriedStep | undefined
  #request: SentRequest | null = null
  /** How many there have been. */
  count = 0

  constructor(place: Omit<TriedPlace, 'step'>, audience: Audience) {
    this.#place = { ...place, step: null }
    this.#audience = audience
  }

  called({ name, hops, request, answer, outcome, durationMs }: WatchedCall): void {
    const { texts } = this.#audience
    this.#tell()
    this.count++
    this.#request = request
    this.#step = {
      ...this.#open(),
      step: name,
      ...(hops > 0 && { redirects: hops }),
      request: request && texts.request(request),
      answer: answer && texts.answer(answer, outcome.bytesReceived),
      durationMs: outcome.left ? Math.round(durationMs * 1000) / 1000 : null,
      failure: this.#failureOf(outcome),
    }
  }

  checked(name: string, passed: boolean): void {
    const step = this.#open()
    const failure = step.failure ?? (passed ? null : { kind: `check:${name}`, cause: null })
    this.#step = { ...step, failure, checks: [...step.checks, { name, passed, seen: String(passed), against: null }] }
  }

  measured(name: string, unit: MeasureUnit | null, amount: number): void {
    const step = this.#open()
    this.#step = { ...step, measured: [...(step.measured ?? []), namedMeasure(name, unit, amount)] }
  }

  ended(outcome: Readonly<Outcome>): void {
    this.#tell()
    const failure = this.#failureOf(outcome)
    if (failure === null || this.#told.has(JSON.stringify(failure))) return
    this.#audience.tried({ ...this.#place, ...NOTHING, failure })
  }

  #failureOf({ kind, cause }: Readonly<Outcome>): TriedStep['failure'] {
    return kind === null ? null : { kind, cause: cause && this.#audience.texts.value(cause) }
  }

  #open(): TriedStep {
    if (this.#step === undefined) setImmediate(() => this.#tell())
    return this.#step ?? { ...this.#place, ...NOTHING }
  }

  /** The request with its answer: those of calls that are in flight together would else be mixed up. */
  #tell(): void {
    const step = this.#step
    if (step === undefined) return
    const { redirects } = step
    const place = { ...this.#place, step: step.step, ...(redirects !== undefined && { redirects }) }
    if (this.#request !== null) this.#audience.requested(place, this.#request)
    this.#audience.tried(step)
    this.#told.add(JSON.stringify(step.failure))
    this.#step = undefined
    this.#request = null
  }
}
