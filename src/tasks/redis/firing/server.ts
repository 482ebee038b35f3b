/** The connections of a thread to one server: those that executions share, and those that one has to itself. */

import { ConnectGate } from '../../common/firing/protocol/connect-gate.ts'
import { Failure } from '../../common/firing/protocol/failures.ts'
import type { TaskExecution } from '../../sdk.ts'
import { Connection, type Library, type Way } from './connection.ts'

type Waiter = Pick<TaskExecution<unknown>, 'waiting' | 'connected'>

export class Server {
  readonly #library: Library
  readonly #way: Way
  readonly #over = new AbortController()
  readonly #gate: ConnectGate
  readonly #all = new Set<Connection>()
  /** By place in the pool. */
  readonly #shared = new Map<number, Connection | Promise<Connection>>()
  readonly #idle: Connection[] = []

  constructor(library: Library, way: Way) {
    this.#library = library
    this.#way = way
    this.#gate = new ConnectGate(way.timeoutMs, this.#over.signal)
  }

  /** @param waiter who has it opened, if it is not, is told how long that took */
  shared(place: number, waiter?: Waiter): Connection | Promise<Connection> {
    const known = this.#shared.get(place)
    if (known instanceof Connection && known.isOpen) return known
    waiter?.waiting()
    if (known instanceof Promise) return known
    const opening = this.#open(waiter)
    this.#shared.set(place, opening)
    opening.then(
      (connection) => this.#shared.set(place, connection),
      () => this.#shared.delete(place),
    )
    return opening
  }

  /** To be given back, or closed. */
  own(waiter: Waiter): Connection | Promise<Connection> {
    for (let idle = this.#idle.pop(); idle !== undefined; idle = this.#idle.pop()) if (idle.isOpen) return idle
    waiter.waiting()
    return this.#open(waiter)
  }

  giveBack(connection: Connection): void {
    if (connection.isOpen) this.#idle.push(connection)
  }

  #open(waiter?: Waiter): Promise<Connection> {
    return this.#gate.open(async () => {
      const connection = new Connection(this.#library, this.#way)
      const begin = performance.now()
      this.#all.add(connection)
      connection.onEnd = () => this.#all.delete(connection)
      await connection.open(this.#way)
      if (!connection.isOpen) throw new Failure('closed', 'REDIS_HANDSHAKE')
      connection.onEnd = () => {
        this.#all.delete(connection)
        if (connection.answers > 0) this.#gate.answered()
        else if (!connection.isGivenUp) this.#gate.broke()
      }
      waiter?.connected({ connecting: performance.now() - begin })
      return connection
    })
  }

  close(): void {
    this.#over.abort()
    for (const connection of [...this.#all]) connection.close()
  }
}
