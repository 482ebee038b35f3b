/** The `kafka` task on a thread: steps that produce, steps that consume, and a look at the cluster before a run. */

import { randomUUID } from 'node:crypto'
import { VajraError } from '../../../base/errors.ts'
import { resolveCredentials } from '../../common/firing/connecting/request-credentials.ts'
import type { Protocol, ProtocolContext } from '../../common/firing/protocol/protocol.ts'
import type { TaskExecution, TypedInstance } from '../../sdk.ts'
import { success } from '../../sdk-task.ts'
import {
  type ConsumeParameters,
  type KafkaParameters,
  type ProduceParameters,
  TOPIC_NAME,
} from '../language/kafka-parameters.ts'
import { Cluster } from './cluster/cluster.ts'
import { Consumer } from './consuming/consumer.ts'
import { Producer, payloadOf } from './producing/producer.ts'
import { Refusal } from './wire/refusal.ts'

type Instance = TypedInstance<KafkaParameters>

/** Steps that connect alike share their connections. */
function wayOf({ origin, brokers, auth, tls, mechanism, clientId, timeoutMs }: KafkaParameters): string {
  return JSON.stringify([origin, brokers, auth?.sent, auth?.mtls, tls, mechanism, clientId, timeoutMs])
}

function clusterOf(parameters: KafkaParameters, context: ProtocolContext): Promise<Cluster> {
  return context.share(
    wayOf(parameters),
    () => Cluster.open(parameters, context),
    async (opening) => (await opening.catch(() => undefined))?.close(),
  )
}

function producing(parameters: ProduceParameters, context: ProtocolContext, varying: ReadonlySet<string>): Instance {
  let producer: Producer | undefined
  return {
    async setup() {
      const cluster = await clusterOf(parameters, context)
      const { headers } = await resolveCredentials({ headers: parameters.headers }, context.credentials, () => {})
      producer = new Producer(cluster, parameters, varying, headers ?? {})
    },
    warm: () => producer!.warm(),
    execute: (execution) => producer!.execute(execution as TaskExecution<ProduceParameters>),
    cleanup: () => producer?.close(),
  }
}

function consuming(parameters: ConsumeParameters, context: ProtocolContext, varying: ReadonlySet<string>): Instance {
  if (varying.has('topic') || varying.has('group')) {
    throw new VajraError('TASK_SETUP_FAILED', '`consume` and `group` must stay the same in the whole run', {
      hint: 'use no value of an iteration in them; `{{env.NAME}}`, `{{node}}` and variables made of those will do',
    })
  }
  const { topic, from, scenario, group: named } = parameters
  let consumer: Consumer | undefined
  return {
    async setup() {
      const cluster = await clusterOf(parameters, context)
      const open = () => {
        const group = named ?? `vajra-${context.run ?? randomUUID()}-${scenario}-${from}-${topic}`
        const own = new Consumer(cluster, { topic, group, from })
        return { own, prepared: own.prepare() }
      }
      const key = JSON.stringify([wayOf(parameters), topic, named, from])
      const { own, prepared } = context.share(key, open, (shared) => shared.own.close())
      consumer = own
      await prepared
    },
    warm: () => consumer!.warm(),
    execute: (execution) => consumer!.execute(execution as TaskExecution<ConsumeParameters>),
  }
}

const counted = (count: number, thing: string): string => `${count} ${thing}${count === 1 ? '' : 's'}`

export const protocol: Protocol<KafkaParameters> = {
  create: (parameters, context, varying) =>
    parameters.action === 'produce' ? producing(parameters, context, varying) : consuming(parameters, context, varying),

  async probe(parameters, context) {
    const cluster = await clusterOf(parameters, context)
    const { topic } = parameters
    if (!TOPIC_NAME.test(topic)) {
      const { brokers } = await cluster.ask(cluster.library.metadataV4, [[], false])
      return success(`is Kafka with ${counted(brokers.length, 'broker')}`)
    }
    const leaders = await cluster
      .topic(topic)
      .look()
      .catch((thrown: unknown) => {
        throw thrown instanceof Refusal && thrown.id.includes('TOPIC')
          ? new Refusal(thrown.id, undefined, topic)
          : thrown
      })
    const reached = [...new Set(leaders)].map(async (leader) => {
      if (leader === undefined) throw new Refusal('LEADER_NOT_AVAILABLE', undefined, topic)
      await cluster.broker(leader).connection()
    })
    await Promise.all(reached)
    return success(
      `is Kafka with ${counted(cluster.size, 'broker')}, and has ${topic} in ${counted(leaders.length, 'partition')}`,
    )
  },

  isLiteral: ([key]) => key === 'clientId',

  shown(parameters) {
    const url = `${parameters.origin}/${parameters.topic}`
    if (parameters.action === 'consume') {
      const { group, from } = parameters
      return { method: 'CONSUME', url, headers: [...(group ? ['group', group] : []), 'from', from], body: null }
    }
    const { key, partition, headers } = parameters
    const query = [
      ...(key === undefined ? [] : [`key=${key}`]),
      ...(partition === undefined ? [] : [`partition=${partition}`]),
    ]
    return {
      method: 'PRODUCE',
      url: query.length === 0 ? url : `${url} (${query.join(', ')})`,
      headers: Object.entries(headers).flat(),
      body: payloadOf(parameters),
    }
  },
}
