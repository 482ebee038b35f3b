/** One step of the `redis` task on one thread. */

import type { Command } from 'ioredis'
import { exactJson } from '../../../suite/notation/exact-json.ts'
import { resolveAccess } from '../../common/firing/protocol/access.ts'
import { Failure } from '../../common/firing/protocol/failures.ts'
import type { ProtocolContext } from '../../common/firing/protocol/protocol.ts'
import type { TaskAnswer, TaskExecution, TaskResult, TypedInstance } from '../../sdk.ts'
import type { RedisParameters, Words } from '../language/redis-parameters.ts'
import { notRedis } from './answer-guard.ts'
import { Connection, type Library, loadLibrary, Refusal } from './connection.ts'
import type { Server } from './server.ts'
import { Servers } from './servers.ts'
import { Subscription } from './subscription.ts'

type Execution = TaskExecution<RedisParameters>

/** The connection that an iteration has to itself. */
interface Own {
  readonly server: Server
  readonly connection: Connection
  /** Nobody else can use it any more. */
  isChanged: boolean
}

/** Of an execution that is over: nobody looks at it. */
const GIVEN_UP: TaskResult = { ok: false, kind: 'timeout', error: '' }

export const textOf = (word: unknown): string => (typeof word === 'string' ? word : (exactJson(word) ?? ''))

export class RedisStep implements TypedInstance<RedisParameters> {
  readonly #parameters: RedisParameters
  readonly #context: ProtocolContext
  /** Steps with the same have their connections in common. */
  readonly #key: string
  #library!: Library
  servers!: Servers
  #turn = 0

  constructor(parameters: RedisParameters, context: ProtocolContext) {
    const { origin, database, cluster, auth, tls } = parameters
    this.#parameters = parameters
    this.#context = context
    this.#key = JSON.stringify([origin, database, cluster, auth?.sent, auth?.mtls, { ...tls, path: '' }])
  }

  async setup(): Promise<void> {
    const { host, port, database, timeoutMs, origin } = this.#parameters
    const { share, allows = () => true } = this.#context
    const library = await loadLibrary()
    const { tls, login: user, headers } = await resolveAccess(this.#parameters, this.#context)
    // Servers before version 6 know a password alone.
    const named = user && (user.username === 'default' ? [user.password] : [user.username, user.password])
    const login = named ?? (headers.authorization === undefined ? [] : [headers.authorization.replace(/^Bearer /, '')])
    const allowed = (at: string, on: number) =>
      allows(`${origin.split(':')[0]}://${at.includes(':') ? `[${at}]` : at}:${on}`)
    this.#library = library
    this.servers = share(
      this.#key,
      () => new Servers(library, { host, port, tls, login, database, timeoutMs }, allowed),
      (servers) => servers.close(),
    )
    this.servers.waitFor(timeoutMs)
  }

  async warm(): Promise<void> {
    const { cluster, pool, form, effect } = this.#parameters
    if (cluster) await this.servers.known()
    else if (pool !== 'user' && form !== null && effect === null) {
      await Promise.all(Array.from({ length: pool }, (_, place) => this.servers.first.shared(place)))
    }
  }

  async execute(execution: Execution): Promise<TaskResult> {
    const { cluster, form } = execution.parameters
    const unknown = cluster ? this.servers.known() : undefined
    if (unknown !== undefined) {
      execution.waiting()
      await unknown
    }
    try {
      return await (form === null ? this.#listen(execution) : this.#send(execution))
    } catch (thrown) {
      if (cluster && (!(thrown instanceof Refusal) || /^(MOVED|CLUSTERDOWN)/.test(thrown.text))) this.servers.doubt()
      throw thrown
    }
  }

  #commandOf([name, ...args]: Words): Command {
    return new this.#library.Command(name, args.map(textOf), { replyEncoding: 'utf8' })
  }

  #serverOf(command: Command | undefined, execution: Execution): Server {
    if (!this.#parameters.cluster) return this.servers.first
    try {
      return this.servers.of(command?.getSlot() ?? undefined)
    } catch (thrown) {
      execution.waiting()
      throw thrown
    }
  }

  async #send(execution: Execution): Promise<TaskResult> {
    const { form, commands: written, effect, cluster } = execution.parameters
    const words: readonly Words[] = form === 'transaction' ? [['multi'], ...written, ['exec']] : written
    const commands = words.map((one) => this.#commandOf(one))
    const own = execution.kept<Own>(this.#key)
    const isSpread = cluster && form === 'pipeline' && effect === null && own === undefined
    const leads = isSpread ? commands : [cluster ? commands.find((one) => one.getKeys().length > 0) : undefined]
    const place = this.#placeOf(execution)
    const found = leads.map((lead) => {
      const server = this.#serverOf(lead, execution)
      if (own !== undefined && (own.server === server || lead === undefined)) return this.#kept(own, execution)
      return effect === null ? server.shared(place, execution) : this.#own(server, execution)
    })
    const connections = found.every((one) => one instanceof Connection) ? found : await Promise.all(found)
    if (!execution.sending()) return GIVEN_UP
    const sent = commands.map((command, at) => (connections[at] ?? connections[0]!).send(command))
    const used = connections.length === 1 ? connections : [...new Set(connections)]
    const marks = used.map(({ mark }) => mark)
    execution.onAbort(() => {
      execution.count(resultOf({}, used))
      for (const [at, one] of used.entries()) {
        one.isGivenUp ||= effect !== null
        if (effect === null) one.giveUp(marks[at]!)
        else one.close()
      }
    })
    if (form === 'command') return resultOf({ data: await sent[0] }, connections)
    const settled = await Promise.allSettled(sent)
    const answers = settled.map((one) => {
      if (one.status === 'rejected') throw one.reason
      return one.value
    })
    return resultOf({ data: form === 'pipeline' ? answers : executed(answers.at(-1)) }, connections)
  }

  #placeOf({ user }: Execution): number {
    const { pool } = this.#parameters
    if (pool === 'user') return Math.max(0, user)
    this.#turn = (this.#turn + 1) % pool
    return this.#turn
  }

  /** What was watched or selected is gone with the connection: another one would not do. */
  #kept(own: Own, execution: Execution): Connection | Promise<Connection> {
    if (own.connection.isOpen) {
      own.isChanged ||= execution.parameters.effect === 'changes'
      return own.connection
    }
    if (!own.isChanged) return this.#own(own.server, execution)
    execution.waiting()
    throw own.connection.failure
  }

  async #own(server: Server, execution: Execution): Promise<Connection> {
    const connection = await server.own(execution)
    const own: Own = { server, connection, isChanged: execution.parameters.effect === 'changes' }
    execution.keep(this.#key, own, ({ isChanged }) => (isChanged ? connection.close() : server.giveBack(connection)))
    return connection
  }

  async #listen(execution: Execution): Promise<TaskResult> {
    const { subscribe, receive } = execution.parameters
    const key = `subscription ${this.#key}`
    let subscription = execution.kept<Subscription>(key)
    if (subscribe !== undefined) {
      const command = this.#commandOf([subscribe.by, ...subscribe.names])
      if (subscription?.connection.isOpen !== true) {
        const server = this.#serverOf(subscribe.by === 'ssubscribe' ? command : undefined, execution)
        subscription = new Subscription(await server.own(execution))
        execution.keep(key, subscription, ({ connection }) => connection.close())
      }
      if (!execution.sending()) return GIVEN_UP
      await subscription.connection.subscribe(command)
    } else if (subscription === undefined) {
      execution.waiting()
      throw new Failure('not_subscribed', 'REDIS_NOT_SUBSCRIBED')
    }
    if (receive === 0 || !execution.sending()) return resultOf({}, [subscription.connection])
    const { messages, giveUp } = subscription.take(receive)
    const { connection } = subscription
    execution.onAbort(() => {
      execution.count(resultOf({}, [connection]))
      giveUp()
    })
    const taken = await messages
    const data = receive === 1 ? taken[0]!.message : taken
    return resultOf({ headers: { channel: taken.at(-1)!.channel }, data }, [subscription.connection])
  }
}

/** The answer of EXEC: nothing where a watched key was changed, and errors of single commands among the others. */
function executed(answer: unknown): unknown {
  if (answer === null) throw new Failure('redis_aborted', 'a watched key was changed')
  if (!Array.isArray(answer)) throw notRedis()
  const error = answer.find((one) => one instanceof Error)
  if (error !== undefined) throw new Refusal((error as Error).message)
  return answer
}

function resultOf(answer: TaskAnswer, connections: readonly Connection[]): TaskResult {
  let [bytesSent, bytesReceived] = [0, 0]
  for (const connection of connections) {
    const { sent, received } = connection.takeBytes()
    bytesSent += sent
    bytesReceived += received
  }
  return { ok: true, data: { data: null, ...answer }, bytesSent, bytesReceived }
}
