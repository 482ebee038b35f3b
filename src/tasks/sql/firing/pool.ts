/** Connections that executions take in turns. Each is opened when somebody needs it, and not again until somebody does. */

import type { TaskExecution } from '../../sdk.ts'
import type { Database, Opened } from './database.ts'
import { closed } from './sessions/channel.ts'
import type { Session } from './sessions/session.ts'

type Asking = Pick<TaskExecution, 'user' | 'waiting' | 'connected' | 'onAbort' | 'keep' | 'kept'>
type Source = Pick<Database, 'open' | 'gate'>

interface Waiter {
  readonly execution: Asking
  readonly resolve: (session: Session) => void
  readonly reject: (reason: unknown) => void
}

export interface Pools {
  of(execution: Asking): Pool
  /** Opens connections ahead, for so many executions at once. Never rejects. */
  warm(executions: number): Promise<unknown>
}

export class Pool implements Pools {
  readonly #source: Source
  readonly #size: number
  #idle: Session[] = []
  /** In the order of their coming. No more than there are iterations in flight. */
  readonly #waiters = new Set<Waiter>()
  /** Those that have not been used yet. */
  readonly #fresh = new Set<Session>()
  #open = 0
  #opening = 0

  constructor(source: Source, size: number) {
    this.#source = source
    this.#size = size
  }

  of(): Pool {
    return this
  }

  warm(executions: number): Promise<unknown> {
    const lacking = Math.min(Math.ceil(executions), this.#size) - this.#open - this.#opening
    return Promise.all(Array.from({ length: Math.max(0, lacking) }, () => this.#openOne()))
  }

  /** A session that is free now. */
  take(): Session | undefined {
    return this.#idle.pop()
  }

  /** Rejects where no connection can be opened, or the execution is given up. */
  wait(execution: Asking): Promise<Session> {
    const isFull = this.#open > 0 && this.#open + this.#opening >= this.#size
    execution.waiting(isFull ? 'turn' : 'connection')
    return new Promise((resolve, reject) => {
      const waiter = { execution, resolve, reject }
      this.#waiters.add(waiter)
      execution.onAbort(() => this.#waiters.delete(waiter) && reject(undefined))
      this.#grow()
    })
  }

  /** One that is still in a transaction is ended, and so rolled back. */
  giveBack(session: Session): void {
    if (!session.channel.isOpen) return
    if (session.isInTransaction) return session.channel.end(closed())
    if (this.#fresh.delete(session)) this.#source.gate.answered()
    this.#handOn(session)
  }

  /** Its statement is given up by this side: its end tells nothing of the server. */
  giveUp(session: Session): void {
    this.#fresh.delete(session)
  }

  #handOn(session: Session): Waiter | undefined {
    const waiter = this.#next()
    if (waiter === undefined) this.#idle.push(session)
    else waiter.resolve(session)
    return waiter
  }

  #next(): Waiter | undefined {
    if (this.#waiters.size === 0) return undefined
    const [waiter] = this.#waiters
    this.#waiters.delete(waiter!)
    return waiter
  }

  #grow(): void {
    while (this.#open + this.#opening < this.#size && this.#opening < this.#waiters.size) void this.#openOne()
  }

  async #openOne(): Promise<void> {
    this.#opening++
    let opened: Opened
    try {
      opened = await this.#source.open()
    } catch (thrown) {
      return this.#failed(thrown)
    }
    const { session, times } = opened
    this.#opening--
    this.#open++
    this.#fresh.add(session)
    session.channel.onEnd = () => this.#ended(session)
    this.#handOn(session)?.execution.connected(times)
    this.#grow()
  }

  /** The failure is that of one who waits; of all, where there is nothing else to wait for. */
  #failed(reason: unknown): void {
    this.#opening--
    if (this.#waiters.size > this.#opening) this.#next()?.reject(reason)
    if (this.#opening > 0) return
    while (this.#open === 0 && this.#waiters.size > 0) this.#next()?.reject(reason)
    this.#grow()
  }

  #ended(session: Session): void {
    this.#open--
    this.#idle = this.#idle.filter((one) => one !== session)
    if (this.#fresh.delete(session)) this.#source.gate.broke()
    this.#grow()
  }
}

/** A connection for each user. An open load has none: there each iteration has one to itself while it lasts. */
export class UserPools implements Pools {
  readonly #source: Source
  readonly #key: string
  readonly #byUser = new Map<number, Pool>()
  readonly #spare: Pool[] = []
  #count = 0

  /** @param key tells it from the other pools of the scenario */
  constructor(source: Source, key: string) {
    this.#source = source
    this.#key = key
  }

  of(execution: Asking): Pool {
    const { user } = execution
    const own = user < 0 ? execution.kept<Pool>(this.#key) : this.#byUser.get(user)
    if (own !== undefined) return own
    const pool = this.#spare.pop() ?? this.#another()
    if (user < 0) execution.keep(this.#key, pool, () => this.#spare.push(pool))
    else this.#byUser.set(user, pool)
    return pool
  }

  warm(executions: number): Promise<unknown> {
    while (this.#count < executions) this.#spare.push(this.#another())
    return Promise.all(this.#spare.map((pool) => pool.warm(1)))
  }

  #another(): Pool {
    this.#count++
    return new Pool(this.#source, 1)
  }
}
