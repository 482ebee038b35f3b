/**
 * Fires one prepared request as often as asked, each on a stream of HTTP/2. Times run as with the driver for HTTP/1.1; but a
 * request that is given up takes no other with it.
 */

import { performance } from 'node:perf_hooks'
import { BackOff } from '../../../common/firing/connecting/back-off.ts'
import { statusKind } from '../../../common/firing/connecting/error-kind.ts'
import { HELD_BACK, LATE_MS, STANDSTILL_MS } from '../../../common/firing/connecting/standstill.ts'
import { Sweep } from '../../../common/firing/connecting/sweep.ts'
import type { RequestHead, ResponseHead } from '../../../common/firing/http2/heads.ts'
import { Http2Stream, type StreamListener } from '../../../common/firing/http2/stream.ts'
import { type Lane, type LaneSink, NO_USER, Outcome } from '../../../lane.ts'
import type { OpenOptions } from '../request/driver.ts'
import type { PreparedRequest } from '../request/prepared-request.ts'
import type { FilledParts } from '../request/request-template.ts'
import { type Fill, requestsOf, type StepRequests } from '../request/step-requests.ts'
import { Exchange } from './exchange.ts'
import type { LanePools } from './lane-pools.ts'
import { headOf, type Parts, send } from './sent-request.ts'

export class Http2Lane implements Lane, StreamListener {
  readonly #request: PreparedRequest
  readonly #sink: LaneSink
  readonly #pools: LanePools
  readonly #outcome = new Outcome()
  /** What is made for each request, and done with its answer; null where all are the same. */
  readonly #own: StepRequests<FilledParts> | null
  readonly #keepsBodies: boolean
  readonly #isBodiless: boolean
  readonly #timeoutOf: OpenOptions['timeoutOf']
  readonly #exchanges: Exchange[] = []
  readonly #backOff: BackOff
  readonly #sweep: Sweep
  /** What was sent last, and its head: a renewed token makes other parts of a request that is always the same. */
  #lastParts: Parts | null = null
  #lastHead: RequestHead | null = null
  /** What an open load has fired before this has waited through a standstill. */
  #lateBefore = 0
  #isClosed = false
  readonly sharesWith: object | undefined
  /** Left out where connections do not belong to iterations. */
  readonly over?: (ticket: number) => void

  constructor(
    request: PreparedRequest,
    sink: LaneSink,
    pools: LanePools,
    { step, timeoutOf }: Pick<OpenOptions, 'step' | 'timeoutOf'> = {},
  ) {
    const fill: Fill<FilledParts> = (values, cookiesOf) => request.template.fillParts(values, cookiesOf)
    this.#request = request
    this.#sink = sink
    this.#pools = pools
    this.#own = step === undefined ? null : requestsOf(request, step, fill)
    this.#keepsBodies = step?.wantsBody === true
    this.#isBodiless = request.parts.method === 'HEAD'
    this.#timeoutOf = timeoutOf
    this.#backOff = new BackOff(request.timeoutMs)
    this.#sweep = new Sweep(Math.min(request.timeoutMs, request.phases.firstByteMs), (now) => this.#look(now))
    this.sharesWith = pools.common ?? undefined
    if (request.connections === 'perIteration') this.over = (ticket) => pools.end(ticket)
    pools.join(request)
  }

  warm(executions: number, share: number): Promise<void> | undefined {
    const { warmConnections } = this.#request
    const connections = warmConnections === undefined ? undefined : Math.ceil(warmConnections * share)
    return this.#pools.common?.warm(executions, connections)
  }

  fire(ticket: number, _index = 0, user = NO_USER): void {
    const exchanges = this.#exchanges
    while (exchanges.length <= ticket) exchanges.push(new Exchange(exchanges.length, this.#keepsBodies))
    const exchange = exchanges[ticket]!
    exchange.user = user
    exchange.startedAt = performance.now()
    exchange.heldMs = 0
    const delay = user === NO_USER ? 0 : this.#backOff.delayOf(user)
    if (delay === 0) this.#submit(exchange)
    else exchange.timer = setTimeout(() => this.#letGo(exchange), delay)
  }

  #letGo(exchange: Exchange): void {
    exchange.timer = null
    exchange.heldMs = performance.now() - exchange.startedAt
    exchange.startedAt += exchange.heldMs
    this.#submit(exchange)
  }

  #submit(exchange: Exchange): void {
    const { ticket } = exchange
    const kind = this.#own === null ? null : this.#own.begin(ticket)
    if (kind !== null) return this.#fail(exchange, kind, null)
    const stream = new Http2Stream(this, ticket)
    stream.isBodiless = this.#isBodiless
    exchange.stream = stream
    this.#sweep.wake()
    this.#pools.of(ticket).submit(stream)
  }

  ready(stream: Http2Stream): void {
    const exchange = this.#exchanges[stream.tag]!
    const now = performance.now()
    if (now - exchange.startedAt >= STANDSTILL_MS) this.#lateBefore = now - LATE_MS
    // Users go on only with their answer: theirs is no load that would come on top.
    if (exchange.startedAt < this.#lateBefore && exchange.user === NO_USER) {
      return this.#fail(exchange, 'connect_timeout', HELD_BACK)
    }
    const filled = this.#own?.filled(stream.tag)
    const parts = filled ?? this.#request.options
    if (parts !== this.#lastParts) {
      this.#lastParts = parts
      this.#lastHead = headOf(this.#request, parts, filled === undefined)
    }
    exchange.sentAt = now
    send(stream, this.#lastHead!, parts.body)
  }

  head(stream: Http2Stream, { status, fields }: ResponseHead): void {
    const exchange = this.#exchanges[stream.tag]!
    if (stream.connectTimes !== null) exchange.firstByteAt = performance.now()
    exchange.status = status
    exchange.headers = fields
    exchange.body?.begin()
  }

  data(stream: Http2Stream, octets: Uint8Array, from: number, to: number): void {
    if (this.#keepsBodies) this.#exchanges[stream.tag]!.body!.add(octets, from, to)
  }

  ended(stream: Http2Stream, trailers: ResponseHead | null): void {
    const exchange = this.#exchanges[stream.tag]!
    const times = exchange.timesOf(stream)
    let kind = statusKind(exchange.status)
    if (this.#own !== null) {
      if (trailers !== null) exchange.headers = [...exchange.headers, ...trailers.fields]
      kind = this.#own.judge(stream.tag, exchange, kind)
    }
    const outcome = this.#outcome.begin(kind)
    outcome.status = exchange.status
    outcome.times = times
    this.#backOff.succeeded(exchange.user)
    this.#settle(exchange, outcome)
  }

  failed(stream: Http2Stream, kind: string, cause: string | null): void {
    this.#fail(this.#exchanges[stream.tag]!, kind, cause)
  }

  #fail(exchange: Exchange, kind: string, cause: string | null): void {
    const { stream } = exchange
    stream?.cancel()
    // Users who get no connection, or whose values are not there, would come back at once, again and again.
    if (stream?.isSent !== true || this.#pools.of(exchange.ticket).failure !== null) this.#backOff.failed(exchange.user)
    const outcome = this.#outcome.begin(kind)
    outcome.cause = cause
    this.#settle(exchange, outcome)
  }

  #settle(exchange: Exchange, outcome: Outcome): void {
    const { stream, ticket } = exchange
    exchange.stream = null
    if (stream?.isSent === true) {
      outcome.bytesSent = stream.bytesSent
      outcome.bytesReceived = stream.bytesReceived
      outcome.heldMs = exchange.heldMs
      outcome.waitedMs = exchange.sentAt - exchange.startedAt
    } else outcome.left = false
    if (this.#request.connections === 'perRequest') this.#pools.end(ticket)
    this.#sink.settled(ticket, outcome)
  }

  /** Whether a ticket was fired here and has not settled. */
  has(ticket: number): boolean {
    const exchange = this.#exchanges[ticket]
    return exchange !== undefined && (exchange.stream !== null || exchange.timer !== null)
  }

  cut(ticket: number, kind: string): void {
    if (!this.has(ticket)) return
    const exchange = this.#exchanges[ticket]!
    clearTimeout(exchange.timer ?? undefined)
    exchange.timer = null
    this.#fail(exchange, kind, null)
  }

  /** Gives up what has taken too long. @returns whether there is more to look after */
  #look(now: number): boolean {
    let isActive = false
    for (const exchange of this.#exchanges) {
      const { stream } = exchange
      if (stream === null) continue
      const kind = this.#overdue(exchange, stream, now)
      if (kind === null) isActive = true
      else if (stream.isStalled) this.#fail(exchange, 'flow_control', 'H2_WINDOW')
      else if (stream.isSent) this.#fail(exchange, kind, null)
      else {
        const why = this.#pools.of(exchange.ticket).hindrance
        this.#fail(exchange, why.kind, why.cause)
      }
    }
    return isActive
  }

  #overdue({ ticket, startedAt, sentAt }: Exchange, stream: Http2Stream, now: number): string | null {
    if (now - startedAt >= (this.#timeoutOf?.(ticket) ?? this.#request.timeoutMs)) return 'timeout'
    const isSilent = stream.isSent && stream.bytesReceived === 0
    return isSilent && now - sentAt >= this.#request.phases.firstByteMs ? 'first_byte_timeout' : null
  }

  async close(): Promise<void> {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#sweep.stop()
    for (const { stream, timer } of this.#exchanges.splice(0)) {
      clearTimeout(timer ?? undefined)
      stream?.cancel()
    }
    this.#own?.clear()
    this.#lastParts = this.#lastHead = null
    await this.#pools.leave()
  }
}
