/** Which server a key is at: the one of the URL, or the one of a cluster that has its slot. */

import { isIP } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { Failure } from '../../common/firing/protocol/failures.ts'
import { notRedis } from './answer-guard.ts'
import { type Library, Refusal, type Way } from './connection.ts'
import { Server } from './server.ts'

const SLOTS = 16_384
/** The cluster is asked for its slots no more often, in milliseconds. */
const REFRESH_MS = 500
/** The same while none are known, and executions wait for them. */
const RETRY_MS = 100

/** As `CLUSTER SLOTS` tells them: first and last, and the primary. */
type Range = readonly [from: number, to: number, primary: readonly [host: string | null, port: number]]

function isRange(range: unknown): range is Range {
  if (!Array.isArray(range) || !Array.isArray(range[2])) return false
  const [from, to, [host, port]] = range
  // A name with a slash or an @ in it would be one host to the rules and another to the socket.
  const isHost = host === null || (typeof host === 'string' && /^(\?|[\w.:-]*)$/.test(host))
  return isHost && Number(port) >= 0 && Number(port) < 65_536 && from >= 0 && from <= to && to < SLOTS
}

export class Servers {
  readonly first: Server
  readonly #library: Library
  readonly #way: Way
  readonly #allows: (host: string, port: number) => boolean
  readonly #byAddress = new Map<string, Server>()
  /** By slot; a failure for one that is not allowed. */
  #holders: (Server | Failure | undefined)[] | undefined
  #asking: Promise<void> | undefined
  #askedAt = Number.NEGATIVE_INFINITY
  #turn = 0
  #isClosed = false

  constructor(library: Library, way: Way, allows: (host: string, port: number) => boolean) {
    this.#library = library
    this.#way = way
    this.#allows = allows
    this.first = new Server(library, way)
    this.#byAddress.set(`${way.host}:${way.port}`, this.first)
  }

  /** Another step shares them, which waits so long. */
  waitFor(timeoutMs: number): void {
    this.#way.timeoutMs = Math.max(this.#way.timeoutMs, timeoutMs)
  }

  /** Undefined once the slots of the cluster are known. */
  known(): Promise<void> | undefined {
    return this.#holders === undefined ? this.#ask() : undefined
  }

  get count(): number {
    return new Set(this.#holders?.filter(Boolean)).size
  }

  /** @param slot undefined for a command without a key @throws Failure */
  of(slot: number | undefined): Server {
    const holder = (slot === undefined ? undefined : this.#holders?.[slot]) ?? this.first
    if (holder instanceof Failure) throw holder
    return holder
  }

  /** A command has failed in a way that says that slots may be elsewhere now. */
  doubt(): void {
    if (performance.now() - this.#askedAt >= REFRESH_MS) this.#ask().catch(() => {})
  }

  #ask(): Promise<void> {
    this.#asking ??= this.#read().finally(() => {
      this.#asking = undefined
      this.#askedAt = performance.now()
    })
    return this.#asking
  }

  /** Each time of another server: the first may be the one that is gone. */
  async #read(): Promise<void> {
    const pauseMs = this.#askedAt + RETRY_MS - performance.now()
    if (pauseMs > 0) await sleep(pauseMs)
    const all = [...this.#byAddress]
    const [address, server] = all[this.#turn++ % all.length]!
    const connection = await server.shared(0)
    const timer = setTimeout(() => connection.close(new Failure('timeout', '')), this.#way.timeoutMs)
    const ranges = await connection
      .ask('cluster', 'slots')
      .catch((thrown: unknown) => {
        const isNone = thrown instanceof Refusal && thrown.text.includes('cluster support disabled')
        throw isNone ? new Failure('redis_err', 'REDIS_NO_CLUSTER') : thrown
      })
      .finally(() => clearTimeout(timer))
    if (!Array.isArray(ranges) || ranges.length > SLOTS || !ranges.every(isRange)) throw notRedis()
    if (this.#isClosed) throw new Failure('closed', '')
    const holders = new Array<Server | Failure | undefined>(SLOTS).fill(undefined)
    for (const [from, to, [host, port]] of ranges) {
      // One that does not know its own address is where it was asked.
      const at = host && host !== '?' ? host : address.replace(/:\d+$/, '')
      holders.fill(this.#serverAt(at, Number(port)), Number(from), Number(to) + 1)
    }
    this.#holders = holders
  }

  #serverAt(host: string, port: number): Server | Failure {
    const address = `${host}:${port}`
    const known = this.#byAddress.get(address)
    if (known !== undefined) return known
    if (!this.#allows(host, port)) return new Failure('not_allowed', `NOT_ALLOWED ${address}`)
    const { tls } = this.#way
    // Servers that are named by their addresses prove the name of the URL, as those of hosted clusters do.
    const own = tls && { ...tls, host, ...(isIP(host) === 0 && tls.servername === tls.host && { servername: host }) }
    const server = new Server(this.#library, { ...this.#way, host, port, tls: own })
    this.#byAddress.set(address, server)
    return server
  }

  close(): void {
    this.#isClosed = true
    for (const server of this.#byAddress.values()) server.close()
  }
}
