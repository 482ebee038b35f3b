/** The executions of a thread that wait for messages of one topic. The one that has waited longest is served first. */

import { parseExactJson } from '../../../../suite/notation/exact-json.ts'
import { connectionFailure } from '../../../common/firing/protocol/failures.ts'
import type { TaskExecution, TaskResult } from '../../../sdk.ts'
import { failure } from '../../../sdk-task.ts'
import type { ConsumeParameters } from '../../language/kafka-parameters.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Connection } from '../wire/connection.ts'
import { sizeOf } from '../wire/record-batch.ts'
import { isRefusal } from '../wire/refusal.ts'
import { Membership, type Subscription } from './membership.ts'
import type { Taken } from './stock.ts'

interface Taker {
  readonly execution: TaskExecution<ConsumeParameters>
  readonly done: (result: TaskResult) => void
  readonly since: number
  readonly taken: Taken[]
  bytes: number
  timer?: NodeJS.Timeout
}

const IDLE_MS = 30_000
/** An execution with so much takes no more, whatever its `count`. */
const MOST_BYTES = 16 * 1024 * 1024

const OF_COORDINATOR = ['COORDINATOR_NOT_AVAILABLE', 'COORDINATOR_LOAD_IN_PROGRESS', 'NOT_COORDINATOR']
/** What a healthy cluster says while something moves. It is told only to those who have got nothing in all their time. */
const PASSING = [...OF_COORDINATOR, 'LEADER_NOT_AVAILABLE', 'NOT_LEADER_OR_FOLLOWER', 'OFFSET_NOT_AVAILABLE']
const PASSES_MS = 1000

export class Consumer {
  readonly #membership: Membership
  readonly #takers = new Set<Taker>()
  #wantedAt = 0
  #trouble: { readonly thrown: unknown; readonly at: number } | undefined
  #hasShare = false

  constructor(cluster: Cluster, subscription: Subscription) {
    this.#membership = new Membership(cluster, subscription, {
      changed: (connection) => this.#serve(connection),
      failed: (thrown) => this.#failed(thrown),
      isIdle: () => this.#takers.size === 0 && performance.now() - this.#wantedAt > IDLE_MS,
    })
  }

  prepare(): Promise<void> {
    return this.#membership.prepare()
  }

  /** Only threads that have load join, for the partitions of others would not be read. */
  warm(): void {
    this.#wantedAt = performance.now()
    this.#membership.start()
  }

  execute(execution: TaskExecution<ConsumeParameters>): Promise<TaskResult> {
    this.warm()
    return new Promise((done) => {
      const taker: Taker = { execution, done, since: this.#wantedAt, taken: [], bytes: 0 }
      if (!this.#hasShare) execution.waiting('turn')
      if (this.#takers.size === 0 && this.#fill(taker)) return
      this.#takers.add(taker)
      this.#limit(taker)
      execution.onAbort(() => this.#forget(taker))
    })
  }

  /** `wait` begins when the group has formed. It ends before the timeout, which could not tell why nothing has come. */
  #limit(taker: Taker): void {
    const { waitMs, timeoutMs } = taker.execution.parameters
    const leftMs = taker.since + Math.max(waitMs, timeoutMs * 0.9) - performance.now()
    const ms = Math.max(0, this.#hasShare ? Math.min(waitMs, leftMs) : leftMs)
    clearTimeout(taker.timer)
    taker.timer = setTimeout(() => this.#end(taker, this.#afterWait(taker)), Math.ceil(ms))
  }

  #serve(connection: Connection | undefined): void {
    // Without a connection it is the coordinator that has answered.
    if (connection === undefined && isRefusal(this.#trouble?.thrown, ...OF_COORDINATOR)) this.#trouble = undefined
    if (!this.#hasShare) {
      this.#hasShare = true
      for (const taker of this.#takers) if (taker.execution.sending()) this.#limit(taker)
    }
    for (const taker of this.#takers) {
      const times = connection?.takeTimes(taker.since)
      if (times !== undefined) taker.execution.connected(times)
      if (!this.#fill(taker)) return
    }
  }

  /** @returns whether it has ended */
  #fill(taker: Taker): boolean {
    const { execution, taken } = taker
    try {
      while (taken.length < (execution.parameters.count ?? 1) && taker.bytes < MOST_BYTES) {
        const one = this.#membership.take()
        if (one === undefined) return false
        const { partition, message } = one
        taken.push(one)
        taker.bytes += sizeOf(message)
        execution.measure('kafka_lag', Math.max(0, partition.end - message.offset - 1), 'count')
        // An age below 0 is handed on, and counted as no value: it tells of clocks that differ.
        if (message.timestamp >= 0) execution.measure('kafka_age', Date.now() - message.timestamp, 'ms')
      }
      this.#end(taker, answerOf(taker))
    } catch (thrown) {
      this.#end(taker, connectionFailure(thrown))
    }
    return true
  }

  #afterWait(taker: Taker): TaskResult {
    if (taker.taken.length > 0) return answerOf(taker)
    if (this.#trouble !== undefined && performance.now() - this.#trouble.at < PASSES_MS) {
      return connectionFailure(this.#trouble.thrown)
    }
    const { share } = this.#membership
    if (taker.execution.parameters.allowEmpty && this.#hasShare) return answerOf(taker)
    if (share === undefined) return failure('KAFKA_JOINING', 'rebalancing')
    return share === 0 ? failure('KAFKA_UNASSIGNED', 'no_partition') : failure('KAFKA_NOTHING_CAME', 'no_message')
  }

  #failed(thrown: unknown): void {
    this.#trouble = { thrown, at: performance.now() }
    if (isRefusal(thrown, ...PASSING)) return
    const result = connectionFailure(thrown)
    for (const taker of this.#takers) this.#end(taker, taker.taken.length > 0 ? answerOf(taker) : result)
  }

  #forget(taker: Taker): void {
    clearTimeout(taker.timer)
    if (this.#takers.delete(taker)) this.#wantedAt = performance.now()
  }

  #end(taker: Taker, result: TaskResult): void {
    this.#forget(taker)
    taker.done(result)
  }

  close(): Promise<void> {
    return this.#membership.close()
  }
}

function answerOf({ execution: { parameters, wantsData }, taken, bytes }: Taker): TaskResult {
  const [first] = taken
  const headers = first === undefined ? {} : headersOf(first)
  const messages = wantsData ? taken.map((one) => shown(parameters.topic, one)) : []
  const data = parameters.count === undefined ? (messages[0] ?? null) : messages
  return { ok: true, data: { headers, data }, bytesReceived: bytes }
}

/** Of several with one name the last, as `lastHeader` of the Java client. */
function headersOf({ message: { headers } }: Taken): Record<string, string> {
  const pairs: [string, string][] = []
  for (let at = 0; at < headers.length; at += 2) pairs.push([String(headers[at] ?? ''), String(headers[at + 1] ?? '')])
  return Object.fromEntries(pairs)
}

function shown(topic: string, taken: Taken): unknown {
  const { offset, timestamp, key, value: octets } = taken.message
  const value = octets?.toString() ?? null
  const place = { topic, partition: taken.partition.number, offset, timestamp }
  return { ...place, key: key?.toString() ?? null, headers: headersOf(taken), value, ...jsonOf(value) }
}

function jsonOf(text: string | null): { json?: unknown } {
  try {
    return text !== null && /^\s*[[{]/.test(text) ? { json: parseExactJson(text) } : {}
  } catch {
    return {}
  }
}
