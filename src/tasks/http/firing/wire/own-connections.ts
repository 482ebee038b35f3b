/**
 * The connections of a lane where they are not for whoever comes next: each request has a new one, or each iteration. As
 * in `connection-pool.ts`, every attempt to connect is made for a request, and one that fails, fails the request that has
 * waited longest.
 */

import { performance } from 'node:perf_hooks'
import { ConnectWindow, DROPPED_AFTER_MS } from '../../../common/firing/connecting/connect-window.ts'
import type { Outcome } from '../../../lane.ts'
import type { CameBack } from '../request/step-requests.ts'
import type { ConnectionOwner, LaneConnections, PoolClient } from './connection-owner.ts'
import type { IterationLinks } from './iteration-links.ts'
import { WaitingRequests } from './waiting-requests.ts'
import type { WireConnection } from './wire-connection.ts'

export class OwnConnections implements ConnectionOwner<WireConnection>, LaneConnections {
  readonly #create: (owner: ConnectionOwner<WireConnection>) => WireConnection
  readonly #client: PoolClient<WireConnection>
  readonly #links: IterationLinks
  readonly #isKept: boolean
  readonly #window = new ConnectWindow()
  readonly #all: WireConnection[] = []
  readonly #closed: WireConnection[] = []
  readonly #opening = new Set<WireConnection>()
  readonly #waiting: WaitingRequests<WireConnection>
  #beginning = false
  now = 0

  /**
   * @param create makes a connection, closed
   * @param links those of iterations; shared by the steps of a scenario
   * @param isKept whether an iteration keeps its connection from request to request
   */
  constructor(
    create: (owner: ConnectionOwner<WireConnection>) => WireConnection,
    client: PoolClient<WireConnection>,
    links: IterationLinks,
    isKept: boolean,
  ) {
    this.#create = create
    this.#client = client
    this.#waiting = new WaitingRequests(client)
    this.#links = links
    this.#isKept = isKept
  }

  get busy(): boolean {
    return this.#opening.size > 0
  }

  /** Nothing is opened ahead: connecting is a part of each request, or of the first of an iteration. */
  warm(): void {}

  submit(ticket: number, now: number): void {
    this.now = now
    const lent = this.#isKept ? this.#links.take(ticket, now) : null
    if (lent !== null) {
      const connection = this.#closed.pop() ?? this.#add()
      connection.adopt(lent)
      this.#send(connection, ticket)
      return
    }
    this.#waiting.add(ticket, now)
    this.#openMore()
  }

  #send(connection: WireConnection, ticket: number): void {
    connection.send(ticket, this.#client.sending(ticket, connection))
  }

  withdraw(): void {
    this.#waiting.withdraw()
    if (this.#opening.size <= this.#waiting.count) return
    const [oldest] = this.#opening
    oldest?.cut('closed')
  }

  /** As many as those who wait need, within the window. */
  #openMore(): void {
    // What is refused at once asks for more from within.
    if (this.#beginning) return
    this.#beginning = true
    while (this.#window.open && this.#opening.size < this.#waiting.count) {
      const connection = this.#closed.pop() ?? this.#add()
      this.#window.begin()
      connection.pending = true
      this.#opening.add(connection)
      connection.open(this.now)
    }
    this.#beginning = false
  }

  #add(): WireConnection {
    const connection = this.#create(this)
    this.#all.push(connection)
    return connection
  }

  connected(connection: WireConnection): void {
    if (!connection.pending) return
    connection.pending = false
    this.#window.end(true)
    this.#openMore()
  }

  opened(connection: WireConnection): void {
    this.now = performance.now()
    this.#opening.delete(connection)
    if (this.#waiting.count > 0) this.#waiting.moves(this.now, () => this.withdraw())
    if (this.#waiting.count > 0) this.#send(connection, this.#waiting.take())
    else connection.cut('closed')
  }

  refused(connection: WireConnection, kind: string, cause: string | null): void {
    this.#opening.delete(connection)
    if (connection.pending) this.#window.end(false)
    connection.pending = false
    this.#closed.push(connection)
    if (this.#opening.size < this.#waiting.count) this.#client.unconnected(this.#waiting.take(), kind, cause)
    this.#openMore()
  }

  /** An answer has come whole, and the server would go on. */
  answered(connection: WireConnection, ticket: number): void {
    const lent = connection.release()
    this.#closed.push(connection)
    if (this.#isKept) this.#links.keep(ticket, lent)
    else this.#links.close(lent.link, this.now)
  }

  ended(connection: WireConnection): void {
    this.#closed.push(connection)
  }

  settled(connection: WireConnection, ticket: number, outcome: Outcome): void {
    this.#client.settled(connection, ticket, outcome)
  }

  judge(ticket: number, answer: CameBack, kind: string | null): string | null {
    return this.#client.judge(ticket, answer, kind)
  }

  over(ticket: number): void {
    this.#links.end(ticket, performance.now())
  }

  /** Gives up attempts that have taken too long, and begins others in the place of those that were dropped. */
  look(now: number): void {
    this.now = now
    for (const connection of [...this.#opening]) {
      if (connection.pending && now - connection.partAt >= DROPPED_AFTER_MS) {
        connection.pending = false
        this.#window.drop()
      }
      const kind = connection.isOpening ? connection.overdue(now) : null
      if (kind !== null) connection.cut(kind)
    }
    this.#openMore()
  }

  async close(): Promise<void> {
    this.#waiting.clear()
    this.#closed.length = 0
    this.#opening.clear()
    await Promise.all([this.#links.clear(), ...this.#all.splice(0).map((connection) => connection.destroy())])
  }
}
