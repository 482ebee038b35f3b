/** What the causes of failures mean, as what the broker does or has, and what to do. */

import type { FailureWords } from '../../language.ts'

const PREFIX = 'KAFKA_'
const ACL = "give the user an ACL for it; the brokers' authorizer log tells what was denied"
const LEADERLESS = [
  'has a partition without a leader that takes messages',
  'look at the brokers that hold it: kafka-topics.sh --describe --unavailable-partitions',
] as const
const LARGE = [
  'takes no message of this size',
  'send less, or raise max.message.bytes of the topic; messages go together in batches of up to 64 KiB',
] as const
const FEW_REPLICAS = [
  'has fewer replicas in sync than the topic asks for',
  'look at the brokers that are behind, and at min.insync.replicas',
] as const
const NO_COORDINATOR = [
  'has no coordinator for the group yet',
  'if it stays so, check that offsets.topic.replication.factor is not above the number of brokers',
] as const

/** By code, without its prefix: our own first, then those of brokers. */
const WORDS: Readonly<Record<string, readonly [what: string, hint: string]>> = {
  NOT_SPOKEN: ['answers with something that is not Kafka', 'check the port: it must be a listener for clients'],
  TOO_OLD: ['does not take a request that is needed', 'brokers must be Kafka 2.2 or later, and no mere controllers'],
  WANTS_TLS: ['speaks TLS', 'write kafkas://'],
  NO_TLS: ['does not finish a TLS handshake', 'write kafka:// if this listener speaks no TLS'],
  NO_GREETING: [
    'takes connections, and ends them without an answer',
    'check its log, and that the port is a listener of Kafka; with TLS it may want `auth: { mtls: … }`',
  ],
  WANTS_LOGIN: [
    'ends connections at their first request, as listeners do that want a log-in',
    'give `auth`: `basic` with a `mechanism`, `bearer`, `oauth2` or `kerberos`',
  ],
  NO_CONNECTION: [
    'has taken no connection, or finished no log-in, in time',
    'check address, firewalls, and that it is Kafka',
  ],
  CLOSED: ['has ended a connection', 'look at its log; messages that were in flight may have been written or not'],
  SILENT: [
    'has not answered in time',
    'look at its load and its quotas; messages in flight may have been written or not',
  ],
  ADVERTISED: [
    'names a broker that cannot be connected to from here',
    'start that broker; or have advertised.listeners give an address that the nodes can reach',
  ],
  NOT_ALLOWED: [
    'names a broker that this node may not fire at',
    'start the node with --allow-target for each broker, by the address that it advertises',
  ],
  BAD_PROOF: ['has not proven in the log-in that it is the broker', 'check the address, and what stands in between'],
  BAD_TOPIC: ['was not asked: a template has given no name of a topic', 'look at its values with `vajra try`'],
  NO_PARTITION: ['has no partition of this number in the topic', 'they count from 0: kafka-topics.sh --describe'],
  BACKLOG: [
    'takes messages more slowly than they come, and 64 MiB are waiting',
    'lower the rate, or look at the broker',
  ],
  BAD_BATCH: ['has messages that cannot be read', 'they must be of Kafka 0.11 or later, and a batch at most 64 MiB'],
  NOTHING_CAME: [
    'had no message in the partitions of this thread while it waited',
    'produce more, or take `from: earliest`, a longer `wait`, or `allowEmpty: true`',
  ],
  UNASSIGNED: [
    'has fewer partitions in the topic than there are threads that consume, so that some get none',
    'give the topic a partition for each load thread of the mesh, or start nodes with fewer; or `allowEmpty: true`',
  ],
  JOINING: [
    'was still sharing out the partitions of the group',
    'give a longer `wait` and `timeout`: a new group takes 3 to 6 s (group.initial.rebalance.delay.ms), a lost member 10 s',
  ],
  UNKNOWN_TOPIC_OR_PARTITION: ['has no such topic', 'check the name, or create it: no topic is created by a run'],
  LEADER_NOT_AVAILABLE: LEADERLESS,
  NOT_LEADER_OR_FOLLOWER: [
    'is no longer the leader of a partition',
    'later messages go to the new one; none is sent again',
  ],
  MESSAGE_TOO_LARGE: LARGE,
  RECORD_LIST_TOO_LARGE: LARGE,
  NOT_ENOUGH_REPLICAS: FEW_REPLICAS,
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: FEW_REPLICAS,
  REQUEST_TIMED_OUT: ['has not had the message copied in time', 'look at the replicas; it may have been written'],
  INVALID_RECORD: ['refuses the message', 'a compacted topic wants a `key`; else look at the log of the broker'],
  INVALID_TIMESTAMP: ['refuses the time of the message', 'check the clock of this node'],
  SASL_AUTHENTICATION_FAILED: [
    'refuses the log-in',
    'check the credentials, and that the user has them for this mechanism',
  ],
  UNSUPPORTED_SASL_MECHANISM: [
    'does not take this kind of log-in',
    'choose `mechanism` or `auth` by those that it offers',
  ],
  ILLEGAL_SASL_STATE: [
    'takes no log-in on this listener',
    'write `auth: none`, or use the port of a listener with SASL',
  ],
  TOPIC_AUTHORIZATION_FAILED: ['does not let the user at the topic', ACL],
  GROUP_AUTHORIZATION_FAILED: ['does not let the user into the group', `name a \`group\` that it may use, or ${ACL}`],
  INCONSISTENT_GROUP_PROTOCOL: [
    'has other consumers in this group, whose messages are not taken from them',
    'name another `group`, or none',
  ],
  COORDINATOR_NOT_AVAILABLE: NO_COORDINATOR,
  COORDINATOR_LOAD_IN_PROGRESS: NO_COORDINATOR,
}

export function explainKafka(cause: string): FailureWords | undefined {
  const code = cause.startsWith(PREFIX) ? cause.slice(PREFIX.length).split(' ', 1)[0]! : ''
  if (!Object.hasOwn(WORDS, code)) return undefined
  const [what, hint] = WORDS[code]!
  return { what, hint }
}
