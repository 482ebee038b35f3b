/** What is asked of a target before a run, and what was seen of it: plain data that crosses threads. */

import type { DnsSeen, Failed, Reached, TlsSeen } from '../../common/preflight/connection-seen.ts'
import type { HttpParameters } from '../language/http-parameters.ts'

/** A request that is sent to see how the target answers. */
export interface ProbeRequest {
  /** Place in the suite whose request it is. */
  readonly path: string
  /** Method GET, HEAD or OPTIONS. */
  readonly parameters: HttpParameters
  /** A request of the suite that stands for itself, so that its status tells something. */
  readonly own: boolean
}

/** How a target is connected to, as far as there is something to say of it. */
export interface Way {
  /** Origin of a proxy; null where the suite says that there is to be none. */
  readonly proxy?: string | null
  /** Path of a Unix socket. */
  readonly socket?: string
  /** Any certificate will do. */
  readonly insecure?: true
}

/** A target: an origin, or a Unix socket, and how it is connected to. */
export interface ProbeTarget {
  readonly way: Way
  readonly origin: string
  /** Place in the suite that first names it. */
  readonly path: string
  readonly requests: readonly ProbeRequest[]
}

export interface AnswerSeen {
  readonly status: number
  /** From the send to the last byte. */
  readonly ms: number
  /** The target closes the connection after it. */
  readonly closes: boolean
  /** Of HTTP; missing for 1.1. */
  readonly version?: 2
  /** Where a redirect leads, without its query, which may have a credential in it. */
  readonly leadsTo?: string
}

export interface RequestSeen {
  readonly path: string
  readonly own: boolean
  readonly method: string
  /** Without its query, which may have a credential in it. */
  readonly url: string
  readonly timeoutMs: number
  readonly answers: readonly AnswerSeen[]
  readonly failure: Failed | null
}

export interface TargetSeen {
  readonly way: Way
  readonly origin: string
  readonly path: string
  /** Of the proxy, where there is one. Null where the target is named by its address. */
  readonly dns: DnsSeen | null
  readonly tcp: Reached | Failed | null
  /** Null where none is spoken, or nothing came so far. */
  readonly tls: TlsSeen | null
  readonly requests: readonly RequestSeen[]
}
