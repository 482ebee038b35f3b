/** A connection to a database: TCP or a Unix socket, which TLS takes over when the protocol says so. It ends once. */

import { connect, type Socket } from 'node:net'
import type { ConnectionOptions, PeerCertificate, TLSSocket } from 'node:tls'
import { addressPatience } from '../../../../system/address-patience.ts'
import { names } from '../../../common/firing/connecting/names.ts'
import { Failure } from '../../../common/firing/protocol/failures.ts'
import type { ConnectTimes } from '../../../sdk.ts'

export type Place = { readonly host: string; readonly port: number } | { readonly path: string }

/** Idle connections are probed, so that one whose other side is gone does not stay. */
const PROBE_AFTER_MS = 60_000
/** For the last words to get out. */
const LEAVE_MS = 500

export const closed = (): Failure => new Failure('closed', 'SQL_CLOSED')
export const garbled = (): Failure => new Failure('protocol', 'SQL_PROTOCOL')

export class Channel {
  bytesSent = 0
  bytesReceived = 0
  /** What it throws ends the channel. */
  onData: (chunk: Buffer) => void = () => this.end(garbled())
  onEnd: () => void = () => {}
  /** Resolves once nothing is left of it. */
  readonly gone: Promise<void>
  /** The very server that was reached, where a name has several. */
  peer: Place
  #socket: Socket
  #reason: unknown
  #isMuted = false
  #reject: ((reason: unknown) => void) | undefined
  #timer: NodeJS.Timeout | undefined
  readonly #begunAt = performance.now()
  #lookupMs = 0
  #tlsMs = 0

  /** @param limitMs after which it ends, unless it is {@link ready} */
  constructor(place: Place, limitMs: number) {
    this.peer = place
    const socket = connect({ ...place, lookup: names.lookUp, autoSelectFamilyAttemptTimeout: addressPatience(limitMs) })
    this.#socket = this.#follow(socket.setNoDelay(true).setKeepAlive(true, PROBE_AFTER_MS))
    this.gone = new Promise((resolve) => socket.once('close', () => resolve()))
    this.#timer = setTimeout(() => this.end(new Failure('connect_timeout', 'the login has not ended in time')), limitMs)
    socket.on('connectionAttemptTimeout', names.avoid)
    socket.once('lookup', () => {
      this.#lookupMs = performance.now() - this.#begunAt
    })
    socket.once('connect', () => {
      if ('host' in place) this.peer = { host: socket.remoteAddress ?? place.host, port: place.port }
    })
  }

  #follow(socket: Socket): Socket {
    const ended = (): void => this.end(closed())
    socket.on('data', (chunk: Buffer) => this.#take(chunk))
    return socket.on('error', (error) => this.end(error)).on('close', ended)
  }

  #take(chunk: Buffer): void {
    if (!this.isOpen) return
    this.bytesReceived += chunk.length
    try {
      this.onData(chunk)
    } catch (thrown) {
      this.end(thrown instanceof Failure ? thrown : garbled())
    }
  }

  get isOpen(): boolean {
    return this.#reason === undefined && !this.#isMuted
  }

  write(octets: Uint8Array): void {
    if (!this.isOpen) return
    this.bytesSent += octets.length
    this.#socket.write(octets)
  }

  /** A promise that is rejected too when the channel ends. One at a time. */
  wait<T = void>(begin: (resolve: (value: T) => void, reject: (reason: unknown) => void) => void): Promise<T> {
    if (this.#reason !== undefined) return Promise.reject(this.#reason)
    return new Promise((resolve, reject) => {
      this.#reject = reject
      begin(resolve, reject)
    })
  }

  /** @param done is not told where the handshake fails: the channel ends then */
  startTls(options: ConnectionOptions, done: () => void): void {
    const begunAt = performance.now()
    const socket = this.#socket
      .removeAllListeners('data')
      .removeAllListeners('error')
      .on('error', () => {})
    this.#socket = this.#follow(process.getBuiltinModule('node:tls').connect({ ...options, socket }))
    this.#socket.once('secureConnect', () => {
      this.#tlsMs = performance.now() - begunAt
      done()
    })
  }

  /** Of the server, once TLS is spoken. */
  certificate(): PeerCertificate {
    return (this.#socket as TLSSocket).getPeerCertificate()
  }

  /** The login is over, and counts as part of connecting. */
  ready(): ConnectTimes {
    clearTimeout(this.#timer)
    const [lookup, tls] = [this.#lookupMs, this.#tlsMs]
    return { lookup, tls, connecting: performance.now() - this.#begunAt - lookup - tls }
  }

  /** It stays connected, but nothing is read or written any more. */
  mute(): void {
    this.#isMuted = true
    this.#socket.pause()
  }

  /** Ends it with the last words of its protocol, without which servers count and log a client as lost. */
  leave(words: Uint8Array): void {
    if (!this.isOpen) return
    this.#socket.write(words, () => this.end(closed()))
    this.#isMuted = true
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => this.end(closed()), LEAVE_MS)
  }

  end(reason: unknown): void {
    if (this.#reason !== undefined) return
    this.#reason = reason
    clearTimeout(this.#timer)
    this.#socket.destroy()
    this.#reject?.(reason)
    this.onEnd()
  }
}
