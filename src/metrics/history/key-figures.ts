/** The few figures by which lists and trends tell runs apart. */

import type { Report } from '../documents/report-document.ts'
import { hasLimit, type LimitReport } from '../documents/steering-document.ts'

/** As the `totals` of a run's report have them. */
export interface KeyFigures {
  readonly sent: number
  readonly succeeded: number
  readonly failed: number
  readonly dropped: number
  /** Requests sent per second. */
  readonly rate: number
  /** Latency, in milliseconds. */
  readonly p50: number
  readonly p95: number
  readonly p99: number
  /** How many thresholds the run was held to. */
  readonly thresholds: number
  /** How many of them it has crossed. Those that could not be judged are neither met nor crossed. */
  readonly crossed: number
  /** A node could not generate its load. */
  readonly saturated: boolean
  /** Of a search. The other figures are then of all its rates together, overloads included. */
  readonly limit?: FoundLimit
}

export interface FoundLimit {
  /** Iterations a second that hold; null where the search has no limit to tell. */
  readonly rate: number | null
  /** The target's own limit is higher: this is `most`, or that of the nodes. */
  readonly atLeast: boolean
}

export function keyFigures(report: Pick<Report, 'totals' | 'thresholds' | 'generatorSaturated' | 'limit'>): KeyFigures {
  const { totals, thresholds, generatorSaturated = [] } = report
  const { sent, succeeded, failed, dropped, rate } = totals
  const { p50, p95, p99 } = totals.latency
  const saturated = generatorSaturated.length > 0
  const crossed = thresholds.filter(({ ok, noData, message }) => !ok && noData !== true && message === undefined).length
  const figures = {
    sent,
    succeeded,
    failed,
    dropped,
    rate,
    p50,
    p95,
    p99,
    thresholds: thresholds.length,
    crossed,
    saturated,
  }
  return report.limit === undefined ? figures : { ...figures, limit: foundLimit(report.limit) }
}

export function foundLimit(limit: LimitReport): FoundLimit {
  const rate = hasLimit(limit) ? limit.holds!.rate : null
  return { rate, atLeast: rate !== null && limit.by !== 'target' }
}

/** The part of the requests that failed, from 0 to 1. */
export function failedPart({ succeeded, failed }: KeyFigures): number {
  return failed === 0 ? 0 : failed / (succeeded + failed)
}
