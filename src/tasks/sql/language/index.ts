/** The `sql` task as suites, reports and `vajra tasks` know it. */

import { wordsFor } from '../../../suite/notation/suggest.ts'
import { endpointLanguage } from '../../common/language/endpoint.ts'
import type { TaskLanguage } from '../../language.ts'
import { buildSqlParameters } from './build-parameters.ts'
import { explainSqlFailure } from './conditions.ts'
import { dialectOf } from './database-url.ts'
import type { SqlParameters } from './sql-parameters.ts'
import { sqlProblems } from './sql-rules.ts'
import { sqlSchema, type WrittenSql } from './sql-schema.ts'
import { sqlTemplates } from './statement-rules.ts'
import { statementName } from './statement-text.ts'

export const language = {
  ...endpointLanguage,
  title: 'SQL',
  description: 'Runs a statement or a transaction on PostgreSQL, MySQL or MariaDB, and reads all rows.',
  category: 'database',
  schema: sqlSchema,
  metrics: { sql_rows: 'count' },
  answers: ['json', 'regex', 'body'],
  templates: sqlTemplates,
  otherWords: wordsFor('postgres postgresql pg mysql mariadb jdbc database db', 'sql'),
  problems: sqlProblems,
  build: buildSqlParameters,
  nameOf: ({ query, url }) =>
    query === undefined ? 'transaction' : statementName(query, dialectOf(url) ?? 'postgres'),
  explain: explainSqlFailure,
} satisfies TaskLanguage<WrittenSql, SqlParameters>
