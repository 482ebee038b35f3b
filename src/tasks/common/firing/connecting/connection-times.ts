/**
 * When the parts of opening a connection were over, and those of the request it was opened for. Only such a request is
 * looked at so closely: to read the clock for each would cost what it is to measure.
 */

import { performance } from 'node:perf_hooks'
import type { PartTimes } from '../../../lane.ts'

export class ConnectionTimes {
  #begunAt = 0
  #connectedAt = 0
  #readyAt = 0
  #sentAt = 0
  #firstByteAt = 0
  /** Whether the request that it was opened for is in flight. */
  awaited = false

  begin(now: number): void {
    this.#begunAt = now
    this.#connectedAt = 0
    this.awaited = false
  }

  /** TCP is connected, and TLS is spoken next. */
  connected(now: number): void {
    this.#connectedAt = now
  }

  ready(now: number): void {
    this.#readyAt = now
  }

  /** The first request on it is sent. @param firedAt when that was fired: one that came later has not waited for it */
  sent(firedAt: number, now: number): void {
    this.awaited = firedAt < this.#readyAt
    this.#sentAt = now
    this.#firstByteAt = 0
  }

  /** Octets of the answer have come. */
  received(): void {
    if (this.#firstByteAt === 0) this.#firstByteAt = performance.now()
  }

  /** The answer is whole. @param lookedUpAt when the name was looked up; undefined for an address */
  take(lookedUpAt: number | undefined): PartTimes {
    this.awaited = false
    const named = lookedUpAt ?? this.#begunAt
    const connected = this.#connectedAt === 0 ? this.#readyAt : this.#connectedAt
    return {
      lookup: Math.max(0, named - this.#begunAt),
      connecting: Math.max(0, connected - named),
      tls: Math.max(0, this.#readyAt - connected),
      waiting: this.#firstByteAt - this.#sentAt,
      receiving: performance.now() - this.#firstByteAt,
    }
  }
}
