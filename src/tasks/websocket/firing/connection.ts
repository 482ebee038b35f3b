/** An open WebSocket. It answers pings and the server's close by itself; one step at a time waits for something on it. */

import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Link, LinkEvents } from '../../common/firing/connecting/link.ts'
import { Failure } from '../../common/firing/protocol/failures.ts'
import type { TaskExecution } from '../../sdk.ts'
import type { Deflate } from './frames/deflate.ts'
import { CLOSE, COMPRESSED, closePayload, frameOf, PING, PONG } from './frames/frame.ts'
import { FrameReader, type FrameSink, NO_CODE } from './frames/frame-reader.ts'
import { Violation } from './frames/violation.ts'
import type { Inbox, Letter } from './inbox.ts'

/** After the frames that close, the server has so long to end TCP: whoever does that first has its port taken for a minute. */
const LINGER_MS = 1000
/** With so much unsent, pings go unanswered: a server that only writes is not to fill the memory. */
const BACKLOG_BYTES = 64 * 1024
/** Of a connection that has ended without a frame that closes. */
const LOST = 1006
const NOTHING = new Uint8Array()

export interface Closed {
  readonly code: number
  readonly reason: string
}

/** What a step waits for. It is told of the end of the connection, and else by what it has. */
export interface Waiter {
  /** @returns whether it has taken the message */
  message?(payload: Uint8Array): boolean
  pong?(payload: Uint8Array): void
  end(why: Error): void
}

export class Connection implements LinkEvents, FrameSink {
  /** Why nothing can be sent any more; undefined while it is open. */
  end: Error | undefined
  /** How the server has closed it, once it has. */
  closed: Closed | undefined
  /** That no result has yet. */
  bytesSent = 0
  bytesReceived = 0
  /** All that have come. */
  messages = 0
  /** Undefined where what no step waits for is passed over. */
  readonly inbox: Inbox | undefined
  readonly #link: Link
  readonly #reader: FrameReader
  readonly #deflate: Deflate | undefined
  readonly #all: Set<Connection>
  #waiter: Waiter | undefined
  #sentAt: number | undefined
  #pings = 0
  #hasSentClose = false
  #lingering: NodeJS.Timeout | undefined

  /** @param all it is among them until its link is gone */
  constructor(link: Link, deflate: Deflate | undefined, inbox: Inbox | undefined, all: Set<Connection>) {
    this.#link = link
    this.#deflate = deflate
    this.#reader = new FrameReader(this, deflate)
    this.inbox = inbox
    this.#all = all.add(this)
  }

  /** @throws why it has ended */
  send(opcode: number, payload: Uint8Array): void {
    if (this.end !== undefined) throw this.end
    const deflated = this.#deflate?.deflate(payload)
    if (this.inbox !== undefined) this.#sentAt = performance.now()
    this.#write(deflated === undefined ? opcode : opcode | COMPRESSED, deflated ?? payload)
  }

  #write(first: number, payload: Uint8Array): void {
    const frame = frameOf(first, payload)
    this.bytesSent += frame.length
    this.#link.write(frame, true)
  }

  /** Resolves once the kernel has what was sent, and others have had their turn. */
  async flushed(): Promise<void> {
    await ((this.#link.backlog ?? 0) > 0 ? this.#link.drained?.() : nextTurn())
    // A server may well close in answer to what it was sent.
    if (this.end !== undefined && this.closed === undefined) throw this.end
  }

  /** Resolves with the last of so many messages that fit, of those that come from now on. @param copies else it is empty */
  receive(fits: (payload: Uint8Array) => boolean, count: number, copies: boolean): Promise<Letter> {
    return new Promise((resolve, reject) => {
      let left = count
      const message = (payload: Uint8Array): boolean => {
        if (!fits(payload)) return false
        if (--left > 0) return true
        this.#waiter = undefined
        resolve({ payload: copies ? new Uint8Array(payload) : NOTHING, afterMs: this.#sinceSend() })
        return true
      }
      this.await({ message, end: reject })
    })
  }

  #sinceSend(): number | undefined {
    return this.#sentAt === undefined ? undefined : performance.now() - this.#sentAt
  }

  /** Resolves with its pong: servers may send others unasked. */
  ping(): Promise<void> {
    return new Promise((resolve, reject) => {
      const sent = Buffer.from(String(++this.#pings))
      const pong = (payload: Uint8Array): void => {
        if (!sent.equals(payload)) return
        this.#waiter = undefined
        resolve()
      }
      if (this.await({ pong, end: reject })) this.#write(PING, sent)
    })
  }

  hold(ms: number): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        this.#waiter = undefined
        resolve()
      }, ms)
      const end = (why: Error): void => {
        clearTimeout(timer)
        reject(why)
      }
      this.await({ end })
    })
  }

  /** Resolves with the server's answer; many give none and end TCP. One that has closed before must have told of no fault. */
  close({ code, reason }: Closed): Promise<Closed> {
    return new Promise((resolve, reject) => {
      const wasOpen = this.end === undefined
      const end = (why: Error): void => {
        const { closed } = this
        if (closed !== undefined && (wasOpen || closed.code === 1000 || closed.code === NO_CODE)) resolve(closed)
        else if (wasOpen && why instanceof Failure && why.kind === 'closed') resolve({ code: LOST, reason: '' })
        else reject(why)
      }
      if (this.await({ end })) this.#sendClose(closePayload(code, reason))
    })
  }

  /** @returns false where it has ended, which the waiter has been told */
  await(waiter: Waiter): boolean {
    if (this.end === undefined) this.#waiter = waiter
    else waiter.end(this.end)
    return this.end === undefined
  }

  /** Who waits has what it wanted. */
  answered(): void {
    this.#waiter = undefined
  }

  /** The execution that waits is given up. */
  abandon(execution: Pick<TaskExecution, 'count'>): void {
    execution.count(this.withBytes({}))
    this.giveUp()
  }

  /** Writes into a result the octets since the one before. */
  withBytes<Result extends object>(result: Result & { bytesSent?: number; bytesReceived?: number }): Result {
    result.bytesSent = this.bytesSent
    result.bytesReceived = this.bytesReceived
    this.bytesSent = 0
    this.bytesReceived = 0
    return result
  }

  /** The step that waits has been given up. What it waited for is left to later ones, unless that was the end. */
  giveUp(): void {
    const waiter = this.#waiter
    this.#waiter = undefined
    waiter?.end(NOT_OPEN)
    if (this.#hasSentClose || (this.#link.backlog ?? 0) > 0) this.#destroy(NOT_OPEN)
  }

  /** Nobody has it any more: closes it in good order, and nobody waits for that. */
  leave(code = 1000): void {
    this.inbox?.clear()
    if (this.end !== undefined) return
    this.#sendClose(closePayload(code))
    this.#finish(NOT_OPEN)
  }

  /** After {@link leave}: resolves once nothing is left of it. */
  gone(): Promise<void> {
    return this.#link.closed()
  }

  #sendClose(payload: Uint8Array): void {
    if (!this.#hasSentClose) this.#write(CLOSE, payload)
    this.#hasSentClose = true
  }

  #finish(why: Error, lingers = true): void {
    if (this.end !== undefined) return
    this.end = why
    if (lingers) this.#lingering = setTimeout(() => this.#destroy(why), LINGER_MS)
    const waiter = this.#waiter
    this.#waiter = undefined
    waiter?.end(why)
  }

  #destroy(why: Error): void {
    clearTimeout(this.#lingering)
    this.#all.delete(this)
    this.#link.destroy()
    this.#finish(why, false)
  }

  message(payload: Uint8Array): void {
    this.messages++
    if (this.#waiter?.message?.(payload) !== true) this.inbox?.put(payload, this.#sinceSend())
  }

  pinged(payload: Uint8Array): void {
    if (!this.#hasSentClose && (this.#link.backlog ?? 0) < BACKLOG_BYTES) this.#write(PONG, payload)
  }

  ponged(payload: Uint8Array): void {
    this.#waiter?.pong?.(payload)
  }

  closing(code: number, reason: string): void {
    this.closed = { code, reason }
    this.#sendClose(code === NO_CODE ? NOTHING : closePayload(code))
    this.#finish(new Failure('closed', `WS_CLOSED ${code}`))
  }

  connected(): void {}

  ready(): void {}

  data(_link: Link, octets: Uint8Array, count: number): void {
    if (this.end !== undefined) return
    this.bytesReceived += count
    try {
      this.#reader.feed(octets, count)
    } catch (thrown) {
      this.#sendClose(closePayload(thrown instanceof Violation ? thrown.closeCode : 1011))
      this.#destroy(thrown as Error)
    }
  }

  ended(): void {
    this.#destroy(WAS_LOST)
  }

  failed(_link: Link, error: Error): void {
    this.#destroy(error)
  }
}

export const NOT_OPEN = new Failure('not_connected', 'WS_NOT_OPEN')
const WAS_LOST = new Failure('closed', 'WS_LOST')
