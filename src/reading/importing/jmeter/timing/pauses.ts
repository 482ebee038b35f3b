/** Timers wait before a sampler, `think` after a step: each step gets the pause of what comes after it. */

import { LIMITS } from '../../../../base/limits.ts'
import { formatDuration } from '../../../../suite/notation/units.ts'
import type { Written } from '../../common/importer.ts'
import { type Element, said } from '../plan/elements.ts'
import type { Reading } from '../plan/reading.ts'

/** One timer: at least `ms`, and up to `range` more; or about `ms`, with a `deviation`. */
export interface Wait {
  readonly element: Element
  readonly ms: number
  readonly range: number
  readonly deviation: number
  readonly doubts: readonly string[]
}

/** A step, a group of them, or only a pause. */
export interface Entry {
  readonly waits: readonly Wait[]
  readonly written?: Written
  readonly inner?: readonly Entry[]
}

/** What is waited on one way to the next request, or to the end of the iteration. */
interface Way {
  readonly waits: readonly Wait[]
  readonly isEnd: boolean
}

export function waitOf(element: Element, { values }: Reading): Wait[] {
  if (/^(JSR223|BeanShell|BSF)Timer$/.test(element.kind)) {
    return [{ element, ms: 1000, range: 0, deviation: 0, doubts: ['code gave this pause: a second is taken'] }]
  }
  const isAction = element.kind === 'TestAction'
  if (!isAction && !/^(Constant|(Uniform|Gaussian|Poisson)Random)Timer$/.test(element.kind)) return []
  const [wait, doubts] = values.noting((told) => {
    const delay = said(element, isAction ? 'ActionProcessor.duration' : 'ConstantTimer.delay')
    const [, low, high] = /^\$\{__Random\((\d+), ?(\d+),?\)\}$/.exec(delay.trim()) ?? []
    const ms = Math.max(0, values.number(low ?? delay, delay.trim() === '' ? 0 : 1000, 'a pause in ms'))
    const spread = Math.abs(values.number(said(element, 'RandomTimer.range'), 0, 'the range of a pause'))
    if (element.kind === 'GaussianRandomTimer') return { ms, range: 0, deviation: spread }
    if (element.kind !== 'PoissonRandomTimer') {
      return { ms, range: spread + Math.max(0, Number(high ?? ms) - ms), deviation: 0 }
    }
    told.push("a normal distribution stands for Poisson's")
    return { ms: ms + spread, range: 0, deviation: Math.sqrt(spread) }
  })
  return [{ element, ...wait, doubts }]
}

const sum = (waits: readonly Wait[], of: (wait: Wait) => number) => waits.reduce((all, wait) => all + of(wait), 0)
const meanOf = (waits: readonly Wait[]): number => sum(waits, ({ ms, range }) => ms + range / 2)
const time = (ms: number): string => formatDuration(Math.min(Math.ceil(ms), LIMITS.durationMs))

function thinkOf(waits: readonly Wait[]): unknown {
  const deviation = Math.sqrt(sum(waits, (wait) => wait.deviation ** 2))
  if (deviation > 0) return { normal: { mean: time(meanOf(waits)), stddev: time(deviation) } }
  const [least, range] = [sum(waits, (wait) => wait.ms), sum(waits, (wait) => wait.range)]
  return range > 0 ? { uniform: [time(least), time(least + range)] } : least > 0 ? time(least) : undefined
}

/** The ways that lead into entries, behind which there are those of `after`. */
function waysInto(entries: readonly Entry[], after: readonly Way[]): readonly Way[] {
  return entries.reduceRight((next, { waits, written, inner }): readonly Way[] => {
    if (written === undefined) return next.map((way) => ({ ...way, waits: [...waits, ...way.waits] }))
    const own: readonly Way[] = inner === undefined ? [{ waits, isEnd: false }] : waysInto(inner, next)
    const all = written.when === undefined ? own : own.concat(next)
    const distinct = new Map(all.map((way) => [`${way.isEnd} ${meanOf(way.waits)}`, way]))
    return [...distinct.values()].sort((one, other) => meanOf(other.waits) - meanOf(one.waits)).slice(0, 8)
  }, after)
}

/** The longest, so that the load is never more than it was. */
function choose(ways: readonly Way[], at: object, { ledger }: Reading): readonly Wait[] {
  const longest = ways.reduce<readonly Wait[]>((best, { waits }) => (meanOf(waits) > meanOf(best) ? waits : best), [])
  const differ = ways.some(({ waits }) => meanOf(waits) !== meanOf(longest))
  const isMixed = longest.filter(({ range, deviation }) => range + deviation > 0).length > 1
  for (const { element, doubts } of ways.flatMap(({ waits }) => waits)) {
    ledger.took(element, at, doubts)
    if (differ) ledger.took(element, at, ['the pause depended on which step came next: this is the longest'])
    if (isMixed) ledger.took(element, at, ['several random pauses are one here, with the same mean'])
  }
  return longest
}

/**
 * Writes `think` into steps.
 *
 * @returns what is waited before the first step and after the last, which is between iterations
 */
export function placePauses(entries: readonly Entry[], at: object, reading: Reading): readonly Wait[] {
  const ends: Way[] = []
  const place = (list: readonly Entry[], after: readonly Way[]): void => {
    let next = after
    for (const entry of list.toReversed()) {
      const { written, inner } = entry
      const ways = written?.repeat === undefined ? next : [...next, ...waysInto([entry], [])]
      if (inner !== undefined) place(inner, ways)
      else if (written !== undefined) {
        ends.push(...ways.filter(({ isEnd }) => isEnd))
        const onward = ways.filter(({ isEnd }) => !isEnd)
        const think = thinkOf(choose(onward, written, reading))
        if (think !== undefined) written.think = think
      }
      next = waysInto([entry], next)
    }
  }
  const end = [{ waits: [], isEnd: true }]
  place(entries, end)
  const starts = waysInto(entries, end).filter(({ isEnd }) => !isEnd)
  return [...choose(ends, at, reading), ...choose(starts, at, reading)]
}

/** `thinkTime` of a load, which is one time for all: the longest of these. */
export function thinkTimeOf(pauses: readonly (readonly Wait[])[], load: Written, { ledger }: Reading): void {
  const longest = Math.max(0, ...pauses.map(meanOf))
  if (longest === 0) return
  if (!('rate' in load || 'startRate' in load)) load.thinkTime = time(longest)
  for (const waits of pauses) {
    for (const { element, range, deviation } of waits) {
      if (load.thinkTime === undefined) ledger.took(element, load, ['there is no pause before the first step'])
      else if (range + deviation > 0 || meanOf(waits) < longest) {
        ledger.took(element, load, ['between iterations the pause is always the same'])
      }
    }
  }
}
