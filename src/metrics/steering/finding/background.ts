/**
 * Failures and slow answers that do not come from the load. Where 2 % fail at any rate, some trial keeps `failed<1%` by luck,
 * and bisection would close in on that. So trials whose shares of bad requests differ by no more than chance are pooled.
 */

import type { Share, Trial } from './trial.ts'

type Counted = Omit<Share, 'isBroken'>

/** By this part more than is allowed, rates look alike because they are all far too much; and luck does not keep a bound. */
const FAR_BEYOND = 0.1

/** The trials up to a rate, among them all that held, in which one condition had the same share of bad requests. */
interface Level {
  readonly trials: readonly Trial[]
  readonly condition: number
}

function levelsOf(trials: readonly Trial[]): Level[] {
  const rising = trials.toSorted((a, b) => a.rate - b.rate)
  const lastHeld = rising.findLastIndex(({ broke }) => broke === null)
  if (lastHeld < 0) return []
  return rising[0]!.shares.flatMap((_, condition) => {
    for (let count = rising.length; count > lastHeld; count--) {
      const level = { trials: rising.slice(0, count), condition }
      if (isEven(level)) return brokenIn(level).length > 0 ? [level] : []
    }
    return []
  })
}

function pooled({ trials, condition }: Level): Counted {
  const shares = trials.map((trial) => trial.shares[condition]!)
  const sum = (of: keyof Counted) => shares.reduce((all, share) => all + share[of], 0)
  return { bad: sum('bad'), all: sum('all'), allowed: Math.max(0, ...shares.map(({ allowed }) => allowed)) }
}

/** By how many standard deviations a count is above a part of all; one request is never much. */
function deviations({ bad, all }: Counted, part: number): number {
  const excess = bad - part * all
  return Math.abs(excess) <= 1 ? 0 : (excess - Math.sign(excess)) / Math.sqrt(all * part * (1 - part))
}

function isEven(level: Level): boolean {
  const { bad, all, allowed } = pooled(level)
  return (
    bad < (allowed + FAR_BEYOND) * all &&
    level.trials.every(({ shares }) => Math.abs(deviations(shares[level.condition]!, bad / all)) <= 3)
  )
}

function brokenIn({ trials, condition }: Level): Trial[] {
  return trials.filter(({ shares }) => shares[condition]!.isBroken)
}

function isBeyond(level: Level, least: number): boolean {
  const share = pooled(level)
  return share.allowed > 0 && deviations(share, share.allowed) > least
}

/** The trials that broke a condition which all of them break together, also those at half the rate and less; else null. */
export function brokenAtAnyRate(trials: readonly Trial[]): Trial[] | null {
  const level = levelsOf(trials).find((one) => {
    const lower = one.trials.filter(({ rate }) => 2 * rate <= one.trials.at(-1)!.rate)
    return isBeyond(one, 3) && isBeyond({ ...one, trials: lower }, 2)
  })
  return level === undefined ? null : brokenIn(level)
}

/** Whether all that broke may have done so by chance: nothing shows yet that the rate matters. */
export function isRateUnproven(trials: readonly Trial[]): boolean {
  const broken = trials.filter(({ broke }) => broke !== null)
  return levelsOf(trials).some((level) => brokenIn(level).length === broken.length)
}
