/** A step of `sql` on a load thread: takes a connection, runs a statement or a transaction, and gives it back clean. */

import { connectionFailure, Failure } from '../../common/firing/protocol/failures.ts'
import type { ProtocolContext } from '../../common/firing/protocol/protocol.ts'
import { failure, type TaskExecution, type TaskResult, type TypedInstance } from '../../sdk-task.ts'
import type { SqlParameters } from '../language/sql-parameters.ts'
import { sentText } from '../language/statement-text.ts'
import { Database } from './database.ts'
import { Pool, type Pools, UserPools } from './pool.ts'
import { sentValues } from './sent-values.ts'
import { Results } from './sessions/results.ts'
import { Refusal, type Session } from './sessions/session.ts'

/** By statement. */
type Values = readonly (readonly unknown[])[]

export class SqlStep implements TypedInstance<SqlParameters> {
  readonly #parameters: SqlParameters
  readonly #context: ProtocolContext
  readonly #texts: readonly string[]
  #database!: Database
  #pools!: Pools

  constructor(parameters: SqlParameters, context: ProtocolContext) {
    this.#parameters = parameters
    this.#context = context
    this.#texts = parameters.statements.map(({ text }) => sentText(text))
  }

  async setup(): Promise<void> {
    const context = this.#context
    const { url, user, auth, secure, tls, socket, pool } = this.#parameters
    const key = JSON.stringify([url, user, auth?.sent, auth?.mtls, secure, { ...tls, path: null }, socket, pool])
    const database = await context.share(
      `database ${key}`,
      () => Database.of(this.#parameters, context),
      async (shared) => (await shared.catch(() => undefined))?.close(),
    )
    this.#database = database
    this.#pools = context.share(key, () => (pool === 'user' ? new UserPools(database, key) : new Pool(database, pool)))
  }

  warm(executions: number): unknown {
    return this.#pools.warm(executions)
  }

  async execute(execution: TaskExecution<SqlParameters>): Promise<TaskResult> {
    const { dialect, statements, transaction, maxRows } = execution.parameters
    let values: Values
    try {
      values = statements.map((statement) => sentValues(statement, dialect))
    } catch (thrown) {
      // So that it counts as unsent.
      execution.waiting('turn')
      throw thrown
    }
    const pool = this.#pools.of(execution)
    const session = pool.take() ?? (await pool.wait(execution))
    const { channel } = session
    const { bytesSent, bytesReceived } = channel
    const bytes = () => ({
      bytesSent: channel.bytesSent - bytesSent,
      bytesReceived: channel.bytesReceived - bytesReceived,
    })
    let result = failure('given up')
    try {
      if (!execution.sending()) return result
      execution.onAbort(() => {
        execution.count(bytes())
        pool.giveUp(session)
        void this.#database.interrupt(session)
      })
      const results = new Results(execution.wantsData, maxRows)
      await this.#run(session, values, results)
      execution.measure('sql_rows', results.total, 'count')
      result = { ok: true, data: results.json(transaction !== undefined) }
    } catch (thrown) {
      const isRefusal = thrown instanceof Refusal
      result = isRefusal ? failure(thrown, thrown.kind, { data: { error: thrown.error } }) : connectionFailure(thrown)
      if (channel.isOpen && session.isInTransaction) {
        await session.finish('ROLLBACK').catch((reason) => channel.end(reason))
      }
    } finally {
      execution.onAbort(undefined)
      pool.giveBack(session)
    }
    return { ...result, ...bytes() }
  }

  async #run(session: Session, values: Values, results: Results): Promise<void> {
    const { transaction, prepared } = this.#parameters
    if (transaction !== undefined) await session.begin(transaction.isolation)
    for (let index = 0; index < values.length; index++) {
      await session.run(this.#texts[index]!, values[index]!, prepared, results)
      results.endStatement()
    }
    if (transaction !== undefined) await session.finish(transaction.commit ? 'COMMIT' : 'ROLLBACK')
    if (session.isInTransaction) throw new Failure('sql_error', 'SQL_LEFT_OPEN')
  }
}
