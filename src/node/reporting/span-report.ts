/** The report of a part of a run, made of the stored windows of that time. */

import { VajraError } from '../../base/errors.ts'
import type { RunId } from '../../base/ids.ts'
import type { Report, ReportSpan } from '../../metrics/documents/report-document.ts'
import { ReportBuilder } from '../../metrics/report/build-report.ts'
import { withinSpan } from '../../metrics/report/report-span.ts'
import { formatDuration } from '../../suite/notation/units.ts'
import { seedOf } from '../firing/run-workers.ts'
import { builtInTurns, headerOf } from '../runs/report-maker.ts'
import { isReported, type OverviewsParts } from './overviews.ts'
import { storedSeconds } from './stored-seconds.ts'

/** @throws VajraError OPTION_INVALID for a span that begins after the run's end, or is yet to come */
export async function spanReport(
  parts: OverviewsParts,
  runId: RunId,
  { from = 0, to = Number.POSITIVE_INFINITY }: Partial<ReportSpan>,
): Promise<Report | undefined> {
  const { store, runs } = parts
  let run = await runs.material(runId)
  if (run?.over === true && !isReported(parts, runId)) {
    // Waits for windows that are on their way.
    await runs.report(runId)
    run = await runs.material(runId)
  }
  if (run === undefined) return undefined
  const header = { ...headerOf({ ...run, settled: isReported(parts, runId) }, true), span: { from, to } }
  const { span, participants } = withinSpan(header)
  if (span === undefined) return runs.report(runId)
  if (from >= header.durationMs) {
    const end = formatDuration(Math.ceil(header.durationMs))
    throw new VajraError(
      'OPTION_INVALID',
      `the span begins at ${formatDuration(from)}, and run ${runId} ends at ${end}`,
      {
        hint: 'give `from` an earlier time, counted from the start of the run',
      },
    )
  }
  const builder = new ReportBuilder(header, run.suite, seedOf(runId))
  const wanted = participants.map((one) => ({ bootId: one.bootId, from: one.firstSequence, to: one.lastSequence }))
  for await (const batch of storedSeconds(store, runId, wanted)) builder.add(batch)
  const report = await builtInTurns(builder)
  if (report.span?.to !== from) return report
  throw new VajraError('OPTION_INVALID', `run ${runId} has not come to ${formatDuration(from)} yet`, {
    hint: 'ask again later, or give `from` an earlier time',
  })
}
