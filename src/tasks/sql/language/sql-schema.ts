/** A step of `sql`, as suites write it. */

import * as z from 'zod'
import { connectionKeys } from '../../../suite/contents/connection-shape.ts'
import { strayKeys } from '../../../suite/notation/issues.ts'
import { wordsFor } from '../../../suite/notation/suggest.ts'
import { endpointKeys } from '../../common/language/endpoint.ts'
import { SQL_ENDPOINT } from './database-url.ts'
import { DEFAULT_MAX_ROWS, DEFAULT_POOL_SIZE, ISOLATIONS } from './sql-parameters.ts'

/** Both protocols count them in 16 bits. */
const MOST_PARAMETERS = 65_535
const MOST_STATEMENTS = 1000
const LARGEST_POOL = 10_000
const MOST_ROWS = 100_000

const query = z
  .string()
  .min(1)
  .meta({
    title: 'Query',
    description: 'One statement, without templates. Its values are $1, $2, … for PostgreSQL, and ? for MySQL.',
    examples: ['SELECT total FROM orders WHERE id = $1'],
  })

const parameters = z
  .array(z.unknown())
  .max(MOST_PARAMETERS)
  .optional()
  .meta({
    title: 'Parameters',
    description:
      'The values of the statement in order, sent apart from its text: texts with templates, numbers, true, false, null, lists, { json: … }, and bytes as { hex: … } or { base64: … }.',
    examples: [['{{orderId}}']],
  })

const STATEMENT_WORDS = {
  ...wordsFor('sql statement text command', 'query'),
  ...wordsFor('params values args arguments bind binds bindings', 'parameters'),
}

const statement = z.strictObject({ query, parameters })
strayKeys.add(statement, { synonyms: STATEMENT_WORDS })

export const sqlSchema = z
  .strictObject({
    ...endpointKeys(SQL_ENDPOINT, 'Server and database: postgres://, postgresql://, mysql:// or mariadb://.'),
    socket: connectionKeys('this step').socket,
    user: z
      .string()
      .min(1)
      .optional()
      .meta({
        title: 'User',
        description: 'Who logs in without a password: trusted, by a certificate, or by Kerberos. Else `auth.basic`.',
        examples: ['shop'],
      }),
    query: query.optional(),
    parameters,
    transaction: z
      .array(z.union([z.string().min(1), statement]))
      .min(1)
      .max(MOST_STATEMENTS)
      .optional()
      .meta({
        title: 'Transaction',
        description: 'In place of `query`: statements that are committed together, or rolled back if one fails.',
        examples: [[{ query: 'UPDATE stock SET amount = amount - 1 WHERE id = $1', parameters: ['{{product}}'] }]],
      }),
    isolation: z
      .enum(ISOLATIONS)
      .optional()
      .meta({ title: 'Isolation', description: 'Of the transaction; that of the server unless given.' }),
    commit: z.boolean().optional().meta({
      title: 'Commit',
      description: 'With false the transaction is rolled back at its end, and leaves the data as they were.',
      default: true,
    }),
    prepared: z.boolean().optional().meta({
      title: 'Prepared',
      description:
        'A connection prepares each statement once. With false it does so every time, as PgBouncer needs it; parameters stay parameters.',
      default: true,
    }),
    pool: z
      .union([z.int().min(1).max(LARGEST_POOL), z.literal('user')])
      .optional()
      .meta({
        title: 'Pool',
        description:
          'Connections of each load thread at the most, shared by the steps of the scenario; or `user`: one for each user.',
        default: DEFAULT_POOL_SIZE,
      }),
    maxRows: z.int().min(0).max(MOST_ROWS).optional().meta({
      title: 'Rows kept',
      description: 'Rows of a statement that `extract` and `expect` see. All are read and counted.',
      default: DEFAULT_MAX_ROWS,
    }),
  })
  .meta({ title: 'SQL' })

strayKeys.add(sqlSchema, {
  name: 'sql',
  beside: 'name extract expect measure until retry think when repeat continueOnError tags'.split(' '),
  synonyms: {
    ...STATEMENT_WORDS,
    ...wordsFor('dsn uri connection connectionString jdbcUrl host port database dbname driver', 'url'),
    ...wordsFor('statements queries batch', 'transaction'),
    ...wordsFor('isolationLevel transactionIsolation', 'isolation'),
    ...wordsFor('poolSize connections maxConnections maxOpenConns connectionLimit maximumPoolSize', 'pool'),
    ...wordsFor('queryTimeout statementTimeout', 'timeout'),
    ...wordsFor('limit rows', 'maxRows'),
    ...wordsFor('ssl sslmode', 'tls'),
    username: 'user',
    password: 'auth: { basic: { username: …, password: env:NAME } }',
    rollback: 'commit: false',
    pgbouncer: 'prepared: false',
  },
})

export type WrittenSql = z.output<typeof sqlSchema>
