/** Key figures from run to run. Runs stand at equal distances: ten of one afternoon stay apart. */

import { useSignal } from '@preact/signals'
import type { RunDocument } from '../../api/ports/node-port.ts'
import { failedPart, type KeyFigures } from '../../metrics/history/key-figures.ts'
import { writtenTags } from '../../metrics/history/run-tags.ts'
import { Chart } from '../charts/chart.tsx'
import type { Colour } from '../charts/colours.ts'
import type { Series } from '../charts/drawing.ts'
import {
  formatDate,
  formatMs,
  formatPercent,
  formatRate,
  plural,
  type TimeStyle,
  timeStyleFor,
} from '../parts/format.ts'
import { go, href } from '../parts/router.ts'
import type { Runs } from './asking.ts'

type Figure = (figures: KeyFigures) => number

/** Above so many runs a line has no dots. */
const MOST_DOTS = 40

/** A run in which no request was timed leaves a gap: it was not the fastest. */
const latency =
  (name: 'p50' | 'p95' | 'p99'): Figure =>
  (figures) =>
    figures.p99 === 0 ? Number.NaN : figures[name]

export function Trends({ runs, next, baseline }: Runs & { readonly baseline: RunDocument | undefined }) {
  const cursor = useSignal<number | undefined>(undefined)
  const points = runs.filter(({ figures }) => figures !== undefined && figures.sent + figures.failed > 0).reverse()
  if (points.length < 2) return null

  const times = points.map(({ createdAt }) => new Date(createdAt))
  const timeStyle = timeStyleFor(points)
  const isOneDay = times[0]!.toDateString() === times.at(-1)!.toDateString()
  const axis = new Intl.DateTimeFormat('en-GB', isOneDay ? { timeStyle } : { day: 'numeric', month: 'short' })
  const common = {
    cursor,
    x: points.map((_, index) => index),
    xKind: 'count' as const,
    formatX: (index: number) => (times[index] === undefined ? '' : axis.format(times[index])),
    namePoint: (index: number) => nameOf(points[index]!, timeStyle),
    onPick: (index: number) => go(href(['runs', points[index]!.runId])),
    rules: points.flatMap((run, x) => (run.baseline ? { x } : [])),
  }
  const line = (label: string, colour: Colour, figure: Figure): Series => {
    const values = points.map(({ figures }) => figure(figures!)).map((value) => (Number.isNaN(value) ? null : value))
    return { label, colour, values, shape: points.length > MOST_DOTS ? 'line' : 'dots' }
  }
  const latencies: Series[] = [
    line('p50', 'ink', latency('p50')),
    line('p95', 'orange', latency('p95')),
    { ...line('p99', 'pink', latency('p99')), dash: 'dotted' },
  ]
  // Also where the baseline is older than all that is drawn.
  const p95 = baseline?.figures?.p95
  if (p95 !== undefined) latencies.push({ ...line('Baseline p95', 'grey', () => p95), shape: 'line', dash: 'dashed' })
  const rates = [line('Sent', 'blue', ({ rate }) => rate)]
  if (points.some(({ figures }) => figures!.limit !== undefined))
    rates.push(line('Limit', 'green', ({ limit }) => limit?.rate ?? Number.NaN))
  const note = `of ${next === undefined ? '' : 'the last '}${plural(points.length, 'run')}`
  return (
    <section class="history-trends" aria-label="Trends">
      <div class="card">
        <Chart
          {...common}
          title="Latency"
          note={note}
          height={220}
          format={formatMs}
          series={latencies}
          rules={common.rules.map(({ x }) => ({ x, label: 'Baseline' }))}
        />
      </div>
      <div class="card">
        <Chart {...common} title="Rate" height={130} format={formatRate} series={rates} />
      </div>
      <div class="card">
        <Chart
          {...common}
          title="Errors"
          height={130}
          top={0.01}
          format={formatPercent}
          series={[line('Failed', 'red', failedPart)]}
        />
      </div>
    </section>
  )
}

/** With its first tag, which mostly says what was tested. */
function nameOf({ createdAt, baseline, tags }: RunDocument, timeStyle: TimeStyle): string {
  return [formatDate(createdAt, timeStyle), writtenTags(tags)[0]?.slice(0, 24), baseline && 'baseline']
    .filter(Boolean)
    .join(' · ')
}
