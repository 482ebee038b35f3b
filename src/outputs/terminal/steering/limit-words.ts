/** What a search has found, in sentences. */

import {
  type GeneratorSign,
  hasLimit,
  KEEPING_UP,
  type LimitReport,
  type LimitTrial,
  neverJudged,
  SENDING,
  type SteeringCondition,
} from '../../../metrics/documents/steering-document.ts'
import { amountText } from '../../../metrics/thresholds/threshold-words.ts'
import { formatCount, formatRate } from '../../../suite/notation/format.ts'

export const SIGNS: Readonly<Record<GeneratorSign, readonly [what: string, hint: string]>> = {
  'event-loop': ['a load thread had no rest', 'add nodes, or --workers where there are CPUs to spare'],
  cpu: ['a node had too little CPU', 'move the target or whatever else runs there, or add nodes'],
  lateness: ['requests left late', 'add nodes, or look for what keeps their machines from running on time'],
  dropped: ['arrivals were dropped', 'raise maxInFlight, or add nodes'],
  exhausted: ['a node ran out of files or ports', 'raise its limits, or add nodes'],
}

/** `p(95)` of `p(95)<200ms`. */
export function figureName({ text }: SteeringCondition): string {
  return text.replace(/ *[<>=]+[^<>=]*$| at [^ ]+( ?%)?$/, '')
}

/** Of rates, behind one that has the unit: `(1,400 … 1,460)`. */
export function rangeText(low: number, high: number | null): string {
  const bare = (rate: number) => formatRate(rate).replace('/s', '')
  return `(${bare(low)} … ${high === null ? '?' : bare(high)})`
}

/** The answer: `holds 1,430/s (1,400 … 1,460); at 1,500/s p(95) went from 80ms to 420ms; nodes had room`. */
export function limitSentence(limit: LimitReport, final = true): string {
  const { holds, broke, outcome, by } = limit
  const after = broke === null ? [] : [brokeWords(limit), nodesWords(limit)]
  if (holds === null) {
    if (broke === null) return final ? 'the run ended before any rate was judged' : 'the first rate is being tried'
    return [outcome === 'nothing' ? 'no rate holds' : 'no rate has held yet', ...after].join('; ')
  }
  const rate = formatRate(holds.rate)
  if (outcome === 'most')
    return `holds ${rate}, the most that it may try${hasLimit(limit) ? ': the limit is higher' : ', by what was measured'}`
  if (outcome === 'unrecovered') return [`held ${rate}, and did not recover from more`, ...after].join('; ')
  if (outcome === 'unfinished') {
    return [
      `${final ? 'the search has not come to an end: ' : ''}${rate} has held for ${holds.seconds} s`,
      ...after,
    ].join('; ')
  }
  const range = by === 'generator' ? 'at least' : rangeText(holds.low, holds.high)
  return [`holds ${rate} ${range}`, ...after].join('; ')
}

function brokeWords({ broke, conditions }: LimitReport): string {
  const { rate, threshold, observed, before } = broke!
  const at = `at ${formatRate(rate)}`
  const condition = conditions.find(({ text }) => text === threshold)
  if (condition === undefined) return `${at} ${brokenWords(threshold)}`
  const course = before === null ? 'was' : `went from ${amountText(condition, before)} to`
  return `${at} ${figureName(condition)} ${course} ${amountText(condition, observed!)}`
}

export function brokenWords(threshold: string): string {
  if (threshold === KEEPING_UP) return 'answers fell behind'
  return threshold === SENDING ? 'the rate was not sent' : `${threshold} broke`
}

function brokenTrial({ trials, broke }: LimitReport): LimitTrial | undefined {
  return trials.findLast((trial) => trial.rate === broke?.rate && trial.broke === broke.threshold)
}

function nodesWords(limit: LimitReport): string {
  const { generator, room } = brokenTrial(limit)!
  if (generator !== undefined) return `the nodes were the limit, not the target: ${SIGNS[generator][0]}`
  return room ? 'nodes had room' : 'nodes kept up, with little room'
}

export function unjudged(limit: LimitReport): string[] {
  return neverJudged(limit).map(({ text }) => `there was no data for ${text}`)
}

/** Why a search that is over has no limit to tell; null where it has. */
export function limitTrouble(limit: LimitReport): string | null {
  const isFound = limit.outcome === 'found' || limit.outcome === 'most'
  return isFound ? (unjudged(limit)[0] ?? null) : limitSentence(limit)
}

/** How it was found, how sure that is, and what to do. */
export function limitNotes(limit: LimitReport, final = true): string[] {
  const { holds, outcome, trials, by } = limit
  const sign = brokenTrial(limit)?.generator
  const method = `doubling, then bisection: ${formatCount(trials.length)} ${trials.length === 1 ? 'trial' : 'trials'}`
  const isFound = holds !== null && (outcome === 'found' || outcome === 'most')
  return [
    ...(isFound ? [`${method}; ${formatRate(holds.rate)} held for ${holds.seconds} s`, sureWords(holds, by)] : []),
    ...(sign === undefined ? [] : [`to find the target's limit, ${SIGNS[sign][1]}`]),
    ...(final && outcome === 'unfinished'
      ? ['to come to its end a search needs more time or rows of data, or a wider precision']
      : []),
    ...(outcome === 'nothing' ? whyNothing(limit) : []),
    ...(final ? unjudged(limit) : []),
  ]
}

function whyNothing({ trials, broke, conditions }: LimitReport): string[] {
  const isChance = trials.some((trial) => trial.broke === null && trial.rate <= (broke?.rate ?? 0))
  const isTime = conditions.some(({ text, expression }) => text === broke?.threshold && !expression.startsWith('rate'))
  if (isChance) return ['it is not the load: it was much the same at every rate, and trials that held were lucky']
  return [isTime ? 'a target that is slow at first needs a warmup' : 'see what one request gets: vajra try']
}

function sureWords({ low, high }: NonNullable<LimitReport['holds']>, by: LimitReport['by']): string {
  const known = [
    low > 0 && `${formatRate(low)} holds`,
    high !== null && by === 'target' && `${formatRate(high)} breaks`,
  ]
  const told = known.filter((text) => text !== false).join(', and ')
  return told === ''
    ? 'no trial had requests enough to be beyond noise'
    : `beyond the noise of their seconds (95 %): ${told}`
}
