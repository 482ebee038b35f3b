/** The error codes of brokers, as failures. */

import { Failure } from '../../../common/firing/protocol/failures.ts'
import type { Library } from './library.ts'

const KINDS: Readonly<Record<string, string>> = {
  UNKNOWN_TOPIC_OR_PARTITION: 'unknown_topic',
  INVALID_TOPIC_EXCEPTION: 'unknown_topic',
  LEADER_NOT_AVAILABLE: 'no_leader',
  NOT_LEADER_OR_FOLLOWER: 'no_leader',
  MESSAGE_TOO_LARGE: 'message_too_large',
  RECORD_LIST_TOO_LARGE: 'message_too_large',
  REQUEST_TIMED_OUT: 'timeout',
  SASL_AUTHENTICATION_FAILED: 'auth',
  UNSUPPORTED_SASL_MECHANISM: 'auth',
  ILLEGAL_SASL_STATE: 'auth',
  TOPIC_AUTHORIZATION_FAILED: 'forbidden',
  GROUP_AUTHORIZATION_FAILED: 'forbidden',
  CLUSTER_AUTHORIZATION_FAILED: 'forbidden',
}

export class Refusal extends Failure {
  /** As Kafka names it. */
  readonly id: string
  /** The rest of the answer, where the package has read it. */
  readonly answer: unknown

  constructor(id: string, answer?: unknown, more = '') {
    super(KINDS[id] ?? 'kafka_error', `KAFKA_${id}${more && ` ${more}`}`)
    this.id = id
    this.answer = answer
  }
}

export function refusalOf(library: Library, code: number): Refusal {
  return new Refusal(library.protocolErrorsCodesById[code] ?? `ERROR_${code}`)
}

export const isRefusal = (thrown: unknown, ...ids: readonly string[]): thrown is Refusal =>
  thrown instanceof Refusal && ids.includes(thrown.id)

export const notKafka = (): Failure => new Failure('protocol', 'KAFKA_NOT_SPOKEN')
