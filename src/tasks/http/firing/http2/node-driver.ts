/** HTTP/2 whose frames are those of `node:http2` (nghttp2): to compare with, or for answers that ours refuses. */

import { type ClientHttp2Session, type ClientHttp2Stream, connect } from 'node:http2'
import { Duplex } from 'node:stream'
import type { Link } from '../../../common/firing/connecting/link.ts'
import { MOST_LIST_BYTES } from '../../../common/firing/hpack/block-decoder.ts'
import { takeData, takeHead } from '../../../common/firing/http2/answer-rules.ts'
import { BaseConnection } from '../../../common/firing/http2/base-connection.ts'
import { knownBeginning } from '../../../common/firing/http2/frame-reader.ts'
import * as h2 from '../../../common/firing/http2/frames.ts'
import { type RequestHead, type ResponseHead, readHead } from '../../../common/firing/http2/heads.ts'
import type { Http2Stream } from '../../../common/firing/http2/stream.ts'
import type { HttpDriver } from '../request/driver.ts'
import { poolsFor } from './http2-driver.ts'
import { Http2Lane } from './http2-lane.ts'

/** Turns of the event loop that the library has to tell of what has come before a link has ended. */
const LAST_TURNS = 8

/** With so many octets that have not gone to the kernel, the library is made to wait. */
const FULL_BYTES = 1024 * 1024

/** Node.js gives the fields as they came, whatever its types say. */
const rawIn = (told: unknown[]): string[] => told[2] as string[]

class NodeConnection extends BaseConnection {
  readonly #theirs = new Map<Http2Stream, ClientHttp2Stream>()
  /** Over our link, so that all ways to a server are those of the other drivers. */
  readonly #wire = new Duplex({
    read() {},
    writev: (pieces, done) => {
      const { link } = this
      link?.write(Buffer.concat(pieces.map(({ chunk }) => chunk)))
      if (link?.drained !== undefined && (link.backlog ?? 0) > FULL_BYTES) void link.drained().then(() => done())
      else done()
    },
  })
  #session: ClientHttp2Session | undefined

  protected greet(): void {
    const session = connect('http://localhost', {
      createConnection: () => this.#wire,
      settings: { enablePush: false, initialWindowSize: h2.STREAM_WINDOW, maxHeaderListSize: MOST_LIST_BYTES },
      maxHeaderListPairs: MOST_LIST_BYTES / 32,
      // In megabytes. It counts the bodies of requests, which the load bounds.
      maxSessionMemory: 1024,
    })
    this.#session = session
    session.on('connect', () => session.destroyed || session.setLocalWindowSize(h2.CONNECTION_WINDOW))
    session.on('remoteSettings', ({ maxConcurrentStreams }) => this.isClosed || this.settled(maxConcurrentStreams))
    session.on('goaway', (code, lastId) => this.isClosed || this.goesAway(lastId, code))
    session.on('error', () => this.close(...this.ending('protocol', 'H2_BAD_FRAME')))
    session.on('close', () => this.close(...this.ending('protocol', 'H2_BAD_FRAME')))
  }

  data(_link: Link, octets: Uint8Array, count: number): void {
    this.silentSince = 0
    const spoken = this.wasOpened ? undefined : knownBeginning(octets.subarray(0, count))
    if (spoken === undefined) this.#wire.push(Buffer.from(octets.subarray(0, count)))
    else this.close('protocol', spoken)
  }

  override ended(): void {
    this.#last(LAST_TURNS, () => super.ended())
  }

  override failed(link: Link, error: Error): void {
    this.#last(LAST_TURNS, () => super.failed(link, error))
  }

  #last(turns: number, end: () => void): void {
    this.isRetired = true
    if (turns === 0 || this.streams.size === 0) end()
    else setImmediate(() => this.#last(turns - 1, end))
  }

  protected sendHead(stream: Http2Stream, { fields, block }: RequestHead, isLast: boolean): void {
    stream.isWritten = isLast
    stream.bytesSent = h2.FRAME_HEAD_BYTES + block.length
    try {
      const theirs = this.#session!.request([...fields] as never, { endStream: isLast })
      this.#theirs.set(stream, theirs)
      this.#follow(stream, theirs)
    } catch (error) {
      // The numbers of its streams would not be ours any more.
      this.close('other', (error as NodeJS.ErrnoException).code ?? null)
    }
  }

  #follow(stream: Http2Stream, theirs: ClientHttp2Stream): void {
    let trailers: ResponseHead | null = null
    const holds = (cause: string | null): boolean => {
      if (cause !== null && !stream.isOver) this.fail(stream, 'protocol', cause, h2.PROTOCOL_ERROR)
      return !stream.isOver
    }
    const read = (told: unknown[]): ResponseHead => {
      for (const text of rawIn(told)) stream.bytesReceived += text.length
      return readHead(rawIn(told))
    }
    const heard = (...told: unknown[]): void => {
      const head = read(told)
      if (holds(takeHead(stream, head, false)) && stream.status >= 0) stream.listener.head(stream, head)
    }
    theirs.on('headers', heard).on('response', heard)
    theirs.on('trailers', (...told) => {
      trailers = read(told)
    })
    const take = (octets: Buffer): void => {
      stream.bytesReceived += octets.length
      if (holds(takeData(stream, octets.length, false))) stream.listener.data(stream, octets, 0, octets.length)
    }
    // Who listens from the start is told of the body before the header.
    theirs.once('response', () => theirs.on('data', take))
    theirs.on('end', () => {
      if (theirs.rstCode || stream.status < 0 || (theirs.destroyed && this.#session!.destroyed)) return
      if (holds(takeData(stream, 0, true))) this.finish(stream, trailers)
    })
    theirs.on('error', () => {}).on('close', () => this.#closed(stream, theirs.rstCode))
  }

  #closed(stream: Http2Stream, code: number): void {
    if (stream.isOver || this.#session!.destroyed) return
    // The library does not say who has reset it; with this code it mostly has itself.
    if (code === h2.PROTOCOL_ERROR) this.fail(stream, 'protocol', 'H2_MALFORMED', -1)
    else this.fail(stream, 'stream_reset', `H2_RESET ${h2.codeName(code)}`, -1)
  }

  write(stream: Http2Stream, piece: Uint8Array, isLast: boolean): boolean {
    stream.isWritten = isLast
    stream.bytesSent += piece.length
    this.#theirs.get(stream)?.[isLast ? 'end' : 'write'](piece)
    return true
  }

  isStalled(stream: Http2Stream): boolean {
    return (this.#theirs.get(stream)?.writableLength ?? 0) > 0
  }

  protected forget(stream: Http2Stream, code: number): void {
    const theirs = this.#theirs.get(stream)
    if (code >= 0 || this.isStalled(stream)) theirs?.close(code >= 0 ? code : h2.CANCEL)
    this.#theirs.delete(stream)
  }

  protected farewell(): void {
    // Not from within one of its own callbacks.
    setImmediate(() => this.#session?.destroy())
  }
}

export const nodeDriver: HttpDriver = {
  async prepare() {},
  // Most of its work is native code.
  async rehearse() {},
  open: (request, sink, options) =>
    new Http2Lane(request, sink, poolsFor(request, options, ['h2'], NodeConnection), options),
}
