/** Refuses a suite that is not valid after flags have written into it. */

import type { SuiteSource } from '../../../api/ports/node-port.ts'
import { type Problem, VajraError } from '../../../base/errors.ts'
import { withPlaces } from '../../../reading/suites/places.ts'
import { optionError } from '../../flags/settings.ts'

/**
 * Tells problems of what flags have written as problems of the flags, and others with their places in the suite's file.
 *
 * @param flagAt where a flag has written at this path, how that is called
 */
export function refuse(
  problems: readonly Problem[],
  flagAt: (path: string) => string | undefined,
  { text }: SuiteSource,
): never {
  const bare = problems.map(({ line: _, column: __, ...problem }) => problem)
  const own = bare.flatMap((problem) => {
    const path = flagAt(problem.path)
    return path === undefined ? [] : [{ ...problem, path }]
  })
  if (own.length > 0) throw optionError(own)
  throw new VajraError('SUITE_INVALID', 'the suite is not valid', { problems: withPlaces(bare, text) })
}
