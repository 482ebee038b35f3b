/** What a node asks of the thread that looks at targets and credentials, and what it is told. */

import type { TaskSpec } from '../../suite/contents/task-spec.ts'
import type { ProbeOptions, SeenTarget } from '../../tasks/preflight.ts'

/** A target, as its task plans to look at it. */
export interface PlannedTarget {
  /** Name of the task. */
  readonly type: string
  readonly target: unknown
}

/** A task whose credentials are looked for. */
export interface CredentialUse extends TaskSpec {
  /** Place in the suite. */
  readonly path: string
}

/** A credential that was looked for. */
export interface CredentialSeen {
  /** Place in the suite. */
  readonly path: string
  /** Null when it is there. Names references, never values. */
  readonly problem: { readonly message: string; readonly hint: string | undefined } | null
}

export interface ProbeJob extends Omit<ProbeOptions, 'credentials'> {
  readonly targets: readonly PlannedTarget[]
  readonly credentials: readonly CredentialUse[]
}

export interface ProbeResult {
  /** One for each that was asked for, in that order. */
  readonly targets: readonly SeenTarget[]
  readonly credentials: readonly CredentialSeen[]
  /** Names of tasks that there are. */
  readonly taskTypes: readonly string[]
}
