/** What the frames of a server mean (RFC 9113, section 6). What ends the connection is thrown, as a `Violation`. */

import { BlockDecoder, BlockError, MOST_LIST_BYTES } from '../hpack/block-decoder.ts'
import { takeData, takeHead, takeTrailers } from './answer-rules.ts'
import type { FloodGuard } from './flood-guard.ts'
import type { FrameSink } from './frame-reader.ts'
import * as h2 from './frames.ts'
import { type ResponseHead, readHead } from './heads.ts'
import type { Outbound } from './outbound.ts'
import type { Http2Stream } from './stream.ts'

/** Frames of one header block: the longest that is allowed takes four. */
const MOST_FRAGMENTS = 64
/** In one frame. There are about ten, and one of them has all streams looked at. */
const MOST_SETTINGS = 32

/** The connection, as its frames see it. */
export interface Receiver {
  readonly isClosed: boolean
  readonly streams: ReadonlyMap<number, Http2Stream>
  /** Of the last stream that was sent. */
  readonly lastId: number
  /** @param mostStreams undefined where these settings do not say */
  settled(mostStreams: number | undefined): void
  goesAway(lastId: number, code: number): void
  finish(stream: Http2Stream, trailers: ResponseHead | null): void
  /** @param code that the server is told; -1 for none */
  fail(stream: Http2Stream, kind: string, cause: string, code: number): void
}

/** A header block that is not whole yet. */
interface Begun {
  readonly id: number
  readonly flags: number
  readonly fragments: Uint8Array[]
  bytes: number
}

export class Inbound implements FrameSink {
  readonly #to: Receiver
  readonly #out: Outbound
  readonly #guard: FloodGuard
  readonly #decoder = new BlockDecoder(readHead)
  #begun: Begun | null = null
  /** Octets that have come since our window was made up. */
  #taken = 0

  constructor(to: Receiver, out: Outbound, guard: FloodGuard) {
    this.#to = to
    this.#out = out
    this.#guard = guard
  }

  frame(type: number, flags: number, id: number, octets: Uint8Array, from: number, to: number): boolean {
    if (this.#begun !== null) this.#continuation(type, flags, id, octets.subarray(from, to))
    else if (type === h2.DATA) this.#data(flags, id, octets, from, to)
    else if (type === h2.HEADERS) this.#headers(flags, id, octets, from, to)
    else if (type === h2.WINDOW_UPDATE) this.#windowUpdate(id, octets, from, to)
    else this.#seldom(type, flags, id, octets.subarray(from, to))
    return !this.#to.isClosed
  }

  #seldom(type: number, flags: number, id: number, payload: Uint8Array): void {
    if (type === h2.RST_STREAM) this.#reset(id, payload)
    else if (type === h2.SETTINGS) this.#settings(flags, id, payload)
    else if (type === h2.PING) {
      this.#check('PING', id === 0, payload.length === 8)
      if ((flags & h2.ACK) === 0) this.#out.frames.frame(h2.PING, h2.ACK, 0, payload)
    } else if (type === h2.GOAWAY) {
      this.#check('GOAWAY', id === 0, payload.length >= 8)
      this.#to.goesAway(h2.read31(payload, 0), h2.read32(payload, 4))
    } else if (type === h2.PRIORITY) this.#check('PRIORITY', id !== 0, payload.length === 5)
    else if (type === h2.PUSH_PROMISE) throw new h2.Violation(h2.PROTOCOL_ERROR, 'H2_PUSH')
    else if (type === h2.CONTINUATION) throw h2.badFrame('CONTINUATION')
    else this.#guard.spend('unknown frames')
  }

  /** Of a frame that is no part of an answer. */
  #check(type: string, isInPlace: boolean, hasItsSize: boolean): void {
    if (!isInPlace) throw h2.badFrame(type)
    if (!hasItsSize) throw h2.badFrame(type, h2.FRAME_SIZE_ERROR)
    this.#guard.spend(type)
  }

  /** @returns undefined for one that is over: what was on its way then is no fault */
  #streamOf(type: string, id: number): Http2Stream | undefined {
    const stream = this.#to.streams.get(id)
    if (stream === undefined && (id % 2 === 0 || id > this.#to.lastId)) throw h2.badFrame(type)
    return stream
  }

  #data(flags: number, id: number, octets: Uint8Array, from: number, to: number): void {
    const stream = this.#streamOf('DATA', id)
    const isPadded = (flags & h2.PADDED) !== 0
    const start = isPadded ? from + 1 : from
    const end = isPadded ? to - (octets[from] ?? 0) : to
    if (start > end) throw h2.badFrame('DATA')
    this.#taken += to - from
    if (this.#taken >= h2.CONNECTION_WINDOW / 2) {
      this.#out.frames.numbers(h2.WINDOW_UPDATE, 0, this.#taken)
      this.#taken = 0
    }
    const isLast = (flags & h2.END_STREAM) !== 0
    if (start === end && (!isLast || stream === undefined)) this.#guard.spend('empty frames')
    if (stream === undefined) return
    stream.bytesReceived += h2.FRAME_HEAD_BYTES + to - from
    if (this.#refuses(stream, takeData(stream, end - start, isLast))) return
    if (start < end) {
      this.#guard.earn(1)
      stream.listener.data(stream, octets, start, end)
    }
    if (stream.isOver) return
    if (isLast) return this.#to.finish(stream, null)
    stream.taken += to - from
    if (stream.taken < h2.STREAM_WINDOW / 2) return
    this.#out.frames.numbers(h2.WINDOW_UPDATE, id, stream.taken)
    stream.taken = 0
  }

  #refuses(stream: Http2Stream, cause: string | null): boolean {
    if (cause !== null) this.#to.fail(stream, 'protocol', cause, h2.PROTOCOL_ERROR)
    return cause !== null
  }

  #headers(flags: number, id: number, octets: Uint8Array, from: number, to: number): void {
    const isPadded = (flags & h2.PADDED) !== 0
    const start = from + (isPadded ? 1 : 0) + ((flags & h2.HAS_PRIORITY) === 0 ? 0 : 5)
    const end = isPadded ? to - (octets[from] ?? 0) : to
    if (start > end) throw h2.badFrame('HEADERS')
    const stream = this.#streamOf('HEADERS', id)
    if (stream !== undefined) stream.bytesReceived += h2.FRAME_HEAD_BYTES + to - from
    if ((flags & h2.END_HEADERS) !== 0) this.#head(stream, flags, this.#decode(octets, start, end))
    else this.#begun = { id, flags, fragments: [Buffer.from(octets.subarray(start, end))], bytes: end - start }
  }

  #continuation(type: number, flags: number, id: number, fragment: Uint8Array): void {
    const begun = this.#begun!
    if (type !== h2.CONTINUATION || id !== begun.id) throw h2.badFrame('CONTINUATION')
    begun.bytes += fragment.length
    if (begun.bytes > MOST_LIST_BYTES) throw tooLarge()
    if (begun.fragments.push(Buffer.from(fragment)) > MOST_FRAGMENTS) {
      throw new h2.Violation(h2.ENHANCE_YOUR_CALM, 'H2_FLOOD CONTINUATION')
    }
    const stream = this.#to.streams.get(id)
    if (stream !== undefined) stream.bytesReceived += h2.FRAME_HEAD_BYTES + fragment.length
    if ((flags & h2.END_HEADERS) === 0) return
    this.#begun = null
    this.#head(stream, begun.flags, this.#decode(Buffer.concat(begun.fragments), 0, begun.bytes))
  }

  /** Also of streams that are over, for their blocks change the table. */
  #decode(octets: Uint8Array, from: number, to: number): ResponseHead {
    try {
      return this.#decoder.decode(octets, from, to)
    } catch (error) {
      if (!(error instanceof BlockError)) throw error
      throw error.isTooLarge ? tooLarge() : new h2.Violation(h2.COMPRESSION_ERROR, 'H2_BAD_HPACK')
    }
  }

  #head(stream: Http2Stream | undefined, flags: number, head: ResponseHead): void {
    if (stream === undefined) return this.#guard.spend('HEADERS')
    const isLast = (flags & h2.END_STREAM) !== 0
    if (stream.status >= 0) {
      if (!this.#refuses(stream, takeTrailers(stream, head, isLast))) this.#to.finish(stream, head)
      return
    }
    if (this.#refuses(stream, takeHead(stream, head, isLast)) || stream.status < 0) return
    stream.listener.head(stream, head)
    if (isLast && !stream.isOver) this.#to.finish(stream, null)
  }

  #windowUpdate(id: number, octets: Uint8Array, from: number, to: number): void {
    this.#check('WINDOW_UPDATE', true, to - from === 4)
    const stream = id === 0 ? null : this.#streamOf('WINDOW_UPDATE', id)
    const more = h2.read31(octets, from)
    if (stream === undefined || (more > 0 && this.#out.widen(stream, more))) return
    const code = more > 0 ? h2.FLOW_CONTROL_ERROR : h2.PROTOCOL_ERROR
    const violation = h2.badFrame('WINDOW_UPDATE', code)
    if (stream === null) throw violation
    this.#to.fail(stream, 'protocol', violation.message, code)
  }

  #reset(id: number, payload: Uint8Array): void {
    this.#check('RST_STREAM', id !== 0, payload.length === 4)
    const stream = this.#streamOf('RST_STREAM', id)
    if (stream === undefined) return
    stream.resetCode = h2.read32(payload, 0)
    this.#to.fail(stream, 'stream_reset', `H2_RESET ${h2.codeName(stream.resetCode)}`, -1)
  }

  #settings(flags: number, id: number, payload: Uint8Array): void {
    const isAck = (flags & h2.ACK) !== 0
    this.#check('SETTINGS', id === 0, isAck ? payload.length === 0 : payload.length % 6 === 0)
    if (isAck) return
    if (payload.length > MOST_SETTINGS * 6) throw new h2.Violation(h2.ENHANCE_YOUR_CALM, 'H2_FLOOD SETTINGS')
    let mostStreams: number | undefined
    for (let at = 0; at < payload.length; at += 6) {
      const setting = (payload[at]! << 8) | payload[at + 1]!
      const value = h2.read32(payload, at + 2)
      // RFC 7540 let a server say 1, which means nothing.
      if (setting === h2.ENABLE_PUSH && value > 1) throw h2.badFrame('SETTINGS')
      if (setting === h2.MAX_CONCURRENT_STREAMS) mostStreams = value
      else this.#out.set(setting, value, this.#to.streams.values())
    }
    this.#out.frames.frame(h2.SETTINGS, h2.ACK, 0)
    this.#to.settled(mostStreams)
  }
}

function tooLarge(): h2.Violation {
  return new h2.Violation(h2.ENHANCE_YOUR_CALM, 'H2_LARGE_HEADER')
}
