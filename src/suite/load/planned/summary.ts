/**
 * What a suite amounts to, for `vajra validate` and the API: lengths, planned arrivals, users, peak rates.
 */

import { hasIterations } from '../../contents/journey-spec.ts'
import { limitOf, type Scenario, type Suite } from '../../contents/spec.ts'
import { planArrivals } from './arrivals.ts'
import { upToRows } from './data-end.ts'
import { createProfile } from './profile.ts'

export interface ScenarioSummary {
  readonly name: string
  readonly model: 'open' | 'closed'
  readonly startMs: number
  /** Warm-up plus measured part. */
  readonly durationMs: number
  /** Arrivals planned in the measured part (expected, for Poisson arrivals), or iterations of users; null for no number. */
  readonly planned: number | null
  /** Most users at a time; null for an open model. */
  readonly users: number | null
  /** Highest rate, arrivals per second; null for a closed model. */
  readonly peakRate: number | null
  /** The rate follows what is measured, up to `peakRate`; missing where it is planned. */
  readonly steered?: 'find' | 'hold'
  /** Steps that an iteration may take; missing where each is one request. */
  readonly steps?: number
}

export interface SuiteSummary {
  readonly name: string
  readonly durationMs: number
  readonly scenarios: readonly ScenarioSummary[]
}

/** Summarizes a suite. */
export function summarizeSuite(suite: Suite): SuiteSummary {
  return { name: suite.name, durationMs: suite.durationMs, scenarios: suite.scenarios.map(summarizeScenario) }
}

function summarizeScenario(scenario: Scenario): ScenarioSummary {
  const { length } = scenario.steps.filter(({ hopsOf }) => hopsOf === undefined)
  const steps = hasIterations(scenario) ? { steps: length } : {}
  return { ...summarizeLoad(scenario), ...steps }
}

function summarizeLoad(scenario: Scenario): ScenarioSummary {
  const { name, startMs, durationMs, load, iterations } = scenario
  if (load.model === 'closed') {
    return {
      name,
      model: 'closed',
      startMs,
      durationMs,
      planned: limitOf(load) ?? null,
      users: load.users,
      peakRate: null,
    }
  }
  if (load.steering !== undefined) {
    const { kind: steered, most } = load.steering
    return { name, model: 'open', startMs, durationMs, planned: null, users: null, peakRate: most, steered }
  }
  const profile = createProfile(load)
  const warmup = profile.arrivalsBefore(load.warmupMs)
  const planned =
    load.arrivals === 'even'
      ? upToRows(planArrivals(load, 1, 0), scenario).count(load.warmupMs, durationMs)
      : Math.round(Math.max(0, Math.min(profile.totalArrivals, iterations ?? Number.POSITIVE_INFINITY) - warmup))
  return { name, model: 'open', startMs, durationMs, planned, users: null, peakRate: profile.peakRate }
}
