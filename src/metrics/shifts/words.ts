/** Shifts in words: the same at the terminal, on the page and in Markdown. */

import type { RunMs } from '../../base/clock.ts'
import type { Suite } from '../../suite/contents/spec.ts'
import { formatCount, formatMs, formatRate } from '../../suite/notation/format.ts'
import {
  MOST_OMITTED,
  type NamedStep,
  type Shift,
  type ShiftedStep,
  type ShiftKind,
  type StandsOut,
} from '../documents/stands-out-document.ts'

/** Steps that a sentence names. */
const NAMED = 3

type Said = Pick<Shift, 'kind' | 'steps' | 'stepCount' | 'steady' | 'steadyCount'>

/** `from 2:10 on`, `from 2:10 to 2:40`, `between 2:10 and 3:00`. */
export function whenWords(
  { at, reachedAt, until }: Shift,
  { resolutionMs }: Pick<StandsOut, 'resolutionMs'>,
  time: (at: RunMs) => string,
): string {
  const about = resolutionMs > 1000 ? 'about ' : ''
  if (reachedAt === undefined) return `from ${about}${time(at)} ${until === undefined ? 'on' : `to ${time(until)}`}`
  return `between ${about}${time(at)} and ${time(reachedAt)}${until === undefined ? '' : `, over by ${time(until)}`}`
}

export function isWorse({ kind }: Shift): boolean {
  return kind === 'slower' || kind === 'more-failures'
}

export function isOfLatency(kind: ShiftKind): boolean {
  return kind === 'slower' || kind === 'faster'
}

/** A sentence, or none. */
export function omittedWords({ omitted }: StandsOut): string[] {
  if (omitted === 0) return []
  return [
    `And ${omitted < MOST_OMITTED ? omitted : 'many'} smaller ${omitted === 1 ? 'one' : 'ones'}: the report of a part of the run tells more.`,
  ]
}

/** `"pay" is 3.0 × slower (20.0ms → 60.0ms); "cart" is not` */
export function shiftWords(shift: Said, isSudden: boolean, suite: Suite): string {
  const { kind, steps, stepCount, steady, steadyCount } = shift
  const [most] = steps as [ShiftedStep]
  const verb = (count: number) => (isOfLatency(kind) && isSudden ? ['is', 'are'] : ['does', 'do'])[count === 1 ? 0 : 1]
  const others = steadyCount === 0 ? '' : `; ${namesOf(steady, steadyCount, suite)} ${verb(steadyCount)} not`
  const which = stepCount === 1 ? '' : `${nameOf(most, suite)}: `
  const error = most.error === undefined ? '' : `, mostly ${most.error}`
  const format = isOfLatency(kind) ? formatMs : partWords
  const figures = `${which}${format(most.before)} → ${format(most.after)}${error}`
  const factor = `${stepCount === 1 ? '' : 'up to '}${factorWords(most)} × `
  return `${namesOf(steps, stepCount, suite)} ${predicate(kind, stepCount, isSudden, factor)} (${figures})${others}`
}

/** As a circumstance of another: `"pay" fails more often`. */
export function briefWords({ kind, steps, stepCount }: Said, suite: Suite): string {
  return `${namesOf(steps, stepCount, suite)} ${predicate(kind, stepCount, false, '')}`
}

function predicate(kind: ShiftKind, count: number, isSudden: boolean, factor: string): string {
  const ending = count === 1 ? 's' : ''
  if (kind === 'more-failures') return `fail${ending} more often`
  if (kind === 'fewer-failures') return `fail${ending} less often`
  return `${isSudden ? (count === 1 ? 'is' : 'are') : `get${ending}`} ${factor}${kind}`
}

export function loadWords({ scenarios }: Suite, scenario: number, before: number, after: number): string {
  const { name, load } = scenarios[scenario]!
  const [from, to] =
    load.model === 'open' ? [formatRate(before), formatRate(after)] : [formatCount(before), usersWords(after)]
  return `the load${scenarios.length === 1 ? '' : ` of "${name}"`} went from ${from} to ${to}`
}

function usersWords(users: number): string {
  return `${formatCount(users)} ${Math.round(users) === 1 ? 'user' : 'users'}`
}

function factorWords({ before, after }: ShiftedStep): string {
  const factor = Math.max(before, after) / Math.min(before, after)
  return factor < 9.95 ? factor.toFixed(1) : formatCount(factor)
}

/** Never none or all of what is not. */
function partWords(part: number): string {
  if (part === 0 || part === 1) return `${100 * part}%`
  if (part < 0.0005 || part >= 0.995) return part < 0.5 ? '<0.1%' : '>99%'
  return `${(100 * part).toFixed(part < 0.0995 ? 1 : 0)}%`
}

function namesOf(steps: readonly NamedStep[], count: number, suite: Suite): string {
  const names = steps.slice(0, count > NAMED ? NAMED - 1 : NAMED).map((step) => nameOf(step, suite))
  const all = count > names.length ? [...names, `${formatCount(count - names.length)} more`] : names
  return all.length === 1 ? all[0]! : `${all.slice(0, -1).join(', ')} and ${all.at(-1)}`
}

function nameOf({ scenario, step }: NamedStep, { scenarios }: Suite): string {
  return scenarios.length === 1 || scenario === step ? `"${step}"` : `"${scenario} › ${step}"`
}
