/** How a value was held, in sentences. */

import type { HoldReport } from '../../../metrics/documents/steering-document.ts'
import { parseThresholdExpression } from '../../../metrics/thresholds/threshold.ts'
import { valueIn } from '../../../metrics/thresholds/threshold-plan.ts'
import { amountText } from '../../../metrics/thresholds/threshold-words.ts'
import { formatRate, formatRunTime } from '../../../suite/notation/format.ts'
import { figureName, rangeText } from './limit-words.ts'

/** `p(95) at 200ms: from 34.0s on p(95) was 196ms, with 1,400/s on average (1,100 … 1,620)`. */
export function holdSentence(hold: HoldReport): string {
  const { rate, reachedAt } = hold
  const conditions = hold.conditions.filter(({ implied, observed }) => !implied || (observed ?? 0) > 0)
  const asked = askedOf(hold)
  if (rate === null) return `${asked}: nothing is measured`
  const figures = conditions
    .map(
      (one) => `${figureName(one)} ${one.observed === null ? 'had no data' : `was ${amountText(one, one.observed)}`}`,
    )
    .join(', ')
  const bound = rulingBound(hold)
  const why = bound === undefined ? '' : `; failures ruled the rate: ${bound} is their bound where none is written`
  if (reachedAt === null) return `${asked} was not reached: ${figures}, with up to ${formatRate(rate.max)}${why}`
  const outcome = isHeld(hold) ? '' : ` was not ${bound === undefined ? 'held' : 'reached'}`
  const rates = `${formatRate(rate.mean)} on average ${rangeText(rate.min, rate.max)}`
  return `${asked}${outcome}: from ${formatRunTime(reachedAt)} on ${figures}, with ${rates}${why}`
}

/** For a headline. */
export function holdBrief(hold: HoldReport): string {
  const isReached = hold.reachedAt !== null && rulingBound(hold) === undefined
  return `${askedOf(hold)} was ${isHeld(hold) ? 'held' : isReached ? 'not held' : 'not reached'}`
}

function askedOf({ conditions }: HoldReport): string {
  return conditions.flatMap(({ implied, text }) => (implied ? [] : text)).join(', ')
}

/** Figures may be so far from their values, over all the time. */
const NEAR = 0.15

/** A figure as a multiple of its value, the worse the more; null without data. */
function ratioOf({ expression, observed, unit }: HoldReport['conditions'][number]): number | null {
  const parsed = parseThresholdExpression(expression)
  if ('error' in parsed || observed === null) return null
  const value = valueIn(parsed, unit ?? null)
  return parsed.operator === '>' ? (1 - observed) / (1 - value) : observed / value
}

/** Of the written figure that was nearest to its value, or farthest beyond. */
function nearestRatio({ conditions }: HoldReport): number {
  return Math.max(...conditions.map((one) => (one.implied ? 0 : (ratioOf(one) ?? 0))))
}

/** Whether it was reached, and since then a written figure was near its value and no figure far beyond. */
export function isHeld(hold: HoldReport): boolean {
  const isBeyond = hold.conditions.map(ratioOf).some((ratio) => ratio === null || ratio > 1 + NEAR)
  return hold.reachedAt !== null && !isBeyond && nearestRatio(hold) >= 1 - NEAR
}

/** The bound of failures that nobody has written, as `5%`, where it has kept the written figures below their values. */
function rulingBound(hold: HoldReport): string | undefined {
  const implied = hold.conditions.find((one) => one.implied)
  const nearest = nearestRatio(hold)
  const isRuling = implied !== undefined && nearest < 1 - NEAR && (ratioOf(implied) ?? 0) > Math.max(1 / 2, nearest)
  return isRuling ? implied.text.split('<')[1] : undefined
}

/** How near it stayed, and what kept the rate from following. */
export function holdNotes(hold: HoldReport): string[] {
  const { seconds, bounded, course, reachedAt } = hold
  const all = seconds.below + seconds.at + seconds.above
  const part = (count: number) => `${Math.round((100 * count) / all)}%`
  const bound = rulingBound(hold)
  const within = bound === undefined ? 'within a tenth of the value' : `failed was within a tenth of ${bound}`
  const near = `${within} for ${part(seconds.at)} of the time, below for ${part(seconds.below)}, above for ${part(seconds.above)}`
  const during = (count: number, what: string) => (count === 0 ? [] : [`for ${formatRunTime(count * 1000)} ${what}`])
  // Nothing else takes the rate down while every figure is below its value.
  const hasFallen = course.some(({ rate }, at) => rate < (course[at - 1]?.rate ?? 0))
  const isQueued = hasFallen && reachedAt === null && seconds.above + bounded.generator === 0
  return [
    ...(reachedAt === null || all === 0 ? [] : [`${near}; the rate was changed ${course.length - 1} times`]),
    ...(isQueued
      ? [`requests queued up at higher rates, which kept the rate down: ${formatRate(course.at(-1)!.rate)} in the end`]
      : []),
    ...during(bounded.most, 'the rate was the most that is allowed'),
    ...during(bounded.least, 'the rate was the least that is allowed, and that was too much'),
    ...during(bounded.generator, 'the nodes were the limit, not the target: add nodes'),
  ]
}
