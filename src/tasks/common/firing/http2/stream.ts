/**
 * One request and its answer.
 *
 * ```ts
 * const head = new RequestHead([':method', 'POST', ':scheme', 'http', ':authority', 'shop', ':path', '/orders'])
 * pool.submit(new Http2Stream({
 *   ready(stream) { stream.send(head, false); stream.write(body, true) },
 *   head(stream, { status }) {}, data(stream, octets, from, to) {}, ended(stream, trailers) {}, failed(stream, kind, cause) {},
 * }))
 * ```
 */

import type { ConnectTimes } from '../../../sdk-task.ts'
import type { RequestHead, ResponseHead } from './heads.ts'

/** Never told before `submit` has returned, nor after `ended`, `failed` or `cancel`. Does not throw. */
export interface StreamListener {
  /** A connection has room, and is written to in this turn: call `send` or `cancel` before this returns. */
  ready(stream: Http2Stream): void
  /** The final header of the answer: those with 1xx are left out. */
  head(stream: Http2Stream, head: ResponseHead): void
  /** The octets are gone when this returns. */
  data(stream: Http2Stream, octets: Uint8Array, from: number, to: number): void
  /** The answer is whole. What was left of the request is not sent. @param trailers null for none */
  ended(stream: Http2Stream, trailers: ResponseHead | null): void
  /** It is not sent again. `stream.isSent` says whether it ever left. */
  failed(stream: Http2Stream, kind: string, cause: string | null): void
  /** All that `write` has held back is out, and the request is not at its end. */
  drained?(stream: Http2Stream): void
}

/** What a stream is sent over. */
export interface Carrier {
  send(stream: Http2Stream, head: RequestHead, isLast: boolean): void
  write(stream: Http2Stream, piece: Uint8Array, isLast: boolean): boolean
  cancel(stream: Http2Stream): void
  isStalled(stream: Http2Stream): boolean
}

const NOTHING = new Uint8Array(0)

/** Used once. */
export class Http2Stream {
  readonly listener: StreamListener
  /** For a listener of many streams, to tell them apart. */
  readonly tag: number
  /** To be set where the answer has no body whatever it says, as that to HEAD. */
  isBodiless = false
  /** From `ready` on, of the first stream that has waited for a connection to be opened. */
  connectTimes: ConnectTimes | null = null
  /** Octets of its frames. */
  bytesSent = 0
  bytesReceived = 0
  /** Of the answer; -1 until its final header has come. */
  status = -1
  /** Code of the server's RST_STREAM; -1 for none. */
  resetCode = -1
  isOver = false

  // The rest is for pools and connections.
  id = 0
  /** Who has it while it waits. */
  queue: { withdraw(stream: Http2Stream): void } | null = null
  carrier: Carrier | null = null
  /** Octets that the server lets it send. */
  window = 0
  /** Of the body, held back; null for nothing. */
  pieces: Uint8Array[] | null = null
  /** The last piece has been given. */
  isWritten = false
  /** Octets that have come since our window was made up. */
  taken = 0
  /** Octets of the body that are still to come; -1 where that is not known. */
  owed = -1
  /** Headers with 1xx so far. */
  interim = 0

  constructor(listener: StreamListener, tag = 0) {
    this.listener = listener
    this.tag = tag
  }

  get isSent(): boolean {
    return this.id > 0
  }

  /** Whether its body waits for the server's window: a time-out then is of kind `flow_control`, cause `H2_WINDOW`. */
  get isStalled(): boolean {
    return this.isSent && !this.isOver && this.carrier!.isStalled(this)
  }

  /** Within `ready` only. @param isLast there is no body */
  send(head: RequestHead, isLast: boolean): void {
    this.carrier!.send(this, head, isLast)
  }

  /**
   * A piece of the body, after {@link send}; it must stay as it is. Does nothing once the request or the stream is over.
   *
   * @returns false where some of it is held back: who has much more to write waits for `drained`
   */
  write(piece: Uint8Array, isLast = false): boolean {
    return this.isOver || this.isWritten || this.carrier!.write(this, piece, isLast)
  }

  /** The request is at its end; the answer goes on. */
  end(): void {
    this.write(NOTHING, true)
  }

  /** Gives it up, whether it waits or is sent. Its listener is told nothing. */
  cancel(): void {
    if (this.isOver) return
    this.isOver = true
    if (this.isSent) this.carrier!.cancel(this)
    else this.queue?.withdraw(this)
  }
}
