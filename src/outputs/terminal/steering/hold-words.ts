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
  const asked = conditions
    .filter(({ implied }) => !implied)
    .map(({ text }) => text)
    .join(', ')
  if (rate === null) return `${asked}: nothing is measured`
  const figures = conditions
    .map(
      (one) => `${figureName(one)} ${one.observed === null ? 'had no data' : `was ${amountText(one, one.observed)}`}`,
    )
    .join(', ')
  if (reachedAt === null) return `${asked} was not reached: ${figures}, with up to ${formatRate(rate.max)}`
  const range = rangeText(rate.min, rate.max)
  return `${asked}${isHeld(hold) ? '' : ' was not held'}: from ${formatRunTime(reachedAt)} on ${figures}, with ${formatRate(rate.mean)} on average ${range}`
}

/** Figures may be so far beyond their values, over all the time. */
const NEAR = 0.15

/** Whether it was reached, and since then no figure was far beyond its value. */
export function isHeld({ reachedAt, conditions }: HoldReport): boolean {
  const isNear = ({ expression, observed, unit }: HoldReport['conditions'][number]) => {
    const parsed = parseThresholdExpression(expression)
    if ('error' in parsed || observed === null) return false
    const value = valueIn(parsed, unit ?? null)
    return parsed.operator === '>' ? 1 - observed <= (1 + NEAR) * (1 - value) : observed <= (1 + NEAR) * value
  }
  return reachedAt !== null && conditions.every(isNear)
}

/** How near it stayed, and what kept the rate from following. */
export function holdNotes({ seconds, bounded, course, reachedAt }: HoldReport): string[] {
  const all = seconds.below + seconds.at + seconds.above
  const part = (count: number) => `${Math.round((100 * count) / all)}%`
  const near = `within a tenth of the value for ${part(seconds.at)} of the time, below for ${part(seconds.below)}, above for ${part(seconds.above)}`
  const during = (count: number, what: string) => (count === 0 ? [] : [`for ${formatRunTime(count * 1000)} ${what}`])
  return [
    ...(reachedAt === null || all === 0 ? [] : [`${near}; the rate was changed ${course.length - 1} times`]),
    ...during(bounded.most, 'the rate was the most that is allowed'),
    ...during(bounded.least, 'the rate was the least that is allowed, and that was too much'),
    ...during(bounded.generator, 'the nodes were the limit, not the target: add nodes'),
  ]
}
