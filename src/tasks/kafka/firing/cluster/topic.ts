/** What is known of a topic: who leads its partitions. The cluster is asked once for all who want to know, and not too often. */

import { setTimeout as sleep } from 'node:timers/promises'
import type { BrokerAddress } from '../../language/kafka-parameters.ts'

/** By partition; undefined where there is none. */
export type Leaders = readonly (BrokerAddress | undefined)[]

const LEAST_PAUSE_MS = 100
/** So that new partitions are found, and leaders that have moved without an error. */
const OLDEST_MS = 30_000

export class Topic {
  readonly name: string
  readonly #ask: () => Promise<Leaders>
  readonly #signal: AbortSignal
  #leaders: Leaders | undefined
  #looking: Promise<Leaders> | undefined
  #lookedAt = -Infinity

  constructor(name: string, ask: () => Promise<Leaders>, signal: AbortSignal) {
    this.name = name
    this.#ask = ask
    this.#signal = signal
  }

  /** As they were last; undefined before the first answer. */
  get leaders(): Leaders | undefined {
    if (this.#leaders !== undefined && performance.now() - this.#lookedAt > OLDEST_MS) this.doubt()
    return this.#leaders
  }

  look(): Promise<Leaders> {
    this.#looking ??= this.#look().finally(() => {
      this.#lookedAt = performance.now()
      this.#looking = undefined
    })
    return this.#looking
  }

  async #look(): Promise<Leaders> {
    const pauseMs = this.#lookedAt + LEAST_PAUSE_MS - performance.now()
    if (pauseMs > 0) await sleep(pauseMs, undefined, { signal: this.#signal })
    this.#leaders = await this.#ask()
    return this.#leaders
  }

  /** Has it looked at again. What is known holds meanwhile, so that one bad partition does not hold up the others. */
  doubt(): void {
    if (this.#looking === undefined) this.look().catch(() => {})
  }
}
