/**
 * A new link, on which Node.js speaks HTTP/1.1: these requests are one for a connection, so its parser costs little beside
 * connecting. After an upgrade the link is handed on, and nothing of this is left.
 */

import { type ClientRequest, type IncomingMessage, request } from 'node:http'
import { Duplex } from 'node:stream'
import type { ConnectTimes } from '../../../sdk.ts'
import { type Link, type LinkEvents, NOBODY, type OpenLink } from '../connecting/link.ts'
import { Failure } from '../protocol/failures.ts'

/** Octets of the header of an answer, as browsers have it. */
const HEAD_BYTES = 256 * 1024

export interface WebRequest {
  readonly method: string
  /** As the first line has it. */
  readonly target: string
  readonly headers: Readonly<Record<string, string>>
  readonly body?: Uint8Array | undefined
}

export class Wire implements LinkEvents {
  readonly link: Link
  /** Resolves once a request may be written. */
  readonly opened: Promise<void>
  times: ConnectTimes = { connecting: 0 }
  bytesSent = 0
  bytesReceived = 0
  readonly #begunAt = performance.now()
  #connectedAt: number | undefined
  #onReady: () => void
  #reject: (error: Error) => void
  #stream = this.#newStream()
  #hasEnded = false
  #failure: Error | undefined

  constructor(open: OpenLink) {
    const { promise, resolve, reject } = Promise.withResolvers<void>()
    this.opened = promise
    this.#onReady = resolve
    this.#reject = reject
    this.link = open(this)
  }

  /** Why it is gone; undefined while it is there, and after an end in good order. */
  get failure(): Error | undefined {
    return this.#failure
  }

  #newStream(): Duplex {
    const write = (octets: Buffer, _encoding: unknown, done: () => void): void => {
      this.bytesSent += octets.length
      this.link.write(octets)
      done()
    }
    // Whoever waits is told by the request, or by its answer.
    return new Duplex({ read() {}, write }).on('error', () => {})
  }

  /** Resolves with the head of the answer. Once, or again after a tunnel was opened. */
  ask({ method, target, headers, body }: WebRequest): Promise<IncomingMessage> {
    return new Promise((resolve, reject) => {
      if (this.#failure !== undefined) return reject(this.#failure)
      this.#reject = reject
      const stream = this.#stream
      const switched = (answer: IncomingMessage, _stream: Duplex, rest: Buffer): void => {
        this.#stream = this.#newStream()
        for (const octets of [rest, stream.read()]) if (octets?.length > 0) this.#stream.push(octets)
        if (this.#hasEnded) this.#stream.push(null)
        resolve(answer)
      }
      const options = { method, path: target, headers, setHost: false, maxHeaderSize: HEAD_BYTES }
      const asked: ClientRequest = request({ ...options, createConnection: () => stream })
      asked.on('response', resolve).on('upgrade', switched).on('connect', switched)
      asked.on('error', (error: NodeJS.ErrnoException) => {
        if (error.code?.startsWith('HPE_')) this.destroy(new Failure('protocol', 'WEB_NOT_HTTP'))
        reject(this.#failure ?? (this.#hasEnded ? new Failure('closed', 'WEB_NO_ANSWER') : error))
      })
      asked.end(body)
    })
  }

  /** After an upgrade. The other is told at once what has happened since. */
  handTo(events: LinkEvents): void {
    const { link } = this
    link.handTo(events)
    for (let rest: Buffer | null = this.#stream.read(); rest !== null; rest = this.#stream.read()) {
      this.bytesReceived -= rest.length
      events.data(link, rest, rest.length)
    }
    if (this.#failure !== undefined) events.failed(link, this.#failure)
    else if (this.#hasEnded) events.ended(link)
  }

  /** @param error what those are told who wait */
  destroy(error: Error = new Failure('interrupted', 'given up')): void {
    this.#failure ??= error
    this.link.handTo(NOBODY)
    this.link.destroy()
    this.#reject(this.#failure)
    this.#stream.destroy(this.#failure)
  }

  connected(): void {
    this.#connectedAt = performance.now()
  }

  ready({ lookedUpAt = this.#begunAt }: Link): void {
    const now = performance.now()
    const connectedAt = this.#connectedAt ?? now
    this.times = { lookup: lookedUpAt - this.#begunAt, connecting: connectedAt - lookedUpAt, tls: now - connectedAt }
    this.#reject = () => {}
    this.#onReady()
    this.#onReady = () => {}
  }

  data(_link: Link, octets: Uint8Array, count: number): void {
    this.bytesReceived += count
    this.#stream.push(Buffer.from(octets.subarray(0, count)))
  }

  ended(): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    this.#stream.push(null)
  }

  failed(_link: Link, error: Error): void {
    this.destroy(error)
  }
}
