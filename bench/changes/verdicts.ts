/** What is done to runs, and whether their reports have told it. */

import type { Report } from '../../src/metrics/documents/report-document.ts'

export const STEPS = ['home', 'login', 'search', 'list', 'item', 'reviews', 'cart', 'address', 'pay', 'receipt']
export const SECONDS = 90
/** Requests of each step in a second. */
export const RATE = 10
export const SLOWER = 1.5

/** Seconds by which a time may be off. */
export const TOLERANCE = 3

export interface Change {
  readonly step: string
  readonly second: number
}

/** Each step in turn, somewhere in the middle half of the run. */
export function changeOf(trial: number, seconds: number): Change {
  return { step: STEPS[trial % STEPS.length]!, second: Math.round(seconds * (0.25 + ((trial * 0.309) % 0.5))) }
}

/** By how many seconds the report is off; undefined where it names no second for that step. */
export function errorOf({ standsOut }: Report, { step, second }: Change): number | undefined {
  const errors = (standsOut?.shifts ?? [])
    .filter(
      ({ kind, reachedAt, steps }) =>
        kind === 'slower' && reachedAt === undefined && steps.some((one) => one.step === step),
    )
    .map(({ at }) => Math.abs(at / 1000 - second))
  return errors.length === 0 ? undefined : Math.min(...errors)
}

export function isFound(report: Report, change: Change): boolean {
  return (errorOf(report, change) ?? Infinity) <= TOLERANCE
}
