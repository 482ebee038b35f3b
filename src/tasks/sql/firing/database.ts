/** A database with the way to it resolved: opens sessions, and ends those that are given up. */

import { kerberosOf } from '../../common/firing/kerberos/kerberos-of.ts'
import { resolveAccess } from '../../common/firing/protocol/access.ts'
import { ConnectGate } from '../../common/firing/protocol/connect-gate.ts'
import type { ProtocolContext } from '../../common/firing/protocol/protocol.ts'
import type { ConnectTimes } from '../../sdk.ts'
import { settingsOf } from '../language/database-url.ts'
import type { SqlParameters } from '../language/sql-parameters.ts'
import { Channel, closed, type Place } from './sessions/channel.ts'
import type { Login, OpenSession, Session } from './sessions/session.ts'

/** A step with a short timeout gives up by itself; the connection that it has asked for may serve another. */
const LEAST_CONNECT_MS = 10_000
const CANCEL_MS = 2000

export interface Opened {
  readonly session: Session
  readonly times: ConnectTimes
}

export class Database {
  readonly gate: ConnectGate
  readonly login: Login
  readonly #place: Place
  readonly #connectMs: number
  readonly #openSession: OpenSession
  readonly #over = new AbortController()
  /** With their sessions, once they are logged in. */
  readonly #channels = new Map<Channel, Session | undefined>()

  static async of(parameters: SqlParameters, context: ProtocolContext): Promise<Database> {
    const client = parameters.dialect === 'postgres' ? import('./postgres/session.ts') : import('./mysql/session.ts')
    const [login, openSession] = await Promise.all([loginOf(parameters, context), client.then(({ load }) => load())])
    return new Database(parameters, login, openSession)
  }

  constructor({ host, port, socket, timeoutMs }: SqlParameters, login: Login, openSession: OpenSession) {
    this.gate = new ConnectGate(timeoutMs, this.#over.signal)
    this.login = login
    this.#place = socket === undefined ? { host, port } : { path: socket }
    this.#connectMs = Math.max(timeoutMs, LEAST_CONNECT_MS)
    this.#openSession = openSession
  }

  open(): Promise<Opened> {
    return this.gate.open(async () => {
      const channel = new Channel(this.#place, this.#connectMs)
      this.#channels.set(channel, undefined)
      void channel.gone.then(() => this.#channels.delete(channel))
      try {
        const session = await this.#openSession(channel, this.login)
        if (!channel.isOpen) throw closed()
        this.#channels.set(channel, session)
        return { session, times: channel.ready() }
      } catch (thrown) {
        channel.end(thrown)
        throw thrown
      }
    })
  }

  /**
   * Servers go on with a statement whose client has gone, so it is canceled first. The end of the connection then rolls
   * back, and no cancellation that comes late can hit another's statement.
   */
  async interrupt(session: Session): Promise<void> {
    const { channel } = session
    if (!channel.isOpen) return
    channel.mute()
    const other = new Channel(channel.peer, CANCEL_MS)
    await session.cancel(other).catch(() => {})
    other.end(closed())
    await other.gone
    channel.end(closed())
  }

  /** Waits for what is being canceled. */
  async close(): Promise<void> {
    this.#over.abort()
    for (const [channel, session] of this.#channels) {
      if (session === undefined) channel.end(closed())
      else session.leave()
    }
    await Promise.all([...this.#channels.keys()].map(({ gone }) => gone))
  }
}

async function loginOf(parameters: SqlParameters, context: ProtocolContext): Promise<Login> {
  const { url, host, checksName } = parameters
  const { login, tls } = await resolveAccess(parameters, context)
  const settings = settingsOf(url)
  const kerberos = await kerberosOf(parameters.auth, context)
  const path = new URL(url).pathname.slice(1)
  return {
    user: login?.username ?? parameters.user ?? settings.get('user') ?? kerberos?.client.principal.split('@')[0] ?? '',
    password: login?.password,
    kerberos: kerberos && {
      client: kerberos.client,
      service: kerberos.serviceOf(settings.get('krbsrvname') ?? 'postgres', host),
    },
    database: process.getBuiltinModule('node:querystring').unescape(path),
    settings,
    tls: tls && { ...tls, ...(!checksName && { checkServerIdentity: () => undefined }) },
  }
}
