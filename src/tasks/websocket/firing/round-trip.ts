/**
 * A message and its answer over a connection that is open, and no more: what is fired most often, so it takes one promise
 * and no function that waits.
 */

import { connectionFailure } from '../../common/firing/protocol/failures.ts'
import type { Fits } from '../../common/firing/web/fitting.ts'
import type { TaskExecution, TaskResult } from '../../sdk.ts'
import type { WebSocketParameters } from '../language/parameters.ts'
import type { Connection, Waiter } from './connection.ts'
import type { KeptConnections } from './kept-connections.ts'

const NONE: readonly string[] = []

export class RoundTrip implements Waiter {
  readonly #execution: TaskExecution<WebSocketParameters>
  readonly #connection: Connection
  readonly #fits: Fits
  readonly #kept: KeptConnections
  readonly #identity: string
  #resolve!: (result: TaskResult) => void

  /** @param identity under which the connection was taken from `kept` */
  constructor(
    execution: TaskExecution<WebSocketParameters>,
    connection: Connection,
    fits: Fits,
    kept: KeptConnections,
    identity: string,
  ) {
    this.#execution = execution
    this.#connection = connection
    this.#fits = fits
    this.#kept = kept
    this.#identity = identity
  }

  run(opcode: number, payload: Uint8Array): Promise<TaskResult> {
    const connection = this.#connection
    return new Promise((resolve) => {
      this.#resolve = resolve
      this.#execution.sending()
      connection.send(opcode, payload)
      if (connection.await(this)) this.#execution.onAbort(() => connection.abandon(this.#execution))
    })
  }

  message(payload: Uint8Array): boolean {
    const { parameters, user, wantsData } = this.#execution
    if (!this.#fits(payload, parameters.compared ?? NONE)) return false
    const connection = this.#connection
    connection.answered()
    // It may be another's before this one has been told.
    this.#execution.onAbort(undefined)
    this.#kept.giveBack(user, this.#identity, connection)
    this.#resolve(connection.withBytes({ ok: true, data: wantsData ? new Uint8Array(payload) : undefined } as const))
    return true
  }

  end(why: Error): void {
    this.#connection.leave()
    this.#resolve(this.#connection.withBytes({ ...connectionFailure(why) }))
  }
}
