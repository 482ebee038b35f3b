/** The messages for one broker. They wait here and nowhere else, so that one which is given up is never written. */

import { connectionFailure, Failure } from '../../../common/firing/protocol/failures.ts'
import type { TaskExecution, TaskResult } from '../../../sdk.ts'
import type { ProduceParameters } from '../../language/kafka-parameters.ts'
import { type Broker, PRODUCE } from '../cluster/broker.ts'
import type { Topic } from '../cluster/topic.ts'
import type { Connection } from '../wire/connection.ts'
import { OctetReader, OctetWriter } from '../wire/octets.ts'
import { type Message, writeBatch } from '../wire/record-batch.ts'
import { notKafka, refusalOf } from '../wire/refusal.ts'

export interface Letter extends Message {
  readonly topic: Topic
  partition: number
  readonly size: number
  /** By `performance.now()`. */
  readonly since: number
  readonly execution: TaskExecution<unknown>
  readonly done: (result: TaskResult) => void
}

interface Bundle {
  readonly letters: Letter[]
  size: number
  isFull: boolean
  /** Octets of its batch. */
  sent: number
}

/** By topic and partition. */
type Bundles = Map<string, Map<number, Bundle>>
type Settings = Pick<ProduceParameters, 'acks' | 'compression' | 'gatherMs' | 'timeoutMs'>

/** As in the Java client. */
const MOST_IN_FLIGHT = 5
const REQUEST_BYTES = 1024 * 1024
/** A batch is refused as a whole, so a large message goes alone. */
const BATCH_BYTES = 64 * 1024
/** Messages whose batch is full, before a request goes as it is: a long queue is not walked for each. */
const MOST_PASSED = 1000
const WAITING_BYTES = 64 * 1024 * 1024
/** What a record has beside key, value and headers, at most. */
const RECORD_BYTES = 12

export class Outbox {
  readonly #broker: Broker
  readonly #settings: Settings
  readonly #sent: () => void
  readonly #waiting = new Set<Letter>()
  #waitingBytes = 0
  #inFlight = 0
  #stopGathering: (() => void) | undefined
  #isConnecting = false

  /** @param sent told of each request */
  constructor(broker: Broker, settings: Settings, sent: () => void) {
    this.#broker = broker
    this.#settings = settings
    this.#sent = sent
  }

  add(letter: Letter): void {
    if (this.#waitingBytes > WAITING_BYTES) throw new Failure('exhausted', 'KAFKA_BACKLOG')
    const isFirst = this.#waiting.size === 0
    this.#waiting.add(letter)
    this.#waitingBytes += letter.size
    letter.execution.waiting(this.#isConnecting ? 'connection' : 'turn')
    letter.execution.onAbort(() => this.#remove(letter))
    if (isFirst && this.#stopGathering === undefined) this.#gather()
  }

  #remove(letter: Letter): void {
    if (this.#waiting.delete(letter)) this.#waitingBytes -= letter.size
  }

  #gather(): void {
    const over = (): void => {
      this.#stopGathering = undefined
      this.#send()
    }
    if (this.#settings.gatherMs > 0) {
      const timer = setTimeout(over, this.#settings.gatherMs)
      this.#stopGathering = () => clearTimeout(timer)
    } else {
      const turn = setImmediate(over)
      this.#stopGathering = () => clearImmediate(turn)
    }
  }

  #send(): void {
    while (this.#waiting.size > 0 && this.#inFlight < MOST_IN_FLIGHT && this.#stopGathering === undefined) {
      const connection = this.#broker.ready
      if (connection === undefined) return void this.#connect()
      const bundles = this.#take(connection)
      if (bundles.size > 0) void this.#deliver(connection, bundles)
    }
  }

  async #connect(): Promise<void> {
    if (this.#isConnecting) return
    this.#isConnecting = true
    for (const { execution } of this.#waiting) execution.waiting('connection')
    try {
      await this.#broker.connection()
    } catch (thrown) {
      const letters = [...this.#waiting]
      for (const letter of letters) this.#remove(letter)
      fail(letters, thrown)
    }
    this.#isConnecting = false
    this.#send()
  }

  /** What goes into one request: a batch for each partition, in the order in which the messages came. */
  #take(connection: Connection): Bundles {
    const bundles: Bundles = new Map()
    let total = 0
    let passed = 0
    for (const letter of this.#waiting) {
      if (total >= REQUEST_BYTES || passed === MOST_PASSED) break
      const size = letter.size + RECORD_BYTES
      const partitions = bundles.get(letter.topic.name) ?? new Map<number, Bundle>()
      const bundle = partitions.get(letter.partition) ?? { letters: [], size: 0, isFull: false, sent: 0 }
      bundle.isFull ||= bundle.size > 0 && bundle.size + size > BATCH_BYTES
      if (bundle.isFull) {
        passed++
        continue
      }
      this.#remove(letter)
      if (!letter.execution.sending()) continue
      const times = connection.takeTimes(letter.since)
      if (times !== undefined) letter.execution.connected(times)
      if (bundle.letters.push(letter) === 1) bundles.set(letter.topic.name, partitions.set(letter.partition, bundle))
      bundle.size += size
      total += size
    }
    return bundles
  }

  async #deliver(connection: Connection, bundles: Bundles): Promise<void> {
    this.#sent()
    this.#inFlight++
    try {
      const request = this.#request(connection, bundles)
      if (this.#settings.acks === 0) await this.#post(connection, request, bundles)
      else acknowledge(connection, await connection.request(PRODUCE.key, PRODUCE.version, request), bundles)
    } catch (thrown) {
      const why = thrown instanceof RangeError ? connection.close(notKafka()) : thrown
      for (const partitions of bundles.values()) for (const { letters } of partitions.values()) fail(letters, why)
    }
    this.#inFlight--
    this.#send()
  }

  #request({ library }: Connection, bundles: Bundles): Buffer {
    const { acks, compression, timeoutMs } = this.#settings
    const request = new OctetWriter().int16(-1).int16(acks)
    // The broker gives up on its replicas before the execution gives up on the broker.
    request.int32(Math.ceil(timeoutMs * 0.8)).int32(bundles.size)
    for (const [topic, partitions] of bundles) {
      request.string(topic).int32(partitions.size)
      for (const [partition, bundle] of partitions) {
        const batch = writeBatch(library, bundle.letters, compression)
        bundle.sent = batch.length
        request.int32(partition).int32(batch.length).raw(batch)
      }
    }
    return request.written
  }

  /** Without acknowledgements, a message is done when it has left this process. */
  async #post(connection: Connection, request: Buffer, bundles: Bundles): Promise<void> {
    connection.write(PRODUCE.key, PRODUCE.version, request)
    await connection.drained()
    for (const partitions of bundles.values()) for (const bundle of partitions.values()) succeed(bundle, undefined, 0)
  }

  close(): void {
    this.#stopGathering?.()
    this.#waiting.clear()
  }
}

/** @throws RangeError where the answer is not one to this request */
function acknowledge({ library }: Connection, answer: Buffer, bundles: Bundles): void {
  const reader = new OctetReader(answer)
  reader.list(() => {
    const partitions = bundles.get(reader.string())
    reader.list(() => {
      const [partition, code, offset] = [reader.int32(), reader.int16(), reader.int64()]
      reader.skip(16)
      const bundle = partitions?.get(partition)
      if (bundle === undefined) throw new RangeError('a partition that was not written to')
      partitions!.delete(partition)
      if (code === 0) succeed(bundle, offset, ANSWER_BYTES)
      else fail(bundle.letters, refusalOf(library, code))
    })
  })
  for (const { size } of bundles.values()) if (size > 0) throw new RangeError('a partition is not answered for')
}

/** Of the answer for one batch. */
const ANSWER_BYTES = 30

/** Each message has its share of the octets of its batch. */
function succeed({ letters, size, sent }: Bundle, first: number | undefined, received: number): void {
  let before = 0
  for (const [index, { topic, partition, execution, done, size: own }] of letters.entries()) {
    const offset = first === undefined ? null : first + index
    const after = before + own + RECORD_BYTES
    done({
      ok: true,
      data: execution.wantsData ? { topic: topic.name, partition, offset } : undefined,
      bytesSent: Math.round((sent * after) / size) - Math.round((sent * before) / size),
      bytesReceived: index === 0 ? received : 0,
    })
    before = after
  }
}

function fail(letters: readonly Letter[], thrown: unknown): void {
  const result = connectionFailure(thrown)
  for (const { topic, done } of letters) {
    topic.doubt()
    done(result)
  }
}
