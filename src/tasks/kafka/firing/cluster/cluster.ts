/** A cluster as one thread sees it: its brokers, and which of them leads what. */

import { setMaxListeners } from 'node:events'
import { linksTo } from '../../../common/firing/connecting/links-to.ts'
import { serverNameOf } from '../../../common/firing/connecting/route.ts'
import { kerberosOf } from '../../../common/firing/kerberos/kerberos-of.ts'
import { type Access, resolveAccess } from '../../../common/firing/protocol/access.ts'
import { Failure } from '../../../common/firing/protocol/failures.ts'
import type { ProtocolContext } from '../../../common/firing/protocol/protocol.ts'
import { authorityOf, type BrokerAddress, type KafkaParameters, originOf } from '../../language/kafka-parameters.ts'
import type { Api } from '../wire/connection.ts'
import { type Library, loadLibrary } from '../wire/library.ts'
import { notKafka, Refusal, refusalOf } from '../wire/refusal.ts'
import { Broker, type BrokerSettings, isHangUp } from './broker.ts'
import { bearer, gssapi, type Mechanism, plain, scram } from './mechanisms.ts'
import { type Leaders, Topic } from './topic.ts'

const MOST_TOPICS = 1000
const MOST_CONNECTIONS = 1000
const LONGEST_CONNECT_MS = 10_000
/** Of the brokers that the cluster has named, so many are asked when those of the suite do not answer. */
const SPARE_BROKERS = 3

export class Cluster {
  readonly library: Library
  readonly timeoutMs: number
  /** How many brokers it has named last. */
  size = 0
  readonly #parameters: KafkaParameters
  readonly #access: Access
  readonly #allows: (origin: string) => boolean
  readonly #settings: BrokerSettings
  readonly #seeds: readonly BrokerAddress[]
  readonly #brokers = new Map<string, Broker>()
  readonly #topics = new Map<string, Topic>()
  readonly #over = new AbortController()
  /** Whom to ask about the cluster; first the one that has answered last. */
  #informants: readonly BrokerAddress[]

  /** Connects to no broker. @throws VajraError `TASK_SETUP_FAILED` */
  static async open(parameters: KafkaParameters, context: ProtocolContext): Promise<Cluster> {
    const [library, access] = await Promise.all([loadLibrary(), resolveAccess({ ...parameters, headers: {} }, context)])
    return new Cluster(library, parameters, access, await mechanismOf(parameters, access, context), context)
  }

  private constructor(
    library: Library,
    parameters: KafkaParameters,
    access: Access,
    mechanism: Mechanism | undefined,
    context: ProtocolContext,
  ) {
    const { host, port, brokers, clientId, timeoutMs } = parameters
    this.library = library
    this.timeoutMs = timeoutMs
    this.#parameters = parameters
    this.#access = access
    this.#allows = (origin) => context.allows?.(origin) !== false
    this.#seeds = [{ host, port }, ...brokers]
    this.#informants = this.#seeds
    // Ends before the execution does, which can then tell who was not reached, or try another.
    const connectMs = Math.min(LONGEST_CONNECT_MS, (timeoutMs * 0.8) / Math.min(2, this.#seeds.length))
    this.#settings = { library, mechanism, clientId, timeoutMs, connectMs, signal: this.#over.signal }
    setMaxListeners(0, this.#over.signal)
  }

  /**
   * @param use those who make a broker wait have connections of their own, for it answers in order
   * @throws Failure where it may not be connected to
   */
  broker(address: BrokerAddress, use = ''): Broker {
    const authority = authorityOf(address)
    const key = `${authority} ${use}`
    const known = this.#brokers.get(key)
    if (known !== undefined) return known
    const { secure, tls } = this.#parameters
    const origin = originOf(address, secure)
    const url = `${secure ? 'https' : 'http'}://${authority}`
    // A name with a slash or an @ in it would be one host to the rules and another to the socket.
    if (!/^[\w.:-]+$/.test(address.host) || !URL.canParse(url)) throw notKafka()
    const isAdvertised = !this.#seeds.some((seed) => authorityOf(seed) === authority)
    if (isAdvertised && !this.#allows(origin)) throw new Failure('not_allowed', `KAFKA_NOT_ALLOWED ${origin}`)
    const serverName = tls?.serverName ?? serverNameOf(authority)
    const open = linksTo({ ...this.#access.route, origin: url, serverName, protocols: [] })
    const broker = new Broker(address, open, this.#settings, isAdvertised)
    makeRoom(this.#brokers, MOST_CONNECTIONS)?.close()
    this.#brokers.set(key, broker)
    return broker
  }

  topic(name: string): Topic {
    let topic = this.#topics.get(name)
    if (topic === undefined) {
      topic = new Topic(name, () => this.#leadersOf(name), this.#over.signal)
      makeRoom(this.#topics, MOST_TOPICS)
      this.#topics.set(name, topic)
    }
    return topic
  }

  /** Asks one broker after the other what changes nothing, until one answers. @throws why the first has not */
  async ask<Given extends unknown[], Answer>(api: Api<Given, Answer>, given: NoInfer<Given>): Promise<Answer> {
    const failures: unknown[] = []
    for (const address of this.#informants) {
      try {
        const connection = await this.broker(address).connection()
        this.#informants = [address, ...this.#informants.filter((other) => other !== address)]
        return await connection.ask(api, given).catch((thrown: unknown) => {
          const isUnwelcome = isHangUp(thrown) && connection.answers === 1 && this.size === 0
          throw isUnwelcome ? new Failure('auth', 'KAFKA_WANTS_LOGIN') : thrown
        })
      } catch (thrown) {
        if (thrown instanceof Refusal) throw thrown
        failures.push(thrown)
      }
    }
    throw failures[0]
  }

  async #leadersOf(name: string): Promise<Leaders> {
    // A partition with an error does not make the others useless.
    const { brokers, topics } = await this.ask(this.library.metadataV4, [[name], false]).catch((thrown: unknown) => {
      const answer = thrown instanceof Refusal && (thrown.answer as Metadata | undefined)
      if (!answer || !('topics' in answer)) throw thrown
      return answer
    })
    this.size = brokers.length
    const named = brokers.slice(0, SPARE_BROKERS).map(({ host, port }) => ({ host, port }))
    const all = [this.#informants[0]!, ...this.#seeds, ...named]
    this.#informants = [...new Map(all.map((one) => [authorityOf(one), one])).values()]
    const [topic] = topics
    if (topic === undefined) throw notKafka()
    if (topic.errorCode !== 0) throw refusalOf(this.library, topic.errorCode)
    if (topic.partitions.length === 0) throw new Refusal('LEADER_NOT_AVAILABLE')
    const byId = new Map(brokers.map(({ nodeId, host, port }) => [nodeId, { host, port }]))
    return topic.partitions
      .sort((a, b) => a.partitionIndex - b.partitionIndex)
      .map(({ leaderId }) => byId.get(leaderId))
  }

  close(): void {
    this.#over.abort()
    for (const broker of this.#brokers.values()) broker.close()
  }
}

type Metadata = ReturnType<Library['metadataV4']['parseResponse']>

/** @returns the oldest, where it had to go */
function makeRoom<T>(map: Map<string, T>, most: number): T | undefined {
  if (map.size < most) return undefined
  const [key, oldest] = map.entries().next().value!
  map.delete(key)
  return oldest
}

async function mechanismOf(
  { mechanism, auth }: KafkaParameters,
  access: Access,
  context: ProtocolContext,
): Promise<Mechanism | undefined> {
  const kerberos = await kerberosOf(auth, context)
  if (kerberos !== undefined) return gssapi(kerberos.client, (host) => kerberos.serviceOf('kafka', host))
  if (access.login !== undefined) {
    const { username, password } = access.login
    if (mechanism === 'plain') return plain(username, password)
    return scram(mechanism === 'scram-sha-256' ? 256 : 512, username, password)
  }
  return access.headers.authorization === undefined ? undefined : bearer(() => access.headers.authorization!)
}
