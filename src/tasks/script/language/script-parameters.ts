/** The parameters of the `script` task, as suites have them once they are read. */

import type { Auth } from '../../../suite/contents/auth-spec.ts'
import type { CodeParameters } from '../../../suite/contents/code-spec.ts'
import type { Connection } from '../../../suite/contents/connection-spec.ts'

/** No text in them is a template. Credentials and connections are those around the script, for its requests. */
export interface ScriptParameters extends CodeParameters, Connection {
  /** What relative URLs lead to, absolute; missing where the suite has none. */
  readonly target?: string
  /** URLs of hosts that it says it sends requests to, beside the target. */
  readonly hosts: readonly string[]
  /** References to credentials, by the names that the script knows their values by. */
  readonly secrets: Readonly<Record<string, string>>
  /** For the script, as they are written. */
  readonly parameters: Readonly<Record<string, unknown>>
  readonly auth?: Auth
  /** Of its requests; missing for 1.1. */
  readonly httpVersion?: 2 | 'auto'
}
