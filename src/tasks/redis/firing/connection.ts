/** One connection to one server. The library speaks on it and does nothing by itself: no queue, no retry, no reconnect. */

import type { ConnectionOptions } from 'node:tls'
import type { Command, Redis } from 'ioredis'
import { errorKind } from '../../common/firing/connecting/error-kind.ts'
import { Failure } from '../../common/firing/protocol/failures.ts'
import { optionalPackage } from '../../common/firing/protocol/optional-package.ts'
import { AnswerGuard, notRedis } from './answer-guard.ts'

/** Commands that nobody waits for any more, and that the server has yet to answer. */
const MOST_GIVEN_UP = 1000
/** Characters by which a password is known where a server repeats it. */
const PASSWORD_BEGINNING = 8

export type Library = { readonly Redis: typeof Redis; readonly Command: typeof Command }

export function loadLibrary(): Promise<Library> {
  return optionalPackage('ioredis', () => import('ioredis'))
}

export interface Way {
  readonly host: string
  readonly port: number
  readonly tls: ConnectionOptions | undefined
  /** Arguments of AUTH; none where there is no login. */
  readonly login: readonly string[]
  readonly database: number
  /** For connecting: the longest of the steps that share the way. */
  timeoutMs: number
}

/** An answer of the server that is an error. Its first word is its kind; its own text may have keys and values in it. */
export class Refusal extends Failure {
  readonly text: string

  constructor(text: string) {
    const [code = 'ERR'] = /^[A-Z]{2,20}\b/.exec(text) ?? []
    const told =
      code === 'ERR' ? ` ${text.replace(/^ERR |, with args.*| script: .*|\. Are you.*/gs, '').slice(0, 100)}` : ''
    super(code === 'NOAUTH' || code === 'WRONGPASS' ? 'auth' : `redis_${code.toLowerCase()}`, `REDIS_${code}${told}`)
    this.text = text
  }
}

/** How far a connection was when the commands of an execution had been handed to it. */
export interface Mark {
  readonly answers: number
  readonly commands: number
  readonly handed: number
}

export class Connection {
  readonly client: Redis
  readonly #library: Library
  /** Told once, when it has ended. */
  onEnd: (() => void) | undefined
  /** How many answers it has had since it was opened. */
  answers = 0
  /** This side has ended it, for want of an answer: that tells nothing of whether the server takes connections. */
  isGivenUp = false
  #isClosed = false
  #commands = 0
  /** All that the socket was given, as `writableLength` counts; `bytesWritten` walks through what it holds. */
  #handed = 0
  /** Numbers of the last commands of executions that were given up. */
  #givenUp: number[] = []
  #error: unknown
  #subscribing: Command | undefined
  #isOpen = false
  #isCorked = false
  #counted = { sent: 0, received: 0 }

  constructor(library: Library, { host, port, tls }: Way) {
    this.#library = library
    this.client = new library.Redis({
      ...{ host, port, ...(tls && { tls }), protocol: 2, lazyConnect: true, connectTimeout: 0, disconnectTimeout: 0 },
      ...{
        retryStrategy: null,
        enableOfflineQueue: false,
        autoResendUnfulfilledCommands: false,
        autoResubscribe: false,
      },
      ...{ enableReadyCheck: false, disableClientInfo: true, maintNotifications: 'disabled' },
    })
    this.client.on('error', (error: unknown) => this.close(error))
    this.client.once('end', () => this.close())
    this.client.once('connect', () => this.#guard())
  }

  /** Before anything is read. */
  #guard(): void {
    const { stream, dataHandler } = this.client as unknown as { stream: Redis['stream']; dataHandler: object }
    const [read] = stream.listeners('data')
    const guard = new AnswerGuard()
    stream.removeAllListeners('data').on('data', (chunk: Buffer) => {
      const count = guard.pass(chunk)
      if (count > 0) read!(count === chunk.length ? chunk : chunk.subarray(0, count))
      if (guard.fault !== undefined) this.close(guard.fault)
    })
    // Its own throws where nobody can catch it, for an answer that it does not expect, and that ends the thread.
    const dispatch = (handle: () => void): void => {
      try {
        if (!stream.destroyed) handle()
      } catch {
        this.#lost()
      }
    }
    Object.assign(dataHandler, { dispatch })
  }

  /** The library may have taken a command from its queue, which it would never settle. */
  #lost(): void {
    this.close(notRedis())
    this.#subscribing?.reject(notRedis())
  }

  get isOpen(): boolean {
    return this.#isOpen
  }

  /** Connects and logs in. Something is always asked, so that what is not Redis shows here. */
  async open({ login, database, timeoutMs }: Way): Promise<this> {
    const timer = setTimeout(() => this.close(new Failure('connect_timeout', '')), timeoutMs)
    try {
      await this.client.connect().catch((thrown: unknown) => Promise.reject(this.#failure(thrown)))
      if (login.length > 0) await this.ask('auth', ...login).catch((thrown) => withoutPassword(thrown, login.at(-1)!))
      if (database > 0) await this.ask('select', String(database))
      // A user who may not PING is logged in all the same.
      if (login.length === 0 && database === 0) await this.ask('ping').then(unlessPong, unlessForbidden)
      if (this.#error !== undefined) throw this.failure
      this.#isOpen = this.client.status === 'ready'
      this.answers = 0
      this.#commands = 0
      this.takeBytes()
      return this
    } catch (thrown) {
      this.close()
      throw thrown instanceof Failure && thrown.kind === 'closed' ? new Failure('closed', 'REDIS_HANDSHAKE') : thrown
    } finally {
      clearTimeout(timer)
    }
  }

  ask(name: string, ...args: string[]): Promise<unknown> {
    return this.send(new this.#library.Command(name, args, { replyEncoding: 'utf8' }))
  }

  /** What is sent in one turn goes in one write. Rejects with a {@link Refusal}, or with why the connection has ended. */
  send(command: Command): Promise<unknown> {
    const { stream } = this.client
    if (!this.#isCorked) {
      this.#isCorked = true
      stream.cork()
      queueMicrotask(() => process.nextTick(this.#uncork))
    }
    const held = stream.writableLength
    this.client.sendCommand(command)
    this.#commands++
    this.#handed += stream.writableLength - held
    return command.promise.then(this.#answered, this.#rejected)
  }

  subscribe(command: Command): Promise<unknown> {
    this.#subscribing = command
    return this.send(command)
  }

  get mark(): Mark {
    return { answers: this.answers, commands: this.#commands, handed: this.#handed }
  }

  /**
   * Nobody waits for the commands before the mark any more. It is ended where they would still be written, and where all
   * that follows would pile up: behind a server that is silent, or slower than its load.
   */
  giveUp({ answers, commands, handed }: Mark): void {
    if (this.answers >= commands || !this.#isOpen) return
    const isUnwritten = this.#handed - this.client.stream.writableLength < handed
    if (this.#givenUp.push(commands) > MOST_GIVEN_UP) this.#givenUp = this.#givenUp.filter((one) => one > this.answers)
    if (this.answers === answers || isUnwritten || this.#givenUp.length > MOST_GIVEN_UP) {
      this.isGivenUp = true
      this.close(new Failure('timeout', 'another command on its connection got no answer in time'))
    }
  }

  readonly #uncork = (): void => {
    this.#isCorked = false
    this.client.stream.uncork()
  }

  readonly #answered = (answer: unknown): unknown => {
    this.answers++
    return answer
  }

  readonly #rejected = (thrown: unknown): never => {
    if ((thrown as Error).name !== 'ReplyError') throw this.#failure(thrown)
    this.answers++
    throw new Refusal((thrown as Error).message)
  }

  /** Why it has ended. */
  get failure(): unknown {
    return this.#failure(undefined)
  }

  #failure(thrown: unknown): unknown {
    const error = this.#error ?? thrown
    if (error instanceof Failure || errorKind(error) !== 'other') return error
    const isEnd = error === undefined || /Connection is closed|isn't writeable|aborted/.test(String(error))
    return isEnd ? new Failure('closed', '') : notRedis()
  }

  /** Octets since this was last asked: over all executions they add up to what went over the connection. */
  takeBytes(): { readonly sent: number; readonly received: number } {
    const { bytesWritten = 0, bytesRead = 0 } = this.client.stream
    const { sent, received } = this.#counted
    this.#counted = { sent: Math.max(sent, bytesWritten), received: bytesRead }
    return { sent: bytesWritten - sent, received: bytesRead - received }
  }

  /** What is in flight fails. @param error what with */
  close(error?: unknown): void {
    const { onEnd } = this
    this.#error ??= error
    if (this.#isClosed) return
    this.#isClosed = true
    this.#isOpen = false
    this.onEnd = undefined
    if (this.client.status !== 'end') this.client.disconnect()
    this.client.stream?.destroy()
    onEnd?.()
  }
}

/** Causes are cleared of whole credentials, but this one may have been cut short, here or by the server. */
function withoutPassword(thrown: unknown, password: string): never {
  const at = thrown instanceof Refusal ? thrown.text.indexOf(password.slice(0, PASSWORD_BEGINNING)) : -1
  throw at > 0 && password.length > PASSWORD_BEGINNING ? new Refusal((thrown as Refusal).text.slice(0, at)) : thrown
}

function unlessPong(answer: unknown): void {
  if (answer !== 'PONG') throw notRedis()
}

function unlessForbidden(thrown: unknown): void {
  if (!(thrown instanceof Refusal) || thrown.kind !== 'redis_noperm') throw thrown
}
