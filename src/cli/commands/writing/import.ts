import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { EXIT, messageOf, VajraError } from '../../../base/errors.ts'
import type { Imported } from '../../../reading/importing/import-suite.ts'
import { jsonText } from '../../following/report-output.ts'
import { defineCommand } from '../command.ts'

export const importCommand = defineCommand({
  name: 'import',
  summary: 'write a suite from a file of another tool',
  description:
    'Reads Artillery, HAR, OpenAPI and Swagger, Postman, Insomnia, curl, JMeter, Vegeta and k6, and runs nothing of them. Prints the suite, with comments where something needs a look, and says what it could not carry over.',
  positionals: [
    { name: 'file', describe: 'what to import, - for stdin; further ones are its environments', repeatable: true },
  ],
  flags: ['from', 'into', 'environment', 'static', 'own-host', 'json'],
  typedFlags: ['from', 'into', 'environment', 'static', 'own-host'],
  examples: [
    ['vajra import artillery.yml --environment staging --into shop.yaml', 'with one of its environments'],
    ['vajra import shop.postman_collection.json staging.postman_environment.json', 'prints the suite'],
    ['vajra import checkout.har --static group', 'with pictures, styles and scripts'],
    ['vajra import checkout.har --own-host api.shop-backend.example', 'with an API on another domain'],
    ['pbpaste | vajra import - --from curl', 'what a browser has copied'],
  ],
  async run({ positionals: [path = '-', ...others], settings }, context) {
    const [{ importSuite }, { foreignOf, namedFiles, readForeign, surroundingsOf }, { importedText, variablesText }] =
      await Promise.all([
        import('../../../reading/importing/import-suite.ts'),
        import('../../suites/importing/foreign-files.ts'),
        import('../../suites/importing/told.ts'),
      ])
    const { from: format, into, json } = settings
    const first = path === '-' ? foreignOf('', await context.readStdin()) : readForeign(path)
    const { file, ...named } = namedFiles(first, others, settings.environment)
    const given = { format, ...named, staticFiles: settings.static ?? 'leave' }
    const imported = importSuite(file, {
      ...given,
      ownHosts: settings['own-host'],
      ...surroundingsOf(file, dirname(into ?? '')),
    })
    const written = write(imported, into)
    if (json) context.stdout.write(jsonText(documentOf(imported, written)))
    else {
      if (into === undefined) context.stdout.write(imported.text)
      context.stderr.write(importedText(imported) + variablesText(imported))
      if (written.length > 0) context.stderr.write(`Written: ${written.join(', ')}\n`)
    }
    const { problems } = imported
    if (problems.length > 0)
      throw new VajraError('SUITE_INVALID', 'the suite has to be mended before it runs', { problems })
    return EXIT.ok
  },
})

function documentOf(
  { format, text, whole, changed, leftOut, comments, credentials, variables, problems }: Imported,
  written: readonly string[],
) {
  return {
    format,
    suite: text,
    written,
    whole,
    changed,
    leftOut,
    comments,
    credentials: [...credentials.keys()],
    variables,
    problems,
  }
}

/** The suite and the files that it names; none, where one of them is there already. @returns their paths */
function write({ text, files }: Imported, into: string | undefined): string[] {
  const beside = [...files].map(([name, content]) => [join(dirname(into ?? ''), name), content] as const)
  const all = into === undefined ? beside : [[into, text] as const, ...beside]
  const taken = all.find(([path]) => existsSync(path))
  if (taken !== undefined) {
    const hint = 'take it away, or write into another folder with --into FOLDER/suite.yaml'
    throw new VajraError('FILE_UNREADABLE', `${taken[0]} is there already, and is left as it is`, { hint })
  }
  for (const [path, content] of all) {
    try {
      mkdirSync(dirname(path), { recursive: true })
      writeFileSync(path, content, { flag: 'wx' })
    } catch (cause) {
      throw new VajraError('FILE_UNREADABLE', `cannot write ${path}: ${messageOf(cause)}`, {
        hint: 'choose another path with --into',
        cause,
      })
    }
  }
  return all.map(([path]) => path)
}
