/** What the lane knows of each request by its ticket: records that are reused, so that a request allocates nothing. */

import { NO_USER } from '../../../lane.ts'
import type { WireConnection } from './wire-connection.ts'

/** Where a request is. */
export const IDLE = 0
/** Held back, until its time has come. */
export const HELD = 1
/** For a connection. */
export const WAITING = 2
export const SENT = 3

export class Request {
  /** One of {@link IDLE}, {@link HELD}, {@link WAITING} and {@link SENT}. */
  state = IDLE
  user = NO_USER
  /** When it was fired, or let go where it was held back. */
  startedAt = 0
  /** For how long it was held back, in milliseconds. */
  held = 0
  /** When it was sent; of one that is held back, when it is let go. */
  partAt = 0
  /** Octets that were sent: a later request may be longer, once a token was renewed. */
  bytes = 0
  /** Which connection it was sent on. */
  connection: WireConnection | null = null
}

export class Requests {
  readonly #all: Request[] = []

  /** Tickets are below this. */
  get size(): number {
    return this.#all.length
  }

  /** Of a ticket below {@link size}. */
  of(ticket: number): Request {
    return this.#all[ticket]!
  }

  begin(ticket: number, now: number, user: number): Request {
    while (this.#all.length <= ticket) this.#all.push(new Request())
    const request = this.of(ticket)
    request.startedAt = now
    request.held = 0
    request.user = user
    return request
  }

  /** None is anywhere any more. */
  clear(): void {
    for (const request of this.#all) request.state = IDLE
  }
}
