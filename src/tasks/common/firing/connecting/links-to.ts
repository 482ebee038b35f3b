/**
 * Opens links over TCP, TLS and Unix sockets. What comes is read into one array for all of a thread, but for what goes
 * through a proxy's tunnel.
 */

import { connect, type OnReadOpts, type Socket, type TcpSocketConnectOpts } from 'node:net'
import { performance } from 'node:perf_hooks'
import type { ConnectionOptions, TLSSocket } from 'node:tls'
import { addressPatience } from '../../../../system/address-patience.ts'
import { type Link, type LinkEvents, NOBODY, type OpenLink } from './link.ts'
import { names } from './names.ts'
import { addressOf, firstStop, isSecure, type Route, tlsOptions } from './route.ts'
import { HandleWriter, readByHandle } from './socket-handle.ts'
import { openTunnel } from './tunnel.ts'

/**
 * So many octets fit into what an idle connection has room for in the kernel. They are not asked about: over TLS Node.js
 * may say that they are written only after their answer has come.
 */
const SENT_AT_ONCE = 16 * 1024

/** As much as a socket takes at once from the kernel. */
const READ_BYTES = 64 * 1024
/** Idle connections are probed, so that one whose other side is gone does not stay. */
const PROBE_AFTER_MS = 60_000
/** A server that has said that it closes a connection has so long for it, in milliseconds. */
const LEAVE_MS = 500

/** Between attempts to connect to a Unix socket whose queue is full, in milliseconds. */
const FULL_QUEUE_MS = 10

/** Data is handed on before anything else is read, so one array does for all. */
let received: Uint8Array | undefined

type OpenSocket = (onread: OnReadOpts) => Socket

class SocketLink implements Link {
  protected socket: Socket
  /** The one that is told of: no other that was tried before. */
  protected followed: Socket | null = null
  protected events: LinkEvents
  lookedUpAt: number | undefined
  /** Octets that were written last. */
  #lastLength = 0
  /** Null where the socket's stream is written to. */
  #writer: HandleWriter | null = null

  constructor(open: OpenSocket, events: LinkEvents) {
    this.events = events
    this.socket = this.begin(open)
    this.socket.on('connectionAttemptTimeout', names.avoid)
    this.socket.once('lookup', () => {
      this.lookedUpAt = performance.now()
    })
  }

  protected begin(open: OpenSocket): Socket {
    received ??= Buffer.allocUnsafeSlow(READ_BYTES)
    return open({ buffer: received, callback: this.#onRead }).setNoDelay(true).setKeepAlive(true, PROBE_AFTER_MS)
  }

  readonly #onRead = (count: number): boolean => {
    this.events.data(this, received!, count)
    return true
  }

  /**
   * Tells of what happens on the socket that requests are written to.
   *
   * @param isStream it is read by stream, not into the array of the thread
   */
  protected follow(socket: Socket, readyEvent: 'connect' | 'secureConnect', isStream = false): void {
    this.followed = socket
    const ended = (): void => {
      if (socket === this.followed) this.events.ended(this)
    }
    socket.on(readyEvent, () => {
      this.#writer = HandleWriter.of(socket)
      if (!isStream) readByHandle(socket, this.#onRead)
      this.events.ready(this)
    })
    socket.on('error', (error) => this.failed(error))
    socket.on('end', ended)
    socket.on('close', ended)
  }

  protected failed(error: Error): void {
    this.events.failed(this, error)
  }

  write(message: Uint8Array | string, isConstant = false): void {
    this.#lastLength = message.length
    // What the kernel does not take at once is read from the array later.
    const own = isConstant || typeof message === 'string' ? message : Buffer.from(message)
    if (this.#writer !== null) this.#writer.write(own)
    else this.socket.write(own, 'latin1')
  }

  get protocol(): string | undefined {
    return (this.socket as TLSSocket).alpnProtocol || undefined
  }

  get flushed(): boolean {
    return this.#lastLength <= SENT_AT_ONCE || (this.#writer?.isIdle ?? this.socket.writableLength === 0)
  }

  get backlog(): number {
    return this.#writer?.backlog ?? this.socket.writableLength
  }

  drained(): Promise<void> {
    return this.#writer?.drained() ?? new Promise((resolve) => this.socket.write('', () => resolve()))
  }

  handTo(events: LinkEvents): void {
    this.events = events
  }

  destroy(): void {
    this.socket.destroy()
  }

  leave(): void {
    this.events = NOBODY
    this.socket.setTimeout(LEAVE_MS, () => this.socket.destroy())
  }

  reset(): void {
    this.socket.destroy()
  }

  closed(): Promise<void> {
    if (this.socket.closed) return Promise.resolve()
    return new Promise((resolve) => this.socket.once('close', resolve))
  }
}

class PlainLink extends SocketLink {
  constructor(open: OpenSocket, events: LinkEvents) {
    super(open, events)
    this.follow(this.socket, 'connect')
  }

  override reset(): void {
    this.socket.resetAndDestroy()
  }
}

/**
 * Over a Unix socket. Where the server's queue of connections is full, the kernel says so at once, and does not wait for room
 * as it does with TCP: so it is asked again, until whoever has the link gives up.
 */
class LocalLink extends SocketLink {
  readonly #open: OpenSocket
  readonly #readyEvent: 'connect' | 'secureConnect'
  #next: NodeJS.Timeout | undefined

  constructor(open: OpenSocket, readyEvent: 'connect' | 'secureConnect', events: LinkEvents) {
    super(open, events)
    this.#open = open
    this.#readyEvent = readyEvent
    this.follow(this.socket, readyEvent)
  }

  protected override failed(error: NodeJS.ErrnoException): void {
    if (error.code !== 'EAGAIN') return super.failed(error)
    this.followed = null
    this.#next = setTimeout(() => {
      this.socket = this.begin(this.#open)
      this.follow(this.socket, this.#readyEvent)
    }, FULL_QUEUE_MS)
  }

  override destroy(): void {
    clearTimeout(this.#next)
    super.destroy()
  }
}

class SecureLink extends SocketLink {
  constructor(open: OpenSocket, events: LinkEvents) {
    super(open, events)
    this.socket.on('connect', () => this.events.connected(this))
    this.follow(this.socket, 'secureConnect')
  }
}

/** TLS with a server that a proxy connects to. */
class TunnelledLink extends SocketLink {
  #isGone = false

  constructor(
    open: () => Socket,
    route: Route & { readonly proxy: NonNullable<Route['proxy']> },
    speakTls: (socket: Socket) => TLSSocket,
    events: LinkEvents,
  ) {
    super(open, events)
    const proxy = this.socket
    const fail = (error: Error): void => this.events.failed(this, error)
    proxy.on('error', fail)
    proxy.once('connect', () =>
      openTunnel(proxy, route, (error) => {
        if (this.#isGone) return
        if (error !== null) return fail(error)
        this.events.connected(this)
        this.socket = speakTls(proxy)
        this.socket.on('data', (octets: Buffer) => this.events.data(this, octets, octets.length))
        this.follow(this.socket, 'secureConnect', true)
      }),
    )
  }

  override destroy(): void {
    this.#isGone = true
    super.destroy()
  }
}

/** Opens links to where requests are sent. */
export function linksTo(route: Route): OpenLink {
  const { proxy, socket: path, serverName, phases } = route
  const address = {
    ...firstStop(route),
    autoSelectFamilyAttemptTimeout: addressPatience(phases.connectMs),
    lookup: names.lookUp,
  } as TcpSocketConnectOpts
  if (!isSecure(route)) {
    const open = (onread: OnReadOpts): Socket => connect({ ...address, onread })
    return (events) => (path === undefined ? new PlainLink(open, events) : new LocalLink(open, 'connect', events))
  }
  // Loaded where it is spoken only: a thread takes longer to start with it.
  const { connect: connectTls, createSecureContext } = process.getBuiltinModule('node:tls')
  let session: Buffer | undefined
  // Else each connection would make one of its own.
  const secureContext = route.secureContext ?? createSecureContext()
  const speakTls = (to: ConnectionOptions & { readonly onread?: OnReadOpts }): TLSSocket => {
    const socket = connectTls({
      ...to,
      ALPNProtocols: [...(route.protocols ?? ['http/1.1'])],
      servername: serverName,
      ...tlsOptions(route),
      secureContext,
      ...(session === undefined ? {} : { session }),
    })
    socket.on('session', (latest) => {
      session = latest
    })
    return socket
  }
  // Certificates are checked against it where the server has no name.
  const { host } = addressOf(route.origin)
  if (proxy !== undefined) {
    const through = (socket: Socket): TLSSocket => speakTls({ socket, host })
    return (events) => new TunnelledLink(() => connect(address), { ...route, proxy }, through, events)
  }
  const open = (onread: OnReadOpts): Socket => speakTls({ host, ...address, onread })
  return (events) => (path === undefined ? new SecureLink(open, events) : new LocalLink(open, 'secureConnect', events))
}
