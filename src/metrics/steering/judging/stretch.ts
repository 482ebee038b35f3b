/** Some seconds at one rate: the conditions, whether answers kept up and the rate was sent, and how the nodes fared. */

import type { RunMs } from '../../../base/clock.ts'
import type { GeneratorSign } from '../../documents/steering-document.ts'
import { BUSY_THOUSANDTHS, LATE_MS, STARVED_THOUSANDTHS } from '../../tallies/generator-tally.ts'
import { Histogram } from '../../windows/histogram.ts'
import { microsToMs } from '../../windows/rounding.ts'
import { ended } from '../../windows/window.ts'
import { Excess } from './excess.ts'
import { Gauge } from './gauge.ts'
import type { SteeredSecond } from './seconds.ts'

/** Parts of a second's requests that may stay without an answer, and of its arrivals that may be dropped, or not be sent in it. */
const UNANSWERED = 0.005
const DROPPED = 0.005
const UNSENT = 0.02

/** By so many milliseconds a second, a queue makes latencies grow that gets 1 % more than it works off. */
const SLOWING_MS = 10

/** From this part of a bound on, it is lateness that has broken it. */
const LATE_PART = 0.25

/** So many times its usual latency, a target has a queue. */
const QUEUED = 3

/** So many seconds are "lately". */
const LAST = 3
const LAST_FOR_LOSSES = 10

class Sums {
  seconds = 0
  at: RunMs = 0
  sent = 0
  answered = 0
  failed = 0
  exhausted = 0
  inFlight = 0
  /** Seconds in which a node was. */
  busy = 0
  starved = 0
  readonly backlog = new Excess()
  readonly shortfall = new Excess()
  readonly slowing = new Excess()
  /** By how many those in flight became more, in each of the last seconds. */
  readonly piled: number[] = []
  readonly last: Pick<SteeredSecond, 'iterations' | 'requests' | 'lagMs'>[] = []
}

export class Stretch {
  readonly gauges: readonly Gauge[]
  /** How long iterations take at a target that has no queue, in milliseconds; it outlasts a reset. */
  usualMs = Number.POSITIVE_INFINITY
  readonly #lateness = Histogram.forTotals()
  #sums = new Sums()

  constructor(conditions: number) {
    this.gauges = Array.from({ length: conditions }, () => new Gauge())
  }

  reset(): void {
    this.#sums = new Sums()
    this.#lateness.reset()
    for (const gauge of this.gauges) gauge.reset()
  }

  add(second: SteeredSecond): void {
    const { planned, iterations, requests, lagMs } = second
    const sums = this.#sums
    if (sums.seconds++ === 0) sums.at = second.at
    sums.sent += requests.sent
    sums.answered += ended(requests)
    sums.failed += requests.failed
    sums.exhausted += second.exhausted
    sums.inFlight += second.inFlight
    if (second.busy >= BUSY_THOUSANDTHS) sums.busy++
    if (second.starved >= STARVED_THOUSANDTHS) sums.starved++
    sums.backlog.add((1 - UNANSWERED) * requests.sent - ended(requests))
    sums.shortfall.add(Math.max((1 - UNSENT) * planned - iterations.sent - 1, iterations.dropped - DROPPED * planned))
    if (sums.seconds > 1) sums.slowing.add(lagMs - sums.last.at(-1)!.lagMs - SLOWING_MS)
    if (sums.last.push({ iterations, requests, lagMs }) > LAST) sums.last.shift()
    if (sums.piled.push(requests.sent - ended(requests)) > LAST_FOR_LOSSES) sums.piled.shift()
    this.#lateness.add(second.lateness)
    for (const [index, reading] of second.readings.entries()) this.gauges[index]!.add(reading)
  }

  get seconds(): number {
    return this.#sums.seconds
  }

  /** The condition that is nearest to its bound, or farthest beyond it. */
  get worst(): Gauge {
    return this.gauges.reduce((a, b) => ((b.ratio ?? -1) > (a.ratio ?? -1) ? b : a))
  }

  /** Beginning of its first second. */
  get at(): RunMs {
    return this.#sums.at
  }

  /**
   * The part of its requests by which those in flight became more; 0 where chance explains that. Their number varies like a
   * Poisson one, whose standard deviation is the root of its mean.
   */
  get growth(): number {
    const { sent, answered, inFlight, seconds, backlog } = this.#sums
    return backlog.sum > 0 && sent - answered > 3 * Math.sqrt(inFlight / seconds) + 3 ? (sent - answered) / sent : 0
  }

  /** Whether a queue grows steadily. After a step of the rate, the requests in flight at a slow target do so less and less. */
  get isFallingBehind(): boolean {
    const { sent, answered, seconds, backlog, last } = this.#sums
    const lately = middleOf(last.slice(1).map(({ requests }) => requests.sent - ended(requests)))
    return this.growth > 0 && backlog.isClear && lately >= (sent - answered) / seconds / 2
  }

  /** Whether requests pile up to the end, if unsteadily: as those do that are lost now and then. */
  get isLosing(): boolean {
    const { sent, answered, seconds, piled } = this.#sums
    const lately = piled.reduce((sum, count) => sum + count, 0) / piled.length
    // Where answers come in bunches, the last one may just be due.
    const isBunch = sent - answered <= 2 * Math.max(...piled.map(Math.abs))
    return seconds > piled.length && this.growth > 0 && !isBunch && lately >= (sent - answered) / seconds / 2
  }

  /** Whether latencies grow steadily: that shows a queue which is lost among the many requests in flight at a slow target. */
  get isSlowingDown(): boolean {
    const { slowing } = this.#sums
    return slowing.sum > 0 && slowing.isClear
  }

  /**
   * The part of its requests by which a queue grew in every second lately, or shrank in every one: then it is negative. Else 0.
   * Of one that moves by a request or two, latencies tell how much.
   */
  get drift(): number {
    const { sent, answered, last } = this.#sums
    const way = Math.sign(sent - answered)
    const moves = last.map(({ requests }) => way * (requests.sent - ended(requests)))
    if (way === 0 || moves.some((move) => move < 0)) return 0
    if (Math.abs(sent - answered) > 2 * LAST && !moves.includes(0)) return 1 - answered / Math.max(1, sent)
    const slopes = last.slice(1).map(({ lagMs }, at) => (lagMs - last[at]!.lagMs) / 1000)
    const isSteady = slopes.every((slope) => way * slope > 0 && Math.abs(slope) > Math.abs(slopes[0]! + slopes[1]!) / 4)
    return isSteady ? slopes.at(-1)! : 0
  }

  get isShort(): boolean {
    return this.#sums.shortfall.sum > 0
  }

  /** A lease that lapses costs a second or two, and is not this. */
  get isClearlyShort(): boolean {
    const { shortfall } = this.#sums
    return (
      this.isShort && (shortfall.inARow > 4 || (shortfall.inARow > LAST && shortfall.isClear) || shortfall.rows > 2)
    )
  }

  /** Arrivals come in waves where they have to wait for room in flight. */
  get isShortAgain(): boolean {
    return this.isShort && this.#sums.shortfall.rows > 1
  }

  /** Iterations a second lately: those that were begun, and those that succeeded. */
  get pace(): { readonly begun: number; readonly done: number } {
    const { last } = this.#sums
    return {
      begun: middleOf(last.map(({ iterations }) => iterations.sent)),
      done: Math.max(0, ...last.slice(-2).map(({ iterations }) => iterations.succeeded)),
    }
  }

  get lagMs(): number {
    return middleOf(this.#sums.last.map(({ lagMs }) => lagMs).filter((ms) => ms > 0))
  }

  /** What a node lacked in most of the seconds, if anything. */
  get #strain(): GeneratorSign | undefined {
    const { busy, starved, seconds } = this.#sums
    return 2 * busy >= seconds ? 'event-loop' : 2 * starved >= seconds ? 'cpu' : undefined
  }

  get hasRoom(): boolean {
    return this.#strain === undefined && this.#lateMs(95) <= LATE_MS
  }

  #lateMs(percentile: number): number {
    return microsToMs(this.#lateness.percentile(percentile))
  }

  /**
   * Why it is the nodes, and not the target, that something broke for; undefined where it is the target.
   *
   * @param broken a condition; or answers fell behind, or the rate was not sent
   */
  blame(broken: Gauge | 'behind' | 'short'): GeneratorSign | undefined {
    const { exhausted, failed } = this.#sums
    const strain = this.#strain
    // A target that is slow to answer uses up the files of any node, and its room for requests in flight.
    const isQueued = this.lagMs > QUEUED * this.usualMs + this.#lateMs(99) + LATE_MS
    const isOverrun = (this.growth > 0 || isQueued) && strain === undefined
    if (2 * exhausted > failed && !isOverrun) return 'exhausted'
    if (broken === 'short') return isOverrun ? undefined : (strain ?? 'dropped')
    if (broken !== 'behind' && !broken.isTime) return this.isShort ? strain : undefined
    // An event loop without a rest also reads answers late, which no lateness shows.
    if (strain === 'event-loop') return strain
    if (broken === 'behind' || broken.planned!.metric === 'measure') return undefined
    const isLate = this.#lateMs(100 * (1 - broken.allowed)) >= LATE_PART * broken.planned!.expression.value
    return isLate ? (strain ?? 'lateness') : undefined
  }
}

function middleOf(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) / 2)] ?? 0
}
