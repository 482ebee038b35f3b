import type { OverviewDocument } from '../../../metrics/documents/overview-document.ts'
import { toldSteering } from '../../../outputs/terminal/steering/told.ts'
import { Facts } from './facts.tsx'

/** The rates that a search has tried; nothing for a run without `find`. */
export function Trials({ overview: { report, final } }: { readonly overview: OverviewDocument }) {
  const { heads = [], rows = [] } = toldSteering(report, final) ?? {}
  return (
    <Facts
      title="Search for the limit"
      of={report.limit?.scenario ?? ''}
      words={heads.slice(0, 1)}
      figures={heads.slice(1)}
      rows={rows.map(({ cells: [outcome, ...figures], isBad }) => [isBad ? <b>{outcome}</b> : outcome, ...figures])}
    />
  )
}
