/** Keeps the stock of a member's partitions filled, with one fetch at a time from each of their leaders. */

import { setTimeout as sleep } from 'node:timers/promises'
import { authorityOf, type BrokerAddress } from '../../language/kafka-parameters.ts'
import { FETCH } from '../cluster/broker.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Topic } from '../cluster/topic.ts'
import type { Connection } from '../wire/connection.ts'
import { OctetReader, OctetWriter } from '../wire/octets.ts'
import { splitBatches } from '../wire/record-batch.ts'
import { notKafka, Refusal, refusalOf } from '../wire/refusal.ts'
import { type End, offsetsAt } from './offsets.ts'
import { type Partition, Stock, type Taken } from './stock.ts'

export interface FetchOrder {
  readonly cluster: Cluster
  readonly topic: Topic
  readonly from: End
  /** Tells its connections from those of others. */
  readonly use: string
  /** A fetch has been answered, with messages or without. */
  fetched(connection: Connection): void
  failed(thrown: unknown): void
}

/** A broker answers as soon as it has a message, and after so long without. */
const POLL_MS = 250
const PAUSE_MS = 100
/** A first batch that is larger comes all the same (KIP-74). */
const FETCH_BYTES = 1024 * 1024
const PARTITION_BYTES = 256 * 1024
const OFFSET_OUT_OF_RANGE = 1

export class Fetcher {
  readonly partitions: readonly Partition[]
  readonly #order: FetchOrder
  readonly #stock: Stock
  /** The leaders that are fetched from, by their addresses. */
  readonly #running = new Set<string>()
  /** Those that a request is under way for: when a leader changes, two may want the same. */
  readonly #busy = new Set<Partition>()
  readonly #wantRoom = new Set<() => void>()
  #isStopped = false

  constructor(order: FetchOrder, partitions: readonly Partition[]) {
    this.#order = order
    this.partitions = partitions
    this.#stock = new Stock(order.cluster.library)
  }

  take(): Taken | undefined {
    const taken = this.#stock.take()
    if (!this.#stock.isFull) for (const wake of this.#wantRoom) wake()
    return taken
  }

  /** Begins with leaders that are new. To be called now and then. */
  follow(): void {
    const { topic, failed } = this.#order
    const leaders = topic.leaders ?? []
    for (const { number } of this.partitions) {
      const leader = leaders[number]
      if (leader === undefined) {
        topic.doubt()
        failed(new Refusal('LEADER_NOT_AVAILABLE'))
      } else if (!this.#running.has(authorityOf(leader))) void this.#fetchFrom(leader)
    }
  }

  async #fetchFrom(leader: BrokerAddress): Promise<void> {
    const { cluster, topic, use, failed } = this.#order
    const authority = authorityOf(leader)
    this.#running.add(authority)
    for (let round = 0; !this.#isStopped; round++) {
      const leaders = topic.leaders ?? []
      const led = this.partitions.filter((one) => {
        const its = leaders[one.number]
        return its !== undefined && authorityOf(its) === authority && !this.#busy.has(one)
      })
      if (led.length === 0) break
      // Brokers fill the answer from the front.
      led.push(...led.splice(0, round % led.length))
      for (const one of led) this.#busy.add(one)
      try {
        await this.#round(await cluster.broker(leader, use).connection(), led)
      } catch (thrown) {
        if (this.#isStopped) break
        topic.doubt()
        failed(thrown instanceof RangeError ? notKafka() : thrown)
        await sleep(PAUSE_MS, undefined, { ref: false })
      }
      for (const one of led) this.#busy.delete(one)
    }
    this.#running.delete(authority)
  }

  async #round(connection: Connection, led: readonly Partition[]): Promise<void> {
    const { topic, from, cluster } = this.#order
    const ask = (some: readonly Partition[], end: End) => offsetsAt(connection, topic.name, some.map(numberOf), end)
    const lost = led.filter(({ fetched }) => fetched === undefined)
    if (lost.length > 0) {
      const offsets = await ask(lost, from)
      for (const one of lost) one.position = one.fetched = offsets.get(one.number)
    } else if (!this.#stock.isFull) {
      const request = fetchRequest(topic.name, led)
      this.#store(
        connection,
        await connection.request(FETCH.key, FETCH.version, request, cluster.timeoutMs + POLL_MS),
        led,
      )
    } else if (!(await this.#room())) {
      // Lag matters most where those who take are slow, and then no fetch tells of it.
      const ends = await ask(led, 'latest')
      for (const one of led) one.end = ends.get(one.number)!
    }
  }

  /** @returns false where there is none for a while */
  #room(): Promise<boolean> {
    return new Promise((resolve) => {
      const wake = (hasRoom = true): void => {
        clearTimeout(timer)
        this.#wantRoom.delete(wake)
        resolve(hasRoom)
      }
      const timer = setTimeout(wake, POLL_MS, false)
      this.#wantRoom.add(wake)
    })
  }

  #store(connection: Connection, answer: Buffer, led: readonly Partition[]): void {
    if (this.#isStopped) return
    const reader = new OctetReader(answer)
    reader.skip(4)
    let error = reader.int16()
    reader.skip(4)
    const byNumber = new Map(led.map((one) => [one.number, one]))
    const read = (): void => {
      const [partition, code, end] = [byNumber.get(reader.int32()), reader.int16(), reader.int64()]
      reader.skip(16)
      reader.list(() => reader.skip(16))
      const records = reader.bytes(reader.int32())
      if (partition === undefined) throw notKafka()
      if (code === OFFSET_OUT_OF_RANGE) {
        this.#stock.drop(partition)
        partition.position = partition.fetched = undefined
      } else if (code !== 0) error = code
      else partition.end = end
      for (const batch of code === 0 && records !== null ? splitBatches(records) : []) {
        if (batch.next <= partition.fetched!) continue
        partition.fetched = batch.next
        this.#stock.add(partition, batch)
      }
    }
    reader.list(() => [reader.string(), reader.list(read)])
    this.#order.fetched(connection)
    if (error !== 0) throw refusalOf(connection.library, error)
  }

  stop(): void {
    this.#isStopped = true
    for (const wake of this.#wantRoom) wake()
  }
}

const numberOf = ({ number }: Partition): number => number

/** Of a consumer, for what is not committed too, and without a session. */
function fetchRequest(topic: string, partitions: readonly Partition[]): Buffer {
  const request = new OctetWriter().int32(-1).int32(POLL_MS).int32(1).int32(FETCH_BYTES).int8(0).int32(0).int32(-1)
  request.int32(1).string(topic).int32(partitions.length)
  for (const { number, fetched } of partitions) {
    request.int32(number).int32(-1).int64(fetched!).int64(-1).int32(PARTITION_BYTES)
  }
  return request.int32(0).written
}
