/** A connection of `mysql2` on a channel, which it takes for its socket. */

import { EventEmitter } from 'node:events'
import type * as Mysql from 'mysql2'
import { Failure } from '../../../common/firing/protocol/failures.ts'
import { type Channel, garbled } from '../sessions/channel.ts'
import { type Login, Refusal } from '../sessions/session.ts'

export type Library = Pick<typeof Mysql, 'createConnection' | 'TypedParameter'>
/** `serverStatus` has the flags of the last answer that was no error. */
export type Client = Mysql.Connection & { readonly serverStatus: number }

/** A row is held whole before anybody can pass it over. */
const LONGEST_PACKET = 64 * 1024 * 1024
const LONGEST_GREETING = 1024
/** What a first packet begins with: the version of the protocol, or the mark of an error. */
const GREETINGS = [10, 0xff]

/** Errors whose messages are of the text of a statement, or of the login, and never of a value. */
const WITHOUT_VALUES = [1044, 1045, 1049, 1052, 1054, 1064, 1130, 1136, 1142, 1143, 1146, 1305]

const OWN_CODES: Readonly<Record<string, readonly [kind: string, cause: string]>> = {
  HANDSHAKE_NO_SSL_SUPPORT: ['tls', 'SQL_NO_TLS'],
  PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED: ['auth', 'SQL_WANTS_KEY'],
  AUTH_SWITCH_PLUGIN_ERROR: ['auth', 'SQL_LOGIN_METHOD'],
  MYSQL_CLEAR_PASSWORD_NOT_ENABLED: ['auth', 'SQL_LOGIN_METHOD'],
  ER_NET_PACKET_TOO_LARGE: ['answer_too_large', 'a row has more than 64 MiB'],
}

export function failureOf(thrown: unknown): Failure {
  const { errno: number, sqlState: state, message, code = '' } = thrown as Mysql.QueryError
  if (number !== undefined && state !== undefined) {
    const detail = WITHOUT_VALUES.includes(number) ? message.replace(/^You have an error.*? to use /s, '') : undefined
    return new Refusal({ state, number, message }, detail)
  }
  return Object.hasOwn(OWN_CODES, code) ? new Failure(...OWN_CODES[code]!) : garbled()
}

/** @returns with the version that the server has named */
export function logIn(mysql: Library, channel: Channel, login: Login): Promise<{ client: Client; version: string }> {
  const { user, password = '', database, settings, tls } = login
  // It closes by itself only what it cannot read.
  const close = (): void => channel.end(garbled())
  const write = (packet: Buffer): boolean => {
    channel.write(packet)
    return true
  }
  const stream = Object.assign(new EventEmitter(), { write, end: close, destroy: close })
  const client = mysql.createConnection({
    ...{ stream, user, password, connectTimeout: 0, trace: false, maxAllowedPacket: LONGEST_PACKET },
    ...(database !== '' && { database }),
    ...(tls && { ssl: {}, enableCleartextPlugin: true }),
    allowPublicKeyRetrieval: settings.get('allowpublickeyretrieval') === 'true',
    // No server gets a file of the node.
    flags: ['-LOCAL_FILES'],
    connectAttributes: { program_name: 'vajra' },
    ...{ rowsAsArray: true, supportBigNumbers: true, bigNumberStrings: true, dateStrings: true, jsonStrings: true },
  }) as Client
  Object.assign(client, {
    // Its own takes no context, checks no address, and hides why a handshake has failed.
    startTLS: (done: () => void) => channel.startTls(tls!, done),
    // Its own prints. The error of a killed connection comes out of order.
    _warnPacketsOutOfOrder() {},
  })
  return channel.wait((resolve) => {
    client.on('error', (error) => channel.end(failureOf(error)))
    client.on('connect', ({ serverVersion }) => resolve({ client, version: String(serverVersion) }))
    let first = Buffer.alloc(0)
    channel.onData = (chunk) => {
      first = Buffer.concat([first, chunk])
      if (first.length < 5) return
      // Other protocols would pass for the beginning of a long packet, which is waited for.
      if (first.readUInt32LE(0) > LONGEST_GREETING || !GREETINGS.includes(first[4]!)) throw garbled()
      channel.onData = (next) => stream.emit('data', next)
      channel.onData(first)
    }
  })
}
