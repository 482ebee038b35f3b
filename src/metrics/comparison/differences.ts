/** The figures of one step in two runs: what has changed, and whether that is more than noise. */

import type { ComparedMetric, Difference, Doubt } from '../documents/comparison-document.ts'
import type { Totals } from '../documents/totals.ts'
import { mergeTimes, percentilesOf, type Times } from '../spans/times.ts'
import { ended } from '../windows/window.ts'
import { type Evidence, FEWEST_BLOCKS, intervalOf } from './interval.ts'

/** Some seconds in a row of one step. */
export interface Block {
  readonly seconds: number
  readonly sent: number
  readonly succeeded: number
  readonly failed: number
  readonly latency: Times
}

/** A step in one run. Both runs have the same number of blocks. */
export interface Side {
  readonly totals: Pick<Totals, 'sent' | 'succeeded' | 'failed' | 'rate' | 'latency' | 'lateness'>
  readonly blocks: readonly Block[]
}

type Sides = readonly [before: Side, after: Side]

/** The least difference that matters: a part of the figure; of errors, a part of all requests. */
const LEAST: Readonly<Record<ComparedMetric, number>> = { p50: 0.03, p95: 0.05, p99: 0.07, rate: 0.03, errors: 0.001 }

/** The same in milliseconds, where that is more. */
export const LEAST_MS = { p50: 0.3, p95: 1, p99: 2 } as const

const PERCENTS = { p50: 50, p95: 95, p99: 99 } as const

/**
 * What held up a generator's send holds up its reading of the answer too, and a target on the same machine. So delays of a
 * quarter of the sends are enough to move the median.
 */
const LATENESS_WEIGHT = 3

/** The chance that an interval misses, shared among the steps (Bonferroni). The median is what changes show in first. */
const CHANCES: Readonly<Record<ComparedMetric, number>> = {
  p50: 0.02,
  p95: 0.005,
  p99: 0.005,
  rate: 0.005,
  errors: 0.005,
}

/** An interval that reaches further than so many least differences does not show that nothing has changed. */
const VAGUE = 4

/** Half as much again; of errors, two in a hundred requests. */
const LARGE = { ratio: Math.log(1.5), errors: 0.02 }

/** A busy machine delays many answers, and hardly those below this percentile. */
const QUICKEST = 5

const FEWEST_REQUESTS = 10

/**
 * @param parts how many steps are compared at once
 * @param isOtherLoad the runs were not asked for the same load, so their rates say nothing of the target
 */
export function differencesOf(sides: Sides, parts: number, isOtherLoad = false): Difference[] {
  const all = sides.map(({ blocks }) => mergeTimes(blocks.map(({ latency }) => latency)))
  const figures = [
    ...(['p50', 'p95', 'p99'] as const).map((metric) => latency(metric, sides, all)),
    rate(sides),
    errors(sides),
  ]
  return figures.map((figure) => {
    if (figure.metric === 'rate' && isOtherLoad) return unjudged(figure, 'other-load')
    if (sides[0].blocks.length < FEWEST_BLOCKS) return unjudged(figure, 'few-seconds')
    const isThin =
      figure.isThin ||
      figure.blocks.length < FEWEST_BLOCKS ||
      sides.some(({ totals }) => ended(totals) < FEWEST_REQUESTS)
    return isThin ? unjudged(figure, 'few-requests') : judged(figure, CHANCES[figure.metric] / parts)
  })
}

interface Figure extends Evidence, Pick<Difference, 'metric' | 'before' | 'after'> {
  /** How far an interval may reach and still mean `same`. */
  readonly vague: number
  readonly isThin: boolean
  /** Of the median: the same of the quickest answers, and the least difference that matters. */
  readonly witness?: Evidence & { readonly least: number }
}

function unjudged({ metric, before, after, change }: Figure, doubt: Doubt): Difference {
  return { metric, before, after, change: shown(metric, change), low: null, high: null, verdict: 'same', doubt }
}

/** Where the quickest answers have moved along with the median, all have: by at least as much as these prove. */
function witnessedInterval({ witness, ...own }: Figure, chance: number): [low: number, high: number] {
  if (witness === undefined) return intervalOf(own, chance)
  const [low, high] = intervalOf(own, chance / 2)
  const [from, to] = intervalOf(witness, chance / 2)
  return [
    from > 0 ? Math.max(low, Math.min(from, own.change - witness.least)) : low,
    to < 0 ? Math.min(high, Math.max(to, own.change + witness.least)) : high,
  ]
}

function judged(figure: Figure, chance: number): Difference {
  const { metric, before, after, change, vague } = figure
  const [low, high] = witnessedInterval(figure, chance)
  const found = {
    metric,
    before,
    after,
    change: shown(metric, change),
    low: shown(metric, low),
    high: shown(metric, high),
  }
  const isWorse = metric === 'rate' ? change < 0 : change > 0
  if (found.low > 0 || found.high < 0) return { ...found, verdict: isWorse ? 'slower' : 'faster' }
  return { ...found, verdict: 'same', ...(Math.max(-low, high) > vague && { doubt: 'noise' }) }
}

/** No two latencies are further apart than by this power of e. */
const MOST_LOG = 23

function shown(metric: ComparedMetric, value: number): number {
  const part = metric === 'errors' ? Math.max(-1, Math.min(1, value)) : Math.expm1(Math.min(MOST_LOG, value))
  return Number(part.toFixed(6)) + 0
}

function latency(metric: keyof typeof PERCENTS, sides: Sides, all: readonly Times[]): Figure {
  const [before, after] = both(sides, ({ totals }) => totals.latency[metric])
  const change = log(after) - log(before)
  const inScale = (ms: number) => Math.log1p(ms / Math.max(TINY, Math.min(before, after)))
  const least = Math.max(Math.log1p(LEAST[metric]), inScale(LEAST_MS[metric]))
  // Only a generator that was later in the slower run can be why that is slower.
  const lateMs = (at: typeof metric | 'p75') =>
    Math.max(0, Math.sign(change) * (sides[1].totals.lateness[at] - sides[0].totals.lateness[at]))
  const figure = {
    ...percentile(PERCENTS[metric], sides, all),
    ...{ metric, before, after, change },
    drift: Math.max(least, inScale(LATENESS_WEIGHT * lateMs(metric === 'p50' ? 'p75' : metric))),
    vague: VAGUE * least,
    isThin: all.some(({ count }) => count * (100 - PERCENTS[metric]) < 100),
  }
  if (metric !== 'p50' || all.some(({ count }) => count * QUICKEST < 100)) return figure
  const quickest = percentile(QUICKEST, sides, all)
  const drift = Math.max(least, Math.abs(change - quickest.change), inScale(lateMs('p50')))
  return { ...figure, witness: { ...quickest, drift, least } }
}

function percentile(percent: number, sides: Sides, all: readonly Times[]): Omit<Evidence, 'drift'> {
  const value = (times: Times) => log(percentilesOf(times, [percent])[0]! / 1000)
  return {
    change: value(all[1]!) - value(all[0]!),
    blocks: paired(sides, ({ latency }) => (latency.count === 0 ? null : value(latency))),
    sampling: Math.hypot(...all.map((times) => percentileError(times, percent))),
    large: LARGE.ratio,
  }
}

/** From the values two standard errors of its rank below and above it (McKean and Schrader, 1984). */
function percentileError(times: Times, percent: number): number {
  const ranks = 2 * Math.sqrt((percent * (100 - percent)) / Math.max(1, times.count))
  const [below, above] = percentilesOf(times, [percent - ranks, Math.min(100, percent + ranks)])
  return (log(above! / 1000) - log(below! / 1000)) / 4
}

/** Requests that are planned evenly are no sample: but for one more or less, only the blocks tell how much a rate varies. */
function rate(sides: Sides): Figure {
  const [before, after] = both(sides, ({ totals }) => totals.rate)
  return {
    ...{ metric: 'rate', before, after },
    change: log(after) - log(before),
    blocks: paired(sides, ({ sent, seconds }) => Math.log((sent + 0.5) / seconds)),
    sampling: Math.hypot(...both(sides, ({ totals }) => 1 / Math.max(FEWEST_REQUESTS, totals.sent))),
    drift: Math.log1p(LEAST.rate),
    large: LARGE.ratio,
    vague: VAGUE * Math.log1p(LEAST.rate),
    isThin: false,
  }
}

/** With a failure and a success added to each run, so that none at all has an error too (Agresti and Caffo, 2000). */
function errors(sides: Sides): Figure {
  const [before, after] = both(sides, ({ totals }) => totals.failed / ended(totals))
  const error = ({ totals }: Side) =>
    Math.sqrt(((totals.failed + 1) * (totals.succeeded + 1)) / (ended(totals) + 2) ** 3)
  return {
    ...{ metric: 'errors', before, after },
    change: after - before,
    blocks: paired(sides, (block) => (ended(block) === 0 ? null : block.failed / ended(block))),
    sampling: Math.hypot(...both(sides, error)),
    drift: LEAST.errors,
    large: LARGE.errors,
    vague: Math.abs(after - before) < LEAST.errors ? Number.POSITIVE_INFINITY : 0,
    isThin: false,
  }
}

/** Reports tell no less from 0. */
const TINY = 0.001

function log(value: number): number {
  return Math.log(Math.max(TINY, value))
}

function both([before, after]: Sides, value: (side: Side) => number): [number, number] {
  return [value(before), value(after)]
}

/** Differences of the blocks that have a value in both runs. */
function paired([before, after]: Sides, value: (block: Block) => number | null): number[] {
  return before.blocks.flatMap((block, index) => {
    const [first, second] = [value(block), value(after.blocks[index]!)]
    return first === null || second === null ? [] : second - first
  })
}
