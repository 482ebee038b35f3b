/** Where partitions begin and end. */

import type { BrokerAddress } from '../../language/kafka-parameters.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Topic } from '../cluster/topic.ts'
import type { Connection } from '../wire/connection.ts'
import { notKafka, Refusal } from '../wire/refusal.ts'

export type End = 'latest' | 'earliest'

const TIMES = { latest: -1n, earliest: -2n }

/** By partition, of those that one broker leads. */
export async function offsetsAt(
  connection: Connection,
  name: string,
  numbers: readonly number[],
  end: End,
): Promise<Map<number, number>> {
  const asked = numbers.map((partitionIndex) => ({ partitionIndex, currentLeaderEpoch: -1, timestamp: TIMES[end] }))
  const { topics } = await connection.ask(connection.library.listOffsetsV2, [-1, 0, [{ name, partitions: asked }]])
  const told = topics.flatMap(({ partitions }) => partitions)
  const offsets = new Map(told.map(({ partitionIndex, offset }) => [partitionIndex, Number(offset)]))
  if (!numbers.every((number) => offsets.has(number))) throw notKafka()
  return offsets
}

/** Of all partitions of a topic, which must have leaders. */
export async function offsetsOf(cluster: Cluster, topic: Topic, end: End): Promise<Map<number, number>> {
  const leaders = await topic.look()
  const led = Map.groupBy(leaders.keys(), (partition): BrokerAddress | undefined => leaders[partition])
  const parts = [...led].map(async ([leader, numbers]) => {
    if (leader === undefined) throw new Refusal('LEADER_NOT_AVAILABLE')
    return [...(await offsetsAt(await cluster.broker(leader).connection(), topic.name, numbers, end))]
  })
  return new Map((await Promise.all(parts)).flat())
}
