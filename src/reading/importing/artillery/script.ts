/** Reading a script of Artillery, in which any value may be of any kind. */

import { isMap } from '../../../suite/notation/raw.ts'
import type { Remarks } from '../common/remarks.ts'
import { textOf } from '../common/text-of.ts'

export type Fields = Readonly<Record<string, unknown>>

/** Artillery takes one thing for a list of one. */
export const listOf = (value: unknown): readonly unknown[] =>
  value === undefined || value === null ? [] : [value].flat()

/** A number that is not negative, also in quotes. */
export function numberOf(value: unknown): number | undefined {
  const number = typeof value === 'string' && value.trim() !== '' ? Number(value) : value
  return typeof number === 'number' && Number.isFinite(number) && number >= 0 ? number : undefined
}

const UNITS: readonly (readonly [RegExp, number])[] = [
  [/^(ms|msecs?|milliseconds?)$/, 1],
  [/^(s|secs?|seconds?)$/, 1000],
  [/^(m|mins?|minutes?)$/, 60_000],
  [/^(h|hrs?|hours?)$/, 3_600_000],
  [/^(d|days?)$/, 86_400_000],
]

/** In ms: seconds as a number, or `2m`, `90 seconds`. */
export function timeOf(value: unknown): number | undefined {
  const seconds = numberOf(value)
  if (seconds !== undefined) return Math.round(seconds * 1000)
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?|\.\d+) *([a-z]+)$/.exec(textOf(value).trim().toLowerCase()) ?? []
  const factor = UNITS.find(([pattern]) => pattern.test(unit))?.[1]
  return factor === undefined ? undefined : Math.round(Number(amount) * factor)
}

export function writtenTime(ms: number): string {
  if (ms > 0 && ms % 60_000 === 0) return `${ms / 60_000}m`
  return ms % 1000 === 0 ? `${ms / 1000}s` : `${ms}ms`
}

/** An environment over the config, as Artillery lays it: maps by key, and lists by position too. */
export function merged(under: unknown, over: unknown): unknown {
  if (Array.isArray(under) && Array.isArray(over)) {
    return Array.from({ length: Math.max(under.length, over.length) }, (_, at) => merged(under[at], over[at]))
  }
  if (!isMap(under) || !isMap(over)) return over === undefined ? under : over
  return Object.fromEntries(Object.keys({ ...under, ...over }).map((key) => [key, merged(under[key], over[key])]))
}

/** Counts a part once, whatever number of doubts there are about it. */
export function count(remarks: Remarks, at: object, doubts: readonly string[], key?: string): void {
  if (doubts.length === 0) remarks.carried()
  else remarks.look(at, [...new Set(doubts)].join('; '), key)
}

/** Tells of the keys that nobody has read. */
export function tellOthers(remarks: Remarks, fields: Fields, known: readonly string[], place: string): void {
  for (const key of Object.keys(fields)) {
    if (known.includes(key)) continue
    const isHook = /^((before|after)(Request|Response|Scenario)|onError)$/.test(key)
    const text = isHook ? `calls the processor: ${CODE_ADVICE}` : 'has nothing like it in a suite'
    remarks.leftOut(place === '' ? key : `${place}.${key}`, text)
  }
}

export const CODE_ADVICE =
  'say what it does with variables, data, extract and expect, or write the scenario as a script'
