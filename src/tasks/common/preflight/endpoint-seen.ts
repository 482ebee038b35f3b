/** What is looked at of an endpoint before a run, and what was seen: plain data that crosses threads. */

import type { SeenTarget } from '../../preflight.ts'
import type { Endpoint } from '../language/endpoint-spec.ts'
import type { DnsSeen, Failed, Reached } from './connection-seen.ts'

export interface EndpointTarget<Parameters extends Endpoint = Endpoint> {
  /** Place in the suite that first names it. */
  readonly path: string
  readonly parameters: Parameters
}

export interface EndpointSeen extends SeenTarget {
  readonly path: string
  /** What was connected to: the origin, a proxy, or a socket. */
  readonly first: string
  readonly dns: DnsSeen | null
  readonly tcp: Reached | Failed | null
  /** What the protocol's probe has said; null where it did not come to that. */
  readonly answer: (Reached & { readonly said: string }) | (Failed & { readonly hint?: string }) | null
}
