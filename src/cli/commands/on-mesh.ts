/** What commands that start a run on a mesh have in common. */

import type { SuiteSource } from '../../api/ports/node-port.ts'
import { baselineOnMesh } from '../comparing/given-baseline.ts'
import type { Settings } from '../flags/flag-table.ts'
import { type AskingSettings, meshOf } from '../following/asking.ts'
import { type EndingSettings, runFacts, seeThrough } from '../following/firing.ts'
import { beforeRun } from '../following/preflight.ts'
import { jsonText, outputFiles } from '../following/report-output.ts'
import { Interrupts } from '../process/interrupts.ts'
import { Notices } from '../process/notices.ts'
import type { ProcessContext } from '../process/process-context.ts'
import { givenOutputs, withOutputs } from '../suites/given-outputs.ts'
import { withoutThresholds } from '../suites/suite-file.ts'

export type MeshSettings = AskingSettings &
  EndingSettings &
  Settings<'follow' | 'tag' | 'baseline' | 'no-preflight' | 'yes' | 'wait'>

/** Submits a suite, and with `follow` sees its run to the end. @returns the exit code */
export async function runOnMesh(
  suiteOf: () => Promise<SuiteSource>,
  settings: MeshSettings,
  context: ProcessContext,
): Promise<number> {
  const files = outputFiles(settings)
  const facts = runFacts(settings)
  const interrupts = new Interrupts(context)
  const notices = new Notices(context.stderr)
  const read = await withOutputs(await suiteOf(), await givenOutputs(settings, undefined))
  const source = meshOf(settings, notices)
  try {
    const suite = settings['no-thresholds'] ? await withoutThresholds(read) : read
    const turnMs = settings.wait ? await source.reach(settings.wait) : 0
    const baseline = await baselineOnMesh(settings)
    if (!settings['no-preflight']) {
      await beforeRun(() => source.preflight(suite), settings, context, 'with --no-preflight')
    }
    const { runId } = await source.submit({ ...suite, ...facts, ...baseline }, turnMs)
    if (context.stderr.isTerminal && !settings.quiet) context.stderr.write(`watch it at ${source.pageOf(runId)}\n`)
    if (!settings.follow) {
      context.stdout.write(settings.json ? jsonText({ runId }) : `${runId}\n`)
      return 0
    }
    if (!settings.quiet) context.stderr.write(`run ${runId}\n`)
    return await seeThrough(
      { source, runId, settings, files, interrupts, notices, onInterrupt: 'stop', onHangup: 'detach' },
      context,
    )
  } finally {
    interrupts.close()
  }
}
