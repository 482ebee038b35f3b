/** A connection whose frames we write and read ourselves. */

import type { Link } from '../connecting/link.ts'
import { BaseConnection } from './base-connection.ts'
import { FloodGuard } from './flood-guard.ts'
import { FrameReader } from './frame-reader.ts'
import { ENHANCE_YOUR_CALM, RST_STREAM, Violation } from './frames.ts'
import type { RequestHead } from './heads.ts'
import { Inbound, type Receiver } from './inbound.ts'
import { Outbound, type Outlet } from './outbound.ts'
import type { Http2Stream } from './stream.ts'
import { reading } from './turn.ts'

/** Octets that may wait for a server that does not read. Bodies stop long before: the rest is headers and replies. */
const MOST_BACKLOG = 16 * 1024 * 1024

export class Http2Connection extends BaseConnection implements Receiver, Outlet {
  readonly #guard = new FloodGuard()
  readonly #out: Outbound = new Outbound(this, this.#guard)
  readonly #reader: FrameReader = new FrameReader(new Inbound(this, this.#out, this.#guard))
  #hasGreeted = false
  #isSecure = false

  protected greet(): void {
    this.#hasGreeted = true
    this.#isSecure = this.link?.protocol !== undefined
    this.#out.greet()
  }

  data(_link: Link, octets: Uint8Array, count: number): void {
    if (this.isClosed) return
    this.silentSince = 0
    reading.isRecord = this.#isSecure
    try {
      this.#reader.read(octets, count)
    } catch (error) {
      if (!(error instanceof Violation)) throw error
      this.close('protocol', error.message, error.code)
    } finally {
      reading.isRecord = false
    }
  }

  override ended(): void {
    const spoken = this.#reader.spokenInstead
    if (spoken === null) super.ended()
    else this.close('protocol', spoken)
  }

  protected sendHead(stream: Http2Stream, head: RequestHead, isLast: boolean): void {
    this.#out.head(stream, head.block, isLast)
  }

  write(stream: Http2Stream, piece: Uint8Array, isLast: boolean): boolean {
    return this.isClosed || this.#out.body(stream, piece, isLast)
  }

  isStalled(stream: Http2Stream): boolean {
    return this.#out.isStalled(stream)
  }

  protected forget(stream: Http2Stream, code: number): void {
    this.#out.forget(stream)
    if (code >= 0) this.#out.frames.numbers(RST_STREAM, stream.id, code)
  }

  get backlog(): number {
    return this.link?.backlog ?? 0
  }

  flush(octets: Uint8Array): void {
    if (this.backlog > MOST_BACKLOG) this.close('protocol', 'H2_NOT_READ', ENHANCE_YOUR_CALM)
    else this.link?.write(octets, true)
  }

  protected farewell(link: Link, code: number): void {
    const last = this.#out.close(code)
    if (this.#hasGreeted) link.write(last)
  }
}
