/** The parameters of the `redis` task, as suites have them once they are read. */

import type { Endpoint } from '../../common/language/endpoint-spec.ts'

/** Its name in lower case, then its arguments: texts that may be templates, or what is sent as JSON. */
export type Words = readonly [name: string, ...args: unknown[]]

export interface RedisParameters extends Endpoint {
  readonly database: number
  readonly cluster: boolean
  /** Connections to each server that the executions of a thread share; or one for each user. */
  readonly pool: number | 'user'
  /** How `commands` are sent; null where there are none. */
  readonly form: 'command' | 'pipeline' | 'transaction' | null
  readonly commands: readonly Words[]
  /** What the commands do to their connection: hold it up, or change it for those that follow. */
  readonly effect: 'blocks' | 'changes' | null
  readonly subscribe?: { readonly by: 'subscribe' | 'psubscribe' | 'ssubscribe'; readonly names: readonly string[] }
  /** How many messages are waited for. */
  readonly receive: number
}
