import { ASKING_FLAGS } from '../following/asking.ts'
import { ENDING_FLAGS, needsFollow } from '../following/firing.ts'
import { OVERRIDE_FLAGS } from '../suites/overrides/override-flags.ts'
import { SCRIPT_FLAGS } from '../suites/script-flags.ts'
import { aboutFile, readSuiteFile } from '../suites/suite-file.ts'
import { defineCommand } from './command.ts'
import { runOnMesh } from './on-mesh.ts'

export const submit = defineCommand({
  name: 'submit',
  summary: 'start a run on a mesh',
  description:
    'Any node will do. All nodes check first whether they could fire it. Prints the id of the run once the run would survive the loss of that node. With --follow it ends as "vajra run" does, goes on with another node if its own is lost, Ctrl-C stops the run, and closing the terminal leaves it alone.',
  positionals: [{ name: 'suite', describe: 'YAML or JSON file, - for stdin, or a script (.ts, .js)' }],
  flags: [
    'follow',
    ...OVERRIDE_FLAGS,
    'environment',
    ...SCRIPT_FLAGS,
    'tag',
    'baseline',
    'no-preflight',
    'yes',
    'wait',
    ...ENDING_FLAGS,
    ...ASKING_FLAGS,
  ],
  typedFlags: [...OVERRIDE_FLAGS, 'environment', ...SCRIPT_FLAGS, 'tag', 'baseline'],
  examples: [
    ['vajra submit suite.yaml', "prints the run's id"],
    ['vajra submit suite.yaml --follow', 'progress, then the summary'],
    ['vajra submit suite.yaml --tag version=1.4.2', 'to be found by that later'],
    ['vajra submit suite.yaml -o otlp=http://collector:4318', 'each second goes there, sent by the mesh'],
    ['vajra submit suite.yaml -e REGION=eu --rate 800/s', 'with a value for {{env.REGION}}, and another load'],
    [
      'vajra submit suite.yaml --node http://10.0.0.5:7070 -f -q --json',
      "for CI: the report, and the verdict's exit code",
    ],
  ],
  async run({ positionals, settings }, context) {
    const [path = '-'] = positionals
    if (!settings.follow) needsFollow(settings)
    return runOnMesh(() => readSuiteFile(path, settings, context), settings, context).catch((thrown: unknown) => {
      throw aboutFile(thrown, path)
    })
  },
})
