/** PostgreSQL and MySQL as one protocol. The client of each is loaded by the first step that needs it. */

import { exactJson } from '../../../suite/notation/exact-json.ts'
import type { Protocol } from '../../common/firing/protocol/protocol.ts'
import { success } from '../../sdk-task.ts'
import type { SqlParameters, Statement } from '../language/sql-parameters.ts'
import { sentText } from '../language/statement-text.ts'
import { Database } from './database.ts'
import { SqlStep } from './sql-step.ts'

export const protocol: Protocol<SqlParameters> = {
  create: (parameters, context) => new SqlStep(parameters, context),

  async probe(parameters, context) {
    const database = await Database.of(parameters, context)
    context.signal.addEventListener('abort', () => void database.close(), { once: true })
    try {
      context.signal.throwIfAborted()
      const { session } = await database.open()
      return success(`is ${session.server}, and lets ${database.login.user} in${parameters.secure ? ' over TLS' : ''}`)
    } finally {
      await database.close()
    }
  },

  isLiteral: ([key, , part]) => key !== 'url' && !(key === 'statements' && part === 'values'),

  shown: ({ url, statements, transaction }) => ({
    method: transaction === undefined ? 'QUERY' : 'TRANSACTION',
    url,
    headers: [],
    body: Buffer.from(statements.map(shownStatement).join('\n')),
  }),
}

function shownStatement({ text, values }: Statement): string {
  return `${sentText(text).trim()}${values.length === 0 ? '' : `\n-- with ${exactJson(values)}`}`
}
