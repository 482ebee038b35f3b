/** JSON Schemas of errors. */

import { ERROR_KINDS } from '../../base/errors.ts'
import { count, list, object, ref, text } from './parts/schema-parts.ts'

/** With its place in a suite's text. */
export const Problem = object({ path: text, message: text, hint: text, line: count, column: count }, [
  'hint',
  'line',
  'column',
])

export const ErrorDocument = object(
  {
    code: { type: 'string', enum: Object.keys(ERROR_KINDS) },
    message: text,
    hint: text,
    errors: { ...list(ref('Problem')), minItems: 1 },
  },
  ['hint'],
)
