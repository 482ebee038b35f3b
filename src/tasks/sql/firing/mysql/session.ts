/** A session of MySQL or MariaDB. Parameters go by the protocol of prepared statements alone: `mysql2` escapes none. */

import type { EventEmitter } from 'node:events'
import { optionalPackage } from '../../../common/firing/protocol/optional-package.ts'
import type { Transaction } from '../../language/sql-parameters.ts'
import type { Channel } from '../sessions/channel.ts'
import type { Results } from '../sessions/results.ts'
import { type Login, type OpenSession, Refusal, type Session } from '../sessions/session.ts'
import { type Client, failureOf, type Library, logIn } from './client.ts'
import { type Field, rowOf } from './rows.ts'

const QUIT = Buffer.from([1, 0, 0, 0, 1])
/** Flags of the server's status. */
const [IN_TRANSACTION, AUTOCOMMIT] = [1, 2]
/** Statements that begin no transaction that outlasts them. */
const SELF_CONTAINED = /^\s*(select|insert|update|delete|replace|with)\b/i

/** Behind a balancer the second connection may be to another server, where the number is that of somebody else. */
const RUNNING =
  "SELECT 1 FROM information_schema.PROCESSLIST WHERE ID = ? AND USER = SUBSTRING_INDEX(USER(), '@', 1) AND INSTR(INFO, ?) = 1"
/** Characters of a statement that it is known by. */
const SHOWN_LENGTH = 200

/** What a statement without rows gives. */
interface Done {
  readonly affectedRows: number | string
  readonly insertId: number | string
}

export async function load(): Promise<OpenSession> {
  const { default: mysql } = await optionalPackage('mysql2', () => import('mysql2'))
  return async (channel, login) => {
    const { client, version } = await logIn(mysql, channel, login)
    const session = new MysqlSession(mysql, channel, login, client, version)
    // Else a statement by itself would never be committed.
    if ((client.serverStatus & AUTOCOMMIT) === 0) await session.finish('SET autocommit = 1')
    return session
  }
}

class MysqlSession implements Session {
  readonly channel: Channel
  readonly server: string
  readonly #mysql: Library
  readonly #login: Login
  readonly #client: Client
  /** An error tells no status. */
  #isInDoubt = false
  /** The statement that was sent last. */
  #sql = ''

  constructor(mysql: Library, channel: Channel, login: Login, client: Client, version: string) {
    this.channel = channel
    const number = /^(?:5\.5\.5-)?([\d.]*)/.exec(version)?.[1]
    this.server = `${/mariadb/i.test(version) ? 'MariaDB' : 'MySQL'} ${number}`.trim()
    this.#mysql = mysql
    this.#login = login
    this.#client = client
  }

  get isInTransaction(): boolean {
    return this.#isInDoubt || (this.#client.serverStatus & IN_TRANSACTION) !== 0
  }

  run(sql: string, values: readonly unknown[], prepared: boolean, results: Results): Promise<void> {
    const client = this.#client
    const options = { sql, rowsAsArray: true, typeCast: results.isWanted }
    if (!prepared && values.length === 0) return this.#follow(sql, () => client.query(options), results)
    const typed = values.map((value) => this.#typed(value)) as never[]
    const done = this.#follow(sql, () => client.execute(options, typed), results)
    return prepared ? done : done.finally(() => this.channel.isOpen && client.unprepare(options as never))
  }

  /** As they are, all numbers would go as DOUBLE, with which keys and money are rounded. */
  #typed(value: unknown): unknown {
    const { BIGINT, DECIMAL } = this.#mysql.TypedParameter
    if (typeof value !== 'number' && typeof value !== 'bigint') return value
    if (Number.isSafeInteger(value)) return BIGINT(value)
    return String(value).includes('e') ? value : DECIMAL(String(value))
  }

  async begin(isolation: Transaction['isolation']): Promise<void> {
    // It holds for the next transaction only.
    if (isolation !== undefined) await this.finish(`SET TRANSACTION ISOLATION LEVEL ${isolation.toUpperCase()}`)
    await this.finish('START TRANSACTION')
  }

  finish(sql: string): Promise<void> {
    return this.#follow(sql, () => this.#client.query(sql))
  }

  /** By its events, so that rows are not gathered. */
  #follow(sql: string, send: () => EventEmitter, results?: Results): Promise<void> {
    return this.channel.wait((resolve, reject) => {
      this.#isInDoubt = false
      this.#sql = sql
      const command = send().on('end', resolve)
      command.on('error', (error) => {
        const failure = failureOf(error)
        if (!(failure instanceof Refusal) || endsSession(failure)) return this.channel.end(failure)
        this.#isInDoubt = !SELF_CONTAINED.test(sql) || (this.#client.serverStatus & AUTOCOMMIT) === 0
        reject(failure)
      })
      if (results !== undefined) gather(command, results)
    })
  }

  async cancel(other: Channel): Promise<void> {
    const { client } = await logIn(this.#mysql, other, this.#login)
    const { threadId } = this.#client
    // Servers show the values in the place of the parameters, and no space around the statement.
    const [beginning = ''] = this.#sql.trim().slice(0, SHOWN_LENGTH).split(/[?;]/, 1)
    let isThere = false
    await other.wait((resolve) =>
      client.execute(RUNNING, [threadId, beginning.trim()], (_error, rows) => {
        isThere = Array.isArray(rows) && rows.length > 0
        resolve()
      }),
    )
    if (isThere) await other.wait((resolve) => client.query(`KILL QUERY ${threadId}`, () => resolve()))
    await other.wait(() => other.leave(QUIT))
  }

  leave(): void {
    this.channel.leave(QUIT)
  }
}

/** The class 08 is of connections. */
function endsSession({ kind, error }: Refusal): boolean {
  return kind === 'closed' || error.state.startsWith('08')
}

/** A procedure may give several sets of rows: they make one list. */
function gather(command: EventEmitter, results: Results): void {
  let fields: readonly Field[] = []
  command.on('fields', (next: readonly Field[] | undefined) => {
    fields = next ?? []
  })
  command.on('result', (row: readonly unknown[] | Done) => {
    if (!('affectedRows' in row)) return results.add(results.wants(0) ? rowOf(row, fields) : undefined)
    if (!results.isWanted) return
    results.affectedRows = Number(row.affectedRows)
    results.insertId = BigInt.asUintN(64, BigInt(row.insertId)) || undefined
  })
}
