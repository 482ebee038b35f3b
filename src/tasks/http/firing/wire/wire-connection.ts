/**
 * One connection, and the requests in flight on it: one, or with pipelining several, which are answered in the order in
 * which they were sent (RFC 9112, section 9.3.2). Reused for request after request, and opened again when it has ended:
 * the hot path of a load thread, so nothing is allocated here.
 *
 * A request is sent once and never again (docs/internals/http.md says why). What ends a connection fails all requests on
 * it, and all as the same kind: whether they were worked on nobody knows.
 */

import { performance } from 'node:perf_hooks'
import { ConnectionTimes } from '../../../common/firing/connecting/connection-times.ts'
import { errorCause, errorKind, onTheWay, statusKind } from '../../../common/firing/connecting/error-kind.ts'
import type { Link, LinkEvents, OpenLink } from '../../../common/firing/connecting/link.ts'
import { NO_STATUS, type Outcome, type PartTimes } from '../../../lane.ts'
import type { LentLink } from '../request/link-group.ts'
import type { PreparedRequest } from '../request/prepared-request.ts'
import { spokenInstead } from '../responses/spoken-instead.ts'
import type { ConnectionOwner, LaneParts } from './connection-owner.ts'
import { Exchanges } from './exchanges.ts'
import { GatheredWrites } from './gathered-writes.ts'
import { KEEP_ALIVE_MS } from './keep-alive.ts'

const CLOSED = 0
const CONNECTING = 1
const SECURING = 2
const READY = 3
/** The link is gone, and what was in flight on it is being told. */
const ENDING = 4

export class WireConnection implements LinkEvents {
  readonly #owner: ConnectionOwner<WireConnection>
  readonly #open: OpenLink
  readonly #request: PreparedRequest
  readonly #exchanges: Exchanges
  /** Null without pipelining. */
  readonly #gathered: GatheredWrites | null
  readonly #judged: boolean
  readonly #outcome: Outcome
  #link: Link | null = null
  #phase = CLOSED
  /** When the attempt began, or its TLS part. */
  #partAt = 0
  /** When an idle link is too old to be used. */
  #staleAt = 0
  readonly times = new ConnectionTimes()
  /** For the owner: whether it is listed among those with room. */
  listed = false
  /** For the owner: whether it counts among those being opened at once. */
  pending = false

  /**
   * @param depth most requests in flight at a time
   * @param shared what all connections of a lane share
   */
  constructor(
    owner: ConnectionOwner<WireConnection>,
    open: OpenLink,
    request: PreparedRequest,
    depth: number,
    shared: LaneParts,
  ) {
    this.#owner = owner
    this.#open = open
    this.#request = request
    this.#exchanges = new Exchanges(depth, request.options.method === 'HEAD', shared.heads, shared.kept)
    this.#gathered = depth > 1 ? new GatheredWrites() : null
    this.#judged = shared.kept !== null
    this.#outcome = shared.outcome
  }

  /** Begins to open it, when it is closed. May be refused before this returns. */
  open(now: number): void {
    this.#partAt = now
    this.times.begin(now)
    this.#phase = CONNECTING
    try {
      this.#link = this.#open(this)
    } catch (error) {
      this.#phase = CLOSED
      this.#owner.refused(this, errorKind(error), errorCause(error))
    }
  }

  get isOpening(): boolean {
    return this.#phase === CONNECTING || this.#phase === SECURING
  }

  /** Since when TCP is being connected, or since when TLS is being shaken hands on. */
  get partAt(): number {
    return this.#partAt
  }

  /** Whether another request can be sent. */
  get hasRoom(): boolean {
    return this.#phase === READY && !this.#exchanges.full
  }

  get isClosed(): boolean {
    return this.#phase === CLOSED
  }

  /** Whether the server has answered anything since it was opened. */
  get isProven(): boolean {
    return this.#exchanges.proven
  }

  /** Whether nothing has been sent on it. */
  get isFresh(): boolean {
    return !this.#exchanges.proven && this.#exchanges.count === 0
  }

  /** Whether it has been idle for so long that the server may be about to close it. */
  isStale(now: number): boolean {
    return this.#exchanges.count === 0 && now >= this.#staleAt
  }

  /** Whether octets of the answer to a request have come. */
  isReceiving(ticket: number): boolean {
    return this.#exchanges.isReceiving(ticket)
  }

  /** Sends a request; only where there is room. @param message its own; undefined for the one that is the same for all */
  send(ticket: number, message: string | undefined): void {
    this.#exchanges.add(ticket)
    if (this.#gathered === null) this.#link!.write(message ?? this.#request.message, true)
    else this.#gathered.add(this.#link!, message ?? this.#request.message, this.#exchanges.full)
  }

  /** The kind of failure when opening it takes longer than is allowed, else null. */
  overdue(now: number): string | null {
    const { connectMs, tlsMs } = this.#request.phases
    const passed = now - this.#partAt
    if (this.#phase === CONNECTING) return passed < connectMs ? null : 'connect_timeout'
    return passed < tlsMs ? null : 'tls_timeout'
  }

  /** Ends it, and fails what is in flight on it. */
  cut(kind: string, cause: string | null = null): void {
    if (this.#phase === READY) this.#end(kind, cause)
    else if (this.isOpening) {
      this.#drop()
      this.#phase = CLOSED
      this.#owner.refused(this, kind, cause)
    }
  }

  /** Whether its link can be given to another connection. */
  get isIdle(): boolean {
    return this.#phase === READY && this.#exchanges.count === 0
  }

  /** Gives its link away, and is closed then; only where it is idle. */
  release(): LentLink {
    const link = this.#link!
    this.#link = null
    this.#phase = CLOSED
    return { link, staleAt: this.#staleAt, answers: this.#exchanges.answers }
  }

  /** Takes on the link of another connection to the same place; only where it is closed. */
  adopt({ link, staleAt, answers }: LentLink): void {
    link.handTo(this)
    this.#link = link
    this.#phase = READY
    this.#staleAt = staleAt
    this.#exchanges.reset(answers)
  }

  /** Ends it without a word to anybody. */
  async destroy(): Promise<void> {
    const link = this.#link
    this.#exchanges.clear()
    this.#drop()
    await link?.closed()
  }

  /** First of all: a ticket that settles may be fired again at once. @param isAnnounced the server is about to end it */
  #drop(isAnnounced = false): void {
    const link = this.#link
    // They count as sent.
    this.#gathered?.flush()
    this.#link = null
    this.#phase = ENDING
    if (isAnnounced && link?.leave !== undefined) link.leave()
    else link?.destroy()
  }

  /** Ends a link that was ready. */
  #end(kind: string, cause: string | null = null): void {
    this.#drop()
    const exchanges = this.#exchanges
    while (exchanges.count > 0) {
      // Of the answer to the first something may have come.
      const { received } = exchanges
      const known = cause ?? exchanges.causeOf(kind)
      this.#settle(exchanges.take(), kind, received, NO_STATUS, known)
    }
    this.#phase = CLOSED
    this.#owner.ended(this)
  }

  connected(link: Link): void {
    if (link !== this.#link) return
    this.#phase = SECURING
    this.#partAt = performance.now()
    this.times.connected(this.#partAt)
    this.#owner.connected(this)
  }

  ready(link: Link): void {
    if (link !== this.#link) return
    const { now } = this.#owner
    if (this.#phase === CONNECTING) this.#owner.connected(this)
    this.#phase = READY
    this.times.ready(performance.now())
    this.#exchanges.reset()
    this.#staleAt = now + KEEP_ALIVE_MS
    this.#owner.opened(this)
  }

  data(link: Link, octets: Uint8Array, count: number): void {
    if (link !== this.#link) return
    if (this.times.awaited) this.times.received()
    // What is sent while this is read cannot be what it answers.
    const exchanges = this.#exchanges
    let owed = exchanges.count
    let at = 0
    while (at < count) {
      // Nobody has asked for this: what it belongs to is anyone's guess.
      if (owed === 0) return this.#end('protocol')
      at = exchanges.read(octets, at, count)
      if (exchanges.failed) return this.#end('protocol', spokenInstead(octets, count))
      if (!exchanges.done) return
      owed--
      if (!this.#finish(link, owed === 0 && at < count)) return
    }
  }

  /**
   * The first answer is complete.
   *
   * @param unasked more has come than was asked for
   * @returns whether the link goes on
   */
  #finish(link: Link, unasked: boolean): boolean {
    const exchanges = this.#exchanges
    const { received } = exchanges
    const ticket = exchanges.takeAnswered()
    const { status } = exchanges
    const times = this.times.awaited ? this.times.take(link.lookedUpAt) : null
    const own = statusKind(status)
    const kind = this.#judged ? this.#owner.judge(ticket, exchanges, own) : own
    if (unasked || !exchanges.persistent || !link.flushed) {
      this.#drop(!unasked && link.flushed)
      this.#settle(ticket, kind, received, status, null, times)
      this.#end(unasked ? 'protocol' : 'closed')
      return false
    }
    this.#staleAt = this.#owner.now + exchanges.idleLimitMs
    if (exchanges.count > 0) exchanges.await()
    this.#owner.answered(this, ticket)
    this.#settle(ticket, kind, received, status, null, times)
    return link === this.#link
  }

  #settle(
    ticket: number,
    kind: string | null,
    received: number,
    status: number,
    cause: string | null,
    times: PartTimes | null = null,
  ): void {
    const outcome = this.#outcome.begin(kind)
    outcome.cause = cause
    outcome.times = times
    outcome.status = status
    outcome.bytesReceived = received
    this.#owner.settled(this, ticket, outcome)
  }

  ended(link: Link): void {
    if (link !== this.#link) return
    if (this.isOpening) return this.cut('closed')
    const exchanges = this.#exchanges
    if (exchanges.end()) this.#finish(link, false)
    else this.#end('closed', exchanges.proven || exchanges.received > 0 ? null : 'NO_ANSWER')
  }

  failed(link: Link, error: Error): void {
    const told = onTheWay(error, this.#request)
    if (link === this.#link) this.cut(errorKind(told), errorCause(told))
  }
}
