/**
 * The connections to one server, and the streams that wait for room on one.
 *
 * A stream gets its connection at the end of the turn, right before the write. So one that has not left is never lost with a
 * connection: it takes the next. After an attempt that failed, or a connection that ended before it answered anything, there
 * is one attempt at a time, after a pause that grows from 10 ms to 1 s.
 */

import { performance } from 'node:perf_hooks'
import { BackOff } from '../connecting/back-off.ts'
import { FIRST_WINDOW } from '../connecting/connect-window.ts'
import type { Link, OpenLink } from '../connecting/link.ts'
import type { BaseConnection, ConnectionOwner, Http2Route } from './base-connection.ts'
import { Http2Connection } from './connection.ts'
import { HIGHEST } from './frames.ts'
import type { Http2Stream } from './stream.ts'
import { atEndOfTurn, type TurnWork } from './turn.ts'

/** What RFC 9113 asks servers to allow at least (section 6.5.2). */
export const DEFAULT_STREAMS = 100
/** All who wait count as one user of {@link BackOff}. */
const ALL = 0
/** Streams that were given up may lie in the queue until there are so many more of them than of others. */
const MOST_STALE = 1024

export interface PoolOptions {
  /** Most at once on a connection; fewer where the server says so. {@link DEFAULT_STREAMS} unless given. */
  readonly streams?: number | undefined
  /**
   * So many connections, used in turns; streams wait where all are full. Without it one is filled before the next is opened,
   * and streams never wait for each other.
   */
  readonly connections?: number | undefined
  /** Streams in the life of a connection. */
  readonly lifetime?: number | undefined
  /** Ends a link that was in use; it is destroyed unless given. */
  readonly end?: ((link: Link) => void) | undefined
  /** Who writes the frames; we ourselves unless given. */
  readonly framing?: (new (owner: ConnectionOwner, route: Http2Route) => BaseConnection) | undefined
}

export interface Hindrance {
  readonly kind: string
  readonly cause: string | null
}

export class Http2Pool implements ConnectionOwner, TurnWork {
  readonly #route: Http2Route
  readonly #open: OpenLink
  readonly #options: PoolOptions
  readonly #streams: number
  readonly #backOff: BackOff
  readonly #all = new Set<BaseConnection>()
  /** Open and not retired. */
  readonly #usable = new Set<BaseConnection>()
  /** Some may have no room any more. */
  readonly #roomy = new Set<BaseConnection>()
  #queue: Http2Stream[] = []
  #first = 0
  #waiting = 0
  #opening = 0
  #toWarm = 0
  #warmed: (() => void)[] = []
  /** What the next connection is expected to carry at once. */
  #expected: number
  /** The stream with which the server has ended a connection, as it will the next. */
  #lastTakenId = HIGHEST
  /** How the last connection has ended that answered nothing; null once another is open. */
  failure: Hindrance | null = null
  #notBefore = 0
  #pause: NodeJS.Timeout | undefined
  #isDue = false
  #isClosed = false

  /** @param open as `linksTo({ ...route, protocols: ['h2'] })` */
  constructor(route: Http2Route, open: OpenLink, options: PoolOptions = {}) {
    this.#route = route
    this.#open = open
    this.#options = options
    this.#streams = this.#expected = Math.min(options.streams ?? DEFAULT_STREAMS, options.lifetime ?? HIGHEST)
    this.#backOff = new BackOff(Number.POSITIVE_INFINITY)
  }

  /** Connections that are open or being opened. */
  get size(): number {
    return this.#all.size
  }

  /** Whether streams that are submitted now wait for a connection to be opened, and not for room on one. */
  get isConnecting(): boolean {
    const toUse = this.#options.connections === undefined ? this.#roomy : this.#usable
    return toUse.size === 0 || this.#opening > 0
  }

  /** What a stream counts as whose time is up while it waits. */
  get hindrance(): Hindrance {
    if (this.failure !== null) return this.failure
    if (this.#expected === 0) return { kind: 'flow_control', cause: 'H2_NO_STREAMS' }
    const isGreeted = [...this.#all].some(({ wasOpened, times }) => !wasOpened && times !== null)
    return { kind: 'connect_timeout', cause: isGreeted ? 'H2_NO_SETTINGS' : null }
  }

  /** Opens connections ahead: for so many streams at once, or so many. Never rejects; one failure ends it. */
  warm(streams: number, connections = this.#options.connections): Promise<void> {
    const wanted = connections ?? Math.ceil(streams / Math.max(1, this.#expected))
    this.#toWarm = this.#isClosed || this.failure !== null ? 0 : Math.max(0, wanted - this.#usable.size - this.#opening)
    this.#openMore()
    return this.#opening === 0 ? Promise.resolve() : new Promise((resolve) => this.#warmed.push(resolve))
  }

  /** The stream waits until it is ready, has failed, or is cancelled: its time is the caller's to watch. */
  submit(stream: Http2Stream): void {
    if (this.#isClosed) return
    stream.queue = this
    this.#queue.push(stream)
    this.#waiting++
    this.#wake()
  }

  withdraw(stream: Http2Stream): void {
    stream.queue = null
    if (this.#queue.length - --this.#waiting * 2 < MOST_STALE) return
    this.#queue = this.#queue.filter(({ queue }) => queue === this)
    this.#first = 0
  }

  /** The one that has waited longest; only where one waits. */
  #take(): Http2Stream {
    let stream = this.#queue[this.#first++]!
    while (stream.queue !== this) stream = this.#queue[this.#first++]!
    this.withdraw(stream)
    return stream
  }

  #wake(): void {
    if (!this.#isDue) atEndOfTurn(this)
    this.#isDue = true
  }

  endOfTurn(): void {
    const takesTurns = this.#options.connections !== undefined
    // What is submitted meanwhile has the next turn: streams that are given up at once must not hold the thread.
    let left = this.#waiting
    for (const connection of this.#roomy) {
      while (left > 0 && this.#waiting > 0 && this.#hasRoom(connection)) {
        left--
        this.#board(this.#take(), connection)
        if (takesTurns) break
      }
      const hasRoom = this.#hasRoom(connection)
      if (takesTurns || !hasRoom) this.#roomy.delete(connection)
      if (takesTurns && hasRoom) this.#roomy.add(connection)
      if (left === 0 || this.#waiting === 0) break
    }
    this.#isDue = false
    if (this.#waiting === 0) this.#queue.length = this.#first = 0
    if (this.#waiting > 0 && this.#roomy.size > 0) setImmediate(() => this.#wake())
    else this.#openMore()
  }

  #hasRoom({ isRetired, isClosed, streams, mostStreams }: BaseConnection): boolean {
    return !isRetired && !isClosed && streams.size < this.#streams && streams.size < mostStreams
  }

  #board(stream: Http2Stream, connection: BaseConnection): void {
    stream.carrier = connection
    stream.connectTimes = connection.times
    connection.highestId = Math.min(this.#lastTakenId, (this.#options.lifetime ?? HIGHEST) * 2 - 1)
    stream.listener.ready(stream)
    if (stream.isSent) connection.times = null
  }

  #lacks(): boolean {
    if (this.#isClosed || this.#opening >= (this.failure === null ? FIRST_WINDOW : 1)) return false
    const { connections } = this.#options
    if (connections !== undefined) {
      const isWanted = this.#toWarm > 0 || this.#waiting > 0 || this.#usable.size > 0
      return isWanted && this.#usable.size + this.#opening < connections
    }
    // A server that allows no streams for now would allow none on the next connection either.
    if (this.#expected === 0 && this.#usable.size + this.#opening > 0) return false
    return this.#toWarm > 0 || this.#opening * this.#expected < this.#waiting
  }

  #openMore(): void {
    while (this.#pause === undefined && this.#lacks()) {
      const pauseMs = this.#notBefore - performance.now()
      if (pauseMs > 0) {
        this.#pause = setTimeout(() => {
          this.#pause = undefined
          this.#notBefore = 0
          this.#wake()
        }, pauseMs)
        return
      }
      if (this.#toWarm > 0) this.#toWarm--
      const connection = new (this.#options.framing ?? Http2Connection)(this, this.#route)
      this.#all.add(connection)
      this.#opening++
      connection.open(this.#open)
    }
  }

  opened(connection: BaseConnection): void {
    this.failure = null
    if (this.#waiting === 0) connection.times = null
    this.#usable.add(connection)
    this.changed(connection)
    if (this.#expected === 0) this.#toWarm = 0
    this.#attempted()
    this.#wake()
    // Those who waited may all find room elsewhere in this turn: then it is as one that was opened ahead.
    if (this.#hasRoom(connection)) atEndOfTurn({ endOfTurn: () => (connection.times = null) })
  }

  #attempted(): void {
    if (--this.#opening === 0 && this.#toWarm === 0) for (const resolve of this.#warmed.splice(0)) resolve()
  }

  changed(connection: BaseConnection): void {
    if (connection.isProven) this.#backOff.succeeded(ALL)
    if (connection.isRetired) {
      this.#usable.delete(connection)
      this.#learn(connection)
    } else {
      this.#expected = Math.min(this.#streams, connection.mostStreams)
      this.#roomy.add(connection)
    }
    if (this.#waiting > 0) this.#wake()
  }

  /**
   * Servers end a connection after so many requests, and those that are on their way then are lost. So the next connection gets
   * no more than that. Where the server does not end it there, it had another reason, and the number is forgotten.
   */
  #learn({ lastTakenId, lastId, isClosed }: BaseConnection): void {
    if (lastTakenId > 0) this.#lastTakenId = lastTakenId
    else if (isClosed && lastId === this.#lastTakenId) this.#lastTakenId = HIGHEST
  }

  closed(connection: BaseConnection, kind: string, cause: string | null): void {
    this.#all.delete(connection)
    this.#usable.delete(connection)
    this.#roomy.delete(connection)
    this.#learn(connection)
    if (connection.isProven) this.#backOff.succeeded(ALL)
    // One that was opened ahead and never needed may well be ended by the server.
    else if (!connection.wasOpened || connection.lastId > 0 || connection.times !== null)
      this.#slowDown({ kind, cause })
    // It is replaced though nobody waits, and the next may fare the same.
    else if (this.#options.connections !== undefined && this.#usable.size > 0) this.#slowDown(this.failure)
    // One that ends before its first stream is as good as none: nobody is to wait for the next, and the next.
    const wasRefused = !connection.wasOpened || (connection.lastId < 0 && connection.times !== null)
    if (wasRefused) this.#toWarm = 0
    if (!connection.wasOpened) this.#attempted()
    if (wasRefused) this.#refuse(kind, cause)
    if (this.#waiting > 0) this.#wake()
  }

  release(link: Link): void {
    if (this.#options.end === undefined) link.destroy()
    else this.#options.end(link)
  }

  /** Many at once count as one. */
  #slowDown(failure: Hindrance | null): void {
    const now = performance.now()
    this.failure = failure
    if (now < this.#notBefore) return
    this.#backOff.failed(ALL)
    this.#notBefore = now + this.#backOff.delayOf(ALL)
  }

  /** Fails those whom no other connection will take. */
  #refuse(kind: string, cause: string | null): void {
    const isFixed = this.#options.connections !== undefined
    if (isFixed && this.#usable.size + this.#opening > 0) return
    let left = this.#waiting - this.#opening * this.#expected
    for (const { streams, mostStreams } of this.#roomy) left -= Math.min(this.#streams, mostStreams) - streams.size
    for (; left > 0 && this.#waiting > 0; left--) {
      const stream = this.#take()
      stream.isOver = true
      stream.listener.failed(stream, kind, cause)
    }
  }

  /** Ends all connections. No stream is told anything any more. */
  async close(): Promise<void> {
    this.#isClosed = true
    clearTimeout(this.#pause)
    while (this.#waiting > 0) this.#take().isOver = true
    for (const resolve of this.#warmed.splice(0)) resolve()
    const all = [...this.#all]
    for (const set of [this.#all, this.#usable, this.#roomy]) set.clear()
    await Promise.all(all.map((connection) => connection.destroy()))
  }
}
