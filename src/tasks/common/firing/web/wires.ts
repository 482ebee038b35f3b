/** Opens wires to one endpoint: not all at once, and without hammering it. */

import { ConnectWindow, DROPPED_AFTER_MS } from '../connecting/connect-window.ts'
import { onTheWay } from '../connecting/error-kind.ts'
import type { OpenLink } from '../connecting/link.ts'
import { linksTo } from '../connecting/links-to.ts'
import { isSecure, type Route } from '../connecting/route.ts'
import { ProxyRefusal } from '../connecting/tunnel.ts'
import { ConnectGate } from '../protocol/connect-gate.ts'
import { Failure } from '../protocol/failures.ts'
import { Wire } from './wire.ts'

export class Wires {
  readonly gate: ConnectGate
  readonly #route: Route
  readonly #open: OpenLink
  readonly #tunnels: boolean
  readonly #window = new ConnectWindow()
  /** One for each execution that waits for room in the window, the oldest first. */
  readonly #waiting = new Set<() => void>()
  readonly #opening = new Set<Wire>()

  /**
   * @param tunnels whether a proxy is asked for a tunnel also where no TLS is spoken
   * @param signal once it is aborted, nothing is in the making any more
   */
  constructor(route: Route, tunnels: boolean, signal: AbortSignal) {
    this.gate = new ConnectGate(route.phases.connectMs, signal)
    this.#route = route
    this.#open = linksTo(route)
    this.#tunnels = tunnels && !isSecure(route)
    const giveUp = (): void => {
      for (const wire of this.#opening) wire.destroy()
    }
    signal.addEventListener('abort', giveUp, { once: true })
  }

  /** @param signal of whoever wants it: the wire is theirs, and destroyed by them */
  async open(signal: AbortSignal): Promise<Wire> {
    if (this.#window.open) this.#window.begin()
    else await this.#turn(signal)
    let isDropped = false
    let wire: Wire | undefined
    const timer = setTimeout(() => {
      isDropped = true
      this.#window.drop()
      this.#admit()
    }, DROPPED_AFTER_MS)
    try {
      wire = await this.gate.open(() => this.#connect())
      if (signal.aborted) wire.destroy()
      signal.throwIfAborted()
      return wire
    } finally {
      clearTimeout(timer)
      if (!isDropped) this.#window.end(wire !== undefined)
      this.#admit()
    }
  }

  #turn(signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      signal.throwIfAborted()
      this.#waiting.add(resolve)
      signal.addEventListener('abort', () => this.#waiting.delete(resolve) && reject(signal.reason), { once: true })
    })
  }

  #admit(): void {
    for (const admitted of this.#waiting) {
      if (!this.#window.open) return
      this.#waiting.delete(admitted)
      this.#window.begin()
      admitted()
    }
  }

  /** Goes on when its execution is given up: others may wait at the gate for what comes of it. */
  async #connect(): Promise<Wire> {
    const wire = new Wire(this.#open)
    this.#opening.add(wire)
    const timer = setTimeout(() => wire.destroy(new Failure('connect_timeout', '')), this.#route.phases.connectMs)
    try {
      await wire.opened
      if (this.#tunnels) await this.#tunnel(wire)
      return wire
    } catch (thrown) {
      wire.destroy()
      throw onTheWay(thrown, this.#route)
    } finally {
      clearTimeout(timer)
      this.#opening.delete(wire)
    }
  }

  async #tunnel(wire: Wire): Promise<void> {
    const { origin, proxy } = this.#route
    if (proxy === undefined) return
    const host = origin.slice('http://'.length)
    const headers = {
      host,
      connection: 'keep-alive',
      ...(proxy.authorization && { 'proxy-authorization': proxy.authorization }),
    }
    const answer = await wire.ask({ method: 'CONNECT', target: host, headers }).catch(() => undefined)
    const status = String(answer?.statusCode ?? 'ANSWER')
    if (!status.startsWith('2')) throw new ProxyRefusal(status, proxy)
    wire.bytesSent = 0
    wire.bytesReceived = 0
  }
}
