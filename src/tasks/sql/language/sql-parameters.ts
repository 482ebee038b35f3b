/** A step of `sql`, as it is fired. */

import type { Endpoint } from '../../common/language/endpoint-spec.ts'

export type Dialect = 'postgres' | 'mysql'

export const ISOLATIONS = ['read uncommitted', 'read committed', 'repeatable read', 'serializable'] as const

/** What a parameter may be wrapped in, to say how it is meant. */
export const WRAPPERS = ['json', 'hex', 'base64'] as const
export type ValueForm = 'plain' | (typeof WRAPPERS)[number]

export const DEFAULT_POOL_SIZE = 10
export const DEFAULT_MAX_ROWS = 1000

export interface Statement {
  /** No template is filled in here. */
  readonly text: string
  /** Without their wrappers, so that no value of a template can be taken for one. */
  readonly values: readonly unknown[]
  readonly forms: readonly ValueForm[]
}

export interface Transaction {
  readonly isolation?: (typeof ISOLATIONS)[number]
  readonly commit: boolean
}

export interface SqlParameters extends Endpoint {
  readonly dialect: Dialect
  /** False where the certificate may be for any name, as with `sslmode=verify-ca`. */
  readonly checksName: boolean
  readonly user?: string
  /** One, unless there is a transaction. */
  readonly statements: readonly Statement[]
  readonly transaction?: Transaction
  readonly prepared: boolean
  /** Connections of a thread, or one for each user. */
  readonly pool: number | 'user'
  readonly maxRows: number
}
