/** What an instance of a task is told about where it runs, and what it has in common with the other steps of its scenario. */

import type { FiringContext } from '../../firing.ts'
import type { KerberosClient, KerberosLogin, TaskSurroundings } from '../../sdk.ts'

interface Shared {
  readonly value: unknown
  readonly close: () => unknown
  holders: number
}

const scopes = new WeakMap<object, Map<string, Shared>>()

export class Surroundings {
  readonly #task: string
  readonly #all: Map<string, Shared>
  readonly #held = new Set<string>()

  /** @param scope the same for all steps of a scenario on a thread */
  constructor(task: string, scope: object = {}) {
    this.#task = task
    this.#all = scopes.get(scope) ?? new Map<string, Shared>()
    scopes.set(scope, this.#all)
  }

  /** What the contract adds to a context. */
  offers(): Omit<TaskSurroundings, keyof FiringContext> {
    return {
      share: (key, open, close) => this.#share(`${this.#task} ${key}`, open, close),
      kerberos: (login) => this.#logIn(login),
    }
  }

  #share<T>(key: string, open: () => T, close?: (value: T) => unknown): T {
    let shared = this.#all.get(key)
    if (shared === undefined) {
      const value = open()
      shared = { value, close: () => close?.(value), holders: 0 }
      this.#all.set(key, shared)
    }
    if (!this.#held.has(key)) shared.holders++
    this.#held.add(key)
    return shared.value as T
  }

  #logIn(login: KerberosLogin): Promise<KerberosClient> {
    return this.#share(
      JSON.stringify(login),
      async () => (await import('./kerberos/log-in.ts')).logIn(login),
      async (client) => (await client.catch(() => undefined))?.close(),
    )
  }

  /** The instance has cleaned up. What it was the last to have is closed, the newest first. */
  async leave(): Promise<void> {
    const held = [...this.#held].reverse()
    this.#held.clear()
    for (const key of held) {
      const shared = this.#all.get(key)!
      if (--shared.holders > 0) continue
      this.#all.delete(key)
      await shared.close()
    }
  }
}
