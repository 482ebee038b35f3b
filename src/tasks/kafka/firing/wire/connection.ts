/** A connection to a broker. It has no queue: what it is given is written at once, and answers come in that order. */

import type { Reader, ResponseError, Writer } from '@platformatic/kafka'
import type { Link, LinkEvents, OpenLink } from '../../../common/firing/connecting/link.ts'
import { NOBODY } from '../../../common/firing/connecting/link.ts'
import { Failure } from '../../../common/firing/protocol/failures.ts'
import type { ConnectTimes } from '../../../sdk.ts'
import type { Library } from './library.ts'
import { OctetWriter } from './octets.ts'
import { notKafka, Refusal } from './refusal.ts'

/** A request of the package, in a version without tagged fields. */
export interface Api<Given extends unknown[], Answer> {
  readonly api: { readonly key: number; readonly version: number }
  createRequest(...given: Given): Writer
  parseResponse(correlation: number, key: number, version: number, reader: Reader): Answer
}

interface Awaited {
  readonly correlation: number
  readonly timer: NodeJS.Timeout
  readonly resolve: (answer: Buffer) => void
  readonly reject: (why: unknown) => void
}

/** Size and correlation id. */
const HEAD = 8
const LARGEST_ANSWER = 64 * 1024 * 1024

export class Connection {
  readonly library: Library
  /** Rejects where it does not come about. */
  readonly opened: Promise<void>
  /** Answers that have come on it. */
  answers = 0
  /** Whether TCP is connected, so that TLS has begun. */
  isReached = false
  readonly #link: Link
  readonly #clientId: Buffer
  readonly #timeoutMs: number
  readonly #awaited: Awaited[] = []
  readonly #head = Buffer.alloc(HEAD)
  readonly #opening = Promise.withResolvers<void>()
  #body: Buffer | undefined
  #filled = 0
  #correlation = 0
  #why: unknown
  #times: ConnectTimes | undefined
  #readyAt = 0

  constructor(library: Library, open: OpenLink, clientId: string, timeoutMs: number) {
    this.library = library
    this.#clientId = new OctetWriter().string(clientId).written
    this.#timeoutMs = timeoutMs
    this.opened = this.#opening.promise
    this.#link = open(this.#events())
  }

  #events(): LinkEvents {
    const begunAt = performance.now()
    let reachedAt: number | undefined
    return {
      connected: () => {
        this.isReached = true
        reachedAt = performance.now()
      },
      ready: ({ lookedUpAt = begunAt }) => {
        const now = performance.now()
        reachedAt ??= now
        this.#readyAt = now
        this.#times = { lookup: lookedUpAt - begunAt, connecting: reachedAt - lookedUpAt, tls: now - reachedAt }
        this.#opening.resolve()
      },
      data: (_, octets, count) => this.#received(octets, count),
      ended: () => this.close(new Failure('closed', 'KAFKA_CLOSED')),
      failed: (_, error) => this.close(error),
    }
  }

  get isOpen(): boolean {
    return this.#why === undefined
  }

  /** How long it took to open: told once, and only of one who has waited for it. @param since by `performance.now()` */
  takeTimes(since: number): ConnectTimes | undefined {
    const times = this.#times
    this.#times = undefined
    return since < this.#readyAt ? times : undefined
  }

  /** For a request that gets no answer. */
  write(key: number, version: number, body: Buffer): void {
    this.#correlation = (this.#correlation + 1) & 0x7fff_ffff
    const size = 8 + this.#clientId.length + body.length
    const frame = new OctetWriter(4 + size).int32(size).int16(key).int16(version).int32(this.#correlation)
    this.#link.write(frame.raw(this.#clientId).raw(body).written)
  }

  /** Until what was written has gone to the kernel. A broker that does not read it in time loses the connection. */
  async drained(): Promise<void> {
    if (!this.#link.backlog) return
    const timer = setTimeout(() => this.close(new Failure('timeout', 'KAFKA_SILENT')), this.#timeoutMs)
    await this.#link.drained?.()
    clearTimeout(timer)
    if (!this.isOpen) throw this.#why
  }

  /** An answer that is late ends the connection, for all others wait behind it. */
  request(key: number, version: number, body: Buffer, timeoutMs = this.#timeoutMs): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      if (!this.isOpen) return reject(this.#why)
      this.write(key, version, body)
      const timer = setTimeout(() => this.close(new Failure('timeout', 'KAFKA_SILENT')), timeoutMs)
      this.#awaited.push({ correlation: this.#correlation, timer, resolve, reject })
    })
  }

  /** @throws Refusal for the first error code in the answer */
  async ask<Given extends unknown[], Answer>(
    { api, createRequest, parseResponse }: Api<Given, Answer>,
    given: NoInfer<Given>,
    timeoutMs?: number,
  ): Promise<Answer> {
    const answer = await this.request(api.key, api.version, createRequest(...given).buffer, timeoutMs)
    try {
      return parseResponse(0, api.key, api.version, this.library.Reader.from(answer))
    } catch (thrown) {
      if (!(thrown instanceof this.library.ResponseError)) throw this.close(notKafka())
      const { errors, response } = thrown as ResponseError
      throw new Refusal((errors[0] as { apiId?: string }).apiId ?? 'UNKNOWN_SERVER_ERROR', response)
    }
  }

  #received(octets: Uint8Array, count: number): void {
    for (let at = 0; at < count && this.isOpen; ) {
      const part = this.#body ?? this.#head
      const taken = Math.min(count - at, part.length - this.#filled)
      part.set(octets.subarray(at, at + taken), this.#filled)
      at += taken
      this.#filled += taken
      if (part === this.#head && this.answers === 0 && isTlsAlert(part)) {
        this.close(new Failure('tls', 'KAFKA_WANTS_TLS'))
      } else if (this.#filled === part.length) this.#whole()
    }
  }

  #whole(): void {
    const body = this.#body
    this.#filled = 0
    this.#body = undefined
    if (body === undefined) {
      const size = this.#head.readInt32BE(0) - 4
      const fits = size > 0 && size <= LARGEST_ANSWER && this.#head.readInt32BE(4) === this.#awaited[0]?.correlation
      if (fits) this.#body = Buffer.allocUnsafe(size)
      else this.close(notKafka())
      return
    }
    const { timer, resolve } = this.#awaited.shift()!
    clearTimeout(timer)
    this.answers++
    resolve(body)
  }

  /** Fails what is in flight. @returns why it was closed at first */
  close(why: unknown = new Failure('closed', 'KAFKA_CLOSED')): unknown {
    if (!this.isOpen) return this.#why
    this.#why = why
    this.#link.handTo(NOBODY)
    this.#link.destroy()
    this.#opening.reject(why)
    for (const { timer, reject } of this.#awaited.splice(0)) {
      clearTimeout(timer)
      reject(why)
    }
    return why
  }
}

const isTlsAlert = (head: Buffer): boolean => head[0] === 0x15 && head[1] === 3
