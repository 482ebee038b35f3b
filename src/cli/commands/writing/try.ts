import type { SuiteSource } from '../../../api/ports/node-port.ts'
import { VajraError } from '../../../base/errors.ts'
import type { Suite } from '../../../suite/contents/spec.ts'
import type { Plugin } from '../../../tasks/plugin.ts'
import { jsonText } from '../../following/report-output.ts'
import { warningText } from '../../process/error-text.ts'
import { Interrupts } from '../../process/interrupts.ts'
import type { ProcessContext } from '../../process/process-context.ts'
import { pluginsFor } from '../../suites/plugins-here.ts'
import { SCRIPT_VALUE_FLAGS } from '../../suites/script-flags.ts'
import { aboutFile, readSuiteFile } from '../../suites/suite-file.ts'
import { defineCommand } from '../command.ts'

/** Of the flags that change a suite; its load plays no part. */
const VALUE_FLAGS = ['env', 'target', 'trace', 'environment', ...SCRIPT_VALUE_FLAGS] as const
const NO_LOAD = { rate: undefined, users: undefined, duration: undefined }

/** As `vajra run` calls its node. */
const NODE = 'local'

export const tryCommand = defineCommand({
  name: 'try',
  summary: 'take each scenario once, and show every request and answer',
  description:
    'For writing suites. Takes the setup, one iteration of each scenario (of a mix, one of each part) and the teardown, as a run would, but without pauses. Credentials, secret values, and variables of the environment that are called a password, token or key are shown as ***. With --json it prints one document once all is over. The exit code is 99 when a request or a check failed.',
  positionals: [{ name: 'suite', describe: 'YAML or JSON file, - for stdin, or a script (.ts, .js)' }],
  flags: ['scenario', ...VALUE_FLAGS, 'tasks', 'json', 'allow-target'],
  typedFlags: VALUE_FLAGS,
  examples: [
    ['vajra try suite.yaml', 'what is sent, what comes back, what is taken out of it, and which check fails'],
    ['vajra try suite.yaml --scenario checkout', 'one scenario, with setup and teardown'],
    ['vajra try suite.yaml --json', 'for programs'],
  ],
  async run({ positionals, settings }, context) {
    const [path = '-'] = positionals
    const source = await readSuiteFile(path, { ...NO_LOAD, ...settings }, context)
    const { plugins } = await pluginsFor(source, settings, context)
    const suite = await suiteOf(source, plugins, settings['allow-target'], context).catch((thrown: unknown) => {
      throw aboutFile(thrown, path)
    })
    const only = settings.scenario === undefined ? null : indexOf(suite, settings.scenario)
    const { tryHere } = await import('./try-here.ts')
    const interrupts = new Interrupts(context)
    try {
      const { document, code } = await tryHere(
        { suite, source, only, plugins, allowTargets: settings['allow-target'], node: NODE, json: settings.json },
        interrupts,
        context,
      )
      if (settings.json) context.stdout.write(jsonText(document))
      return code
    } finally {
      interrupts.close()
    }
  },
})

/** @throws VajraError `SUITE_INVALID` */
async function suiteOf(
  source: SuiteSource,
  plugins: readonly Plugin[],
  allowed: readonly string[],
  { stderr }: ProcessContext,
): Promise<Suite> {
  const [{ checkSuite }, { targetProblems }] = await Promise.all([
    import('../../suites/check-suite.ts'),
    import('../../../node/firing/allow-target.ts'),
  ])
  const parsed = await checkSuite(source, NODE, plugins)
  const problems = parsed.ok ? targetProblems(parsed.suite, allowed) : parsed.problems
  if (!parsed.ok || problems.length > 0) throw new VajraError('SUITE_INVALID', '', { problems })
  stderr.write(warningText(parsed.warnings))
  return parsed.suite
}

function indexOf({ scenarios }: Suite, name: string): number {
  const index = scenarios.findIndex((scenario) => scenario.name === name)
  if (index >= 0) return index
  const names = scenarios.map((scenario) => scenario.name).join(', ')
  throw new VajraError('OPTION_INVALID', `--scenario: the suite has no scenario ${JSON.stringify(name)}`, {
    hint: `it has ${names}`,
  })
}
