/**
 * Which rate is tried next: doubling until one breaks, then bisection between the highest that held and the lowest that broke.
 * Neither end is believed at once. The upper one must have broken twice, and the lower one must pass a proof.
 */

import type { Finding } from '../../../suite/contents/spec.ts'
import type { LimitOutcome } from '../../documents/steering-document.ts'
import { allowedRate } from '../judging/pilot.ts'
import { brokenAtAnyRate, isRateUnproven } from './background.ts'
import type { Attempt, Trial } from './trial.ts'

/** The trials that no later one contradicts, the nearest to the limit first. */
export interface Bracket {
  readonly held: readonly Trial[]
  readonly broke: readonly Trial[]
}

export function bracketOf(trials: readonly Trial[]): Bracket {
  const capacity = capacityOf(trials) ?? Number.POSITIVE_INFINITY
  // Buffers and buckets bear more than a target gets done, for a while.
  const isBorrowed = ({ broke, kind, rate }: Trial) =>
    broke === null && kind !== 'proof' && rate > (1 + SAME) * capacity
  const stands = (trial: Trial, at: number) =>
    !isBorrowed(trial) && !trials.slice(at + 1).some((later) => contradicts(later, trial))
  const standing = trials.filter(stands).reverse()
  return {
    held: standing.filter(({ broke }) => broke === null).sort((a, b) => b.rate - a.rate),
    broke: standing.filter(({ broke }) => broke !== null).sort((a, b) => a.rate - b.rate),
  }
}

/** Rates that differ by less are the same. */
const SAME = 0.03

/** So many times what it gets done, a target may bear for the time of a trial. */
const BORNE = { climb: 1.5, probe: 1.5, proof: 1.1 } as const

/** What the target got done under two overloads of different sizes, if that was the same. */
function capacityOf(trials: readonly Trial[]): number | undefined {
  const overloads = trials.flatMap(({ rate, done }) => (done === null ? [] : [{ rate, done }]))
  const agrees = (one: (typeof overloads)[number]) =>
    overloads.some(({ rate, done }) => rate > (1 + 3 * SAME) * one.rate && Math.abs(done / one.done - 1) < SAME)
  const done = overloads.find(agrees)?.done ?? Number.POSITIVE_INFINITY
  // One that collapses gets less done than it holds.
  const isRefuted = trials.some(({ kind, broke, rate }) => broke === null && rate > BORNE[kind] * done)
  return isRefuted || !Number.isFinite(done) ? undefined : done
}

function contradicts(one: Trial, other: Trial): boolean {
  const [held, broke] = one.broke === null ? [one, other] : [other, one]
  return held.broke === null && broke.broke !== null && broke.rate <= held.rate
}

/** A search that has not come to rest by then has a target whose limit moves. */
const MOST_TRIALS = 100

export function nextAttempt(trials: readonly Trial[], finding: Finding): Attempt | LimitOutcome {
  if (brokenAtAnyRate(trials) !== null) return 'nothing'
  const next = attemptAfter(trials, finding)
  const highest = Math.max(...trials.map(({ rate }) => rate))
  if (next === 'found' && highest < finding.most && isRateUnproven(trials))
    return { rate: allowedRate(2 * highest, finding), kind: 'proof' }
  // Nothing shorter would be believed there.
  const isAbove = typeof next !== 'string' && next.rate > (capacityOf(trials) ?? next.rate)
  return isAbove ? { ...next, kind: 'proof' } : next
}

function attemptAfter(trials: readonly Trial[], finding: Finding): Attempt | LimitOutcome {
  const { from, least, most } = finding
  const bracket = bracketOf(trials)
  const [[low], [high]] = [bracket.held, bracket.broke]
  if (trials.length >= MOST_TRIALS) return 'unfinished'
  if (high === undefined) {
    if (low?.kind === 'proof' && low.rate >= most) return 'most'
    const isAgain = trials.some(({ broke }) => broke !== null)
    const factor = Math.min(2, (isAgain && strideFrom(low!, trials, finding)) || 2)
    const rate = low === undefined ? from : allowedRate(factor * low.rate, finding)
    return { rate, kind: rate >= most ? 'proof' : isAgain ? 'probe' : 'climb' }
  }
  if (low === undefined) {
    if (high.rate <= least) return isConfirmed(bracket, finding) ? 'nothing' : { rate: least, kind: 'proof' }
    const rate = high.done === null ? high.rate / 4 : high.done / 2
    return { rate: allowedRate(rate, finding), kind: 'probe' }
  }
  const closer = closeIn(trials, bracket, finding)
  if (closer !== null) return closer
  const wider = beyondNoise(trials, bracket, finding)
  if (wider !== null) return { rate: wider, kind: 'probe' }
  if (!isConfirmed(bracket, finding)) return { rate: high.rate, kind: 'proof' }
  return low.kind === 'proof' ? 'found' : { rate: low.rate, kind: 'proof' }
}

/** A rate that should break beyond noise, for the upper end of the range that is told; null where one has, or was tried. */
function beyondNoise(trials: readonly Trial[], { broke }: Bracket, finding: Finding): number | null {
  const high = broke[0]!.rate
  const rate = allowedRate(high * stepsOf(finding, 2), finding)
  const farthest = high * stepsOf(finding, 5)
  const isTold = broke.some((one) => one.sure && one.rate <= farthest)
  const isTried = trials.some((one) => one.rate >= rate && one.rate <= farthest)
  return isTold || isTried || rate <= high ? null : rate
}

/** A bad moment of the target does not come twice at the same rate, last for a whole proof, or just where it was due. */
function isConfirmed({ held: [low], broke: [high, next] }: Bracket, { precision, forMs }: Finding): boolean {
  const isTwice =
    (high!.sure || high!.kind === 'proof') && next !== undefined && next.rate <= high!.rate * (1 + 2 * precision)
  return isTwice || high!.seconds * 1000 >= forMs || low?.isNear === true
}

/**
 * The factor of so many steps, of which one closes the bracket however rates are rounded. By multiplying: every node must come
 * to the same bits, which `**` does not promise.
 */
function stepsOf(finding: Finding, count: number): number {
  if (count === 0) return 1
  const half = stepsOf(finding, Math.floor(count / 2))
  return half * half * (count % 2 === 1 ? 1 + 0.8 * finding.precision : 1)
}

/** How far to go from a trial that was near the limit: one step, and twice as far each time that was too little. */
function strideFrom(end: Trial, trials: readonly Trial[], finding: Finding): number | undefined {
  if (!end.isNear) return undefined
  const other = trials.findLastIndex((trial) => !trial.isNear || (trial.broke === null) !== (end.broke === null))
  return stepsOf(finding, 1 << Math.min(30, Math.max(0, trials.length - other - 2)))
}

/** Null where the two ends are near enough. */
function closeIn(trials: readonly Trial[], { held, broke }: Bracket, finding: Finding): Attempt | null {
  const [low, high] = [held[0]!, broke[0]!]
  const isClosedBy = (rate: number) => high.rate <= rate * (1 + finding.precision)
  if (isClosedBy(low.rate)) return null
  const step = stepsOf(finding, 1)
  const middle = Math.sqrt(low.rate * high.rate)
  const [up, down] = [strideFrom(low, trials, finding), strideFrom(high, trials, finding)]
  const done = capacityOf(trials) ?? trials.find((trial) => trial.done !== null && broke.includes(trial))?.done ?? 0
  const guesses = [
    ...(down === undefined ? [] : [Math.max(middle, high.rate / down)]),
    ...(up === undefined ? [] : [Math.min(middle, low.rate * up)]),
    // What an overloaded target still got done is often its limit: just below that, above, and with room for its queue.
    ...[1, step, stepsOf(finding, 2), stepsOf(finding, 4), 0.95].map((factor) => 0.99 * done * factor),
  ]
  const isWorthIt = (rate: number) => rate > low.rate * Math.sqrt(step) && rate < high.rate / Math.sqrt(step)
  const rate = allowedRate(guesses.find(isWorthIt) ?? middle, finding)
  if (rate <= low.rate || rate >= high.rate) return null
  const mayBorrow = rate > done && Math.abs(low.rate - done) < 0.1 * done
  const isLast = isClosedBy(rate) && isConfirmed({ held: [{ ...low, isNear: high.isNear }], broke }, finding)
  return { rate, kind: mayBorrow || isLast || isMisled(trials) ? 'proof' : 'probe' }
}

/** Whether proofs have broken at more than one rate that had held for a few seconds: then a few seconds tell nothing. */
function isMisled(trials: readonly Trial[]): boolean {
  const refuted = trials.filter(
    (trial, at) =>
      trial.kind !== 'proof' &&
      trial.broke === null &&
      !trial.isNear &&
      trials.slice(at + 1).some((later) => later.kind === 'proof' && contradicts(later, trial)),
  )
  return refuted.length > 1
}
