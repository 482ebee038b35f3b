/** The counts of a run's points as what its charts draw. */

import type { SeriesDocument } from '../../../metrics/documents/span-document.ts'
import { ratesOf } from '../../../outputs/overview/rates.ts'
import type { Colour } from '../../charts/colours.ts'
import type { Series } from '../../charts/drawing.ts'

type Counts = readonly number[]

/** More kinds than these cannot be told apart by colour: the rarest are drawn as one. */
const MOST_KINDS = 6
/** By the first digit of a status; the first that is free is taken. */
const STATUS_COLOURS: Readonly<Record<string, readonly Colour[]>> = {
  2: ['green', 'teal'],
  3: ['blue', 'violet'],
  4: ['amber', 'orange'],
  5: ['red', 'pink'],
}
const SPARE_COLOURS: readonly Colour[] = ['violet', 'pink', 'grey', 'orange', 'blue', 'teal']

const sum = (counts: Counts) => counts.reduce((total, count) => total + count, 0)

/** @param endMs of the load, here and below; missing while it goes on */
export function rateCurves(series: SeriesDocument, endMs?: number): Series[] {
  const warmup: Series = { label: 'Warm-up', values: series.warmup, colour: 'grey', shape: 'bars' }
  const counted: Series[] = [
    { label: 'Sent', values: series.sent, colour: 'blue' },
    { label: 'Planned', values: series.planned, colour: 'ink', dash: 'dashed' },
    { label: 'Dropped', values: series.dropped, colour: 'red', shape: 'bars' },
    { label: `Over ${series.lateMs}ms late`, values: series.late, colour: 'amber', shape: 'bars' },
    ...(sum(series.warmup) > 0 ? [warmup] : []),
  ]
  return counted.map((each) => ({ ...each, values: ratesOf(series, endMs).ofSends(each.values as Counts) }))
}

export function latencyCurves({ p50, p95, p99 }: SeriesDocument): Series[] {
  return [
    { label: 'p50', values: p50, colour: 'ink' },
    { label: 'p95', values: p95, colour: 'orange' },
    { label: 'p99', values: p99, colour: 'pink', dash: 'dotted' },
  ]
}

/** Of tasks whose answers have no status: successes and failures. */
export function statusCurves(series: SeriesDocument, endMs?: number): Series[] {
  const bars = (label: string, counts: Counts, colour: Colour): Series => ({
    label,
    values: ratesOf(series, endMs).ofAnswers(counts),
    colour,
    shape: 'bars',
  })
  const statuses = commonest(series.statuses)
  if (statuses.length === 0) return [bars('Succeeded', series.succeeded, 'green'), bars('Failed', series.failed, 'red')]
  const colourOf = colouring()
  const curves = statuses.map(([status, counts]) => bars(status, counts, colourOf(status)))
  // Without them, a target that resets half of its connections would be all green.
  const others = series.failed.map((failed, at) =>
    Math.max(0, failed + series.succeeded[at]! - sum(statuses.map(([, counts]) => counts[at]!))),
  )
  return sum(others) > 0 ? [...curves, bars('No status', others, 'ink')] : curves
}

/** As parts of the requests that ended, which is what thresholds of failures are about. */
export function errorCurves({ errors, succeeded, failed }: SeriesDocument): Series[] {
  const kinds = commonest(errors)
  const colourOf = colouring()
  if (kinds.length === 0) return [{ label: 'Failed', values: failed.map(() => 0), colour: 'red', shape: 'bars' }]
  return kinds.map(([label, counts]) => ({
    label,
    values: counts.map((count, index) => count / Math.max(1, succeeded[index]! + failed[index]!)),
    colour: colourOf(label),
    shape: 'bars',
  }))
}

export function concurrencyCurves(series: SeriesDocument, endMs?: number): Series[] {
  const users = series.users && ratesOf(series, endMs).ofUsers(series.users)
  const flying: Series = { label: 'In flight', values: series.inFlight, colour: 'teal', shape: 'area' }
  return users ? [flying, { label: 'Users', values: users, colour: 'violet', dash: 'dashed' }] : [flying]
}

/** Returns what gives each kind a colour of its own. `503` and `http_5xx` get the same in their charts. */
function colouring(): (kind: string) => Colour {
  const taken = new Set<Colour>()
  return (kind) => {
    // 0 is the OK of remote calls.
    const [, digit = kind === '0' ? '2' : ''] = /^(?:http_)?(\d)[\dx]{2}$/.exec(kind) ?? []
    const colour = [...(STATUS_COLOURS[digit] ?? []), ...SPARE_COLOURS].find((each) => !taken.has(each))!
    taken.add(colour)
    return colour
  }
}

/** By name, so that they keep their places while a run goes on. */
function commonest(kinds: Readonly<Record<string, Counts>>): [string, Counts][] {
  const all = Object.entries(kinds)
    .filter(([, counts]) => sum(counts) > 0)
    .sort(([, a], [, b]) => sum(b) - sum(a))
  const rest = all.length > MOST_KINDS ? all.splice(MOST_KINDS - 1).map(([, counts]) => counts) : []
  all.sort(([a], [b]) => a.localeCompare(b))
  if (rest[0]) all.push([`${rest.length} others`, rest[0].map((_, index) => sum(rest.map((counts) => counts[index]!)))])
  return all
}
