import type { SuiteSource } from '../../api/ports/node-port.ts'
import type { Report } from '../../metrics/documents/report-document.ts'
import { steeringLines } from '../../outputs/terminal/steering/lines.ts'
import { toldSteering } from '../../outputs/terminal/steering/told.ts'
import { styleFor } from '../../outputs/terminal/style.ts'
import type { Settings } from '../flags/flag-table.ts'
import { optionError } from '../flags/settings.ts'
import { runHere } from '../following/firing.ts'
import { jsonText } from '../following/report-output.ts'
import type { ProcessContext } from '../process/process-context.ts'
import { SEARCH_FLAGS } from '../suites/overrides/override-flags.ts'
import { pluginsFor } from '../suites/plugins-here.ts'
import { SCRIPT_VALUE_FLAGS } from '../suites/script-flags.ts'
import { aboutFile, readSuiteFile } from '../suites/suite-file.ts'
import { defineCommand } from './command.ts'
import { runOnMesh } from './on-mesh.ts'

const URL_FLAGS = ['method', 'header', 'body', 'user', 'timeout', 'insecure', 'http2'] as const
const SUITE_FLAGS = ['env', 'target', ...SCRIPT_VALUE_FLAGS] as const
const HERE_FLAGS = ['workers', 'pacing', 'tasks', 'allow-target', 'store', 'log-level'] as const
const MESH_FLAGS = ['node', 'token', 'node-ca', 'no-preflight', 'yes', 'wait'] as const
const FLAGS = [
  ...SEARCH_FLAGS,
  ...URL_FLAGS,
  ...SUITE_FLAGS,
  ...(['trace', 'tag', 'json', 'out', 'summary-export', 'quiet'] as const),
  ...HERE_FLAGS,
  ...MESH_FLAGS,
] as const

type LimitSettings = Settings<(typeof FLAGS)[number]>

const NO_LOAD = { rate: undefined, users: undefined, duration: undefined }

/** With a scheme, or with a port: a file has neither. */
const IS_URL = /^([a-z][a-z0-9+.-]+:\/\/|([\w.-]+|\[[\da-f:]+\]):\d+(\/|\?|$))/i

export const limit = defineCommand({
  name: 'limit',
  summary: 'find the highest rate that a target holds',
  description:
    'Doubles the rate, from 10/s or that of the suite, until a condition breaks; closes in to 2.5 %, and proves the rate that it has found for 20s, all within 10m unless flags say otherwise. It overloads the target on purpose, with up to twice the last rate that it bore: say --most where that may do harm. In this process, or with --node on a mesh. The exit code is 99 when no rate holds, and 102 when the time is over first.',
  positionals: [{ name: 'suite', describe: 'YAML or JSON file, - for stdin, a script (.ts, .js), or a URL' }],
  flags: FLAGS,
  typedFlags: [...SEARCH_FLAGS, ...URL_FLAGS, ...SUITE_FLAGS, 'trace', 'tag'],
  examples: [
    ['vajra limit http://127.0.0.1:8080/ --until "p(95)<200ms" --until "failed<1%"', 'of one URL'],
    ['vajra limit suite.yaml --from 100 --most 5000', 'until a threshold of the suite breaks, and never above 5,000/s'],
    ['vajra limit suite.yaml --until "duration{step:pay}: p(99)<1s" --for 2m', 'by one step, proven for two minutes'],
    ['vajra limit suite.yaml --node http://10.0.0.5:7070 --json', 'with all nodes of a mesh, for programs'],
  ],
  async run({ positionals, settings }, context) {
    const [path = '-'] = positionals
    const isUrl = IS_URL.test(path)
    const ending = { 'no-thresholds': false, print: (report: Report) => answer(report, settings.json, context) }
    try {
      const { writeSearch } = await import('../suites/overrides/written-search.ts')
      const written = await (isUrl ? ofUrl(path, settings) : ofFile(path, settings, context))
      const { source, notices } = writeSearch(written, settings, !isUrl)
      for (const notice of notices) context.stderr.write(`vajra: ${notice}\n`)
      if (settings.node.length > 0) {
        const following = { ...settings, ...ending, follow: true, baseline: undefined, timeout: undefined }
        return await runOnMesh(async () => source, following, context)
      }
      const plugins = isUrl ? undefined : await pluginsFor(source, settings, context)
      const found = plugins && plugins.plugins.length + plugins.outputs.length > 0 ? plugins : undefined
      return await runHere(source, { ...settings, ...ending, preflight: false }, context, found)
    } catch (thrown) {
      throw isUrl ? (await import('../suites/quick-suite.ts')).aboutFlags(thrown) : aboutFile(thrown, path)
    }
  },
})

async function ofUrl(url: string, settings: LimitSettings): Promise<SuiteSource> {
  refuseFlags(SUITE_FLAGS, settings, 'goes with a suite or a script, not with a URL')
  const { quickSuite } = await import('../suites/quick-suite.ts')
  const others = { requests: undefined, stages: [], 'think-time': undefined, targets: undefined, threshold: [] }
  return quickSuite([url], { ...settings, ...NO_LOAD, ...others }).source
}

function ofFile(path: string, settings: LimitSettings, context: ProcessContext): Promise<SuiteSource> {
  refuseFlags(URL_FLAGS, settings, 'goes with a URL, not with a suite')
  return readSuiteFile(path, { ...settings, ...NO_LOAD }, context)
}

function refuseFlags(flags: readonly (keyof LimitSettings)[], settings: LimitSettings, message: string): void {
  const given = flags.filter((flag) => [settings[flag] || []].flat().length > 0)
  if (given.length > 0)
    throw optionError(given.map((flag) => ({ path: `flag --${flag}`, message, hint: 'leave it out' })))
}

function answer(report: Report, json: boolean, { stdout }: ProcessContext): void {
  const page = { style: styleFor(stdout.colour), width: Math.max(60, stdout.width) }
  const lines = [...steeringLines(page, toldSteering(report, true)!), page.style.dim(`  run ${report.runId}`)]
  stdout.write(json ? jsonText({ ...report.limit, runId: report.runId }) : `${lines.join('\n')}\n`)
}
