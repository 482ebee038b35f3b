/** What an iteration listens to, on a connection of its own, and the messages that no step has taken yet. */

import { Failure } from '../../common/firing/protocol/failures.ts'
import type { Connection } from './connection.ts'

/** Kept for steps that have not come yet. */
const MOST_MESSAGES = 10_000
const MOST_CHARACTERS = 16 * 1024 * 1024

export interface Message {
  readonly channel: string
  readonly message: string
}

const lengthOf = ({ channel, message }: Message): number => channel.length + message.length

export class Subscription {
  readonly connection: Connection
  readonly #messages: Message[] = []
  #characters = 0
  #changed: (() => void) | undefined

  constructor(connection: Connection) {
    this.connection = connection
    const { client, onEnd } = connection
    const heard = (channel: string, message: string): void => this.#heard({ channel, message })
    client.on('message', heard).on('smessage', heard)
    client.on('pmessage', (_pattern: string, channel: string, message: string) => heard(channel, message))
    connection.onEnd = () => {
      onEnd?.()
      this.#changed?.()
    }
  }

  #heard(message: Message): void {
    if (!this.connection.isOpen) return
    this.#messages.push(message)
    this.#characters += lengthOf(message)
    this.#changed?.()
    if (this.#messages.length > MOST_MESSAGES || this.#characters > MOST_CHARACTERS) {
      this.connection.close(new Failure('overflow', 'REDIS_TOO_MANY_MESSAGES'))
    }
  }

  /** The next ones, once there are so many. Rejects when the connection ends before. @returns what gives up waiting, too */
  take(count: number): { readonly messages: Promise<Message[]>; readonly giveUp: () => void } {
    const { promise, resolve, reject } = Promise.withResolvers<Message[]>()
    const giveUp = (): void => {
      this.#changed = undefined
    }
    this.#changed = () => {
      if (this.#messages.length < count && this.connection.isOpen) return
      giveUp()
      if (this.#messages.length < count) return reject(this.connection.failure)
      const taken = this.#messages.splice(0, count)
      for (const message of taken) this.#characters -= lengthOf(message)
      resolve(taken)
    }
    this.#changed()
    return { messages: promise, giveUp }
  }
}
