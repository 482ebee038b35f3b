/** One step on a thread: it comes by its connection, and does with it what the suite says. */

import { connectionFailure } from '../../common/firing/protocol/failures.ts'
import type { ProtocolContext } from '../../common/firing/protocol/protocol.ts'
import { compileFits, type Fits } from '../../common/firing/web/fitting.ts'
import { WebClient } from '../../common/firing/web/web-client.ts'
import type { TaskExecution, TaskResult, TypedInstance } from '../../sdk.ts'
import type { WebSocketParameters } from '../language/parameters.ts'
import { type Connection, NOT_OPEN } from './connection.ts'
import { BINARY, TEXT } from './frames/frame.ts'
import { InboxRoom, type Letter } from './inbox.ts'
import { KeptConnections } from './kept-connections.ts'
import { payloadOf } from './messages.ts'
import { type Opened, Opener } from './opener.ts'
import { RoundTrip } from './round-trip.ts'

type Execution = TaskExecution<WebSocketParameters>

const leave = (connection: Connection): void => connection.leave()

export class WebSocketStep implements TypedInstance<WebSocketParameters> {
  readonly #parameters: WebSocketParameters
  readonly #context: ProtocolContext
  readonly #room: InboxRoom
  readonly #fits: Fits
  readonly #sends: boolean
  readonly #opcode: number
  readonly #isRoundTrip: boolean
  readonly #messageVaries: boolean
  readonly #identityVaries: boolean
  #payload: Uint8Array | undefined
  #client!: WebClient
  #opener!: Opener
  #kept!: KeptConnections

  constructor(parameters: WebSocketParameters, context: ProtocolContext, varying: ReadonlySet<string>) {
    this.#parameters = parameters
    this.#context = context
    this.#fits = compileFits(parameters.tests ?? [])
    this.#sends = (parameters.send ?? parameters.binary) !== undefined
    this.#opcode = parameters.binary === undefined ? TEXT : BINARY
    this.#isRoundTrip = this.#sends && parameters.count === 1 && !parameters.ping && parameters.waitMs === 0
    this.#messageVaries = varying.has('send') || varying.has('binary')
    this.#identityVaries = ['url', 'headers', 'protocols'].some((key) => varying.has(key))
    this.#room = context.share('inboxes', () => new InboxRoom())
    if (parameters.uses === 'earlier' && parameters.count > 0 && !this.#sends) this.#room.isRead = true
  }

  async setup(): Promise<void> {
    const parameters = this.#parameters
    const context = this.#context
    const { uses, url, headers, protocols, compression, auth, tls, proxy, socket } = parameters
    if (!this.#messageVaries) this.#payload = payloadOf(parameters, context.attachments)
    if (uses === 'earlier') return
    this.#client = await WebClient.of(parameters, context, true)
    this.#opener = new Opener(this.#client, context, uses === 'opens' ? this.#room : undefined)
    if (uses === 'opens') return
    const alike = JSON.stringify([url, headers, protocols, compression, auth, tls, proxy, socket])
    this.#kept = context.share(alike, () => new KeptConnections())
  }

  execute(execution: Execution): Promise<TaskResult> {
    const { parameters } = execution
    // Until it is known that there is something to send, and something to send it on.
    if (parameters.uses === 'earlier' || this.#messageVaries) execution.waiting('turn')
    const payload = this.#messageVaries ? payloadOf(parameters, this.#context.attachments) : this.#payload
    if (parameters.uses === 'kept') return this.#overKept(execution, payload)
    if (parameters.uses === 'opens') return this.#overNew(execution, payload)
    const connection = execution.kept<Connection>(parameters.connection)
    if (connection === undefined) throw NOT_OPEN
    // What came before its end may still be received.
    if (this.#sends && connection.end !== undefined) throw connection.end
    return this.#act(execution, connection, payload)
  }

  async #overNew(execution: Execution, payload: Uint8Array | undefined): Promise<TaskResult> {
    const { parameters } = execution
    const opened = await this.#opener.open(execution, this.#client.cookiesOf(parameters, execution))
    if ('ok' in opened) return opened
    execution.keep(parameters.connection, opened.connection, leave)
    return this.#act(execution, opened.connection, payload, opened)
  }

  #overKept(execution: Execution, payload: Uint8Array | undefined): Promise<TaskResult> {
    const { parameters, user } = execution
    // A user stays who it is while its cookies change, as in a browser.
    let identity = user < 0 ? (this.#client.cookiesOf(parameters, execution) ?? '') : ''
    if (this.#identityVaries) identity += JSON.stringify([parameters.url, parameters.headers, parameters.protocols])
    const connection = this.#kept.take(user, identity)
    if (connection === undefined || !this.#isRoundTrip) return this.#keeping(execution, payload, identity, connection)
    return new RoundTrip(execution, connection, this.#fits, this.#kept, identity).run(this.#opcode, payload!)
  }

  /** @param taken undefined where there is none yet */
  async #keeping(
    execution: Execution,
    payload: Uint8Array | undefined,
    identity: string,
    taken: Connection | undefined,
  ): Promise<TaskResult> {
    const { parameters, user } = execution
    let connection = taken
    const isNew = connection === undefined
    if (connection === undefined) {
      const opened = await this.#opener.open(execution, this.#client.cookiesOf(parameters, execution))
      if ('ok' in opened) return opened
      connection = opened.connection
      opened.listen()
    }
    const result = await this.#act(execution, connection, payload)
    // An answer that comes late would be taken for that of the next.
    if (result.ok) this.#kept.giveBack(user, identity, connection)
    else connection.leave()
    if (isNew && result.ok) this.#client.wires.gate.answered()
    else if (isNew && !execution.signal.aborted) this.#client.wires.gate.broke()
    return result
  }

  /** Never rejects. @param opened where it is new, and has not been read yet */
  async #act(
    execution: Execution,
    connection: Connection,
    payload: Uint8Array | undefined,
    opened?: Opened,
  ): Promise<TaskResult> {
    const { count, ping, waitMs, close } = execution.parameters
    let data: unknown
    try {
      const mayGo = execution.sending()
      if (mayGo && payload !== undefined) connection.send(this.#opcode, payload)
      const receiving = mayGo && count > 0 ? this.#receive(execution, connection) : undefined
      opened?.listen()
      if (!mayGo) throw NOT_OPEN
      execution.onAbort(() => connection.abandon(execution))
      if (receiving !== undefined) {
        const letter = await receiving
        data = letter.payload
        if (!this.#sends && letter.afterMs !== undefined) execution.measure('time_to_answer', letter.afterMs, 'ms')
      } else if (payload !== undefined) await connection.flushed()
      if (ping) await connection.ping()
      if (waitMs > 0) await hold(execution, connection, waitMs)
      if (close !== undefined) {
        const closed = await connection.close(close)
        data ??= closed
      }
    } catch (thrown) {
      return connection.withBytes({ ...connectionFailure(thrown) })
    }
    const answer = opened === undefined ? { data } : { status: 101, headers: opened.headers, data }
    return connection.withBytes({ ok: true, data: answer } as const)
  }

  /** The answer to what the step sends comes after it; a step that sends nothing looks at what has come before, too. */
  #receive(execution: Execution, connection: Connection): Promise<Letter> {
    const { count, compared = [] } = execution.parameters
    const fits = (payload: Uint8Array): boolean => this.#fits(payload, compared)
    const { inbox } = connection
    if (this.#sends || inbox === undefined) return connection.receive(fits, count, execution.wantsData)
    execution.measure('messages_dropped', inbox.takeDropped(), 'count')
    const taken = inbox.take(fits, count)
    if (taken.length === count) return Promise.resolve(taken.at(-1)!)
    return connection.receive(fits, count - taken.length, execution.wantsData)
  }
}

async function hold(execution: Execution, connection: Connection, ms: number): Promise<void> {
  const before = connection.messages
  const measure = (): void => execution.measure('messages', connection.messages - before, 'count')
  // Once the execution is over, nothing counts.
  execution.onAbort(() => {
    measure()
    connection.abandon(execution)
  })
  try {
    await connection.hold(ms)
  } finally {
    measure()
    execution.onAbort(() => connection.abandon(execution))
  }
}
