/** What both databases are to the rest of the task. */

import type { ConnectionOptions } from 'node:tls'
import { Failure } from '../../../common/firing/protocol/failures.ts'
import type { KerberosClient } from '../../../sdk.ts'
import { conditionOf } from '../../language/conditions.ts'
import type { Transaction } from '../../language/sql-parameters.ts'
import type { Channel } from './channel.ts'
import type { Results } from './results.ts'

/** As whom, and to what, with everything resolved. */
export interface Login {
  readonly user: string
  readonly password: string | undefined
  readonly kerberos: { readonly client: KerberosClient; readonly service: string } | undefined
  /** Empty for none. */
  readonly database: string
  /** Of the URL's query, as `settingsOf` gives them. */
  readonly settings: ReadonlyMap<string, string>
  readonly tls: ConnectionOptions | undefined
}

/** A connection that is logged in. It does one thing at a time; what the server refuses rejects with a {@link Refusal}. */
export interface Session {
  readonly channel: Channel
  /** Name and version. */
  readonly server: string
  /** Also where it cannot be known. */
  readonly isInTransaction: boolean
  /** @param values as `sentValues` gives them */
  run(text: string, values: readonly unknown[], prepared: boolean, results: Results): Promise<void>
  begin(isolation: Transaction['isolation']): Promise<void>
  finish(word: 'COMMIT' | 'ROLLBACK'): Promise<void>
  /** Asks the server to stop what this session does. @param other a new channel to it */
  cancel(other: Channel): Promise<void>
  leave(): void
}

export type OpenSession = (channel: Channel, login: Login) => Promise<Session>

export interface ServerError {
  /** SQLSTATE. */
  readonly state: string
  /** Of MySQL. */
  readonly number?: number
  readonly message: string
}

const LONGEST_DETAIL = 160
const LONGEST_MESSAGE = 2000

/** The server's message may have values in it, so it is part of the answer, and not of the cause. */
export class Refusal extends Failure {
  readonly error: ServerError

  /** @param detail has no value of a parameter in it */
  constructor(error: ServerError, detail?: string) {
    const state = /^[\dA-Z]{5}$/.test(error.state) ? error.state : 'HY000'
    const { name, kind } = conditionOf(state, error.number)
    const number = error.number === undefined ? '' : ` (${error.number})`
    super(kind, `SQL_${state} ${name}${number}${detail ? `: ${detail.slice(0, LONGEST_DETAIL)}` : ''}`)
    this.error = { ...error, state, message: error.message.slice(0, LONGEST_MESSAGE) }
  }
}
