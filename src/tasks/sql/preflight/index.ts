/** Each database is logged in at, as each user. No statement is tried: `setup` may yet create its tables. */

import { slotsOf } from '../../../suite/templates/template.ts'
import { preflightOf } from '../../common/preflight/preflight-of.ts'
import { explainSqlFailure } from '../language/conditions.ts'
import type { SqlParameters } from '../language/sql-parameters.ts'

export const preflight = preflightOf<SqlParameters>(explainSqlFailure, ({ url, user }) =>
  // Whoever looks does not know the variables of the suite.
  slotsOf(url).some(({ name }) => name !== 'node') ? null : [url, user],
)
