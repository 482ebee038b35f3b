/**
 * The login at PostgreSQL. `pg` answers what asks for a password, and is shown nothing else; TLS and Kerberos, which it has
 * not, are done around it. https://www.postgresql.org/docs/current/protocol-flow.html
 */

import { EventEmitter } from 'node:events'
import type { Duplex } from 'node:stream'
import pg from 'pg'
import { Failure } from '../../../common/firing/protocol/failures.ts'
import type { KerberosContext } from '../../../sdk.ts'
import { type Channel, garbled } from '../sessions/channel.ts'
import { type Login, Refusal } from '../sessions/session.ts'
import { errorOf, framed, MessageReader, type MessageSink } from './messages.ts'

const SSL_REQUEST = Buffer.from('0000000804d2162f', 'hex')
const LONGEST_MESSAGE = 64 * 1024

/** What an Authentication message asks for. */
const [OK, CLEAR_TEXT, MD5, GSS, GSS_CONTINUE, SSPI, SASL, SASL_CONTINUE, SASL_FINAL] = [0, 3, 5, 7, 8, 9, 10, 11, 12]

/** Where `pg` writes to. What it writes between `cork` and `uncork` goes out in one piece. */
export class ClientStream extends EventEmitter {
  readonly writable = true
  readonly #channel: Channel
  #held: Buffer[] | undefined

  constructor(channel: Channel) {
    super()
    this.#channel = channel
  }

  setNoDelay(): void {}
  connect(): void {}

  getPeerCertificate(): unknown {
    return this.#channel.certificate()
  }

  write(message: Buffer): void {
    if (this.#held === undefined) this.#channel.write(message)
    else this.#held.push(message)
  }

  cork(): void {
    this.#held = []
  }

  uncork(): void {
    this.#channel.write(Buffer.concat(this.#held ?? []))
    this.#held = undefined
  }
}

export async function speakTls(channel: Channel, { tls }: Login): Promise<void> {
  if (tls === undefined) return
  await channel.wait((resolve) => {
    channel.onData = (chunk) => {
      const answer = chunk.toString('latin1')
      if (answer === 'N') throw new Failure('tls', 'SQL_NO_TLS')
      // What stands behind the S would pass for encrypted.
      if (answer !== 'S') throw garbled()
      channel.onData = () => channel.end(garbled())
      channel.startTls(tls, resolve)
    }
    channel.write(SSL_REQUEST)
  })
}

export class Handshake implements MessageSink {
  readonly reader = new MessageReader(this)
  readonly stream: ClientStream
  readonly client: pg.Client
  version = ''
  /** What names the session to whoever cancels its statement. */
  key: Buffer | undefined
  readonly #channel: Channel
  readonly #login: Login
  #context: KerberosContext | undefined
  /** Steps of Kerberos, one after the other. */
  #steps: Promise<void> = Promise.resolve()
  #scram: 'unused' | 'begun' | 'proven' = 'unused'
  #isAccepted = false
  #done = (): void => {}

  constructor(channel: Channel, login: Login) {
    const { user, password, database, settings, tls } = login
    this.#channel = channel
    this.#login = login
    this.stream = new ClientStream(channel)
    const config = {
      ...{ user, password: () => password ?? '', ssl: false, sslnegotiation: 'postgres' as const },
      enableChannelBinding: tls !== undefined && /^(require|prefer)$/.test(settings.get('channelbinding') ?? ''),
      stream: () => this.stream as unknown as Duplex,
    }
    const startup = {
      ...{ user, database: database || user, application_name: settings.get('applicationname') ?? 'vajra' },
      ...(settings.has('options') && { options: settings.get('options') }),
    }
    // Its own would take PGOPTIONS and the like from the node's environment.
    this.client = Object.assign(new pg.Client(config), { getStartupConf: () => startup })
  }

  async run(): Promise<void> {
    const channel = this.#channel
    const failed = (error: Error): void => channel.end(new Failure('auth', `SQL_LOGIN_METHOD ${error.message}`))
    await speakTls(channel, this.#login)
    try {
      await channel.wait((resolve) => {
        this.#done = resolve
        channel.onData = (chunk) => this.reader.push(chunk)
        this.client.on('error', failed).connect(failed)
        this.stream.emit('connect')
      })
    } finally {
      void this.#steps.then(() => this.#context?.close())
    }
  }

  wants(type: string, length: number): boolean {
    if (length > LONGEST_MESSAGE || !(this.#isAccepted ? 'ENSKZ' : 'ENRv').includes(type)) throw garbled()
    return true
  }

  take(type: string, body: Buffer = Buffer.alloc(0)): void {
    if (type === 'R') this.#authenticate(body)
    else if (type === 'K') this.key = Buffer.from(body)
    else if (type === 'S') this.version = /^server_version\0([\w.]+)/.exec(body.toString())?.[1] ?? this.version
    else if (type === 'Z') void this.#steps.then(this.#done)
    else if (type === 'E') {
      const { state, message } = errorOf(body)
      throw new Refusal({ state, message }, message)
    }
  }

  #authenticate(body: Buffer): void {
    const asked = body.readInt32BE(0)
    const isBound = asked === SASL ? body.includes('SCRAM-SHA-256-PLUS\0') : this.#scram !== 'unused'
    if (this.#login.settings.get('channelbinding') === 'require' && !isBound) throw new Failure('auth', 'SQL_NOT_BOUND')
    if (this.#scram === 'begun' && asked !== SASL_CONTINUE && asked !== SASL_FINAL) throw garbled()
    if (asked === OK) this.#isAccepted = true
    else if (asked === GSS || asked === SSPI) this.#beginKerberos()
    else if (asked === GSS_CONTINUE) this.#step(Buffer.from(body.subarray(4)))
    else if ([CLEAR_TEXT, MD5, SASL, SASL_CONTINUE, SASL_FINAL].includes(asked)) this.#showToClient(asked, body)
    else throw asked > 0 && asked < SASL ? new Failure('auth', 'SQL_LOGIN_METHOD') : garbled()
  }

  #showToClient(asked: number, body: Buffer): void {
    if (this.#login.password === undefined) throw new Failure('auth', 'SQL_WANTS_PASSWORD')
    if (asked === SASL) this.#scram = 'begun'
    // A wrong proof ends the channel.
    if (asked === SASL_FINAL) this.#scram = 'proven'
    this.stream.emit('data', framed('R', body))
  }

  #beginKerberos(): void {
    const { kerberos } = this.#login
    if (kerberos === undefined) throw new Failure('auth', 'SQL_WANTS_KERBEROS')
    if (this.#context !== undefined) throw garbled()
    this.#context = kerberos.client.begin(kerberos.service)
    this.#step(undefined)
  }

  #step(answer: Buffer | undefined): void {
    const [channel, context] = [this.#channel, this.#context]
    if (context === undefined) throw garbled()
    const step = async (): Promise<void> => {
      if (!channel.isOpen) return
      const { token } = await context.step(answer)
      if (token.length > 0) channel.write(framed('p', token))
    }
    this.#steps = this.#steps.then(step).catch((thrown) => channel.end(thrown))
  }
}
