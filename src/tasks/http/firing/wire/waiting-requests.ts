/**
 * Requests that wait for a connection, first come, first served.
 *
 * A target, or the way to it, may stand still while an open load goes on: thousands wait then. What has waited for long is
 * not sent when things move again, for it would come at once, on top of what is asked for.
 */

import { HELD_BACK, STANDSTILL_MS } from '../../../common/firing/connecting/standstill.ts'
import type { PoolClient } from './connection-owner.ts'
import { TicketQueue } from './ticket-queue.ts'

export class WaitingRequests<Connection> {
  readonly #client: PoolClient<Connection>
  readonly #queue = new TicketQueue()
  #count = 0
  /** Since when nothing has moved while somebody waited. */
  #stillSince = 0

  constructor(client: PoolClient<Connection>) {
    this.#client = client
  }

  get count(): number {
    return this.#count
  }

  add(ticket: number, now: number): void {
    if (this.#count === 0) this.#stillSince = now
    this.#queue.push(ticket)
    this.#count++
  }

  /** The one that has waited longest; only where one waits. */
  take(): number {
    let ticket = this.#queue.shift()
    while (!this.#client.isWaiting(ticket)) ticket = this.#queue.shift()
    this.#count--
    return ticket
  }

  /** One of them does not wait any more. */
  withdraw(): void {
    this.#count--
  }

  /**
   * There is a connection, or room on one, while somebody waits.
   *
   * @param withdrawn told of each request that is given up, before it is
   */
  moves(now: number, withdrawn: () => void): void {
    const stillMs = now - this.#stillSince
    this.#stillSince = now
    if (stillMs < STANDSTILL_MS) return
    for (let left = this.#queue.length; left > 0; left--) {
      const ticket = this.#queue.shift()
      if (!this.#client.isWaiting(ticket)) continue
      if (!this.#client.isLate(ticket, now)) this.#queue.push(ticket)
      else {
        withdrawn()
        this.#client.unconnected(ticket, 'connect_timeout', HELD_BACK)
      }
    }
  }

  clear(): void {
    this.#count = 0
  }
}
