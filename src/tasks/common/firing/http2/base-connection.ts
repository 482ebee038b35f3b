/**
 * The life of one connection, whoever writes its frames: opened, greeted, used, retired, ended. Streams are sent only once the
 * server's settings have come, so none is lost to a limit that was not known, or to a server that speaks something else.
 */

import { performance } from 'node:perf_hooks'
import type { ConnectTimes } from '../../../sdk-task.ts'
import { errorCause, errorKind, onTheWay } from '../connecting/error-kind.ts'
import type { Link, LinkEvents, OpenLink } from '../connecting/link.ts'
import { isSecure, type Route } from '../connecting/route.ts'
import { STANDSTILL_MS } from '../connecting/standstill.ts'
import { CANCEL, codeName, HIGHEST, NO_ERROR } from './frames.ts'
import type { RequestHead, ResponseHead } from './heads.ts'
import type { Carrier, Http2Stream } from './stream.ts'

/** Cause where TLS has agreed on another protocol, or on none. */
export const NOT_AGREED = 'H2_NOT_AGREED'

/** The map of streams is made anew after so many of their numbers. */
const RENEWED_IDS = 1024

export interface Http2Route extends Pick<Route, 'origin' | 'proxy'> {
  /** In milliseconds. The handshake of TLS and the server's settings have as long as connecting unless it is given. */
  readonly phases: { readonly connectMs: number; readonly tlsMs?: number }
}

export interface ConnectionOwner {
  opened(connection: BaseConnection): void
  /** It has more room, or less. */
  changed(connection: BaseConnection): void
  /** Ends the link of one that was open. */
  release(link: Link): void
  /** Told once, before its streams are. */
  closed(connection: BaseConnection, kind: string, cause: string | null): void
}

export abstract class BaseConnection implements LinkEvents, Carrier {
  readonly #owner: ConnectionOwner
  readonly #route: Http2Route
  streams = new Map<number, Http2Stream>()
  protected link: Link | null = null
  #gone: Promise<void> | undefined
  #timer: NodeJS.Timeout | undefined
  #begunAt = 0
  #connectedAt = 0
  /** When the first stream was sent that nothing has come after; 0 for none. */
  protected silentSince = 0
  /** Code of the server's GOAWAY; -1 for none. */
  #awayCode = -1
  /** Of the last stream that was sent. */
  lastId = -1
  /** It is retired with this stream. */
  highestId = HIGHEST
  /** The last stream that the server has taken before it went away in good order, amid requests; -1 where it has not. */
  lastTakenId = -1
  /** At once, as the server says. */
  mostStreams = Number.POSITIVE_INFINITY
  /** Until a stream takes them. */
  times: ConnectTimes | null = null
  wasOpened = false
  /** Whether anything has been answered. */
  isProven = false
  /** It takes no more streams, and ends with its last. */
  isRetired = false
  isClosed = false

  constructor(owner: ConnectionOwner, route: Http2Route) {
    this.#owner = owner
    this.#route = route
  }

  /** The link is ready for the preface. */
  protected abstract greet(): void
  protected abstract sendHead(stream: Http2Stream, head: RequestHead, isLast: boolean): void
  /** A stream is over. @param code of the RST_STREAM that the server gets; -1 for none */
  protected abstract forget(stream: Http2Stream, code: number): void
  /** The link is about to go. @param code of the GOAWAY that the server gets */
  protected abstract farewell(link: Link, code: number): void
  abstract data(link: Link, octets: Uint8Array, count: number): void
  abstract write(stream: Http2Stream, piece: Uint8Array, isLast: boolean): boolean
  abstract isStalled(stream: Http2Stream): boolean

  /** May be closed before this returns. */
  open(open: OpenLink): void {
    this.#begunAt = performance.now()
    this.#allow(this.#route.phases.connectMs, 'connect_timeout', null)
    try {
      this.link = open(this)
    } catch (error) {
      this.close(errorKind(error), errorCause(error))
    }
  }

  #allow(ms: number, kind: string, cause: string | null): void {
    clearTimeout(this.#timer)
    if (ms <= HIGHEST) this.#timer = setTimeout(() => this.close(kind, cause), ms)
  }

  connected(): void {
    if (this.isClosed) return
    const { connectMs, tlsMs = connectMs } = this.#route.phases
    this.#connectedAt = performance.now()
    this.#allow(tlsMs, 'tls_timeout', null)
  }

  ready(link: Link): void {
    if (this.isClosed) return
    if (isSecure(this.#route) && link.protocol !== 'h2') return this.close('protocol', NOT_AGREED)
    const now = performance.now()
    const named = link.lookedUpAt ?? this.#begunAt
    const connected = this.#connectedAt === 0 ? now : this.#connectedAt
    this.times = { lookup: named - this.#begunAt, connecting: Math.max(0, connected - named), tls: now - connected }
    this.#allow(this.#route.phases.connectMs, 'connect_timeout', 'H2_NO_SETTINGS')
    this.greet()
  }

  /** Settings of the server have come. */
  settled(mostStreams: number | undefined): void {
    this.mostStreams = mostStreams ?? this.mostStreams
    if (this.wasOpened) return this.#owner.changed(this)
    clearTimeout(this.#timer)
    this.wasOpened = true
    this.#owner.opened(this)
  }

  send(stream: Http2Stream, head: RequestHead, isLast: boolean): void {
    this.lastId += 2
    // A Map's outgrown tables point to the next: from one that has grown old, all streams since would seem to be alive.
    if (this.lastId % RENEWED_IDS === 1) this.streams = new Map(this.streams)
    stream.id = this.lastId
    this.streams.set(stream.id, stream)
    if (this.silentSince === 0) this.silentSince = performance.now()
    this.sendHead(stream, head, isLast)
    if (this.lastId >= this.highestId) this.#retire()
  }

  cancel(stream: Http2Stream): void {
    // The way may be lost without a word; then all that follows would be lost on it too.
    if (this.silentSince > 0 && performance.now() - this.silentSince >= STANDSTILL_MS) this.isRetired = true
    if (stream.status >= 0) this.isProven = true
    this.#remove(stream, CANCEL)
  }

  finish(stream: Http2Stream, trailers: ResponseHead | null): void {
    this.isProven = true
    this.#remove(stream, stream.isWritten && stream.pieces === null ? -1 : CANCEL)
    stream.listener.ended(stream, trailers)
  }

  fail(stream: Http2Stream, kind: string, cause: string | null, code: number): void {
    this.#remove(stream, code)
    stream.listener.failed(stream, kind, cause)
  }

  #remove(stream: Http2Stream, code: number): void {
    stream.isOver = true
    this.streams.delete(stream.id)
    if (this.isClosed) return
    this.forget(stream, code)
    if (this.isRetired) this.#retire()
    else this.#owner.changed(this)
  }

  #retire(): void {
    this.isRetired = true
    if (this.streams.size === 0) this.close(...this.ending('closed', null))
    else this.#owner.changed(this)
  }

  /** The streams after the last that it has taken were sent, and so are not sent again. */
  goesAway(lastId: number, code: number): void {
    this.#awayCode = code
    this.isRetired = true
    if (code === NO_ERROR && lastId <= this.lastId && this.streams.size > 0) this.lastTakenId = lastId
    const cause = code === NO_ERROR ? 'H2_NOT_TAKEN' : `H2_GOAWAY ${codeName(code)}`
    for (const stream of this.streams.values()) if (stream.id > lastId) this.fail(stream, 'goaway', cause, -1)
    if (!this.isClosed) this.#retire()
  }

  /** A server that has said why it goes is taken at its word. */
  protected ending(kind: string, cause: string | null): [kind: string, cause: string | null] {
    return this.#awayCode < 0 ? [kind, cause] : ['goaway', `H2_GOAWAY ${codeName(this.#awayCode)}`]
  }

  ended(): void {
    this.close(...this.ending('closed', this.wasOpened ? null : 'H2_NO_SETTINGS'))
  }

  failed(_link: Link, error: Error): void {
    const told = onTheWay(error, this.#route)
    const cause = errorCause(told)
    if (cause === 'ERR_SSL_TLSV1_ALERT_NO_APPLICATION_PROTOCOL') this.close('protocol', NOT_AGREED)
    else this.close(...this.ending(errorKind(told), cause))
  }

  /** Ends it, and fails what is in flight on it. @param code that the server is told */
  close(kind: string, cause: string | null, code = NO_ERROR): void {
    if (this.isClosed) return
    this.#drop(code)
    this.#owner.closed(this, kind, cause)
    for (const stream of this.streams.values()) this.fail(stream, kind, cause, -1)
  }

  /** Ends it without a word to its streams. */
  async destroy(): Promise<void> {
    for (const stream of this.streams.values()) stream.isOver = true
    this.streams.clear()
    if (!this.isClosed) this.#drop(NO_ERROR)
    await this.#gone
  }

  #drop(code: number): void {
    const { link } = this
    this.isClosed = true
    this.link = null
    clearTimeout(this.#timer)
    if (link === null) return
    this.farewell(link, code)
    if (this.wasOpened) this.#owner.release(link)
    else link.destroy()
    this.#gone = link.closed()
  }
}
