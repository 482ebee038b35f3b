/** What clients throw, as results. */

import { messageOf } from '../../../../base/errors.ts'
import { failure, type TaskResult } from '../../../sdk-task.ts'
import { errorCause, errorKind } from '../connecting/error-kind.ts'

/** A failure whose kind is known where it is found, for code that can only throw or reject. */
export class Failure extends Error {
  readonly kind: string

  /** @param cause begins with a code that `explain` of the language has words for, where there is advice */
  constructor(kind: string, cause: string) {
    super(cause)
    this.kind = kind
  }
}

/** Errors of the system, of TLS and of Kerberos under the kinds that they have for all tasks; the rest as `other`. */
export function connectionFailure(thrown: unknown): TaskResult {
  if (thrown instanceof Failure) return failure(thrown, thrown.kind)
  const kind = errorKind(thrown)
  return failure(kind === 'other' ? messageOf(thrown) : (errorCause(thrown) ?? ''), kind)
}
