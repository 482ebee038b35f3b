/** Files of other tools that are taken in the place of a suite. */

import { dirname } from 'node:path'
import type { SuiteSource } from '../../../api/ports/node-port.ts'
import { VajraError } from '../../../base/errors.ts'
import { printable } from '../../../outputs/terminal/style.ts'
import type { ForeignFile } from '../../../reading/importing/common/importer.ts'
import { type Imported, type ImportOptions, importerOf, importSuite } from '../../../reading/importing/import-suite.ts'
import { mapOf } from '../../../suite/notation/raw.ts'
import type { ProcessContext } from '../../process/process-context.ts'
import { refuseEnvironment } from '../overrides/mistaken-flags.ts'
import { foreignOf, readForeign, surroundingsOf } from './foreign-files.ts'
import { importedText } from './told.ts'

/** Others need a look before anything is fired: they may delete, or have code. */
const DIRECT = ['artillery', 'vegeta', 'har']

/**
 * Undefined for a file of no other tool. Credentials of the file become variables of this process.
 *
 * @param text where it has been read already
 * @throws VajraError SUITE_INVALID
 */
export function directSuite(
  path: string,
  text: string | undefined,
  context: Pick<ProcessContext, 'stderr' | 'setVariable'>,
  environment?: string,
): SuiteSource | undefined {
  const file = text === undefined ? readForeign(path) : foreignOf(path === '-' ? '' : path, Buffer.from(text))
  const importer = text === undefined ? undefined : importerOf(file)
  const format = text === undefined ? 'har' : importer?.name
  if (format === undefined) return undefined
  // Of the others, only Artillery has scenarios.
  if (format !== 'artillery' && mapOf(file.data).scenarios !== undefined) return undefined
  if (!DIRECT.includes(format)) {
    throw new VajraError(
      'OPTION_INVALID',
      `${path} is no suite (${importer?.title}), and needs a look before it is run`,
      {
        hint: `vajra import ${path} --into suite.yaml`,
      },
    )
  }
  if (format !== 'artillery') refuseEnvironment(environment)
  const imported = importedOrRefused(file, {
    format,
    environment,
    ownPrefix: 'IMPORTED_',
    ...surroundingsOf(file, dirname(path)),
  })
  context.stderr.write(importedText(imported))
  if (imported.leftOut.some((one) => /--(own-host|static)\b/.test(one.text)))
    context.stderr.write(`These flags are of: vajra import ${printable(path)} --into suite.yaml\n`)
  if (imported.problems.length > 0) {
    const problems = imported.problems.map(({ line: _, column: __, ...problem }) => problem)
    throw new VajraError('OPTION_INVALID', `${path} cannot be run as it is`, {
      problems,
      hint: `write it as a suite, and mend that: vajra import ${path}`,
    })
  }
  for (const [name, value] of imported.credentials) if (value !== undefined) context.setVariable?.(name, value)
  const files = new Map([...imported.files].map(([name, content]) => [name, Buffer.from(content)]))
  return { text: imported.text, format: 'yaml', files }
}

/** Of a suite that is not valid only the problems are told, and a file that is refused as a whole has none. */
function importedOrRefused(file: ForeignFile, options: ImportOptions): Imported {
  try {
    return importSuite(file, options)
  } catch (cause) {
    if (!(cause instanceof VajraError) || cause.code !== 'SUITE_INVALID' || cause.problems.length > 0) throw cause
    throw new VajraError('FILE_UNREADABLE', cause.message, { ...(cause.hint && { hint: cause.hint }), cause })
  }
}
