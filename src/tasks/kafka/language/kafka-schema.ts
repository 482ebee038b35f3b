/** The parameters of the `kafka` task as suites give them. */

import * as z from 'zod'
import { LIMITS } from '../../../base/limits.ts'
import { strayKeys } from '../../../suite/notation/issues.ts'
import { durationLeaf } from '../../../suite/notation/leaves.ts'
import { wordsFor } from '../../../suite/notation/suggest.ts'
import { type EndpointRules, endpointKeys } from '../../common/language/endpoint.ts'
import { COMPRESSIONS, PASSWORD_MECHANISMS } from './kafka-parameters.ts'

export const ENDPOINT: EndpointRules = {
  schemes: { kafka: { port: 9092 }, kafkas: { port: 9093, secure: true } },
  example: 'kafka://127.0.0.1:9092',
  auth: ['basic', 'bearer', 'oauth2', 'kerberos'],
}

export const MOST_PARTITION = 2 ** 31 - 1
const MOST_BROKERS = 16
const MOST_AT_ONCE = 1000

const about = (title: string, description: string, standard?: unknown) => ({
  title,
  description,
  ...(standard !== undefined && { default: standard }),
})
const text = (title: string, description: string) => z.string().optional().meta(about(title, description))

const producing = {
  key: text('Key', 'Of the message. It chooses the partition, as in the Java client.'),
  value: z.string().nullable().optional().meta(about('Value', 'The message, as text; null for a tombstone.')),
  json: z
    .unknown()
    .optional()
    .meta(about('JSON value', 'The message, as JSON. A text that is `{{json:name}}` alone becomes the value itself.')),
  headers: z.record(z.string(), z.string()).optional().meta(about('Headers', 'Of the message.')),
  partition: z
    .union([z.int().min(0).max(MOST_PARTITION), z.string()])
    .optional()
    .meta(about('Partition', 'Its number, or a template that gives one. Without it that of the key, or any.')),
  acks: z
    .literal(['all', -1, 1, 0])
    .optional()
    .meta(
      about('Acknowledgements', 'Who must have the message: `all` replicas in sync, 1 for the leader, or 0.', 'all'),
    ),
  compression: z
    .enum(COMPRESSIONS)
    .optional()
    .meta(about('Compression', 'Of the messages that are sent together.', 'none')),
  gather: durationLeaf({
    title: 'Gather',
    description: 'How long a message waits for others, to be sent together. It counts as latency.',
    ...{ least: 0, most: 60_000, examples: ['5ms'] },
  }).optional(),
}

const consuming = {
  group: text('Group', 'Consumer group, which goes on where it has stopped. Without it a new one for each run.'),
  from: z
    .enum(['latest', 'earliest'])
    .optional()
    .meta(about('From', 'Where a new group begins: with what comes in the run, or with the oldest message.', 'latest')),
  count: z
    .int()
    .min(1)
    .max(MOST_AT_ONCE)
    .optional()
    .meta(about('Count', 'Takes so many messages, or fewer when `wait` is over, and answers with a list.')),
  wait: durationLeaf({
    ...about('Wait', 'How long an execution waits for messages.'),
    ...{ least: 1, most: LIMITS.timeoutMs, default: '10s', examples: ['10s'] },
  }).optional(),
  allowEmpty: z
    .boolean()
    .optional()
    .meta(about('Allow empty', 'It is no failure if no message comes.', false)),
}

export const KEYS_OF = { produce: Object.keys(producing), consume: Object.keys(consuming) }

export const kafkaSchema = z
  .strictObject({
    ...endpointKeys(ENDPOINT, 'A broker, which names the others. `kafkas://` for TLS.'),
    brokers: z
      .array(z.string())
      .max(MOST_BROKERS)
      .optional()
      .meta(about('Brokers', 'Others, as `host:port`, to be asked where that of the URL does not answer.')),
    mechanism: z
      .enum(PASSWORD_MECHANISMS)
      .optional()
      .meta(about('Mechanism', 'Of SASL, for user name and password of `auth.basic`.', 'plain')),
    clientId: z
      .string()
      .max(200)
      .optional()
      .meta(about('Client id', 'What logs and quotas of the brokers know the client by.', 'vajra')),
    produce: text('Produce', 'The topic that a message is written to.'),
    ...producing,
    consume: text('Consume', 'The topic that a message is taken from.'),
    ...consuming,
  })
  .meta({ title: 'Kafka' })

export type WrittenKafka = z.output<typeof kafkaSchema>

strayKeys.add(kafkaSchema, {
  name: 'kafka',
  beside: 'name extract expect measure until retry think when repeat continueOnError tags'.split(' '),
  synonyms: {
    ...wordsFor('topic topics topicName', ['produce', 'consume']),
    ...wordsFor('send publish write', 'produce'),
    ...wordsFor('subscribe read receive poll', 'consume'),
    ...wordsFor('host broker address', 'url'),
    ...wordsFor('bootstrap bootstrapServers bootstrap.servers bootstrapBrokers servers', ['url', 'brokers']),
    ...wordsFor('message messages body data payload', ['value', 'json']),
    ...wordsFor('linger lingerMs linger.ms batchTimeout', 'gather'),
    ...wordsFor('requiredAcks', 'acks'),
    ...wordsFor('compressionType compression.type codec', 'compression'),
    ...wordsFor('groupId group.id consumerGroup', 'group'),
    ...wordsFor('offset startOffset autoOffsetReset auto.offset.reset', 'from'),
    ...wordsFor('fromBeginning', 'from: earliest'),
    ...wordsFor('limit maxMessages max.poll.records', 'count'),
    ...wordsFor('maxWait pollTimeout', 'wait'),
    ...wordsFor('expectTimeout', 'allowEmpty'),
    ...wordsFor('sasl username password', 'auth'),
    ...wordsFor('algorithm saslMechanism sasl.mechanism', 'mechanism'),
    ...wordsFor('ssl', 'tls'),
  },
})
