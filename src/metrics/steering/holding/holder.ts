/** `hold`: looks at the figures every few seconds, has the rate follow them, and keeps account of how well that went. */

import type { RunMs } from '../../../base/clock.ts'
import { LIMITS } from '../../../base/limits.ts'
import type { Holding, Scenario } from '../../../suite/contents/spec.ts'
import type { SteeringCondition, SteeringReport } from '../../documents/steering-document.ts'
import { round3 } from '../../windows/rounding.ts'
import { FEWEST_SECONDS } from '../judging/excess.ts'
import type { Gauge } from '../judging/gauge.ts'
import { type Pilot, withUnit } from '../judging/pilot.ts'
import type { SteeredSecond } from '../judging/seconds.ts'
import { Stretch } from '../judging/stretch.ts'
import { QueueWatch } from './queue-watch.ts'
import { BAND, type Look, Stepping } from './stepping.ts'

/** A look takes until so many requests may be bad, of which a share or a percentile can be told; or so many seconds. */
const ENOUGH = 10
const LONGEST_LOOK = 20

/** From this part on, requests that stay in flight though latencies are good are taken for lost. */
const LOST = 0.05

/** Changes that are left to `hold`: others may be made by hand. */
const CHANGES = LIMITS.steeredRevisions - LIMITS.revisionsPerRun
/** So many may be made at once, and the others come evenly with the time. The last of those at hand are for going down. */
const AT_ONCE = 150
const FOR_GOING_DOWN = 20

export class Holder implements Pilot {
  wanted: number
  lagMs = 0
  readonly #holding: Holding
  readonly #scenario: Scenario
  readonly #stepping: Stepping
  readonly #stretch: Stretch
  readonly #queue = new QueueWatch()
  readonly #course: { readonly at: RunMs; readonly rate: number }[]
  readonly #bounded = { most: 0, least: 0, generator: 0 }
  #isAnswered = false
  #reachedAt: RunMs | null = null
  /** Since then. */
  readonly #whole: Stretch
  #seconds = { below: 0, at: 0, above: 0 }
  #rates = { sum: 0, min: Number.POSITIVE_INFINITY, max: 0 }

  constructor(holding: Holding, scenario: Scenario, conditions: number) {
    this.wanted = holding.from
    this.#holding = holding
    this.#scenario = scenario
    this.#stepping = new Stepping(holding)
    this.#stretch = new Stretch(conditions)
    this.#whole = new Stretch(conditions)
    this.#course = [{ at: scenario.startMs, rate: holding.from }]
  }

  get #rate(): number {
    return this.#course.at(-1)!.rate
  }

  changed(rate: number, at: RunMs): void {
    this.wanted = rate
    this.#course.push({ at, rate })
    this.#stretch.reset()
  }

  take(second: SteeredSecond): void {
    const stretch = this.#stretch
    const rate = this.#rate
    this.#whole.add(second)
    this.#rates = {
      sum: this.#rates.sum + rate,
      min: Math.min(this.#rates.min, rate),
      max: Math.max(this.#rates.max, rate),
    }
    if (this.wanted !== rate) return
    // Before the first answer nobody knows how long one takes, and a slow target looks like one that is stuck.
    this.#isAnswered ||= second.requests.succeeded + second.requests.failed > 0
    if (!this.#isAnswered && this.#whole.seconds < LONGEST_LOOK) return
    stretch.add(second)
    const seen = lookAt(stretch)
    if (seen === null) return
    const isQueued = !holdsTime(stretch) && this.#queue.isQueued(stretch, (1000 * second.inFlight) / rate)
    const look = { ...seen, isQueued }
    this.#count(look, second.at + 1000)
    const isTooMuch = isQueued || look.isStuck
    if (look.ratio <= 1 + BAND && !isTooMuch) this.lagMs = stretch.lagMs
    const isPast = isHiccup(stretch.worst) && stretch.worst.excess.inARow === 0
    stretch.reset()
    if (!isPast && this.#changesAtHand(second.at) > (look.ratio > 1 || isTooMuch ? 0 : FOR_GOING_DOWN))
      this.wanted = this.#stepping.next(rate, look)
  }

  #changesAtHand(now: RunMs): number {
    const { startMs, durationMs } = this.#scenario
    return Math.floor(AT_ONCE + ((CHANGES - AT_ONCE) * (now - startMs)) / durationMs) - (this.#course.length - 1)
  }

  #count({ ratio, sent }: Look, end: RunMs): void {
    const { seconds } = this.#stretch
    const place = ratio < 1 - BAND ? 'below' : ratio > 1 + BAND ? 'above' : 'at'
    if (sent !== null) this.#bounded.generator += seconds
    else if (place === 'below' && this.#rate >= this.#holding.most) this.#bounded.most += seconds
    else if (place === 'above' && this.#rate <= this.#holding.least) this.#bounded.least += seconds
    this.#seconds[place] += seconds
    // The first doubling that is too much is a part of getting there.
    const isReached = place === 'at' || (place === 'below' && this.#seconds.above > 0)
    if (this.#reachedAt !== null || !isReached) return
    this.#reachedAt = end
    this.#whole.reset()
    this.#seconds = { below: 0, at: 0, above: 0 }
    this.#rates = { sum: 0, min: Number.POSITIVE_INFINITY, max: 0 }
  }

  report(scenario: string, conditions: readonly SteeringCondition[]): SteeringReport {
    const { seconds, gauges } = this.#whole
    const { sum, min, max } = this.#rates
    return {
      hold: {
        scenario,
        conditions: conditions.map((one, at) => ({ ...withUnit(one, gauges[at]!), observed: gauges[at]!.observed })),
        reachedAt: this.#reachedAt,
        rate: seconds === 0 ? null : { mean: round3(sum / seconds), min, max, last: this.#rate },
        seconds: { ...this.#seconds },
        bounded: { ...this.#bounded },
        course: [...this.#course],
      },
    }
  }
}

const holdsTime = ({ gauges }: Stretch): boolean => gauges.some(({ isTime }) => isTime)

/** A slow second among good ones is a hiccup, or the beginning of something: the next ones tell. */
function isHiccup({ isTime, ratio, excess, isClear }: Gauge): boolean {
  return isTime && (ratio ?? 0) > 1 + BAND && excess.inARow < 2 && !isClear
}

/** Null while its seconds do not tell enough. */
function lookAt(stretch: Stretch): Omit<Look, 'isQueued'> | null {
  const { seconds, worst } = stretch
  if (seconds < FEWEST_SECONDS) return null
  const isOver = seconds >= LONGEST_LOOK
  // Of requests without an answer there is no latency to see, and no failure yet.
  const isStuck = stretch.isFallingBehind && (!worst.isTime || ((worst.ratio ?? 0) <= 1 / 2 && stretch.growth > LOST))
  if (isStuck) {
    // Those requests are beyond any latency, but have not failed.
    const ratio = holdsTime(stretch) ? Number.POSITIVE_INFINITY : (worst.ratio ?? 0)
    return { ratio, valueMs: null, overPart: null, growth: stretch.growth, isStuck, sent: null }
  }
  if (worst.ratio === null) return null
  const isTold = (gauge: Gauge) => gauge.isClear || gauge.bad === 0 || gauge.all * gauge.allowed >= ENOUGH
  const isOpen = (isHiccup(worst) && seconds < 2 * FEWEST_SECONDS) || (stretch.isShort && !stretch.isClearlyShort)
  if (!isOver && (!isTold(worst) || isOpen)) return null
  const isOwn = stretch.isClearlyShort || (worst.isBroken && stretch.blame(worst) !== undefined)
  const isLatency = worst.isTime && worst.planned!.metric !== 'measure'
  return {
    ratio: worst.ratio,
    valueMs: isLatency ? worst.planned!.expression.value : null,
    overPart: worst.isTime ? null : worst.excess.sum / worst.all,
    growth: stretch.drift,
    isStuck,
    sent: isOwn ? stretch.pace.begun : null,
  }
}
