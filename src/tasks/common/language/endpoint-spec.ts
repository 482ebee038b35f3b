/** Where a task of a protocol connects to, and as whom, as it is fired. Credentials are references. */

import type { Auth } from '../../../suite/contents/auth-spec.ts'
import type { Connection } from '../../../suite/contents/connection-spec.ts'

export interface Address {
  /** Whole, in its normal form; path and query may be templates. */
  readonly url: string
  /** Scheme, host and port, which is always written: what `--allow-target` and findings name. */
  readonly origin: string
  /** Without the brackets of IPv6. */
  readonly host: string
  readonly port: number
  /** Whether TLS is spoken. */
  readonly secure: boolean
}

export interface Endpoint extends Address, Omit<Connection, 'connections'> {
  readonly auth?: Auth
  /** Of one execution from its send, and of its wait before that. */
  readonly timeoutMs: number
}
