/**
 * A session of PostgreSQL. `pg` writes the messages. Answers are read here, for `pg` decodes every row, holds a message of
 * any length, and can be kept in a loop by one that is malformed.
 */

import { hash } from 'node:crypto'
import { Failure } from '../../../common/firing/protocol/failures.ts'
import type { Transaction } from '../../language/sql-parameters.ts'
import { type Channel, garbled } from '../sessions/channel.ts'
import type { Results } from '../sessions/results.ts'
import { type Login, type OpenSession, Refusal, type Session } from '../sessions/session.ts'
import { type ClientStream, Handshake, speakTls } from './log-in.ts'
import { errorOf, framed, type MessageSink } from './messages.ts'
import { type Column, columnsOf, rowOf } from './rows.ts'

const TERMINATE = framed('X', Buffer.alloc(0))
const CANCEL_REQUEST = 80_877_102
/** Notices, notifications and settings come at any time, and so does the error that ends a session. */
const ANY_TIME = 'NASE'
const IN_ANSWERS = '123TDCZnIGHdc'
/** The server has no such statement, or one whose tables have changed under it. */
const STALE = ['26000', '0A000']
const IDLE = 'I'.charCodeAt(0)

/** What is used of the connection in a client of `pg`. */
interface Writer {
  query(text: string): void
  close(what: { type: 'S'; name: string }): void
  parse(what: { name: string; text: string }): void
  bind(what: { statement: string; values: readonly unknown[] }): void
  describe(what: { type: 'P' }): void
  execute(): void
  sync(): void
  sendCopyFail(why: string): void
}

/** What has been sent, and is not answered yet. */
interface Request {
  readonly results?: Results
  readonly text?: string
  /** Empty for a statement that is not kept. */
  readonly name?: string
  readonly resolve: () => void
  readonly reject: (reason: unknown) => void
}

export function load(): OpenSession {
  return async (channel, login) => {
    const handshake = new Handshake(channel, login)
    await handshake.run()
    return new PostgresSession(channel, login, handshake)
  }
}

class PostgresSession implements Session, MessageSink {
  readonly channel: Channel
  readonly server: string
  isInTransaction = false
  readonly #login: Login
  readonly #key: Buffer | undefined
  readonly #stream: ClientStream
  readonly #writer: Writer
  /** Names by text. No more than the scenario has statements. */
  readonly #prepared = new Map<string, string>()
  #request: Request | undefined
  #columns: readonly Column[] = []
  #failure: Failure | undefined
  /** Until the server has read the text it has seen no value, so what it says has none. */
  #isParsing = false

  constructor(channel: Channel, login: Login, { reader, stream, client, version, key }: Handshake) {
    this.channel = channel
    this.server = `PostgreSQL ${version}`.trim()
    this.#login = login
    this.#key = key
    this.#stream = stream
    this.#writer = client.connection as unknown as Writer
    reader.sink = this
  }

  run(text: string, values: readonly unknown[], prepared: boolean, results: Results): Promise<void> {
    return this.channel.wait((resolve, reject) => {
      const writer = this.#writer
      const known = prepared ? this.#prepared.get(text) : undefined
      // Behind a proxy other clients have the same session: a name must not stand for two texts.
      const name = known ?? (prepared ? `vajra_${hash('sha256', text).slice(0, 24)}` : '')
      this.#request = { results, text, name, resolve, reject }
      this.#isParsing = known === undefined
      this.#stream.cork()
      if (prepared && known === undefined) writer.close({ type: 'S', name })
      if (known === undefined) writer.parse({ name, text })
      writer.bind({ statement: name, values })
      if (results.isWanted) writer.describe({ type: 'P' })
      writer.execute()
      writer.sync()
      this.#stream.uncork()
    })
  }

  begin(isolation: Transaction['isolation']): Promise<void> {
    return this.finish(isolation === undefined ? 'BEGIN' : `BEGIN ISOLATION LEVEL ${isolation.toUpperCase()}`)
  }

  finish(words: string): Promise<void> {
    return this.channel.wait((resolve, reject) => {
      this.#request = { resolve, reject }
      this.#writer.query(words)
    })
  }

  async cancel(other: Channel): Promise<void> {
    if (this.#key === undefined) return
    const request = Buffer.concat([Buffer.alloc(8), this.#key])
    request.writeInt32BE(request.length, 0)
    request.writeInt32BE(CANCEL_REQUEST, 4)
    await speakTls(other, this.#login)
    // The server answers by closing.
    await other.wait(() => other.write(request))
  }

  leave(): void {
    this.channel.leave(TERMINATE)
  }

  wants(type: string, length: number): boolean {
    const request = this.#request
    if (!(request !== undefined && IN_ANSWERS.includes(type)) && !ANY_TIME.includes(type)) throw garbled()
    if (type === 'D') return request?.results?.wants(length) === true
    return type === 'Z' || type === 'E' || ((type === 'T' || type === 'C') && request?.results?.isWanted === true)
  }

  take(type: string, body: Buffer | undefined): void {
    const request = this.#request
    if (type === 'D') request?.results?.add(body && rowOf(body, this.#columns))
    else if (type === 'd') request?.results?.add()
    else if (type === '1') this.#parsed(request!)
    else if (type === 'G') this.#refuseCopy()
    else if (body === undefined) return
    else if (type === 'Z') this.#ready(request!, body.readUInt8(0))
    else if (type === 'E') this.#refused(body)
    else if (type === 'T') this.#columns = columnsOf(body)
    else
      request!.results!.affectedRows = Number(
        /^(?:INSERT \d+|UPDATE|DELETE|MERGE) (\d{1,15})\0/.exec(body.toString())?.[1] ?? 0,
      )
  }

  #parsed({ text, name }: Request): void {
    this.#isParsing = false
    if (text !== undefined && name) this.#prepared.set(text, name)
  }

  /** The server has passed over the Sync that was sent with the statement. */
  #refuseCopy(): void {
    this.#failure = new Failure('sql_statement', 'SQL_COPY_IN')
    this.#writer.sendCopyFail('there are no rows to send')
    this.#writer.sync()
  }

  #refused(body: Buffer): void {
    const { state, message, constraint, isFatal } = errorOf(body)
    const refusal = new Refusal({ state, message }, this.#isParsing && !isFatal ? message : constraint)
    if (isFatal || this.#request === undefined) throw refusal
    if (STALE.includes(state)) this.#prepared.delete(this.#request.text ?? '')
    this.#failure ??= refusal
  }

  #ready({ resolve, reject }: Request, status: number): void {
    const failure = this.#failure
    this.isInTransaction = status !== IDLE
    this.#request = undefined
    this.#failure = undefined
    this.#isParsing = false
    if (failure === undefined) resolve()
    else reject(failure)
  }
}
