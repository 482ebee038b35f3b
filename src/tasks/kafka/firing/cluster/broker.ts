/** The way to one broker: a connection that is opened, greeted and logged in at when it is needed, and again when it is gone. */

import { errorCause, errorKind } from '../../../common/firing/connecting/error-kind.ts'
import type { OpenLink } from '../../../common/firing/connecting/link.ts'
import { ConnectGate } from '../../../common/firing/protocol/connect-gate.ts'
import { Failure } from '../../../common/firing/protocol/failures.ts'
import { authorityOf, type BrokerAddress } from '../../language/kafka-parameters.ts'
import { Connection } from '../wire/connection.ts'
import type { Library } from '../wire/library.ts'
import { isRefusal, Refusal } from '../wire/refusal.ts'
import type { Mechanism } from './mechanisms.ts'

export interface BrokerSettings {
  readonly library: Library
  readonly mechanism: Mechanism | undefined
  readonly clientId: string
  readonly timeoutMs: number
  /** For connecting and logging in. */
  readonly connectMs: number
  readonly signal: AbortSignal
}

/** Of Produce and Fetch: the first with zstd, and all brokers that have them have the rest. */
export const PRODUCE = { key: 0, version: 7 }
export const FETCH = { key: 1, version: 10 }

/** Of the time that a broker gives a log-in. */
const RENEW_AFTER = 0.8
/** Brokers refuse a renewal within a second of the last, as a token that is running out would ask for. */
const LEAST_RENEW_MS = 1000
const UNREACHED = ['connect_refused', 'connect_timeout', 'dns', 'unreachable']

const kindOf = (thrown: unknown): string => (thrown instanceof Failure ? thrown.kind : errorKind(thrown))
export const isHangUp = (thrown: unknown): boolean => ['closed', 'connection_reset'].includes(kindOf(thrown))

export class Broker {
  readonly #address: BrokerAddress
  readonly #open: OpenLink
  readonly #settings: BrokerSettings
  readonly #isAdvertised: boolean
  readonly #gate: ConnectGate
  #connection: Connection | undefined
  #opening: Promise<Connection> | undefined
  #answersAtFirst = 0
  #renewAt = Infinity

  /** @param isAdvertised the suite does not name it */
  constructor(address: BrokerAddress, open: OpenLink, settings: BrokerSettings, isAdvertised: boolean) {
    this.#address = address
    this.#open = open
    this.#settings = settings
    this.#isAdvertised = isAdvertised
    this.#gate = new ConnectGate(settings.timeoutMs, settings.signal)
  }

  /** The connection, where a request can be written now. */
  get ready(): Connection | undefined {
    const isReady = this.#opening === undefined && this.#connection?.isOpen && performance.now() < this.#renewAt
    return isReady ? this.#connection : undefined
  }

  async connection(): Promise<Connection> {
    const { ready } = this
    if (ready !== undefined) return ready
    this.#opening ??= this.#prepare().finally(() => {
      this.#opening = undefined
    })
    return this.#opening
  }

  async #prepare(): Promise<Connection> {
    const old = this.#connection
    // On the same connection (KIP-368), so that messages keep their order.
    if (old?.isOpen) return this.#within(old, () => this.#logIn(old))
    if (old !== undefined && old.answers > this.#answersAtFirst) this.#gate.answered()
    else if (old !== undefined) this.#gate.broke()
    this.#connection = undefined
    return this.#gate.open(() => this.#connect())
  }

  async #connect(): Promise<Connection> {
    const { library, clientId, timeoutMs } = this.#settings
    const connection = new Connection(library, this.#open, clientId, timeoutMs)
    this.#connection = connection
    await this.#within(connection, async () => {
      await connection.opened.catch((thrown: unknown) => {
        const isPlain = isHangUp(thrown) || /WRONG_VERSION|PACKET_LENGTH|EPROTO/.test(errorCause(thrown) ?? '')
        throw connection.isReached && isPlain ? new Failure('tls', 'KAFKA_NO_TLS') : thrown
      })
      await greet(connection)
      await this.#logIn(connection)
    }).catch((thrown: unknown) => {
      this.#connection = undefined
      const kind = kindOf(thrown)
      if (!this.#isAdvertised || !UNREACHED.includes(kind)) throw thrown
      throw new Failure(kind, `KAFKA_ADVERTISED ${authorityOf(this.#address)}`)
    })
    this.#answersAtFirst = connection.answers
    return connection
  }

  async #within(connection: Connection, prepare: () => Promise<void>): Promise<Connection> {
    const late = Promise.withResolvers<never>()
    const cause = `KAFKA_NO_CONNECTION ${authorityOf(this.#address)}`
    const timer = setTimeout(() => late.reject(new Failure('connect_timeout', cause)), this.#settings.connectMs)
    try {
      await Promise.race([prepare(), late.promise])
      return connection
    } catch (thrown) {
      connection.close(thrown)
      throw thrown
    } finally {
      clearTimeout(timer)
    }
  }

  async #logIn(connection: Connection): Promise<void> {
    const { library, mechanism } = this.#settings
    if (mechanism === undefined) return
    await connection.ask(library.saslHandshakeV1, [mechanism.name]).catch((thrown: unknown) => {
      if (!isRefusal(thrown, 'UNSUPPORTED_SASL_MECHANISM')) throw thrown
      const offered = (thrown.answer as { mechanisms: string[] }).mechanisms.filter((one) => /^[\w-]{1,20}$/.test(one))
      throw new Refusal(thrown.id, undefined, `offered: ${offered.slice(0, 8).sort().join(' ')}`)
    })
    await mechanism.logIn(async (message) => {
      const askedAt = performance.now()
      const { authBytes, sessionLifetimeMs } = await connection.ask(library.saslAuthenticateV1, [Buffer.from(message)])
      const renewAt = Math.max(askedAt + Number(sessionLifetimeMs) * RENEW_AFTER, performance.now() + LEAST_RENEW_MS)
      this.#renewAt = sessionLifetimeMs > 0n ? renewAt : Infinity
      return authBytes
    }, this.#address.host)
  }

  close(): void {
    this.#connection?.close()
  }
}

async function greet(connection: Connection): Promise<void> {
  const { apiKeys } = await connection.ask(connection.library.apiVersionsV1, ['', '']).catch((thrown: unknown) => {
    throw isHangUp(thrown) ? new Failure('closed', 'KAFKA_NO_GREETING') : thrown
  })
  for (const { key, version } of [PRODUCE, FETCH]) {
    const known = apiKeys.find(({ apiKey }) => apiKey === key)
    if (known === undefined || version < known.minVersion || version > known.maxVersion) {
      throw new Failure('protocol', 'KAFKA_TOO_OLD')
    }
  }
}
