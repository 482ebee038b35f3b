/** Which connections a request of a lane may use: those of all steps to its place, or one of its own iteration. */

import { performance } from 'node:perf_hooks'
import type { Link, OpenLink } from '../../../common/firing/connecting/link.ts'
import { Http2Pool, type PoolOptions } from '../../../common/firing/http2/pool.ts'
import type { PreparedRequest } from '../request/prepared-request.ts'
import { SharedConnections, type Sharing } from '../request/shared-connections.ts'
import { IterationLinks } from '../wire/iteration-links.ts'

export type Framing = PoolOptions['framing']

const places = new SharedConnections<{ pools?: LanePools | undefined }>(() => ({}))

export class LanePools {
  /** The longest that any of its lanes allows. */
  readonly #phases = { connectMs: 0, tlsMs: 0 }
  readonly #create: () => Http2Pool
  readonly #ofTickets: (Http2Pool | undefined)[] = []
  #lanes = 0
  #forget = (): void => {}
  /** Null where iterations or requests have connections of their own. */
  readonly common: Http2Pool | null

  constructor(request: PreparedRequest, open: OpenLink, framing?: Framing) {
    const { origin, proxy, connections, streams, requestsPerConnection: lifetime } = request
    const route = { origin, phases: this.#phases, ...(proxy && { proxy }) }
    const ports = connections && new IterationLinks()
    const end = ports && ((link: Link) => ports.close(link, performance.now()))
    this.#create = () => new Http2Pool(route, open, { streams, lifetime, framing, end })
    this.common = connections === undefined ? this.#create() : null
  }

  /** Those that other lanes have to the same place, where they connect alike. @param way tells drivers apart */
  static shared(sharing: Sharing | undefined, way: string, request: PreparedRequest, make: () => LanePools): LanePools {
    if (sharing === undefined) return make()
    const { phases, timeoutMs, streams, requestsPerConnection } = request
    const limits = [phases.connectMs, phases.tlsMs].map((ms) => (ms < timeoutMs ? ms : null))
    const key = JSON.stringify([sharing.key, way, limits, streams, requestsPerConnection])
    const place = places.of({ scope: sharing.scope, key })
    place.pools ??= make()
    place.pools.#forget = () => {
      place.pools = undefined
    }
    return place.pools
  }

  join({ phases }: PreparedRequest): void {
    this.#lanes++
    this.#phases.connectMs = Math.max(this.#phases.connectMs, phases.connectMs)
    this.#phases.tlsMs = Math.max(this.#phases.tlsMs, phases.tlsMs)
  }

  of(ticket: number): Http2Pool {
    if (this.common !== null) return this.common
    this.#ofTickets[ticket] ??= this.#create()
    return this.#ofTickets[ticket]
  }

  /** Ends the connection that a ticket has of its own. */
  end(ticket: number): void {
    void this.#ofTickets[ticket]?.close()
    this.#ofTickets[ticket] = undefined
  }

  /** The last lane ends them all. */
  async leave(): Promise<void> {
    if (--this.#lanes > 0) return
    this.#forget()
    await Promise.all([this.common, ...this.#ofTickets.splice(0)].map((pool) => pool?.close()))
  }
}
