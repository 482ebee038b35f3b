import type { SuiteSource, ValidationDocument } from '../../../api/ports/node-port.ts'
import { ERROR_KINDS, type Problem, VajraError } from '../../../base/errors.ts'
import { nodeOptions } from '../../../node/options.ts'
import { rateScale, roundTime } from '../../../outputs/terminal/plot-scale.ts'
import { isCodeFile } from '../../../suite/contents/code-spec.ts'
import type { Suite } from '../../../suite/contents/spec.ts'
import { formatCount } from '../../../suite/notation/format.ts'
import { formatDuration } from '../../../suite/notation/units.ts'
import { ASKING_FLAGS, type AskingSettings, clientsOf } from '../../following/asking.ts'
import { askAny } from '../../following/client.ts'
import { preflightText } from '../../following/preflight.ts'
import { jsonText } from '../../following/report-output.ts'
import { warningText } from '../../process/error-text.ts'
import { usesUnicode } from '../../process/locale.ts'
import type { ProcessContext } from '../../process/process-context.ts'
import { OVERRIDE_FLAGS } from '../../suites/overrides/override-flags.ts'
import { type Plugins, pluginsFor } from '../../suites/plugins-here.ts'
import { placedAtFlags, SCRIPT_FLAGS } from '../../suites/script-flags.ts'
import { aboutFile, readSuiteFile } from '../../suites/suite-file.ts'
import { defineCommand } from '../command.ts'

export const validate = defineCommand({
  name: 'validate',
  summary: 'check a suite and say what it amounts to',
  description:
    'Tells every error at once, each with its place and what to do. Needs no node. With --preflight it fails when a check does, and not for warnings.',
  positionals: [{ name: 'suite', describe: 'YAML or JSON file, - for stdin, or a script (.ts, .js)' }],
  flags: [...OVERRIDE_FLAGS, 'environment', ...SCRIPT_FLAGS, 'tasks', 'plot', 'preflight', 'json', ...ASKING_FLAGS],
  typedFlags: [...OVERRIDE_FLAGS, 'environment', ...SCRIPT_FLAGS],
  examples: [
    ['vajra validate suite.yaml', 'says how long it takes and how much it fires'],
    ['vajra validate suite.yaml --plot', 'draws the rate of each scenario, or its users, over time'],
    ['vajra validate suite.yaml --preflight', 'also asks targets, and every node of the mesh, before a run'],
    ['vajra validate suite.yaml --json', 'for editors and CI'],
  ],
  async run({ positionals, settings }, context) {
    const [path = '-'] = positionals
    // Loaded here: the help of the program looks at every command, and the parser is large.
    const [{ checkSuite }, { summarizeSuite }, { thresholdWords }] = await Promise.all([
      import('../../suites/check-suite.ts'),
      import('../../../suite/load/planned/summary.ts'),
      import('../../../metrics/thresholds/threshold-words.ts'),
    ])
    const source = await readSuiteFile(path, settings, context).catch((thrown: unknown) => {
      if (!settings.json || !(thrown instanceof VajraError) || thrown.code !== 'SUITE_INVALID') throw thrown
      return thrown
    })
    if (source instanceof VajraError) {
      context.stdout.write(jsonText({ valid: false, errors: source.problems, summary: null }))
      return source.exitCode
    }
    const found = await pluginsFor(source, settings, context)
    const parsed = await checkSuite(source, null, found.plugins, found.outputs)
    const read: ValidationDocument = parsed.ok
      ? { valid: true, errors: [], ...warned(parsed.warnings), summary: summarizeSuite(parsed.suite) }
      : { valid: false, errors: isCodeFile(path) ? parsed.problems.map(placedAtFlags) : parsed.problems, summary: null }
    const document = settings.preflight ? await preflightOf(source, read, found, settings, context) : read
    const planned = settings.plot ? await plotOf(parsed.ok ? parsed.suite : null, settings.json, context) : null
    const thresholdsText = parsed.ok
      ? thresholdWords(parsed.suite)
          .map((words) => `  ${words}\n`)
          .join('')
      : ''
    if (settings.json) context.stdout.write(jsonText({ ...document, ...planned?.document }))
    else if (document.summary !== null)
      context.stdout.write(summaryText(document.summary) + thresholdsText + (planned?.text ?? ''))
    const { preflight } = document
    context.stderr.write(warningText(document.warnings))
    if (!settings.json && preflight) context.stdout.write(`\n${preflightText(preflight, context.stdout)}`)
    const invalid = new VajraError('SUITE_INVALID', '', { problems: document.errors })
    if (document.valid) return preflight?.level === 'FAIL' ? ERROR_KINDS.PREFLIGHT_FAILED.exitCode : 0
    if (settings.json) return invalid.exitCode
    throw aboutFile(invalid, path)
  },
})

function warned(warnings: readonly Problem[]): Pick<ValidationDocument, 'warnings'> {
  return warnings.length === 0 ? {} : { warnings }
}

/** By the nodes that were named; by the one of this machine if it answers; else by this process. */
async function preflightOf(
  source: SuiteSource,
  read: ValidationDocument,
  { plugins, outputs }: Plugins,
  settings: AskingSettings,
  context: ProcessContext,
): Promise<ValidationDocument> {
  if (!read.valid) {
    // The mesh may have tasks and outputs that this machine has not.
    const { parsePresuming } = await import('../../suites/overrides/presumed-tasks.ts')
    const presumed = parsePresuming(source)
    if (!presumed.ok || (presumed.suite.tasks ?? presumed.suite.outputs) === undefined)
      return { ...read, preflight: null }
  }
  try {
    return await askAny(clientsOf(settings), (client) => client.preflight(source))
  } catch (thrown) {
    const isNobody = thrown instanceof VajraError && thrown.code === 'NODE_UNREACHABLE'
    if (!isNobody || settings.node.length > 0) throw thrown
  }
  const createNode = await context.loadNode()
  const node = await createNode(nodeOptions({ configDir: '', allowScripts: true, plugins, outputPlugins: outputs }))
  try {
    return await node.port.preflight(source)
  } finally {
    await node.close()
  }
}

/** Points in a plot as JSON: enough for a screen. */
const MOST_POINTS = 500
/** Columns where nobody says how many: what a mail or a log has room for. */
const PLAIN_WIDTH = 80

async function plotOf(suite: Suite | null, json: boolean, { stdout, environment }: ProcessContext) {
  if (json) {
    if (suite === null) return { document: { plot: null }, text: '' }
    const { plannedLoad } = await import('../../../suite/load/planned/planned-load.ts')
    return { document: { plot: plannedLoad(suite, roundTime(suite.durationMs / MOST_POINTS)) }, text: '' }
  }
  if (suite === null) return null
  const { renderPlot } = await import('../../../outputs/terminal/plot.ts')
  const width = stdout.isTerminal ? stdout.width : PLAIN_WIDTH
  const lines = renderPlot(suite, { width, colour: stdout.colour, unicode: usesUnicode(environment) })
  return { document: {}, text: `\n${lines.join('\n')}\n` }
}

function counted(count: number, noun: string): string {
  return `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`
}

const STEERED = { find: 'finds its limit', hold: 'follows the target' } as const

function summaryText(summary: NonNullable<ValidationDocument['summary']>): string {
  const scenarios = summary.scenarios.map((scenario) => {
    const { name, startMs, durationMs, planned, users, peakRate, steered, steps } = scenario
    const what = steps === undefined ? 'request' : 'iteration'
    const load =
      users === null
        ? `${steered === undefined ? counted(planned ?? 0, what) : STEERED[steered]}, at most ${rateScale(peakRate ?? 0).label(peakRate ?? 0)}`
        : `${planned === null ? '' : `${counted(planned, what)} by `}at most ${counted(users, 'user')}`
    // A script is one step to the suite, however many calls it will make.
    const length = steps === undefined || steps === 1 ? '' : `, ${counted(steps, 'step')}`
    return `  ${name}: ${load}${length}, from ${formatDuration(startMs)} for ${formatDuration(durationMs)}\n`
  })
  return `valid: ${summary.name}, ${formatDuration(summary.durationMs)}\n${scenarios.join('')}`
}
