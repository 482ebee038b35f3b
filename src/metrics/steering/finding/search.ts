/** `find`: one trial after the other, with a rest after each that broke. */

import type { Finding } from '../../../suite/contents/spec.ts'
import type { LimitOutcome, SteeringCondition, SteeringReport } from '../../documents/steering-document.ts'
import { allowedRate, type Pilot, withUnit } from '../judging/pilot.ts'
import { ended, isDraining, type SteeredSecond } from '../judging/seconds.ts'
import { Stretch } from '../judging/stretch.ts'
import { bracketOf, nextAttempt } from './bracket.ts'
import { limitReport } from './limit-report.ts'
import { type Attempt, judge, type Trial } from './trial.ts'

/** A rest is at this part of the rate that held, for so many seconds at most. */
const REST_PART = 0.25
const REST_SECONDS = 60

export class Search implements Pilot {
  lagMs = 0
  readonly #finding: Finding
  readonly #texts: readonly string[]
  readonly #stretch: Stretch
  readonly #trials: Trial[] = []
  #rate: number
  #next: Attempt | { readonly rate: number; readonly kind: 'rest' } | LimitOutcome
  /** Seconds at this rate that were not yet fit to begin a trial with. */
  #waited = 0

  constructor(finding: Finding, conditions: readonly SteeringCondition[]) {
    this.#finding = finding
    this.#texts = conditions.map(({ text }) => text)
    this.#stretch = new Stretch(conditions.length)
    this.#rate = finding.from
    this.#next = nextAttempt([], finding)
  }

  get wanted(): number | null {
    return typeof this.#next === 'string' ? null : this.#next.rate
  }

  changed(rate: number): void {
    // The coordinator of that time had other windows, and came to another end: what it has fired is evidence all the same.
    if (rate !== this.wanted) this.#next = { rate, kind: 'probe' }
    this.#rate = rate
    this.#waited = 0
    this.#stretch.reset()
  }

  take(second: SteeredSecond): void {
    const next = this.#next
    if (typeof next === 'string' || next.rate !== this.#rate) return
    if (next.kind === 'rest') this.#rest(second)
    else if (this.#stretch.seconds > 0 || this.#isSteady(second)) this.#try(second, next)
  }

  /** Not while an earlier rate is worked off, nor before it is known how long an iteration takes. */
  #isSteady(second: SteeredSecond): boolean {
    const isFirst = this.#trials.length === 0
    const isEarly = isFirst ? ended(second.iterations) === 0 : isDraining(second)
    return !isEarly || this.#waited++ >= REST_SECONDS
  }

  #try(second: SteeredSecond, { rate, kind }: Attempt): void {
    const stretch = this.#stretch
    stretch.add(second)
    const trial = judge(stretch, { rate, kind }, Math.ceil(this.#finding.forMs / 1000), this.#texts)
    if (trial === null) return
    if (trial.broke === null) this.lagMs = stretch.lagMs
    this.#trials.push(trial)
    stretch.reset()
    this.#next = nextAttempt(this.#trials, this.#finding)
    const [low] = bracketOf(this.#trials).held
    if (trial.broke === null || trial.isNear || low === undefined || typeof this.#next === 'string') return
    this.#next = { rate: allowedRate(REST_PART * low.rate, this.#finding), kind: 'rest' }
  }

  /** Until the target is well again: what one rate has left behind must not break the next. */
  #rest(second: SteeredSecond): void {
    const stretch = this.#stretch
    stretch.add(second)
    const isWell =
      ended(second.requests) > 0 && stretch.growth === 0 && !stretch.gauges.some(({ isBroken }) => isBroken)
    stretch.reset()
    if (isWell && !isDraining(second)) this.#next = nextAttempt(this.#trials, this.#finding)
    else if (++this.#waited >= REST_SECONDS) this.#next = 'unrecovered'
  }

  report(scenario: string, conditions: readonly SteeringCondition[]): SteeringReport {
    const outcome = typeof this.#next === 'string' ? this.#next : 'unfinished'
    const told = conditions.map((condition, at) => withUnit(condition, this.#stretch.gauges[at]!))
    return { limit: limitReport(this.#trials, { outcome, scenario, conditions: told }) }
  }
}
