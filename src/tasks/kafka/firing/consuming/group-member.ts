/** What a member says to the coordinator of its group, in the classic protocol: all partitions are shared out anew each time. */

import type { Broker } from '../cluster/broker.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Connection } from '../wire/connection.ts'
import { OctetReader, OctetWriter } from '../wire/octets.ts'
import { isRefusal, notKafka } from '../wire/refusal.ts'

/** A member that is silent for so long loses its partitions. Brokers allow no less than 6 s. */
export const SESSION_MS = 10_000
/** A coordinator keeps the answer to a join until all members have come, or their time is over. */
const JOIN_MS = 3 * SESSION_MS
/** No application knows this way of sharing out, so that brokers refuse a run the group of one. */
const ASSIGNOR = 'vajra'

interface Subscriber {
  readonly memberId: string
  readonly topic: string
}

/** The partitions of its topic that each gets, in turns. */
export function shareOut(members: readonly Subscriber[], sizes: ReadonlyMap<string, number>): Map<string, number[]> {
  const shares = new Map(members.map(({ memberId }) => [memberId, [] as number[]]))
  for (const [topic, size] of sizes) {
    const ids = members.flatMap((one) => (one.topic === topic ? [one.memberId] : [])).sort()
    for (let partition = 0; partition < size; partition++) shares.get(ids[partition % ids.length]!)?.push(partition)
  }
  return shares
}

// Both as consumers have them, in version 0 and with one topic, so that Kafka's tools can show the group.
const naming = (topic: string): OctetWriter => new OctetWriter().int16(0).int32(1).string(topic)

function named(octets: Buffer): { readonly topic: string; readonly rest: OctetReader } {
  const rest = new OctetReader(octets)
  rest.skip(6)
  return { topic: rest.string(), rest }
}

function assignmentOf(topic: string, partitions: readonly number[]): Buffer {
  const writer = naming(topic).int32(partitions.length)
  for (const partition of partitions) writer.int32(partition)
  return writer.int32(-1).written
}

export class GroupMember {
  readonly #cluster: Cluster
  readonly #group: string
  readonly #topic: string
  readonly #use: string
  #coordinator: Broker | undefined
  #id = ''
  #generation = -1

  /** @param use tells its connections from those of others */
  constructor(cluster: Cluster, group: string, topic: string, use: string) {
    this.#cluster = cluster
    this.#group = group
    this.#topic = topic
    this.#use = use
  }

  /** Whatever goes wrong but a rebalance, the coordinator is looked for anew. */
  async #tell<T>(say: (connection: Connection) => Promise<T>): Promise<T> {
    const cluster = this.#cluster
    try {
      if (this.#coordinator === undefined) {
        const { coordinators } = await cluster.ask(cluster.library.findCoordinatorV1, [0, [this.#group]])
        this.#coordinator = cluster.broker(coordinators[0]!, this.#use)
      }
      return await say(await this.#coordinator.connection())
    } catch (thrown) {
      if (isRefusal(thrown, 'UNKNOWN_MEMBER_ID')) this.#id = ''
      else if (!isRefusal(thrown, 'REBALANCE_IN_PROGRESS', 'ILLEGAL_GENERATION')) this.#coordinator = undefined
      throw thrown instanceof RangeError ? notKafka() : thrown
    }
  }

  /** @returns its partitions */
  join(): Promise<number[]> {
    const { joinGroupV4, syncGroupV1 } = this.#cluster.library
    const protocols = [{ name: ASSIGNOR, metadata: naming(this.#topic).int32(-1).written }]
    return this.#tell(async (connection) => {
      const knock = () =>
        connection.ask(
          joinGroupV4,
          [this.#group, SESSION_MS, SESSION_MS, this.#id, null, 'consumer', protocols],
          JOIN_MS,
        )
      const { memberId, generationId, members } = await knock().catch((thrown: unknown) => {
        if (!isRefusal(thrown, 'MEMBER_ID_REQUIRED')) throw thrown
        this.#id = (thrown.answer as { memberId: string }).memberId
        return knock()
      })
      this.#id = memberId
      this.#generation = generationId
      // Only the leader is told of the members.
      const shares = await this.#assign(members.map((one) => ({ ...one, topic: named(one.metadata).topic })))
      const synced = await connection.ask(
        syncGroupV1,
        [this.#group, generationId, memberId, null, null, null, shares],
        JOIN_MS,
      )
      const { rest } = named(synced.assignment)
      return rest.list(() => rest.int32())
    })
  }

  async #assign(members: readonly Subscriber[]): Promise<{ memberId: string; assignment: Buffer }[]> {
    const sizes = new Map<string, number>()
    for (const name of new Set(members.map(({ topic }) => topic))) {
      const topic = this.#cluster.topic(name)
      sizes.set(name, (topic.leaders ?? (await topic.look())).length)
    }
    const shares = shareOut(members, sizes)
    return members.map(({ memberId, topic }) => ({ memberId, assignment: assignmentOf(topic, shares.get(memberId)!) }))
  }

  async beat(): Promise<void> {
    const { heartbeatV1 } = this.#cluster.library
    await this.#tell((connection) => connection.ask(heartbeatV1, [this.#group, this.#generation, this.#id], SESSION_MS))
  }

  /** By partition; none for those that the group has not read. */
  async committed(partitionIndexes: number[]): Promise<Map<number, number>> {
    const asked = [{ groupId: this.#group, topics: [{ name: this.#topic, partitionIndexes }] }]
    const { topics } = await this.#tell((one) => one.ask(one.library.offsetFetchV3, [asked, false], SESSION_MS))
    const known = topics.flatMap(({ partitions }) => partitions).filter(({ committedOffset }) => committedOffset >= 0n)
    return new Map(known.map(({ partitionIndex, committedOffset }) => [partitionIndex, Number(committedOffset)]))
  }

  async commit(offsets: ReadonlyMap<number, number>): Promise<void> {
    const partitions = [...offsets].map(([partitionIndex, offset]) => ({
      partitionIndex,
      committedOffset: BigInt(offset),
      committedLeaderEpoch: -1,
    }))
    const topics = [{ name: this.#topic, partitions }]
    await this.#tell((one) =>
      one.ask(one.library.offsetCommitV3, [this.#group, this.#generation, this.#id, null, topics], SESSION_MS),
    )
  }

  /** @param isBusy a join may be under way, behind which the coordinator would read nothing */
  async leave(isBusy: boolean): Promise<void> {
    const memberId = this.#id
    if (memberId === '') return
    this.#id = ''
    if (isBusy) this.#coordinator?.close()
    await this.#tell((connection) => connection.ask(connection.library.leaveGroupV1, [this.#group, [{ memberId }]]))
  }
}
