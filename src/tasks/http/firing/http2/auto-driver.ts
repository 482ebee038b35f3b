/**
 * HTTP/2 where TLS agrees on it, and HTTP/1.1 elsewhere. The first connection to a place decides for the rest of the run;
 * what has waited for it has not left, and so goes to the other driver.
 */

import { isSecure } from '../../../common/firing/connecting/route.ts'
import { NOT_AGREED } from '../../../common/firing/http2/base-connection.ts'
import { type Lane, type LaneSink, Outcome, type StepPort } from '../../../lane.ts'
import type { HttpDriver, OpenOptions } from '../request/driver.ts'
import type { PreparedRequest } from '../request/prepared-request.ts'
import { wireDriver } from '../wire/wire-driver.ts'
import { http2Driver, poolsFor } from './http2-driver.ts'
import { Http2Lane } from './http2-lane.ts'
import type { LanePools } from './lane-pools.ts'

/** Places that have turned out to speak HTTP/1.1. */
const older = new WeakSet<LanePools>()

interface Fired {
  readonly index: number
  readonly user: number
  readonly at: number
  /** How long it has waited for the other driver, in milliseconds. */
  waitedMs: number
}

class AutoLane implements Lane {
  readonly #sink: LaneSink
  readonly #pools: LanePools
  readonly #http2: Http2Lane
  readonly #http1: Lane
  readonly #outcome = new Outcome()
  /** By ticket, of requests that were given to HTTP/2 before it had answered anything. */
  readonly #fired: (Fired | undefined)[] = []
  #isAgreed = false
  #isHandingOver = false
  #isClosed = false

  constructor(request: PreparedRequest, sink: LaneSink, options: OpenOptions) {
    this.#sink = sink
    this.#pools = poolsFor(request, options, ['h2', 'http/1.1'])
    const settled = (ticket: number, outcome: Readonly<Outcome>): void => this.#settled(ticket, outcome)
    this.#http2 = new Http2Lane(request, { settled }, this.#pools, options)
    this.#http1 = wireDriver.open(request, { settled }, { ...options, step: this.#toldOnce(options.step) })
  }

  /** An onlooker has seen a request that is handed over. */
  #toldOnce(step: StepPort | undefined): StepPort | undefined {
    const onlooker = step?.onlooker
    if (step === undefined || onlooker === undefined) return step
    const { wantsHeaders, wantsBody, hasCookies, sparesBody = false } = step
    return {
      ...{ wantsHeaders, wantsBody, hasCookies, sparesBody },
      onlooker: {
        alone: onlooker.alone,
        requested: (sent) => {
          if (!this.#isHandingOver) onlooker.requested(sent)
        },
      },
      valuesOf: (ticket) => step.valuesOf(ticket),
      cookiesOf: (ticket, site) => step.cookiesOf(ticket, site),
      answered: (...told) => step.answered(...told),
    }
  }

  get sharesWith(): object | undefined {
    return this.#http2.sharesWith
  }

  async warm(executions: number, share: number): Promise<void> {
    if (!older.has(this.#pools)) await this.#http2.warm(executions, share)
    if (this.#pools.common?.failure?.cause === NOT_AGREED) older.add(this.#pools)
    if (older.has(this.#pools) && !this.#isClosed) await this.#http1.warm?.(executions, share)
  }

  fire(ticket: number, index: number, user: number): void {
    if (older.has(this.#pools)) return this.#http1.fire(ticket, index, user)
    if (!this.#isAgreed) this.#fired[ticket] = { index, user, at: performance.now(), waitedMs: 0 }
    this.#http2.fire(ticket, index, user)
  }

  #settled(ticket: number, outcome: Readonly<Outcome>): void {
    const fired = this.#fired[ticket]
    if (fired === undefined) return this.#sink.settled(ticket, outcome)
    if (outcome.cause === NOT_AGREED) return this.#handOver(ticket, fired)
    this.#fired[ticket] = undefined
    this.#isAgreed ||= outcome.left && !older.has(this.#pools)
    this.#sink.settled(ticket, Object.assign(this.#outcome, outcome, { waitedMs: outcome.waitedMs + fired.waitedMs }))
  }

  #handOver(ticket: number, fired: Fired): void {
    older.add(this.#pools)
    fired.waitedMs = performance.now() - fired.at
    this.#isHandingOver = true
    this.#http1.fire(ticket, fired.index, fired.user)
    this.#isHandingOver = false
  }

  over(ticket: number): void {
    this.#http2.over?.(ticket)
    this.#http1.over?.(ticket)
  }

  cut(ticket: number, kind: string): void {
    if (this.#http2.has(ticket)) this.#http2.cut(ticket, kind)
    else this.#http1.cut(ticket, kind)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await Promise.all([this.#http2.close(), this.#http1.close()])
  }
}

export const autoDriver: HttpDriver = {
  async prepare() {},
  async rehearse() {
    await Promise.all([http2Driver.rehearse(), wireDriver.rehearse()])
  },
  open: (request, sink, options) =>
    isSecure(request) ? new AutoLane(request, sink, options) : wireDriver.open(request, sink, options),
}
