/**
 * Opens connections to one target without hammering it. While all is well, whoever asks connects at once. After a failure
 * there is one attempt at a time, after a pause that grows from 10 ms to 1 s; those who ask meanwhile fail with it, or go on
 * when it has succeeded.
 */

import { setTimeout as sleep } from 'node:timers/promises'
import { BackOff } from '../connecting/back-off.ts'

/** All who ask count as one user of {@link BackOff}. */
const ALL = 0

export class ConnectGate {
  readonly #backOff: BackOff
  readonly #signal: AbortSignal
  #notBefore = 0
  #isFailing = false
  #trial: Promise<unknown> | undefined

  /** @param signal once it is aborted, nobody waits and nothing is opened */
  constructor(timeoutMs: number, signal: AbortSignal) {
    this.#backOff = new BackOff(timeoutMs)
    this.#signal = signal
  }

  /** @param connect has a time limit of its own */
  async open<T>(connect: () => Promise<T>): Promise<T> {
    while (this.#trial !== undefined) await this.#trial
    if (!this.#isFailing) return this.#attempt(connect)
    const trial = this.#try(connect)
    this.#trial = trial
    return trial
  }

  async #try<T>(connect: () => Promise<T>): Promise<T> {
    try {
      await sleep(Math.max(0, this.#notBefore - performance.now()), undefined, { signal: this.#signal })
      this.#isFailing = false
      return await this.#attempt(connect)
    } finally {
      this.#trial = undefined
    }
  }

  async #attempt<T>(connect: () => Promise<T>): Promise<T> {
    this.#signal.throwIfAborted()
    try {
      return await connect()
    } catch (thrown) {
      this.broke()
      throw thrown
    }
  }

  /** A connection has ended before anything was answered on it. Many at once count as one. */
  broke(): void {
    if (this.#isFailing) return
    this.#isFailing = true
    this.#backOff.failed(ALL)
    this.#notBefore = performance.now() + this.#backOff.delayOf(ALL)
  }

  /** The target has answered: the next pause is the shortest. */
  answered(): void {
    this.#backOff.succeeded(ALL)
  }
}
