/**
 * A profile that is changed while its load goes on: from a time on the rate is a new one, up to the end. What was
 * planned before that time stays as it was, to the bit; what comes after goes on from the count of arrivals expected by
 * then. So numbers stay unique, slots keep taking turns, and a gap between two arrivals that the change falls into is
 * used up at each rate for its part.
 */

import type { Profile } from './profile.ts'

/** A new rate (arrivals per second) or number of users, from a scenario time (milliseconds) on. */
export interface Revision {
  readonly at: number
  readonly value: number
}

/** Counts by which rounding may be off at the time of a change. */
const NEAR = 1

type Course = Omit<Profile, 'peakRate'>

/** A profile with one more change than the one before. */
interface Revised extends Course {
  /** Time of the change, and the arrivals that are expected by then. */
  readonly from: number
  readonly expected: number
}

/** A profile with some revisions, in the order of their times. */
export function reviseProfile(profile: Profile, revisions: readonly Revision[]): Profile {
  const all: Revised[] = []
  for (const revision of revisions) all.push(reviseOnce(all.at(-1) ?? profile, revision))
  const last = all.at(-1)
  if (last === undefined) return profile
  /** The profile without the changes beyond a time or a count, which say nothing of that. A held value makes hundreds. */
  const upTo = (key: 'from' | 'expected', bound: number): Course => {
    if (last[key] <= bound) return last
    let [low, high] = [0, all.length - 1]
    while (low < high) {
      const middle = (low + high) >>> 1
      if (all[middle]![key] > bound) high = middle
      else low = middle + 1
    }
    return all[low - 1] ?? profile
  }
  const { warmupMs, totalMs, totalArrivals } = last
  return {
    warmupMs,
    totalMs,
    totalArrivals,
    peakRate: last.peakWithin(0, totalMs),
    rateAt: (ms) => upTo('from', ms).rateAt(ms),
    peakWithin: (fromMs, toMs) => upTo('from', toMs).peakWithin(fromMs, toMs),
    arrivalsBefore: (ms) => upTo('from', ms).arrivalsBefore(ms),
    timeOf: (arrivals) => upTo('expected', arrivals + NEAR).timeOf(arrivals),
  }
}

function reviseOnce(before: Course, { at, value }: Revision): Revised {
  const from = Math.min(Math.max(0, at), before.totalMs)
  const { totalMs } = before
  const expected = before.arrivalsBefore(from)
  const totalArrivals = expected + (value * (totalMs - from)) / 1000
  const latestMs = totalMs * (1 - Number.EPSILON)
  const after = (arrivals: number): number => {
    const time = value > 0 ? from + ((arrivals - expected) * 1000) / value : from
    return Math.min(Math.max(from, time), latestMs)
  }
  return {
    warmupMs: before.warmupMs,
    totalMs,
    totalArrivals,
    from,
    expected,
    rateAt: (ms) => (ms < from ? before.rateAt(ms) : ms < totalMs ? value : 0),
    peakWithin: (fromMs, toMs) => {
      const earlier = fromMs < from ? before.peakWithin(fromMs, Math.min(toMs, from)) : 0
      return Math.max(earlier, toMs > from && fromMs < totalMs && from < totalMs ? value : 0)
    },
    arrivalsBefore: (ms) => {
      if (ms <= from) return before.arrivalsBefore(ms)
      return ms >= totalMs ? totalArrivals : expected + (value * (ms - from)) / 1000
    },
    timeOf: (arrivals) => {
      // Which side of the change an arrival is on is said by its own time in the plan before: so who fires by that plan
      // up to the change, and who by this one from then on, agree to the bit.
      if (arrivals < expected + NEAR) {
        const time = before.timeOf(Math.min(arrivals, before.totalArrivals))
        if (time < from && arrivals < before.totalArrivals) return time
      }
      return after(arrivals)
    },
  }
}
