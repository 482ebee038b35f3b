/**
 * A protocol that comes with the program: an instance and a probe on the contract of the SDK, with parameters that its
 * language has built. Its code, and its client, are loaded by the first step that has it.
 */

import type { FiringContext } from '../../../firing.ts'
import type { SentRequest } from '../../../lane.ts'
import type { TaskResult, TaskSurroundings, TypedInstance } from '../../../sdk.ts'
import type { Endpoint } from '../../language/endpoint-spec.ts'

export type ProtocolContext = FiringContext & TaskSurroundings & Required<Pick<FiringContext, 'credentials'>>

export interface Protocol<Parameters extends Endpoint = Endpoint> {
  /**
   * What `execute` throws, and what it has not answered within `timeoutMs`, is counted for it.
   *
   * @param parameters with all filled in that stays the same in the run
   * @param varying keys of those that differ between executions, and have their templates still
   */
  create(parameters: Parameters, context: ProtocolContext, varying: ReadonlySet<string>): TypedInstance<Parameters>
  /**
   * Before a run: connects, logs in, and changes nothing. The text of a success is shown, and so is the error of a failure,
   * with what `explain` of the language says of it. It ends when the signal of the context is aborted.
   */
  probe(parameters: Parameters, context: ProtocolContext): Promise<TaskResult>
  /** Whether a text among the parameters is no template, though it may have braces. `auth`, `tls` and `proxy` never are. */
  isLiteral?(path: readonly (string | number)[]): boolean
  /** The cause of an execution that was sent and has had no result in time, where there is advice: a code. */
  whenLate?(parameters: Parameters): string | undefined
  /** What `vajra try` shows of an execution. */
  shown(parameters: Parameters): SentRequest
}

export type LoadProtocol<Parameters extends Endpoint> = () => Promise<{ readonly protocol: Protocol<Parameters> }>
