/** What has been fetched and not taken. Batches stay packed until their turn, so that their octets are what is bounded. */

import { Failure } from '../../../common/firing/protocol/failures.ts'
import type { Library } from '../wire/library.ts'
import { type Batch, readBatch, type StoredMessage } from '../wire/record-batch.ts'

export interface Partition {
  readonly number: number
  /** Offset of the next message to be taken; undefined until it is known. */
  position: number | undefined
  /** Offset of the next to be fetched. */
  fetched: number | undefined
  /** Offset of the next to be produced, as the leader has told last. */
  end: number
}

export interface Taken {
  readonly partition: Partition
  readonly message: StoredMessage
}

interface Held extends Batch {
  readonly partition: Partition
}

/** Nothing is fetched while so much is there. */
const ENOUGH_BYTES = 1024 * 1024

export class Stock {
  readonly #library: Library
  /** The oldest last. */
  #batches: Held[] = []
  #arrived: Held[] = []
  #bytes = 0
  #open: Held | undefined
  /** Of the open batch; the oldest last. */
  #messages: StoredMessage[] = []

  constructor(library: Library) {
    this.#library = library
  }

  get isFull(): boolean {
    return this.#bytes >= ENOUGH_BYTES
  }

  add(partition: Partition, batch: Batch): void {
    this.#arrived.push({ partition, octets: batch.octets, next: batch.next })
    this.#bytes += batch.octets.length
  }

  /** Moves the position of its partition behind it. @throws Failure for a batch that cannot be read, which is passed over */
  take(): Taken | undefined {
    while (this.#messages.length === 0) if (!this.#openNext()) return undefined
    const { partition, next } = this.#open!
    const message = this.#messages.pop()!
    partition.position = this.#messages.length === 0 ? next : message.offset + 1
    return { partition, message }
  }

  #openNext(): boolean {
    if (this.#batches.length === 0) this.#batches = this.#arrived.splice(0).reverse()
    this.#open = this.#batches.pop()
    if (this.#open === undefined) return false
    const { partition, octets, next } = this.#open
    this.#bytes -= octets.length
    try {
      // A fetch begins with the whole batch that has its offset.
      this.#messages = readBatch(this.#library, octets).filter(({ offset }) => offset >= partition.position!)
      this.#messages.reverse()
    } catch {
      throw new Failure('protocol', 'KAFKA_BAD_BATCH')
    } finally {
      if (this.#messages.length === 0) partition.position = next
    }
    return true
  }

  /** Forgets what it has of a partition. */
  drop(partition: Partition): void {
    const others = [...this.#arrived.splice(0).reverse(), ...this.#batches].filter((one) => one.partition !== partition)
    this.#batches = others
    this.#bytes = others.reduce((sum, { octets }) => sum + octets.length, 0)
    if (this.#open?.partition === partition) this.#messages = []
  }
}
