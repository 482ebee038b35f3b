/** What commands that see a run to its end have in common: following, reports, the verdict. */

import type { RunFact, SuiteSource } from '../../api/ports/node-port.ts'
import { EXIT, VajraError } from '../../base/errors.ts'
import type { RunId } from '../../base/ids.ts'
import type { Log } from '../../base/log.ts'
import type { Report } from '../../metrics/documents/report-document.ts'
import { readTags } from '../../metrics/history/run-tags.ts'
import { nodeOptions } from '../../node/options.ts'
import { printable } from '../../outputs/terminal/style.ts'
import type { Settings } from '../flags/flag-table.ts'
import { isFile, withRecordsAsOutputs } from '../flags/out-flag.ts'
import { loggedText, warningText } from '../process/error-text.ts'
import { Interrupts } from '../process/interrupts.ts'
import { Notices } from '../process/notices.ts'
import type { ProcessContext } from '../process/process-context.ts'
import { givenOutputs, namesOutputPlugin, refuseUnsetVariables } from '../suites/given-outputs.ts'
import { NO_PLUGINS, type Plugins, pluginsHere } from '../suites/plugins-here.ts'
import { withoutThresholds } from '../suites/suite-file.ts'
import { verdictOf } from './exit-codes.ts'
import { followRun } from './follow.ts'
import { localSource } from './local-source.ts'
import { beforeRun } from './preflight.ts'
import { awaitOutputs } from './reaching/outputs.ts'
import { outputFiles, printReport, type ReportFile, writeReportFiles } from './report-output.ts'
import type { RunSource } from './run-source.ts'

/** Flags of every command that sees a run to its end. */
export const ENDING_FLAGS = ['json', 'out', 'summary-export', 'quiet', 'no-thresholds'] as const

export type EndingSettings = Settings<(typeof ENDING_FLAGS)[number]> & {
  /** What a command prints in place of the report. */
  readonly print?: (report: Report) => void
}

/** Flags of commands that fire in this process. */
export const LOCAL_FLAGS = [
  'tag',
  'preflight',
  'yes',
  ...ENDING_FLAGS,
  'workers',
  'pacing',
  'allow-target',
  'store',
  'log-level',
] as const

export type LocalSettings = Settings<(typeof LOCAL_FLAGS)[number]> & EndingSettings

/** What flags say of a run beside its suite. @throws VajraError OPTION_INVALID */
export function runFacts({ tag }: Settings<'tag'>): Pick<SuiteSource, RunFact> {
  return tag.length === 0 ? {} : { tags: readTags(tag) }
}

export interface SeeThroughOptions {
  readonly source: RunSource
  readonly runId: RunId
  readonly settings: EndingSettings
  readonly files: readonly ReportFile[]
  readonly interrupts: Interrupts
  readonly notices: Notices
  readonly onInterrupt: 'stop' | 'detach'
  readonly onHangup?: 'detach'
}

/** Follows a run, prints and writes its report, and says what the end means. @returns the exit code */
export async function seeThrough(options: SeeThroughOptions, context: ProcessContext): Promise<number> {
  const { settings, interrupts, runId } = options
  const followed = await followRun({ ...options, quiet: settings.quiet }, context)
  if (followed === undefined) {
    context.stderr.write(`vajra: the run goes on; back to it: vajra watch ${runId}; stop it: vajra stop ${runId}\n`)
    return EXIT.interrupted
  }
  const { report, run } = followed
  await (settings.print ? settings.print(report) : printReport(report, settings.json, context))
  await writeReportFiles(report, options.files, options.source)
  const { interrupted } = interrupts
  const look = async () => (await options.source.run(runId)).outputs ?? []
  await awaitOutputs({ look, interrupts, quiet: settings.quiet, stderr: context.stderr })
  const { code, sentence } = verdictOf(report, {
    interrupted,
    thresholds: !settings['no-thresholds'],
    reason: run.reason,
    // Only then: it brings all tasks with it.
    ...(report.totals.succeeded === 0 && {
      explain: (await import('../../tasks/built-in/explain.ts')).explainFailure,
    }),
  })
  if (code !== EXIT.ok) context.stderr.write(`vajra: ${printable(sentence)} (exit code ${code})\n`)
  return code
}

/** Runs a suite on a node in this process: a mesh of one. @returns the exit code */
export async function runHere(
  source: SuiteSource,
  settings: LocalSettings,
  context: ProcessContext,
  found?: Plugins,
): Promise<number> {
  const { plugins, outputs: outputPlugins } =
    found ?? (namesOutputPlugin(settings) ? await pluginsHere({ tasks: [] }, context) : NO_PLUGINS)
  const outputs = await givenOutputs(withRecordsAsOutputs(settings), outputPlugins)
  await refuseUnsetVariables(source, outputs, context.environment)
  // Those of records are checked with the others, and then left to the output.
  const files = outputFiles(settings).filter(({ format }) => format !== 'ndjson')
  const facts = runFacts(settings)
  const interrupts = new Interrupts(context)
  const notices = new Notices(context.stderr)
  const level = settings['log-level'] ?? 'warn'
  const createNode = await context.loadNode()
  const { workers, pacing } = settings
  const node = await createNode(
    nodeOptions({
      configDir: '',
      ...(workers !== undefined && { workers, capacity: workers }),
      ...(pacing !== undefined && { pacing }),
      allowTarget: settings['allow-target'],
      store: settings.store,
      allowScripts: true,
      ...{ plugins, outputs, outputPlugins },
      // Threads that start would get in the way of checks, which measure latencies.
      expectsRun: !settings.preflight,
      log: plainLog(level, notices),
      taskLog: plainLog(settings['log-level'] ?? 'info', notices),
    }),
  )
  try {
    const suite = settings['no-thresholds'] ? await withoutThresholds(source) : source
    if (settings.preflight) await beforeRun(() => node.port.preflight(suite), settings, context, 'without --preflight')
    else context.stderr.write(warningText((await node.port.validate(suite)).warnings))
    const { runId } = await node.port.submit({ ...suite, ...facts })
    const local = localSource(node.port, 'interrupted')
    return await seeThrough(
      { source: local, runId, settings, files, interrupts, notices, onInterrupt: 'stop' },
      context,
    )
  } finally {
    interrupts.close()
    await node.close()
  }
}

const LEVELS = ['debug', 'info', 'warn', 'error', 'silent'] as const

/** Lines on stderr; a run in this process has too little to say for a log of its own. */
function plainLog(level: (typeof LEVELS)[number], notices: Notices): Log {
  return (lineLevel, message) => {
    if (LEVELS.indexOf(lineLevel) >= LEVELS.indexOf(level)) notices.tell(loggedText(message))
  }
}

/** @throws VajraError OPTION_INVALID when flags that belong to `--follow` are given without it */
export function needsFollow(settings: EndingSettings): void {
  const useless = [
    settings.out.some(isFile) && '--out',
    settings['summary-export'] !== undefined && '--summary-export',
    settings['no-thresholds'] && '--no-thresholds',
  ].filter((name) => name !== false)
  if (useless.length === 0) return
  throw new VajraError('OPTION_INVALID', `${useless.join(' and ')} without --follow`, {
    hint: 'add --follow, or get the report later with vajra report',
  })
}
