/**
 * Targets whose limit is known: the highest steady rate at which they keep {@link UNTIL}. They are functions of the time, so
 * the same ones answer in virtual time and behind a real server.
 */

import type { Random } from '../../src/base/random.ts'

export const UNTIL = ['p(95)<200ms', 'failed<1%'] as const

export interface Answer {
  readonly afterMs: number
  readonly ok: boolean
}

/** Asked for each request, in the order of their times. */
export type Answering = (nowMs: number) => Answer

/** @param limit requests a second, at a time */
type Model = (limit: (nowMs: number) => number, random: Random) => Answering

/** Requests of the last second. */
function meter(): (nowMs: number) => number {
  const times: number[] = []
  return (now) => {
    times.push(now)
    while (times[0]! <= now - 1000) times.shift()
    return times.length
  }
}

function normal(random: Random): number {
  return Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random())
}

/** Of the logarithm of a latency: from request to request, and from second to second. */
const NOISE = { request: 0.3, second: 0.15 }

export const TARGETS = {
  /** 20 ms up to the limit, and 600 ms from the first request more. */
  cliff: (limit) => {
    const rate = meter()
    return (now) => ({ afterMs: rate(now) > limit(now) ? 600 : 20, ok: true })
  },
  /** Slower with the square of the rate, and nothing happens at the limit but that it is 200 ms. */
  bend: (limit) => {
    const rate = meter()
    return (now) => ({ afterMs: 20 + 180 * (rate(now) / limit(now)) ** 2, ok: true })
  },
  /** A bend with log-normal noise, good and bad seconds, a pause of 150 ms now and then, and 0.3 % of failures at any rate. */
  noise: (limit, random) => {
    const rate = meter()
    const p95 = Math.exp(1.645 * Math.hypot(NOISE.request, NOISE.second))
    let second = { end: 0, mood: 0, pausedTo: 0 }
    return (now) => {
      if (now >= second.end)
        second = { end: now + 1000, mood: NOISE.second * normal(random), pausedTo: random() < 0.05 ? now + 150 : 0 }
      const median = (20 + 180 * (rate(now) / limit(now)) ** 3) / p95
      const ms = median * Math.exp(second.mood + NOISE.request * normal(random))
      return { afterMs: ms + Math.max(0, second.pausedTo - now), ok: random() >= 0.003 }
    }
  },
  /** One server, and a queue without an end: what is too much is there long after. */
  queue: (limit) => {
    let freeAt = 0
    return (now) => {
      freeAt = Math.max(freeAt, now) + 1000 / limit(now)
      return { afterMs: freeAt - now + 5, ok: true }
    }
  },
  /** A rate limiter that refuses at once, and lets a burst of half a second through. */
  limiter: (limit) => {
    let [tokens, last] = [Number.POSITIVE_INFINITY, 0]
    return (now) => {
      const rate = 0.99 * limit(now)
      tokens = Math.min(rate / 2, tokens + ((now - last) * rate) / 1000)
      last = now
      const ok = tokens >= 1
      if (ok) tokens--
      return { afterMs: 5, ok }
    }
  },
} as const satisfies Readonly<Record<string, Model>>

export type TargetName = keyof typeof TARGETS
export const TARGET_NAMES = Object.keys(TARGETS) as readonly TargetName[]
