/** What looking for changes adds to the making of a report, from windows as they are stored. */

import { decodeBatch, encodeBatch } from '../../src/mesh/batch-codec.ts'
import { ReportBuilder } from '../../src/metrics/report/build-report.ts'
import { ShiftWatch } from '../../src/metrics/shifts/shift-watch.ts'
import { type MadeUp, madeUpRun } from './made-up.ts'

const ROUNDS = 5

function cpuMsOf(work: () => void): number {
  const before = process.cpuUsage()
  work()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000
}

/** The least of some rounds, in milliseconds of CPU. */
export function costOf(plan: MadeUp): { readonly reportMs: number; readonly lookingMs: number } {
  const { header, suite, batches } = madeUpRun(plan)
  const stored = batches.map((batch) => encodeBatch(batch))
  const make = () => {
    const builder = new ReportBuilder(header, suite, 1)
    for (const bytes of stored) builder.add(decodeBatch(bytes))
    return builder.build()
  }
  const report = make()
  const look = () => {
    const watch = new ShiftWatch(header, suite)
    for (const batch of batches) watch.add(batch, batch.windows)
    Array.from(watch.look(report))
  }
  const rounds = Array.from({ length: ROUNDS }, () => [cpuMsOf(make), cpuMsOf(look)] as const)
  return { reportMs: Math.min(...rounds.map(([ms]) => ms)), lookingMs: Math.min(...rounds.map(([, ms]) => ms)) }
}
