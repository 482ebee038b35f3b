/**
 * A thread's life in a consumer group. Only what has been taken is committed, and before partitions are given up, so that
 * whoever gets them goes on with the very next message.
 */

import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster } from '../cluster/cluster.ts'
import type { Topic } from '../cluster/topic.ts'
import type { Connection } from '../wire/connection.ts'
import { isRefusal } from '../wire/refusal.ts'
import { Fetcher } from './fetcher.ts'
import { GroupMember, SESSION_MS } from './group-member.ts'
import { type End, offsetsOf } from './offsets.ts'
import type { Taken } from './stock.ts'

export interface Subscription {
  readonly topic: string
  readonly group: string
  readonly from: End
}

export interface MemberEvents {
  /** There may be something to take. @param connection that has brought it */
  changed(connection?: Connection): void
  failed(thrown: unknown): void
  /** Whether nobody has wanted a message for so long that the partitions are better off with others. */
  isIdle(): boolean
}

/** Members learn of a rebalance by their heartbeats, and all wait for the last. */
const BEAT_MS = 250
/** As long as a log-in may take: what is produced before the ends are noted is missed. */
const PREPARE_MS = 10_000
const LEAVE_MS = 2000

export class Membership {
  readonly #cluster: Cluster
  readonly #topic: Topic
  readonly #from: End
  readonly #events: MemberEvents
  readonly #use = randomUUID()
  readonly #member: GroupMember
  readonly #over = new AbortController()
  /** Where this thread would go on in each partition: the ends before the run, and later what it has taken. */
  #known = new Map<number, number>()
  #committed = new Map<number, number>()
  #fetcher: Fetcher | undefined
  #heardAt = 0
  #isLiving = false

  constructor(cluster: Cluster, { topic, group, from }: Subscription, events: MemberEvents) {
    this.#cluster = cluster
    this.#topic = cluster.topic(topic)
    this.#from = from
    this.#events = events
    this.#member = new GroupMember(cluster, group, topic, `group ${this.#use}`)
  }

  /** How many partitions it has; undefined while they are shared out. */
  get share(): number | undefined {
    return this.#holds() ? this.#fetcher!.partitions.length : undefined
  }

  /** After a session without an answer, others may have its partitions. */
  #holds(): boolean {
    return this.#fetcher !== undefined && performance.now() - this.#heardAt < SESSION_MS
  }

  /** Notes where the topic ends before the run, for a group takes seconds to form and would miss what comes meanwhile. */
  async prepare(): Promise<void> {
    if (this.#from !== 'latest') return
    const noted = offsetsOf(this.#cluster, this.#topic, 'latest').then((ends) => {
      if (this.#known.size === 0) this.#known = ends
    })
    await within(PREPARE_MS, noted)
  }

  take(): Taken | undefined {
    return this.#holds() ? this.#fetcher!.take() : undefined
  }

  start(): void {
    if (!this.#isLiving && !this.#over.signal.aborted) void this.#live()
  }

  async #live(): Promise<void> {
    const { signal } = this.#over
    this.#isLiving = true
    while (!signal.aborted && !this.#events.isIdle()) {
      try {
        await (this.#fetcher === undefined ? this.#join() : this.#beat())
      } catch (thrown) {
        if (signal.aborted) return
        if (!isRefusal(thrown, 'REBALANCE_IN_PROGRESS', 'ILLEGAL_GENERATION', 'UNKNOWN_MEMBER_ID')) {
          this.#events.failed(thrown)
        } else if (this.#fetcher !== undefined) {
          await this.#giveUp()
          continue
        }
      }
      await sleep(BEAT_MS, undefined, { signal }).catch(() => {})
    }
    if (signal.aborted) return
    await this.#leave()
    this.#isLiving = false
    if (!this.#events.isIdle()) this.start()
  }

  async #join(): Promise<void> {
    if (this.#topic.leaders === undefined) await this.#topic.look()
    const numbers = await this.#member.join()
    const heardAt = performance.now()
    const committed = numbers.length === 0 ? new Map<number, number>() : await this.#member.committed(numbers)
    if (this.#over.signal.aborted) return
    const partitions = numbers.map((number) => {
      const position = positionOf(committed.get(number), this.#known.get(number), this.#committed.has(number))
      return { number, position, fetched: position, end: 0 }
    })
    for (const number of numbers) this.#committed.set(number, committed.get(number) ?? -1)
    const { changed: fetched, failed } = this.#events
    const order = { cluster: this.#cluster, topic: this.#topic, from: this.#from, use: this.#use, fetched, failed }
    this.#fetcher = new Fetcher(order, partitions)
    this.#heardAt = heardAt
    this.#fetcher.follow()
    this.#events.changed()
  }

  async #beat(): Promise<void> {
    const fetcher = this.#fetcher!
    fetcher.follow()
    const askedAt = performance.now()
    await this.#member.beat()
    this.#heardAt = askedAt
    if (this.#fetcher !== fetcher) return
    this.#events.changed()
    await this.#commit(fetcher)
  }

  async #commit({ partitions }: Fetcher): Promise<void> {
    const moved = new Map<number, number>()
    for (const { number, position } of partitions) {
      if (position === undefined) continue
      this.#known.set(number, position)
      if (position !== this.#committed.get(number)) moved.set(number, position)
    }
    if (moved.size === 0) return
    await this.#member.commit(moved)
    for (const [number, position] of moved) this.#committed.set(number, position)
  }

  async #giveUp(): Promise<void> {
    const fetcher = this.#fetcher
    this.#fetcher = undefined
    fetcher?.stop()
    // Refused where the group has gone on without it: what it took since its last commit is then taken again.
    if (fetcher !== undefined) await this.#commit(fetcher).catch(() => {})
  }

  async #leave(): Promise<void> {
    const isBusy = this.#fetcher === undefined
    await this.#giveUp()
    await this.#member.leave(isBusy).catch(() => {})
  }

  async close(): Promise<void> {
    this.#over.abort()
    await within(LEAVE_MS, this.#leave())
  }
}

/**
 * Where a member goes on in a partition; undefined where nobody knows, and `from` decides. A commit of its own may have been
 * lost; the ends before the run say nothing against what the group has read.
 */
export function positionOf(ofGroup: number | undefined, own: number | undefined, hasHad: boolean): number | undefined {
  return hasHad && ofGroup !== undefined && own !== undefined ? Math.max(ofGroup, own) : (ofGroup ?? own)
}

/** Waits for it, however it ends, and no longer than so. */
async function within(ms: number, work: Promise<unknown>): Promise<void> {
  const late = Promise.withResolvers<void>()
  const timer = setTimeout(late.resolve, ms)
  await Promise.race([work.catch(() => {}), late.promise])
  clearTimeout(timer)
}
