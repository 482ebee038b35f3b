/** A step of the `events` task as it is fired. */

import type { Receiving } from '../../common/language/receive.ts'
import type { WebEndpoint } from '../../common/language/web-request.ts'

export interface EventsParameters extends WebEndpoint, Receiving {
  readonly method: 'GET' | 'POST'
  readonly json?: unknown
  readonly body?: string
  /** The type that events must have to fit. */
  readonly event?: string
  /** Events that fit, after which it ends; 0 for no such end. */
  readonly count: number
  /** After which it ends, from the first send; 0 for no such end. */
  readonly durationMs: number
  /** Empty for none. */
  readonly lastEventId: string
  /** How often a stream is asked for again at the most. */
  readonly reconnect: number
}
