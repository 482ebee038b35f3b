/** Suites from files and from stdin. */

import { readFileSync, statSync } from 'node:fs'
import type { SuiteSource } from '../../api/ports/node-port.ts'
import { messageOf, VajraError } from '../../base/errors.ts'
import { LIMITS } from '../../base/limits.ts'
import { textOfBytes } from '../../base/text-of-bytes.ts'
import { isCodeFile } from '../../suite/contents/code-spec.ts'
import type { ProcessContext } from '../process/process-context.ts'
import { withDataFiles } from './data-files.ts'
import { keptSecrets, refuseEnvironment, refuseTargetOfK6 } from './overrides/mistaken-flags.ts'
import type { OverrideSettings } from './overrides/override-flags.ts'
import { withOverrides } from './overrides/with-overrides.ts'
import { placedAtFlags, refuseScriptFlags, type ScriptSettings } from './script-flags.ts'
import { similarFileHint } from './similar-file.ts'

/** What files of other tools have, and hardly any suite: the importers are large. */
const FOREIGN =
  /^(?:config|openapi|swagger|_type)\s*:|"(?:config|log|info|_type)"\s*:|insomnia\.rest|<jmeterTestPlan|\bcurl\s|^[A-Z]+ +https?:|^\{.*"(?:method|url)"|^[ -]*"?flow"?\s*:/m

/**
 * Reads a suite, puts into it what flags say, and takes along the data files that are to travel with it. `-` is stdin. What
 * ends in `.json` is JSON; a script is given a suite of the flags; everything else is YAML, of which JSON is a part. Files of
 * Artillery, Vegeta and HAR are imported on the way.
 *
 * @throws VajraError FILE_UNREADABLE, SUITE_TOO_LARGE, OPTION_INVALID for flags that do not go with the suite, SUITE_INVALID
 * for data files that cannot be read and a target that nothing fills in
 */
export async function readSuiteFile(
  path: string,
  settings: OverrideSettings & Partial<ScriptSettings> & { readonly environment?: string | undefined },
  context: Pick<ProcessContext, 'readStdin' | 'environment' | 'stderr' | 'setVariable'>,
): Promise<SuiteSource> {
  for (const warning of keptSecrets(settings.env)) context.stderr.write(`vajra: ${warning}\n`)
  try {
    const source = await sourceOf(path, settings, context)
    if (settings.target !== undefined) refuseTargetOfK6(source)
    return source
  } catch (thrown) {
    throw aboutFile(thrown, path)
  }
}

async function sourceOf(...[path, settings, context]: Parameters<typeof readSuiteFile>): Promise<SuiteSource> {
  const { environment } = settings
  if (isCodeFile(path)) {
    refuseEnvironment(environment)
    return (await import('./script-suite.ts')).scriptSuite(path, settings)
  }
  refuseScriptFlags(settings)
  // A recording is larger than a suite may be.
  const text = /\.har$/i.test(path)
    ? undefined
    : path === '-'
      ? decode(await context.readStdin(), 'the suite on stdin')
      : decode(readBytes(path), path)
  const mayBeForeign = text === undefined || FOREIGN.test(text)
  const foreign = mayBeForeign
    ? (await import('./importing/direct.ts')).directSuite(path, text, context, environment)
    : undefined
  if (foreign === undefined) refuseEnvironment(environment)
  const source = foreign ?? { text: text!, format: path.toLowerCase().endsWith('.json') ? 'json' : 'yaml' }
  return withDataFiles(await withOverrides(source, settings, context), path)
}

function readBytes(path: string): Uint8Array {
  try {
    // Before it is read: the path may be a device, or a recording of a day.
    const { size } = statSync(path)
    if (size > LIMITS.suiteBytes) {
      throw new VajraError('SUITE_TOO_LARGE', `${path} has ${size} bytes; a suite may have ${LIMITS.suiteBytes}`, {
        hint: 'split it into several suites',
      })
    }
    return readFileSync(path)
  } catch (cause) {
    if (cause instanceof VajraError) throw cause
    throw new VajraError('FILE_UNREADABLE', `cannot read the suite ${path}: ${messageOf(cause)}`, {
      hint: similarFileHint(path) ?? 'give the path of a YAML or JSON file, or - for stdin',
      cause,
    })
  }
}

function decode(bytes: Uint8Array, name: string): string {
  const text = textOfBytes(bytes)
  if (typeof text === 'string') return text
  throw new VajraError('FILE_UNREADABLE', `${name} ${text.message}`, { hint: text.hint })
}

/** The suite without its thresholds, so that none of them stops the run. One that is not valid stays as it is. */
export async function withoutThresholds(source: SuiteSource): Promise<SuiteSource> {
  const [{ parsePresuming }, { laidOutAs }] = await Promise.all([
    import('./overrides/presumed-tasks.ts'),
    import('../../reading/suites/laid-out.ts'),
  ])
  const parsed = parsePresuming(source)
  if (!parsed.ok) return source
  const { thresholds: _, ...rest } = parsed.document as Record<string, unknown>
  return { ...source, text: laidOutAs(rest, source.text), format: 'json' }
}

/** A suite error with the name of the file it is about. */
export function aboutFile(thrown: unknown, path: string): unknown {
  if (!(thrown instanceof VajraError) || thrown.code !== 'SUITE_INVALID') return thrown
  const count = thrown.problems.length
  const message = `${path === '-' ? 'the suite' : path} has ${count === 1 ? 'an error' : `${count} errors`}`
  return new VajraError('SUITE_INVALID', message, {
    problems: isCodeFile(path) ? thrown.problems.map(placedAtFlags) : thrown.problems,
  })
}
