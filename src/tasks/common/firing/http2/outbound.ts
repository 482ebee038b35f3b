/** What one connection sends: requests, their bodies as the server's windows allow, and replies. One write a turn. */

import { MOST_LIST_BYTES } from '../hpack/block-decoder.ts'
import { TABLE_BYTES } from '../hpack/field-table.ts'
import type { FloodGuard } from './flood-guard.ts'
import { FrameWriter } from './frame-writer.ts'
import * as h2 from './frames.ts'
import type { Http2Stream } from './stream.ts'
import { atEndOfTurn, type TurnWork } from './turn.ts'

/** Bodies are held back while so many octets have not gone to the kernel: a window may be far wider than memory. */
const FULL_BYTES = 1024 * 1024
/** Links do not say when they have room again, so they are asked. In milliseconds. */
const FULL_MS = 1
/** Says that the dynamic table has no room (RFC 7541, section 6.3). */
const NO_TABLE = Uint8Array.of(0x20)

export interface Outlet {
  /** Octets that were written and have not gone to the kernel. */
  readonly backlog: number
  flush(octets: Uint8Array): void
}

export class Outbound implements TurnWork {
  readonly #outlet: Outlet
  readonly #guard: FloodGuard
  readonly #writer = new FrameWriter()
  /** Streams with pieces, in the order in which they are served. */
  readonly #held = new Set<Http2Stream>()
  #window = h2.FIRST_WINDOW
  #streamWindow = h2.FIRST_WINDOW
  #table: 'usual' | 'shrunk' | 'none' = 'usual'
  #isDue = false
  #retry: NodeJS.Timeout | undefined

  constructor(outlet: Outlet, guard: FloodGuard) {
    this.#outlet = outlet
    this.#guard = guard
  }

  /** For frames that go out in this turn. */
  get frames(): FrameWriter {
    this.#wake()
    return this.#writer
  }

  #wake(): void {
    if (!this.#isDue) atEndOfTurn(this)
    this.#isDue = true
  }

  greet(): void {
    const settings = Buffer.alloc(18)
    settings.writeUInt16BE(h2.ENABLE_PUSH, 0)
    settings.writeUInt16BE(h2.INITIAL_WINDOW_SIZE, 6)
    settings.writeUInt32BE(h2.STREAM_WINDOW, 8)
    settings.writeUInt16BE(h2.MAX_HEADER_LIST_SIZE, 12)
    settings.writeUInt32BE(MOST_LIST_BYTES, 14)
    this.frames.raw(Buffer.from(h2.PREFACE))
    this.frames.frame(h2.SETTINGS, 0, 0, settings)
    this.frames.numbers(h2.WINDOW_UPDATE, 0, h2.CONNECTION_WINDOW - h2.FIRST_WINDOW)
  }

  /** One of the server's settings. @throws Violation */
  set(setting: number, value: number, streams: Iterable<Http2Stream>): void {
    if (setting === h2.HEADER_TABLE_SIZE) {
      // We use none of it, but a server that has shrunk it waits to hear so.
      if (value < TABLE_BYTES && this.#table === 'usual') this.#table = 'shrunk'
    } else if (setting === h2.MAX_FRAME_SIZE) {
      if (value < h2.FRAME_BYTES || value >= 2 ** 24) throw h2.badFrame('SETTINGS')
      this.#writer.frameBytes = value
    } else if (setting === h2.INITIAL_WINDOW_SIZE) {
      if (value > h2.HIGHEST) throw h2.badFrame('SETTINGS', h2.FLOW_CONTROL_ERROR)
      for (const stream of streams) {
        if (!this.widen(stream, value - this.#streamWindow)) throw h2.badFrame('SETTINGS', h2.FLOW_CONTROL_ERROR)
      }
      this.#streamWindow = value
    }
  }

  /** @param stream null for the connection @returns false where the window is wider than any may be */
  widen(stream: Http2Stream | null, octets: number): boolean {
    if (stream === null) this.#window += octets
    else stream.window += octets
    if (this.#held.size > 0) this.#wake()
    return (stream?.window ?? this.#window) <= h2.HIGHEST
  }

  head(stream: Http2Stream, block: Uint8Array, isLast: boolean): void {
    const { frames } = this
    const before = frames.length
    const isShrunk = this.#table === 'shrunk'
    if (isShrunk) this.#table = 'none'
    frames.headers(isLast ? h2.END_STREAM : 0, stream.id, isShrunk ? Buffer.concat([NO_TABLE, block]) : block)
    stream.bytesSent = frames.length - before
    stream.window = this.#streamWindow
    stream.isWritten = isLast
    this.#guard.earn(4)
  }

  /** @returns whether all of it goes out in this turn */
  body(stream: Http2Stream, piece: Uint8Array, isLast: boolean): boolean {
    stream.isWritten = isLast
    if (stream.pieces !== null) {
      stream.pieces.push(piece)
      return false
    }
    const rest = this.#put(stream, piece, isLast)
    if (rest === null) return true
    stream.pieces = [rest]
    this.#held.add(stream)
    this.#wake()
    return false
  }

  /** @returns what there is no room for; null for nothing */
  #put(stream: Http2Stream, piece: Uint8Array, isLast: boolean): Uint8Array | null {
    if (piece.length === 0 && !isLast) return null
    for (let at = 0; ; ) {
      const left = piece.length - at
      const room = this.#isFull ? 0 : Math.min(this.#window, stream.window, this.#writer.frameBytes, FULL_BYTES)
      if (room <= 0 && left > 0) return piece.subarray(at)
      const count = Math.max(0, Math.min(left, room))
      const part = count === piece.length ? piece : piece.subarray(at, at + count)
      this.frames.frame(h2.DATA, isLast && count === left ? h2.END_STREAM : 0, stream.id, part)
      this.#window -= count
      stream.window -= count
      stream.bytesSent += h2.FRAME_HEAD_BYTES + count
      // A server may make up both windows for each little part that it has read, and measure the way with a PING.
      this.#guard.earn(4 + (count >> 7))
      if (count === left) return null
      at += count
    }
  }

  get #isFull(): boolean {
    return this.#writer.length + this.#outlet.backlog >= FULL_BYTES
  }

  isStalled(stream: Http2Stream): boolean {
    return stream.pieces !== null && (stream.window <= 0 || this.#window <= 0)
  }

  /** Nothing more of it is sent. */
  forget(stream: Http2Stream): void {
    if (stream.pieces === null) return
    stream.pieces = null
    this.#held.delete(stream)
  }

  #serve(stream: Http2Stream): void {
    const { pieces } = stream
    if (pieces === null) return
    for (let at = 0; at < pieces.length; at++) {
      const rest = this.#put(stream, pieces[at]!, stream.isWritten && at === pieces.length - 1)
      if (rest === null) continue
      pieces.splice(0, at + 1, rest)
      return
    }
    this.forget(stream)
    if (!stream.isWritten) stream.listener.drained?.(stream)
  }

  endOfTurn(): void {
    if (this.#held.size > 0) for (const stream of [...this.#held]) this.#serve(stream)
    this.#isDue = false
    if (this.#held.size > 0 && this.#isFull && this.#retry === undefined) {
      this.#retry = setTimeout(() => {
        this.#retry = undefined
        this.#wake()
      }, FULL_MS)
    }
    if (this.#writer.length > 0) this.#outlet.flush(this.#writer.take())
  }

  /** Says goodbye. @returns all that is still to be written */
  close(code: number): Uint8Array {
    clearTimeout(this.#retry)
    for (const stream of this.#held) this.forget(stream)
    this.#writer.numbers(h2.GOAWAY, 0, 0, code)
    return this.#writer.take()
  }
}
