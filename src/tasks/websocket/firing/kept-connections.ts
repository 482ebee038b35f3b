/** Connections that outlast their iterations: one for each user; in an open load, as many as are needed at once. */

import type { Connection } from './connection.ts'

/** More of an open load do not stay idle: the longest unused goes. */
const MOST_IDLE = 1024

interface Idle {
  readonly connection: Connection
  /** All that it was opened with which may differ between executions: nobody sends under another's name. */
  readonly identity: string
}

export class KeptConnections {
  readonly #ofUsers: (Idle | undefined)[] = []
  readonly #idle: Idle[] = []

  /** @returns one that is open, and nobody else's until it is given back */
  take(user: number, identity: string): Connection | undefined {
    if (user >= 0) {
      const own = this.#ofUsers[user]
      this.#ofUsers[user] = undefined
      if (own?.identity === identity && own.connection.end === undefined) return own.connection
      own?.connection.leave()
      return undefined
    }
    const idle = this.#idle
    for (let at = idle.length - 1; at >= 0; at--) {
      if (idle[at]!.identity !== identity) continue
      const { connection } = idle.splice(at, 1)[0]!
      if (connection.end === undefined) return connection
    }
    return undefined
  }

  giveBack(user: number, identity: string, connection: Connection): void {
    if (user >= 0) {
      this.#ofUsers[user]?.connection.leave()
      this.#ofUsers[user] = { connection, identity }
    } else if (this.#idle.push({ connection, identity }) > MOST_IDLE) this.#idle.shift()!.connection.leave()
  }
}
