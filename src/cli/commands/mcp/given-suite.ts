/** The suite that an assistant gives: the only way from its text to something that can be fired. */

import { join } from 'node:path'
import type { SuiteSource } from '../../../api/ports/node-port.ts'
import { type Problem, VajraError } from '../../../base/errors.ts'
import { type ParsedSuite, parseSuite } from '../../../reading/suites/parse.ts'
import { withPlaces } from '../../../reading/suites/places.ts'
import type { Suite } from '../../../suite/contents/spec.ts'
import { checkSuite } from '../../suites/check-suite.ts'
import { withDataFiles } from '../../suites/data-files.ts'
import type { Allowance } from './allowance.ts'
import { fileProblems, reachProblems } from './reach.ts'

export interface GivenSuite {
  readonly suite: Suite
  /** With its files, where they may be read. */
  readonly source: SuiteSource
  readonly warnings: readonly Problem[]
  /** What keeps it from being fired, whatever its load. */
  readonly refusals: readonly Problem[]
}

/**
 * Knows no plugins, and fills in nothing from the environment, as the command line would.
 *
 * @throws VajraError SUITE_INVALID
 */
export async function readGiven(text: string, allowance: Allowance): Promise<GivenSuite> {
  const bare: SuiteSource = { text, format: 'yaml' }
  const parsed = parseSuite(bare)
  const { suite, document, warnings } = valid(parsed, parsed.ok ? undefined : await importHint(text))
  const ofFiles = fileProblems(suite, allowance)
  const refusals = [...ofFiles, ...reachProblems(suite, document, allowance)].map((one) => withWarning(one, warnings))
  if (ofFiles.length > 0 || allowance.folder === undefined) return { suite, source: bare, warnings, refusals }
  const source = await withDataFiles(bare, join(allowance.folder, 'suite.yaml'))
  return { suite: valid(await checkSuite(source)).suite, source, warnings, refusals }
}

/** The importers are large, and loaded only for what is no suite. */
async function importHint(text: string): Promise<string | undefined> {
  const { foreignFile, importerOf } = await import('../../../reading/importing/import-suite.ts')
  const importer = importerOf(foreignFile('suite', text))
  return (
    importer && `this is of another tool (${importer.name}): the user can make a suite of it with vajra import FILE`
  )
}

/** What is refused may not have been meant, as a reference where none is looked up: a flag would not help then. */
function withWarning(refusal: Problem, warnings: readonly Problem[]): Problem {
  const warning = warnings.find(({ path }) => path === refusal.path)
  if (warning === undefined) return refusal
  return { ...refusal, hint: [warning.message, warning.hint, refusal.hint].filter(Boolean).join('; ') }
}

function valid(
  parsed: ParsedSuite,
  hint = 'the tool language tells how a suite is written',
): Extract<ParsedSuite, { ok: true }> {
  if (parsed.ok) return parsed
  throw new VajraError('SUITE_INVALID', 'the suite is not valid', {
    problems: parsed.problems,
    hint,
  })
}

/** All that speaks against firing it, with lines. @param ofLoad what the ceiling has against it */
export function refusalsOf({ source, refusals }: GivenSuite, ofLoad: readonly Problem[]): readonly Problem[] {
  return withPlaces([...refusals, ...ofLoad], source.text)
}

/** @throws VajraError FORBIDDEN */
export function admit(given: GivenSuite, ofLoad: readonly Problem[]): void {
  const problems = refusalsOf(given, ofLoad)
  if (problems.length > 0) throw new VajraError('FORBIDDEN', 'this is not allowed; nothing was sent', { problems })
}
