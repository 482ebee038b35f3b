/** Charts in SVG that need no style sheet. Curves stretch with the window; texts are placed in percent, and keep their size. */

import type { ThresholdLine } from '../../metrics/documents/overview-document.ts'
import type { Curve, SeriesDocument } from '../../metrics/documents/span-document.ts'
import { formatMs } from '../../suite/notation/format.ts'
import { formatDuration } from '../../suite/notation/units.ts'
import type { ConditionLine } from '../overview/bound-lines.ts'
import { ratesOf } from '../overview/rates.ts'
import { rateScale, roundTime, roundTop, type Scale, usersScale } from '../terminal/plot-scale.ts'
import { html, INK, type Markup } from './markup.ts'

interface Line {
  readonly name: string
  readonly colour: string
  /** Lines differ by more than colour. */
  readonly dashes: string
  readonly values: Curve
}

/** Of the plot, and of the room above and below it, in pixels. */
const HEIGHT = 150
const ABOVE = 10
const BELOW = 24
/** Steps that curves are drawn in, from left to right. */
const WIDTH = 2000

/** A threshold further above the curves would flatten them. */
const FARTHEST_BOUND = 4

/** @param endMs of the load; missing while it goes on */
export function staticCharts(
  series: SeriesDocument,
  thresholds: readonly (ThresholdLine | ConditionLine)[],
  endMs?: number,
): Markup[] {
  const { edges, users } = series
  if (edges.length < 2) return []
  const { ofSends: rate, ofAnswers, ofUsers } = ratesOf(series, endMs)
  const rates = [
    line('sent', INK.accent, 'none', rate(series.sent)),
    line('planned', INK.muted, '6 4', rate(series.planned)),
    line('warm-up', INK.teal, '2 3', rate(series.warmup)),
    line('failed', INK.red, '10 3 2 3', ofAnswers(series.failed)),
    line('dropped', INK.purple, '2 3', rate(series.dropped)),
    line('late', INK.amber, '4 2', rate(series.late)),
  ]
  const latencies = [
    line('p50', INK.teal, '6 3', series.p50),
    line('p95', INK.accent, 'none', series.p95),
    line('p99', INK.purple, '2 2', series.p99),
  ]
  const bounds = thresholds
    .filter(
      ({ chart, scenario, value }) =>
        chart === 'latency' && scenario === undefined && value <= FARTHEST_BOUND * peakOf(latencies),
    )
    .map((bound) =>
      line(
        'text' in bound ? bound.text : `threshold ${formatMs(bound.value)}`,
        INK.red,
        '10 5',
        series.sent.map(() => bound.value),
      ),
    )
  const busy = [
    line('in flight', INK.accent, 'none', series.inFlight),
    line('users', INK.teal, '6 3', ofUsers(users ?? [])),
  ]
  return [
    ...chart('Requests', edges, rates, rateScale),
    ...chart('Latency', edges, [...latencies, ...bounds], (peak) => ({ top: roundTop(peak), label: formatMs })),
    ...chart(users === undefined ? 'In flight' : 'Users and in flight', edges, busy, usersScale),
  ]
}

function line(name: string, colour: string, dashes: string, values: Curve): Line {
  return { name, colour, dashes, values }
}

function peakOf(lines: readonly Line[]): number {
  return Math.max(0, ...lines.flatMap(({ values }) => values.map((value) => value ?? 0)))
}

/** None where all is 0. */
function chart(
  title: string,
  edges: readonly number[],
  all: readonly Line[],
  scaleOf: (peak: number) => Scale,
): Markup[] {
  const lines = all.filter((one) => peakOf([one]) > 0)
  if (lines.length === 0) return []
  const { top, label } = scaleOf(peakOf(lines))
  const levels = [0, 0.5, 1].map((part) => ({ y: ABOVE + HEIGHT * (1 - part), text: label(top * part) }))
  const peaks = lines.map((one) => `${one.name} up to ${label(peakOf([one]))}`).join(', ')
  const frame = html`height="${ABOVE + HEIGHT + BELOW}" font-size="12" fill="${INK.muted}" overflow="visible"`
  const curves = lines
    .toReversed()
    .map(
      (one) => html`<path d="${pathOf(one.values, edges, top)}" ${strokeOf(one)} vector-effect="non-scaling-stroke"/>`,
    )
  return [
    html`<h2><font size="3">${title}</font></h2>
    <table role="presentation" width="100%" cellspacing="0" cellpadding="0"><tr>
    <td width="60"><svg width="60" ${frame} aria-hidden="true">
    ${levels.map(({ y, text }) => html`<text x="52" y="${y + 4}" text-anchor="end">${text}</text>`)}</svg></td>
    <td><svg width="100%" ${frame} role="img" aria-label="${title} over time: ${peaks}">
    ${levels.map(({ y }) => html`<line x2="100%" y1="${y}" y2="${y}" stroke="${INK.border}"/>`)}${timeMarks(edges)}
    <svg y="${ABOVE}" height="${HEIGHT}" viewBox="0 0 ${WIDTH} ${HEIGHT}" preserveAspectRatio="none" overflow="visible">${curves}</svg>
    </svg></td></tr><tr><td></td><td>${lines.map(legendOf)}</td></tr></table>`,
  ]
}

function strokeOf({ colour, dashes }: Line): Markup {
  return html`fill="none" stroke="${colour}" stroke-width="1.5" stroke-linejoin="round" stroke-dasharray="${dashes}"`
}

function legendOf(one: Line): Markup {
  return html`<nobr><svg width="24" height="8" aria-hidden="true"><path d="M0 4H22" ${strokeOf(one)}/></svg> ${one.name}</nobr>&emsp; `
}

function partAt(time: number, edges: readonly number[]): number {
  return (time - edges[0]!) / (edges.at(-1)! - edges[0]!)
}

function timeMarks(edges: readonly number[]): Markup[] {
  const every = roundTime(Math.max(1000, (edges.at(-1)! - edges[0]!) / 6))
  const marks: Markup[] = []
  for (let time = Math.ceil(edges[0]! / every) * every; time <= edges.at(-1)!; time += every) {
    const percent = 100 * partAt(time, edges)
    const anchor = percent > 98 ? 'end' : 'middle'
    marks.push(
      html`<text x="${percent.toFixed(1)}%" y="${ABOVE + HEIGHT + 17}" text-anchor="${anchor}">${formatDuration(time)}</text>`,
    )
  }
  return marks
}

/** Through the middles of the points; beside a gap out to their edges, so that one alone is seen. */
function pathOf(values: Curve, edges: readonly number[], top: number): string {
  const x = (time: number) => Math.round(WIDTH * partAt(time, edges))
  const pieces = values.map((value, i) => {
    if (value === null) return ''
    const [from, to, y] = [edges[i]!, edges[i + 1]!, Number((HEIGHT * (1 - value / top)).toFixed(1))]
    return `${values[i - 1] == null ? `M${x(from)} ${y}` : ''}L${x((from + to) / 2)} ${y}${values[i + 1] == null ? `H${x(to)}` : ''}`
  })
  return pieces.join('')
}
