/** What `find` and `hold` have to be, and what they have in common. */

import type { RunMs } from '../../../base/clock.ts'
import type { Steering } from '../../../suite/contents/spec.ts'
import type { SteeringCondition, SteeringReport } from '../../documents/steering-document.ts'
import { observedUnit } from '../../thresholds/threshold-plan.ts'
import type { Gauge } from './gauge.ts'
import type { SteeredSecond } from './seconds.ts'

/** It goes by the rates that were fired, whatever it has asked for: so anybody can replay it, and go on from there. */
export interface Pilot {
  /** The rate that should be fired; null when the run has done what it was for. */
  readonly wanted: number | null
  /** How long a new rate takes to show, in milliseconds. */
  readonly lagMs: number
  /** Another rate is fired from a time on. */
  changed(rate: number, at: RunMs): void
  /** A second that had the present rate, and of which all is known. */
  take(second: SteeredSecond): void
  /** @param isEnded the coordinator has ended the run because nothing more was wanted */
  report(scenario: string, conditions: readonly SteeringCondition[], isEnded: boolean): SteeringReport
}

/** With three significant digits, and within the bounds. */
export function allowedRate(rate: number, { least, most }: Steering): number {
  return Math.min(most, Math.max(least, Number(rate.toPrecision(3))))
}

export function withUnit(condition: SteeringCondition, { planned }: Gauge): SteeringCondition {
  return { ...condition, ...(planned && observedUnit(planned)) }
}
