import { VajraError } from '../../base/errors.ts'
import { baselineHere } from '../comparing/given-baseline.ts'
import { LOCAL_FLAGS, runHere } from '../following/firing.ts'
import { OVERRIDE_FLAGS } from '../suites/overrides/override-flags.ts'
import { NO_PLUGINS, pluginsFor, pluginsHere } from '../suites/plugins-here.ts'
import { SCRIPT_FLAGS } from '../suites/script-flags.ts'
import { aboutFile, readSuiteFile } from '../suites/suite-file.ts'
import { defineCommand } from './command.ts'

export const run = defineCommand({
  name: 'run',
  summary: 'run a suite in this process',
  description:
    'A mesh of one: no network, no configuration, nothing kept without --store. Shows progress, prints the report, and tells by its exit code whether the thresholds hold. Ctrl-C stops the run gracefully.',
  positionals: [{ name: 'suite', describe: 'YAML or JSON file, - for stdin, or a script (.ts, .js)' }],
  flags: [...OVERRIDE_FLAGS, 'environment', ...SCRIPT_FLAGS, 'tasks', 'baseline', ...LOCAL_FLAGS],
  typedFlags: [...OVERRIDE_FLAGS, 'environment', ...SCRIPT_FLAGS, 'tag', 'baseline'],
  examples: [
    ['vajra run suite.yaml', 'progress, then the summary'],
    ['vajra run suite.yaml --json > report.json', 'the report as JSON'],
    ['vajra run suite.yaml --quiet --out junit=report.xml', 'for CI'],
    ['vajra run suite.yaml -o prometheus=http://127.0.0.1:9090', 'each second goes there'],
    ['vajra run suite.yaml --baseline main.json', 'with thresholds against that report'],
    ['vajra run suite.yaml -e REGION=eu --target https://staging.example', 'the same suite elsewhere'],
    ['vajra run suite.yaml --rate browse=800/s --duration browse=1m', 'with another load of the scenario browse'],
    ['vajra run checkout.ts --users 50 --duration 1m --target http://127.0.0.1:8080', 'a script, without a suite'],
  ],
  async run({ positionals, settings }, context) {
    const [path = '-'] = positionals
    const source = { ...(await readSuiteFile(path, settings, context)), ...(await baselineHere(settings)) }
    try {
      if (settings.tasks.length > 0)
        return await runHere(source, settings, context, await pluginsHere(settings, context))
      // Most suites do without plugins, and their threads start while they are read: none is looked for before one is missed.
      return await runHere(source, settings, context).catch(async (thrown: unknown) => {
        const isRefused = thrown instanceof VajraError && thrown.code === 'SUITE_INVALID'
        const found = isRefused ? await pluginsFor(source, settings, context) : NO_PLUGINS
        if (found.plugins.length + found.outputs.length === 0) throw thrown
        return runHere(source, settings, context, found)
      })
    } catch (thrown) {
      throw aboutFile(thrown, path)
    }
  },
})
