/**
 * A suite as the rest of the program sees it: parsed once, validated, defaults filled in, frozen. Durations are
 * milliseconds, rates are arrivals per second, everywhere.
 */

import type { NamedTask } from '../../base/abilities.ts'
import type { Tracing } from '../tracing/tracing-spec.ts'
import type { ThresholdBaseline } from './baseline-spec.ts'
import type { DataSource, DataUse } from './data-spec.ts'
import type { Attachment } from './file-spec.ts'
import type { Branch, Group, Step } from './journey-spec.ts'
import type { OutputSpec } from './output-spec.ts'

export type { TaskSpec } from './task-spec.ts'

/** What a lost node's share does: given to the others, left unfired, or the run ends. */
export type OnNodeLoss = 'redistribute' | 'continue' | 'abort'

/** How load is split over the nodes: evenly, by each node's configured capacity, or by what is measured of it. */
export const SHARE_STRATEGIES = ['equal', 'weighted', 'capacity'] as const
export type ShareStrategy = (typeof SHARE_STRATEGIES)[number]

/** A piece of a rate profile: the rate moves linearly from `fromRate` to `toRate` over `durationMs`. */
export interface RampSegment {
  readonly durationMs: number
  /** Arrivals per second at the segment's start. */
  readonly fromRate: number
  /** Arrivals per second at the segment's end. */
  readonly toRate: number
  readonly periodMs?: undefined
}

/** A piece of a rate profile: the rate swings like a sine. It begins at `minRate` and is at `maxRate` half a period on. */
export interface SineSegment {
  readonly durationMs: number
  readonly minRate: number
  readonly maxRate: number
  readonly periodMs: number
}

export type RateSegment = RampSegment | SineSegment

/** What the rates of a steered load have in common; arrivals per second. */
interface SteeredRates {
  readonly from: number
  readonly least: number
  readonly most: number
}

/** `find`: the search for the highest rate that keeps some conditions. */
export interface Finding extends SteeredRates {
  readonly kind: 'find'
  /** As written: `p(95)<200ms`, `failed<1%`. */
  readonly until: readonly string[]
  /** For how long the rate that is found must have held. */
  readonly forMs: number
  /** How much higher than it the lowest rate that broke may be, as a fraction. */
  readonly precision: number
}

/** `hold`: the rate that keeps figures at their values. */
export interface Holding extends SteeredRates {
  readonly kind: 'hold'
  /** As written: `p(95)` and `200ms`. */
  readonly values: readonly (readonly [figure: string, value: string])[]
}

export type Steering = Finding | Holding

/** Open model: arrivals come at a rate, whatever the target does. The warm-up comes before the segments. */
export interface OpenLoad {
  readonly model: 'open'
  /** Fired before the measured part, at the first segment's starting rate (its other rate if it starts from 0). */
  readonly warmupMs: number
  readonly segments: readonly RateSegment[]
  /** How many times the segments come, one time after the other; at least 1. */
  readonly repeat: number
  readonly arrivals: 'even' | 'poisson'
  /** Requests in flight on one node before further arrivals are dropped. */
  readonly maxInFlight: number
  /** The coordinator changes the rate by what is measured, and the segments have the first one. Left out where it does not. */
  readonly steering?: Steering
}

/** A piece of the course of users: their number moves linearly from `fromUsers` to `toUsers` over `durationMs`. */
export interface UserSegment {
  readonly durationMs: number
  readonly fromUsers: number
  readonly toUsers: number
}

/** Closed model: users, each waiting for its answer before the next iteration. */
export interface ClosedLoad {
  readonly model: 'closed'
  /** Before the measured part, with the users it begins with (those it goes to if it begins with none). */
  readonly warmupMs: number
  /** Most users at a time. */
  readonly users: number
  readonly segments: readonly UserSegment[]
  /** How many times the segments come, one time after the other; at least 1. */
  readonly repeat: number
  /** Measured part, after the warm-up: all rounds of the segments. */
  readonly durationMs: number
  /** Pause of a user after each iteration. */
  readonly thinkTimeMs: number
  /** How many iterations all users begin together, in the whole mesh; left out for no end. */
  readonly iterations?: number
  /** How many each user begins; left out for no end. */
  readonly iterationsPerUser?: number
}

export type Load = OpenLoad | ClosedLoad

/** How many iterations the users of a load make in the whole mesh; undefined where they go on to the end of it. */
export function limitOf(load: Load): number | undefined {
  if (load.model === 'open') return undefined
  const { users, iterations, iterationsPerUser } = load
  return iterations ?? (iterationsPerUser === undefined ? undefined : users * iterationsPerUser)
}

export function steeringOf(load: Load): Steering | undefined {
  return load.model === 'open' ? load.steering : undefined
}

export interface Scenario {
  readonly name: string
  /** When the scenario's warm-up begins, in run time (0 in a parallel suite). */
  readonly startMs: number
  /** Warm-up plus measured part. */
  readonly durationMs: number
  readonly load: Load
  /** All that iterations may do; at least one. */
  readonly steps: readonly Step[]
  /** The courses an iteration may take; at least one. */
  readonly branches: readonly Branch[]
  /** The groups that its steps are in; missing where there are none. */
  readonly groups?: readonly Group[]
  /** Least time from the start of a user's iteration to the start of its next; 0 for none, and in an open model. */
  readonly pacingMs: number
  /** How long cookies that answers set are sent back; missing where they never are. */
  readonly cookies?: CookieLife
  /** The sources of data that it uses; left out for none. */
  readonly data?: readonly DataUse[]
  /** Most arrivals of the whole mesh, where rows that are split come to an end; left out for no end. */
  readonly iterations?: number
  /** Extracted values that later scenarios use; missing where there are none. */
  readonly store?: readonly string[]
  /** Values that earlier scenarios have stored; missing where there are none. */
  readonly use?: readonly string[]
  /** Abilities that a node must have to fire it (`base/abilities.ts`); missing for none. */
  readonly needs?: readonly string[]
  /** Key of the attachment whose code takes its iterations; missing where the suite has their steps. */
  readonly code?: string
}

/** For all iterations of a user, or for one iteration. */
export type CookieLife = 'user' | 'iteration'

export interface Threshold {
  /** Metric with an optional selector, as written: `duration{scenario:browse,region:eu}`. */
  readonly metric: string
  /** Condition, as written: `p(99)<250ms`, `p(90)>1s for 10s`. */
  readonly expression: string
  readonly abortOnFail: boolean
  /** Time from the start of the run before the threshold may abort it. */
  readonly delayAbortEvalMs: number
  /** Only in the suite of a run that has one. */
  readonly baseline?: ThresholdBaseline
}

/** Steps that one node runs once for the whole mesh: before the start, or after the end. */
export interface Once {
  readonly steps: readonly Step[]
  readonly branches: readonly Branch[]
  /** The groups that its steps are in; missing where there are none. */
  readonly groups?: readonly Group[]
  /** How long all of it may take. */
  readonly timeoutMs: number
  /** As those of a scenario. */
  readonly needs?: readonly string[]
}

export interface Suite {
  readonly name: string
  readonly mode: 'parallel' | 'sequential'
  readonly onNodeLoss: OnNodeLoss
  readonly shares: ShareStrategy
  /** How long requests in flight may take to finish after the last arrival before they are cut and counted failed. */
  readonly gracefulStopMs: number
  readonly scenarios: readonly Scenario[]
  readonly setup?: Once
  readonly teardown?: Once
  readonly thresholds: readonly Threshold[]
  /** Values by name: templates of values that the suite itself has; missing where there are none. */
  readonly variables?: Readonly<Record<string, string>>
  /** Environment variables of the firing node that templates may name; missing where there are none. */
  readonly env?: readonly string[]
  /** Values that templates name in the same way, and that are those of the suite; missing where there are none. */
  readonly environment?: Readonly<Record<string, string>>
  /** Sources of data; left out for none. */
  readonly data?: readonly DataSource[]
  /** Files that its tasks send; left out for none. */
  readonly attachments?: readonly Attachment[]
  /** Tasks of users' own that it fires; left out for none. */
  readonly tasks?: readonly NamedTask[]
  /** Receivers of its seconds; left out for none. */
  readonly outputs?: readonly OutputSpec[]
  /** Left out where requests carry no ids. */
  readonly tracing?: Tracing
  /** Planned length of the whole run: the latest scenario end. */
  readonly durationMs: number
}
