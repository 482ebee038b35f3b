/**
 * One condition over some seconds. Whether it is kept is said by all their requests together, as of a threshold. How sure
 * that is, is said by counting: `p(95)<200ms` allows 5 % of the requests to be slower, as `failed<1%` allows 1 % to fail.
 */

import { unitNamed } from '../../../suite/contents/measure-units.ts'
import { NO_ACCOUNTS } from '../../tallies/accounts.ts'
import { Overtime } from '../../tallies/overtime.ts'
import type { ThresholdExpression } from '../../thresholds/threshold.ts'
import { METRICS } from '../../thresholds/threshold-metrics.ts'
import { isMet, observe } from '../../thresholds/threshold-observation.ts'
import type { PlannedThreshold } from '../../thresholds/threshold-plan.ts'
import { Histogram } from '../../windows/histogram.ts'
import { Excess } from './excess.ts'
import type { Reading } from './seconds.ts'

/** A share is told by what is not bad and what is; nothing else of a threshold's figures matters here. */
const NO_FIGURES = {
  asked: 0,
  bytesSent: 0,
  bytesReceived: 0,
  saturated: null,
  measuredMs: 0,
  overtime: new Overtime(),
}

export class Gauge {
  planned: PlannedThreshold | null = null
  excess = new Excess()
  /** Requests, checks or iterations: those beyond the bound, and all. */
  bad = 0
  all = 0
  readonly #histogram = Histogram.forTotals()

  reset(): void {
    this.excess = new Excess()
    this.bad = this.all = 0
    this.#histogram.reset()
  }

  add({ planned, counters, histogram }: Reading): void {
    if (planned === null) return
    this.planned = planned
    const { aggregation, value, operator } = planned.expression
    const bound = value * (planned.metric === 'measure' ? unitNamed(planned.unit).steps : 1000)
    const { passed, failed } = this.#isOfChecks ? counters : { ...counters.counts, passed: counters.counts.succeeded }
    const [bad, all] = this.isTime
      ? [histogram.countAbove(operator === '<' ? Math.ceil(bound) - 1 : bound), histogram.count]
      : [failed, passed + failed]
    this.bad += bad
    this.all += all
    this.#histogram.add(histogram)
    const { allowed } = this
    if (aggregation === 'avg') this.excess.add(histogram.sum - bound * all)
    else this.excess.add(bad - allowed * all, all * allowed * (1 - allowed))
  }

  get #isOfChecks(): boolean {
    return this.planned !== null && METRICS[this.planned.metric].of === 'checks'
  }

  get isTime(): boolean {
    return this.planned?.histogram != null
  }

  /** The part of all that may be bad. */
  get allowed(): number {
    return this.planned === null ? 0 : allowedBy(this.planned.expression)
  }

  /** Null while nothing is measured. */
  get observed(): number | null {
    if (this.planned === null) return null
    const { metric, expression, unit } = this.planned
    const [succeeded, failed] = [this.all - this.bad, this.bad]
    const counts = { accounts: { ...NO_ACCOUNTS, succeeded, failed }, checks: { passed: succeeded, failed } }
    return observe(metric, expression, { ...NO_FIGURES, ...counts, histogram: this.#histogram }, unit)
  }

  get isBroken(): boolean {
    const { observed, planned } = this
    return observed !== null && !isMet(planned!.expression, observed)
  }

  /** Whether it is kept, or broken, by more than noise. Where none may be bad, one that is leaves no doubt. */
  get isClear(): boolean {
    return this.all > 0 && (this.allowed === 0 || this.excess.isClear)
  }

  /** What is observed as a multiple of what is allowed; null while nothing is measured. */
  get ratio(): number | null {
    const { observed, planned } = this
    if (observed === null) return null
    return this.isTime ? observed / planned!.expression.value : this.bad && this.bad / (this.all * this.allowed)
  }
}

function allowedBy({ aggregation, percentile = 50, operator, value }: ThresholdExpression): number {
  if (aggregation === 'rate') return operator.startsWith('>') ? 1 - value : value
  return aggregation === 'max' ? 0 : 1 - percentile / 100
}
