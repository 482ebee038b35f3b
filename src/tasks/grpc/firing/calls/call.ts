/** One call on one stream of HTTP/2, of any of the four kinds: they differ in their plans alone. */

import { performance } from 'node:perf_hooks'
import { formatDuration } from '../../../../suite/notation/units.ts'
import type { RequestHead, ResponseHead } from '../../../common/firing/http2/heads.ts'
import type { Http2Pool } from '../../../common/firing/http2/pool.ts'
import { Http2Stream, type StreamListener } from '../../../common/firing/http2/stream.ts'
import { Failure } from '../../../common/firing/protocol/failures.ts'
import type { TaskExecution } from '../../../sdk.ts'
import type { GrpcParameters } from '../../language/grpc-parameters.ts'
import type { Type } from '../schemas/library.ts'
import { MessageReader, type MessageTaker } from './framing.ts'
import { causeOfCall, DEADLINE_EXCEEDED, OK, readStatus, statusOfHttp } from './statuses.ts'

/** So many of the first messages of a stream are kept for those who look at them, and the last. */
const KEPT_MESSAGES = 1000
const KEPT_BYTES = 128 * 1024

type Pacing = 'repeat' | 'pauseMs' | 'awaitReply' | 'keepOpen' | 'stop' | 'deadlineMs' | 'timeoutMs' | 'maxMessageBytes'

export interface CallPlan extends Pick<GrpcParameters, Pacing> {
  readonly response: Type
  readonly sendsStream: boolean
  readonly receivesStream: boolean
}

export type Caller = Pick<
  TaskExecution,
  'wantsData' | 'waiting' | 'sending' | 'connected' | 'onAbort' | 'count' | 'measure'
>

export function fieldOf(head: ResponseHead | null, name: string): string | undefined {
  const fields = head?.fields ?? []
  for (let at = 0; at < fields.length; at += 2) if (fields[at] === name) return fields[at + 1]
  return undefined
}

export class Call implements StreamListener, MessageTaker {
  readonly stream = new Http2Stream(this)
  headers: ResponseHead | null = null
  trailers: ResponseHead | null = null
  /** Once it has ended; -1 where it has none, but a {@link kind}. */
  status = -1
  kind = ''
  cause = ''
  received = 0
  readonly messages: object[] = []
  last: object | undefined
  readonly #plan: CallPlan
  readonly #caller: Caller
  readonly #head: RequestHead
  readonly #frames: readonly Uint8Array[]
  readonly #reader: MessageReader
  readonly #done: (call: Call) => void
  #isOver = false
  #sent = 0
  #keptBytes = 0
  #begunAt = 0
  #heardAt = 0
  /** When the message was sent whose reply is waited for; 0 for none. */
  #askedAt = 0
  /** What was written has not all gone out. */
  #isHeld = false
  #pause: NodeJS.Timeout | undefined
  #limit: NodeJS.Timeout | undefined

  /** @param done told once, unless the caller gives it up */
  constructor(
    plan: CallPlan,
    caller: Caller,
    head: RequestHead,
    frames: readonly Uint8Array[],
    done: (call: Call) => void,
  ) {
    this.#plan = plan
    this.#caller = caller
    this.#head = head
    this.#frames = frames
    this.#reader = new MessageReader(plan.maxMessageBytes)
    this.#done = done
  }

  /** @param hasWaited for the server, to tell its types: that may have been a standstill */
  start(pool: Http2Pool, hasWaited = false): void {
    this.#caller.waiting(hasWaited || pool.isConnecting ? 'connection' : 'turn')
    pool.submit(this.stream)
    this.#caller.onAbort(() => {
      this.#caller.count(this.stream)
      this.#close()
    })
  }

  ready(stream: Http2Stream): void {
    if (!this.#caller.sending()) return this.#close()
    if (stream.connectTimes !== null) this.#caller.connected(stream.connectTimes)
    const { deadlineMs = Number.POSITIVE_INFINITY, stop, keepOpen } = this.#plan
    const afterMs = stop?.afterMs ?? Number.POSITIVE_INFINITY
    this.#begunAt = performance.now()
    if (afterMs < deadlineMs) this.#limit = setTimeout(() => this.#end(OK), afterMs)
    else if (Number.isFinite(deadlineMs)) this.#limit = setTimeout(() => this.#end(DEADLINE_EXCEEDED), deadlineMs)
    stream.send(this.#head, false)
    this.#send()
    if (this.#frames.length === 0 && !keepOpen) stream.end()
  }

  get #unsent(): number {
    return this.#frames.length * this.#plan.repeat - this.#sent
  }

  /** As much as may be sent now. Whatever holds the rest back calls it again. */
  #send(): void {
    const { awaitReply, keepOpen, pauseMs } = this.#plan
    while (this.#unsent > 0 && !this.#isOver && !this.#isHeld && this.#askedAt === 0 && this.#pause === undefined) {
      const frame = this.#frames[this.#sent++ % this.#frames.length]!
      // Some servers end at once when the client has: the last reply is waited for before that.
      this.#isHeld = !this.stream.write(frame, this.#unsent === 0 && !keepOpen && !awaitReply)
      if (awaitReply) this.#askedAt = performance.now()
      else if (pauseMs > 0) this.#rest()
    }
  }

  #rest(): void {
    if (this.#unsent === 0) return
    this.#pause = setTimeout(() => {
      this.#pause = undefined
      this.#send()
    }, this.#plan.pauseMs)
  }

  drained(): void {
    this.#isHeld = false
    this.#send()
  }

  head(_stream: Http2Stream, head: ResponseHead): void {
    this.headers = head
    // A call that fails at once has nothing but this header.
    const status = fieldOf(head, 'grpc-status')
    if (head.status !== 200) {
      if (status !== undefined && readStatus(status) !== OK) return this.#end(readStatus(status))
      this.cause = `GRPC_NOT_GRPC HTTP ${head.status}`
      return this.#end(statusOfHttp(head.status))
    }
    if (status === undefined && !/^application\/grpc($|[+;])/i.test(fieldOf(head, 'content-type') ?? '')) {
      return this.#fail('protocol', 'GRPC_NOT_GRPC by its content-type')
    }
    this.#reader.encoding = fieldOf(head, 'grpc-encoding') ?? 'identity'
  }

  data(_stream: Http2Stream, octets: Uint8Array, from: number, to: number): void {
    try {
      this.#reader.read(octets, from, to, this)
    } catch (thrown) {
      if (thrown instanceof Failure) this.#fail(thrown.kind, thrown.message)
      else this.#fail('protocol', `GRPC_UNREADABLE as ${this.#plan.response.name}`)
    }
  }

  message(octets: Buffer): boolean {
    const { response, receivesStream, stop } = this.#plan
    if (!receivesStream && this.received > 0) throw new Failure('protocol', 'GRPC_NOT_ONE')
    this.last = response.decode(octets)
    this.received++
    if (!receivesStream) return true
    this.#keptBytes += octets.length
    if (this.#caller.wantsData && this.received <= KEPT_MESSAGES && this.#keptBytes <= KEPT_BYTES) {
      this.messages.push(this.last)
    }
    const now = performance.now()
    if (this.received === 1) this.#caller.measure('grpc_first_message', now - this.#begunAt, 'ms')
    else this.#caller.measure('grpc_between_messages', now - this.#heardAt, 'ms')
    this.#heardAt = now
    if (this.#askedAt > 0) this.#caller.measure('grpc_round_trip', now - this.#askedAt, 'ms')
    if (this.received === stop?.messages) this.#end(OK)
    else if (this.#askedAt > 0) this.#replied()
    return !this.#isOver
  }

  #replied(): void {
    this.#askedAt = 0
    if (this.#unsent === 0 && !this.#plan.keepOpen) this.stream.end()
    else if (this.#plan.pauseMs > 0) this.#rest()
    else this.#send()
  }

  ended(_stream: Http2Stream, trailers: ResponseHead | null): void {
    this.trailers = trailers
    const said = fieldOf(trailers ?? (this.received === 0 ? this.headers : null), 'grpc-status')
    if (said === undefined) return this.#fail('protocol', 'GRPC_NO_STATUS')
    const status = readStatus(said)
    if (status === DEADLINE_EXCEEDED && this.#isLate) this.#expire()
    else if (status !== OK) this.#end(status)
    else if (!this.#reader.isBetweenMessages) this.#fail('protocol', 'GRPC_CUT_SHORT')
    else if (this.received === 0 && !this.#plan.receivesStream) this.#fail('protocol', 'GRPC_NOT_ONE')
    else this.#end(OK)
  }

  failed(stream: Http2Stream, kind: string, cause: string | null): void {
    if (stream.resetCode >= 0 && this.#isLate) this.#expire()
    else this.#fail(kind, causeOfCall(cause))
  }

  /** Servers end a call whose time is over, and that may be read before our own timer has its turn. */
  get #isLate(): boolean {
    return performance.now() - this.#begunAt >= (this.#plan.deadlineMs ?? this.#plan.timeoutMs)
  }

  #expire(): void {
    if (this.#plan.deadlineMs !== undefined) this.#end(DEADLINE_EXCEEDED)
    else this.#fail('timeout', `no result within ${formatDuration(this.#plan.timeoutMs)}`)
  }

  #fail(kind: string, cause: string): void {
    this.kind = kind
    this.cause = cause
    this.#end(-1)
  }

  #end(status: number): void {
    if (this.#isOver) return
    this.status = status
    this.#close()
    this.#done(this)
  }

  #close(): void {
    if (this.#isOver) return
    this.#isOver = true
    clearTimeout(this.#pause)
    clearTimeout(this.#limit)
    this.stream.cancel()
    if (!this.stream.isSent) return
    if (this.#plan.sendsStream) this.#caller.measure('grpc_messages_sent', this.#sent, 'count')
    if (this.#plan.receivesStream) this.#caller.measure('grpc_messages_received', this.received, 'count')
  }
}
