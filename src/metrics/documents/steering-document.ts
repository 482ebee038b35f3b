/** What a report says of a load with `find` or `hold`. Rates are arrivals per second of the whole mesh. */

import type { RunMs } from '../../base/clock.ts'
import type { MeasureUnit } from '../../suite/contents/measure-units.ts'

export interface SteeringCondition {
  /** As it is written. */
  readonly text: string
  /** The same as a threshold. */
  readonly metric: string
  readonly expression: string
  /** Of a metric that the suite measures, and that has one. */
  readonly unit?: MeasureUnit
  /** Nobody has written it: it bounds failures where nothing else does. */
  readonly implied?: true
}

/** What must hold whatever the suite says: answers keep up with requests, and the nodes send the rate. */
export const KEEPING_UP = 'answers keep up'
export const SENDING = 'the rate is sent'

/**
 * How the nodes were the limit. `event-loop` and `cpu`: as in `generatorSaturated`. `lateness`: much of the latency was
 * theirs. `dropped`: they did not send all. `exhausted`: they ran out of files, ports or memory.
 */
export const GENERATOR_SIGNS = ['event-loop', 'cpu', 'lateness', 'dropped', 'exhausted'] as const
export type GeneratorSign = (typeof GENERATOR_SIGNS)[number]

/** One rate, and how it went. */
export interface LimitTrial {
  /** Beginning of the first second that was judged, and how many were. */
  readonly at: RunMs
  readonly seconds: number
  readonly rate: number
  /** Null where it held: else the text of a condition, {@link KEEPING_UP} or {@link SENDING}. */
  readonly broke: string | null
  /** The noise of its seconds does not explain the outcome, at 95 %. */
  readonly sure: boolean
  /** Of each condition; null where nothing was measured. */
  readonly observed: readonly (number | null)[]
  /** Why it was the nodes that broke it; missing where it held, or the target did. */
  readonly generator?: GeneratorSign
  /** No node was saturated in most of its seconds. */
  readonly room: boolean
}

/**
 * `most`: that rate held. `nothing`: not even `least` did. `unrecovered`: the target stayed broken at a rate that had held.
 * `unfinished`: the run ended first, or goes on.
 */
export const LIMIT_OUTCOMES = ['found', 'most', 'nothing', 'unrecovered', 'unfinished'] as const
export type LimitOutcome = (typeof LIMIT_OUTCOMES)[number]

export interface LimitReport {
  /** The highest rate that held; null where none did. */
  readonly holds: {
    readonly rate: number
    /** The highest that held beyond doubt, 0 for none; and the lowest that broke so, null for none. */
    readonly low: number
    readonly high: number | null
    /** For how long `rate` did. */
    readonly seconds: number
  } | null
  /** What broke first above it; null where nothing did. */
  readonly broke: {
    readonly rate: number
    readonly threshold: string
    /** Its figure there, and at the rate that holds; null for what must hold in any case. */
    readonly observed: number | null
    readonly before: number | null
  } | null
  /** Whose limit it is; null where nothing broke. */
  readonly by: 'target' | 'generator' | null
  readonly outcome: LimitOutcome
  readonly scenario: string
  readonly conditions: readonly SteeringCondition[]
  /** In the order of their times. */
  readonly trials: readonly LimitTrial[]
}

/** Conditions of which nothing was ever measured: no rate was held against them. */
export function neverJudged({ conditions, trials }: LimitReport): SteeringCondition[] {
  return conditions.filter((_, at) => trials.length > 0 && trials.every(({ observed }) => observed[at] === null))
}

/** Whether the search has come to a rate that keeps every condition. */
export function hasLimit(limit: LimitReport): boolean {
  return (limit.outcome === 'found' || limit.outcome === 'most') && neverJudged(limit).length === 0
}

export interface HoldReport {
  readonly scenario: string
  /** Each with its figure over all seconds from `reachedAt` on, or over all where that is null. */
  readonly conditions: readonly (SteeringCondition & { readonly observed: number | null })[]
  /** When a figure was first at its value, or back from beyond it; null where none ever was. */
  readonly reachedAt: RunMs | null
  /** Of the same seconds; null for none. */
  readonly rate: { readonly mean: number; readonly min: number; readonly max: number; readonly last: number } | null
  /** These seconds, by where the figure that was nearest to its value was: within a tenth of it, or not. */
  readonly seconds: { readonly below: number; readonly at: number; readonly above: number }
  /** Seconds of the whole run in which something kept the rate from following. */
  readonly bounded: { readonly most: number; readonly least: number; readonly generator: number }
  /** Every rate with the time from which it was fired. */
  readonly course: readonly { readonly at: RunMs; readonly rate: number }[]
}

/** A report has one of them at most, and none where it is of a span. */
export interface SteeringReport {
  readonly limit?: LimitReport
  readonly hold?: HoldReport
}
