/** The charts of a selection. They share their time, their cursor and their marks. */

import { useSignal } from '@preact/signals'
import type { ComponentChildren } from 'preact'
import type { OverviewDocument, ThresholdLine } from '../../../metrics/documents/overview-document.ts'
import type { Selection, SeriesDocument } from '../../../metrics/documents/span-document.ts'
import type { LatencySummary } from '../../../metrics/documents/totals.ts'
import { conditionLines } from '../../../outputs/overview/bound-lines.ts'
import { hasEnded } from '../../../outputs/overview/standing.ts'
import { formatMeasured } from '../../../suite/measures/format.ts'
import { Chart } from '../../charts/chart.tsx'
import { DistributionChart } from '../../charts/distribution-chart.tsx'
import type { Limit } from '../../charts/drawing.ts'
import { formatMs, formatPercent, formatRate } from '../../parts/format.ts'
import { isSameRequests } from '../tables/scope.ts'
import { askedText } from '../tables/threshold-words.ts'
import { concurrencyCurves, errorCurves, latencyCurves, rateCurves, statusCurves } from './curves.ts'
import { MarkStrip } from './mark-strip.tsx'
import { clustered, crossingOf, marksOf } from './marks.ts'
import { shiftMarks } from './shift-places.ts'

interface Props {
  readonly overview: OverviewDocument
  readonly series: SeriesDocument
  readonly selection: Selection
  readonly latency: LatencySummary | undefined
  readonly onSelect: (from: number, to: number) => void
  /** Stands between the first two charts and the others. */
  readonly children: ComponentChildren
}

const SHORTEST_LIVE_AXIS_MS = 30_000
const MOST_RULES = 24
const HEIGHT = { first: 240, strip: 24, others: 160 }

export function TimeCharts(props: Props) {
  const { overview, series, selection, latency, onSelect } = props
  const cursor = useSignal<number | undefined>(undefined)
  const [from, to] = rangeOf(props)
  const endMs = hasEnded(overview.report) ? overview.report.durationMs : undefined
  // What has stopped a run may be told a moment after its last point.
  const marks = marksOf(overview.report)
    .concat(shiftMarks(overview.report, selection))
    .concat(linesOf(props).flatMap((line) => crossingOf(overview.report.thresholds[line.index]!, line, series)))
    .filter(({ at }) => at >= from && at < (selection.to ?? Infinity))
    .map((mark) => ({ ...mark, at: Math.min(mark.at, to) }))
  const shared = {
    x: series.edges,
    xRange: [from, to] as const,
    rules: clustered(marks, (to - from) / MOST_RULES).map(({ at }) => ({ x: at })),
    empty: overview.final ? 'Nothing was measured.' : 'Waiting for the first second…',
    height: HEIGHT.others,
    cursor,
    onSelect,
  }
  return (
    <>
      <div class="run-charts">
        <Chart
          {...shared}
          title="Rate"
          height={HEIGHT.first - HEIGHT.strip}
          series={rateCurves(series, endMs)}
          format={formatRate}
          limits={limitsOf(props, 'rate')}
        >
          <MarkStrip marks={marks} range={shared.xRange} />
        </Chart>
        <Chart
          {...shared}
          title="Latency"
          empty="No latency was measured."
          note="stronger blue: more requests"
          height={HEIGHT.first}
          series={latencyCurves(series)}
          format={formatMs}
          limits={limitsOf(props, 'latency')}
          heat={{ bounds: series.distribution.bounds, columns: series.heat }}
          log
        />
      </div>
      {props.children}
      <div class="run-charts">
        <Chart {...shared} title="Statuses" series={statusCurves(series, endMs)} format={formatRate} legend />
        <Chart
          {...shared}
          title="Errors"
          note={series.failed.some(Boolean) ? 'of the requests that ended' : 'none'}
          series={errorCurves(series)}
          format={formatPercent}
          limits={limitsOf(props, 'failures')}
          legend
        />
        <Chart
          {...shared}
          title={series.users ? 'Users and in flight' : 'In flight'}
          series={concurrencyCurves(series, endMs)}
          format={(count) => formatMeasured(count, null)}
        />
        <DistributionChart
          title="Distribution"
          note="of latency"
          height={HEIGHT.others}
          distribution={series.distribution}
          rules={latency && (['p50', 'p95', 'p99'] as const).map((label) => ({ x: latency[label], label }))}
        />
      </div>
    </>
  )
}

/** The axis of a run that goes on leaves room, and doubles when that is used up: what is drawn stands still. */
function rangeOf({ overview, series: { edges }, selection }: Props): [number, number] {
  const from = edges[0] ?? selection.from ?? 0
  const to = Math.max(edges.at(-1) ?? 0, from + 1000)
  if (overview.final || overview.report.status !== 'running') return [from, to]
  const doublings = Math.max(0, Math.ceil(Math.log2((to - from) / SHORTEST_LIVE_AXIS_MS)))
  return [
    from,
    Math.max(to, Math.min(selection.to ?? Infinity, overview.plannedMs, from + SHORTEST_LIVE_AXIS_MS * 2 ** doublings)),
  ]
}

/** A threshold is drawn over those requests alone that it judges. */
function linesOf({ overview: { lines, report }, selection }: Props): ThresholdLine[] {
  return lines.filter((line) => isSameRequests(report, line, selection))
}

function limitsOf(props: Props, chart: ThresholdLine['chart']): Limit[] {
  const { overview, selection } = props
  // A search crosses its conditions on purpose: they are neither good nor bad.
  const conditions = conditionLines(overview.report)
    .filter((line) => line.chart === chart && isSameRequests(overview.report, line, selection))
    .map(({ value, text }): Limit => ({ value, colour: 'grey', label: text }))
  const thresholds = linesOf(props)
    .filter((line) => line.chart === chart)
    .map(({ index, value }) => {
      const threshold = props.overview.report.thresholds[index]!
      const { ok, noData } = threshold
      const [sign, colour] = ok
        ? (['✓', 'green'] as const)
        : noData
          ? (['?', 'grey'] as const)
          : (['✗', 'red'] as const)
      return { value, colour, label: `${sign} ${askedText(threshold)}` }
    })
  return [...thresholds, ...conditions]
}
