/** A run, live or ended. It knows no node: the report in one file shows it too. */

import type { ComponentChildren } from 'preact'
import type { OverviewDocument } from '../../metrics/documents/overview-document.ts'
import type { Selection, SpanDocument } from '../../metrics/documents/span-document.ts'
import { Failure, Loading } from '../parts/blocks.tsx'
import { usePolled } from '../parts/polling.ts'
import { useTitle } from '../parts/router.ts'
import { LoadControls } from './controls/load-controls.tsx'
import { StopButton } from './controls/stop-button.tsx'
import { StandsOut } from './over-time/stands-out.tsx'
import { TimeCharts } from './over-time/time-charts.tsx'
import { overviewPause } from './pace.ts'
import type { RunData } from './run-data.ts'
import { RunHead, VerdictLine } from './run-head.tsx'
import { scopeOf, timeOf } from './selection.ts'
import { SelectionBar } from './selection-bar.tsx'
import { Details } from './tables/details.tsx'
import { Iterations } from './tables/iterations.tsx'
import { KeyFigures } from './tables/key-figures.tsx'
import { NodeSpans } from './tables/node-spans.tsx'
import { partOf } from './tables/scope.ts'
import { StepsTable } from './tables/steps-table.tsx'
import { Trials } from './tables/trials.tsx'
import { useFigures } from './use-figures.ts'
import { usePrinting } from './use-printing.ts'
import './run.css'

export interface RunViewProps {
  /** The same object each time: another one is asked anew. */
  readonly data: RunData
  readonly selection: Selection
  readonly onSelect: (selection: Selection) => void
  /** Stands beside the run's name. */
  readonly actions?: (overview: OverviewDocument) => ComponentChildren
  /** Stands below it. */
  readonly about?: (overview: OverviewDocument) => ComponentChildren
  /** Stands in place of the table of nodes while the run goes on. */
  readonly liveNodes?: (span: SpanDocument, overview: OverviewDocument) => ComponentChildren
}

const STOPPABLE = ['created', 'distributing', 'running']

export function RunView(props: RunViewProps) {
  const { data } = props
  const { value: overview, error, refresh } = usePolled((signal) => data.overview(signal), [data], overviewPause)
  useTitle(overview?.report.suite)
  usePrinting()
  if (!overview && error === undefined) return <Loading />
  if (!overview) {
    return (
      <div class="stack">
        <h1>This run cannot be shown</h1>
        <Failure error={error} />
      </div>
    )
  }
  const controls = STOPPABLE.includes(overview.report.status) ? data.controls : undefined
  return (
    <div class="run stack">
      <VerdictLine overview={overview} />
      <RunHead overview={overview}>
        {props.actions?.(overview)}
        {controls && <StopButton stop={() => controls.stop().then(refresh)} />}
      </RunHead>
      <div class="run-about">{props.about?.(overview)}</div>
      <Failure error={error} />
      {controls && <LoadControls loads={overview.loads} change={(load, value) => controls.change(load, value)} />}
      <Trials overview={overview} />
      <Selected {...props} overview={overview} failing={error !== undefined} />
    </div>
  )
}

/** All that a selection rules. `failing`: an error is shown above already. */
function Selected(props: RunViewProps & { overview: OverviewDocument; failing: boolean }) {
  const { data, overview, liveNodes } = props
  const onGrain = (wanted: Selection) => ({ ...timeOf(wanted, data.grainMs), ...scopeOf(wanted) })
  const selection = onGrain(props.selection)
  const selectTime = (time: Selection) => props.onSelect(onGrain({ ...time, ...scopeOf(selection) }))
  const selectScope = (scope: Selection) => props.onSelect({ ...timeOf(selection), ...scope })
  const { value, error, stale, refresh } = useFigures(data, selection, overview)
  // Those of the selection before stay only while the right ones are on their way.
  const figures = stale && error !== undefined ? undefined : value
  const totals = figures && partOf(figures.span, figures.selection)?.totals
  // Why a run never started is not to be hidden below six empty charts.
  if (figures && overview.final && overview.report.startedAt === null)
    return <Details span={figures.span} overview={overview} scope={{}} />
  return (
    <>
      <StandsOut report={overview.report} onSelect={(wanted) => props.onSelect(onGrain(wanted))} />
      <SelectionBar
        report={overview.report}
        isLive={!overview.final && overview.report.status === 'running'}
        selection={selection}
        grainMs={data.grainMs}
        onTime={selectTime}
        onScope={selectScope}
      />
      {error !== undefined && !props.failing && (
        <div class="row">
          <Failure error={error} />
          <button type="button" onClick={refresh}>
            Try again
          </button>
        </div>
      )}
      {!figures && error === undefined && <Loading />}
      {figures && (
        <div class="run-figures stack" aria-busy={stale}>
          {totals && <KeyFigures totals={totals} />}
          <TimeCharts
            overview={overview}
            series={figures.series}
            selection={figures.selection}
            latency={totals?.latency}
            onSelect={(from, to) => selectTime({ from, to })}
          >
            <StepsTable span={figures.span} scope={selection} onScope={selectScope} />
            <Iterations report={overview.report} />
          </TimeCharts>
          {liveNodes && !overview.final ? (
            liveNodes(figures.span, overview)
          ) : (
            <NodeSpans span={figures.span} report={overview.report} />
          )}
          <Details span={figures.span} overview={overview} scope={figures.selection} />
        </div>
      )}
    </>
  )
}
