/** From a checked load to the one the rest of the program works with: every curve becomes segments. */

import type { ClosedLoad, Load, RampSegment, RateSegment, UserSegment } from '../../contents/spec.ts'
import { customSegments, flat, lasting, stepRates } from './curves.ts'
import { MOST_MS, rateFor } from './load-end.ts'
import { DEFAULT_MAX_IN_FLIGHT, type ShapedLoad } from './load-shape.ts'
import { CURVE_NAMES, type Curve, type ShapedProfile } from './profile-shape.ts'
import { buildFinding, buildHolding } from './steering-shape.ts'

/** Builds a load. Only for loads without problems. */
export function buildLoad(load: ShapedLoad, scenarioMaxInFlight: number | undefined): Load {
  const warmupMs = load.warmup ?? 0
  if (load.users !== undefined || hasUsers(load.stages)) return buildClosedLoad(load, warmupMs)
  const steering = (load.find && buildFinding(load.find)) ?? (load.hold && buildHolding(load.hold))
  return {
    model: 'open',
    warmupMs,
    segments: steering === undefined ? rateSegments(load) : [flat(load.duration ?? MOST_MS, steering.from)],
    repeat: load.repeat ?? 1,
    arrivals: load.arrivals ?? 'even',
    maxInFlight: load.maxInFlight ?? scenarioMaxInFlight ?? DEFAULT_MAX_IN_FLIGHT,
    ...(steering && { steering }),
  }
}

/** Warm-up plus measured part, in milliseconds. */
export function loadLength(load: Load): number {
  if (load.model === 'closed') return load.warmupMs + load.durationMs
  return load.warmupMs + load.repeat * load.segments.reduce((sum, { durationMs }) => sum + durationMs, 0)
}

function hasUsers(stages: ShapedLoad['stages']): boolean {
  return stages?.some(({ users }) => users !== undefined) === true
}

function buildClosedLoad(load: ShapedLoad, warmupMs: number): ClosedLoad {
  const { iterations, iterationsPerUser } = load
  const isLimited = (iterations ?? iterationsPerUser) !== undefined
  const { users, duration = isLimited ? MOST_MS : 0, stages = [], startUsers = 0, repeat = 1, thinkTime = 0 } = load
  const segments = users === undefined ? userSegments(startUsers, stages) : [constantUsers(duration, users)]
  return {
    model: 'closed',
    warmupMs,
    users: Math.max(...segments.flatMap(({ fromUsers, toUsers }) => [fromUsers, toUsers])),
    segments,
    repeat,
    durationMs: repeat * segments.reduce((sum, { durationMs }) => sum + durationMs, 0),
    thinkTimeMs: thinkTime,
    ...(iterations !== undefined && { iterations }),
    ...(iterationsPerUser !== undefined && { iterationsPerUser }),
  }
}

function constantUsers(durationMs: number, users: number): UserSegment {
  return { durationMs, fromUsers: users, toUsers: users }
}

/** A stage without duration is a jump: the next one starts from its users. */
function userSegments(startUsers: number, stages: NonNullable<ShapedLoad['stages']>): readonly UserSegment[] {
  const segments: UserSegment[] = []
  let fromUsers = startUsers
  for (const { duration: durationMs, users: toUsers = 0 } of stages) {
    if (durationMs > 0) segments.push({ durationMs, fromUsers, toUsers })
    fromUsers = toUsers
  }
  return segments
}

function rateSegments({
  rate,
  duration = 0,
  iterations,
  stages,
  startRate = 0,
  profile,
}: ShapedLoad): readonly RateSegment[] {
  if (profile !== undefined) return profileSegments(profile, duration)
  if (rate !== undefined && iterations !== undefined) {
    const constant = rateFor(iterations, rate)
    return [flat(constant.durationMs, constant.rate)]
  }
  if (rate !== undefined) return [flat(duration, rate)]
  const segments: RampSegment[] = []
  let fromRate = startRate
  for (const { duration: durationMs, rate: toRate = 0 } of stages ?? []) {
    segments.push({ durationMs, fromRate, toRate })
    fromRate = toRate
  }
  return lasting(segments)
}

type Given<C extends Curve> = NonNullable<ShapedProfile[C]>
type Segments<C extends Curve> = (curve: Given<C>, duration: number, profile: ShapedProfile) => readonly RateSegment[]

const SEGMENTS: { readonly [C in Curve]: Segments<C> } = {
  ramp: ({ from, to }, duration) => [{ durationMs: duration, fromRate: from, toRate: to }],
  steps(steps, duration) {
    const rates = stepRates(steps)
    const lastMs = duration > 0 ? duration - (rates.length - 1) * steps.every : steps.every
    return rates.map((rate, index) => flat(index === rates.length - 1 ? lastMs : steps.every, rate))
  },
  spike: ({ base, peak, at, length, ramp = 0 }, duration) =>
    lasting([
      flat(at, base),
      { durationMs: ramp, fromRate: base, toRate: peak },
      flat(length, peak),
      { durationMs: ramp, fromRate: peak, toRate: base },
      flat(duration - at - length - 2 * ramp, base),
    ]),
  sine: ({ min, max, period }, duration) => [{ durationMs: duration, minRate: min, maxRate: max, periodMs: period }],
  custom: (points, duration, { interpolate = 'linear' }) => customSegments(points, interpolate, duration),
}

function profileSegments(profile: ShapedProfile, duration: number): readonly RateSegment[] {
  const curve = CURVE_NAMES.find((name) => profile[name] !== undefined)
  return curve === undefined ? [] : segmentsOf(curve, profile, duration)
}

function segmentsOf<C extends Curve>(curve: C, profile: ShapedProfile, duration: number): readonly RateSegment[] {
  return SEGMENTS[curve](profile[curve] as Given<C>, duration, profile)
}
