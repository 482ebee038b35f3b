/** `find`: one trial after the other, with a rest after each that broke. */

import type { Finding } from '../../../suite/contents/spec.ts'
import type { LimitOutcome, SteeringCondition, SteeringReport } from '../../documents/steering-document.ts'
import { ended } from '../../windows/window.ts'
import { allowedRate, type Pilot, withUnit } from '../judging/pilot.ts'
import { hasLeftovers, isDraining, type SteeredSecond } from '../judging/seconds.ts'
import { Stretch } from '../judging/stretch.ts'
import { bracketOf, nextAttempt } from './bracket.ts'
import { limitReport } from './limit-report.ts'
import { type Attempt, judge, type Trial, type TrialKind } from './trial.ts'

/** A rest is at this part of the rate that held, for so many seconds at most in which no backlog shrinks. */
const REST_PART = 0.25
const REST_SECONDS = 60

export class Search implements Pilot {
  lagMs = 0
  readonly #finding: Finding
  readonly #proofSeconds: number
  readonly #texts: readonly string[]
  readonly #stretch: Stretch
  readonly #trials: Trial[] = []
  #rate: number
  #next: Attempt | { readonly rate: number; readonly kind: 'rest' } | LimitOutcome
  /** Seconds at this rate that were not yet fit to begin a trial with. */
  #waited = 0
  /** The fewest requests that were in flight in this rest. */
  #fewest = Number.POSITIVE_INFINITY

  constructor(finding: Finding, conditions: readonly SteeringCondition[]) {
    this.#finding = finding
    this.#proofSeconds = Math.ceil(finding.forMs / 1000)
    this.#texts = conditions.map(({ text }) => text)
    this.#stretch = new Stretch(conditions.length)
    this.#rate = finding.from
    this.#next = nextAttempt([], finding)
  }

  get wanted(): number | null {
    return typeof this.#next === 'string' ? null : this.#next.rate
  }

  changed(rate: number): void {
    if (this.#isTrying) this.#conclude('probe')
    // The coordinator of that time had other windows, and came to another end: what it has fired is evidence all the same.
    if (rate !== this.wanted) this.#next = { rate, kind: 'proof' }
    this.#rate = rate
    this.#waited = 0
    this.#stretch.reset()
  }

  get #isTrying(): boolean {
    const next = this.#next
    return typeof next !== 'string' && next.kind !== 'rest' && next.rate === this.#rate
  }

  take(second: SteeredSecond): void {
    const [next, stretch] = [this.#next, this.#stretch]
    if (typeof next === 'string') return
    if (next.rate !== this.#rate) this.#linger(second)
    else if (next.kind === 'rest') this.#rest(second)
    else if (stretch.seconds > 0 || this.#isSteady(second)) {
      stretch.add(second)
      this.#conclude(next.kind)
    }
  }

  /** A rate that has held goes on until the next takes effect. Where that takes as long as a proof, it is one. */
  #linger(second: SteeredSecond): void {
    const stretch = this.#stretch
    if (stretch.seconds === 0) return
    stretch.add(second)
    if (stretch.seconds === this.#proofSeconds) this.#conclude('proof')
  }

  /** Not while an earlier rate is worked off, nor before it is known how long an iteration takes. */
  #isSteady(second: SteeredSecond): boolean {
    const isFirst = this.#trials.length === 0
    const isEarly = isFirst ? ended(second.iterations) === 0 : isDraining(second, this.lagMs)
    return !isEarly || this.#waited++ >= REST_SECONDS
  }

  /** Ends the trial of the present rate, if its seconds are enough for one of this kind. */
  #conclude(kind: TrialKind): void {
    const stretch = this.#stretch
    const trial =
      stretch.seconds === 0 ? null : judge(stretch, { rate: this.#rate, kind }, this.#proofSeconds, this.#texts)
    if (trial === null) return
    this.#trials.push(trial)
    this.#next = nextAttempt(this.#trials, this.#finding)
    if (trial.broke === null) {
      this.lagMs = stretch.lagMs
      stretch.usualMs = Math.min(stretch.usualMs, stretch.lagMs)
    }
    if (trial.broke !== null || kind === 'proof') stretch.reset()
    const rest = trial.broke === null || trial.isNear || typeof this.#next === 'string' ? null : this.#restingRate()
    if (rest === null) return
    this.#next = { rate: allowedRate(rest, this.#finding), kind: 'rest' }
    this.#waited = 0
    this.#fewest = Number.POSITIVE_INFINITY
  }

  /** Null where a rest is of no use: nothing has held, and the target is not well at a rate that cannot have harmed it. */
  #restingRate(): number | null {
    const [low] = bracketOf(this.#trials).held
    if (low !== undefined) return REST_PART * low.rate
    const rate = REST_PART * REST_PART * this.#rate
    // It has worked at first, so it may be the search that has buried it.
    const done = this.#trials.find((trial) => trial.done !== null)?.done
    if (done != null) return Math.min(rate, REST_PART * done)
    return this.#trials.length === 1 && rate > this.#finding.least ? rate : null
  }

  /** Until the target is well again: what one rate has left behind must not break the next. */
  #rest(second: SteeredSecond): void {
    const stretch = this.#stretch
    stretch.add(second)
    const isBroken = stretch.growth > 0 || stretch.gauges.some((gauge) => gauge.isBroken)
    stretch.reset()
    const isWell = ended(second.requests) > 0 && !isBroken && !isDraining(second, this.lagMs)
    const hasHeld = this.#trials.some(({ broke }) => broke === null)
    if (second.inFlight < this.#fewest) [this.#fewest, this.#waited] = [second.inFlight, 0]
    const isReady = isWell && !(hasHeld && hasLeftovers(second, this.lagMs))
    if (!isReady && ++this.#waited < REST_SECONDS) return
    this.#next = isWell || !hasHeld ? nextAttempt(this.#trials, this.#finding) : 'unrecovered'
  }

  report(scenario: string, conditions: readonly SteeringCondition[], isEnded: boolean): SteeringReport {
    const { held, broke } = bracketOf(this.#trials)
    // A coordinator that lacked a window may have been content with less: the range is then wider.
    const open = isEnded && held.length > 0 && broke.length > 0 ? 'found' : 'unfinished'
    const outcome = typeof this.#next === 'string' ? this.#next : open
    const told = conditions.map((condition, at) => withUnit(condition, this.#stretch.gauges[at]!))
    return { limit: limitReport(this.#trials, { outcome, scenario, conditions: told }) }
  }
}
