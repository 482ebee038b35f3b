/** A step of the `websocket` task as it is fired. What it has, it does in the order of these fields. */

import type { Receiving } from '../../common/language/receive.ts'
import type { WebEndpoint } from '../../common/language/web-request.ts'

export interface WebSocketParameters extends WebEndpoint, Partial<Receiving> {
  /**
   * Which connection it has: one that it `opens` for its iteration; one that an `earlier` step has opened, and then it has
   * no address, and its `url` is empty; or one that is `kept` from iteration to iteration.
   */
  readonly uses: 'opens' | 'earlier' | 'kept'
  /** Name of the connection; empty for none. */
  readonly connection: string
  /** Subprotocols that are offered. */
  readonly protocols: readonly string[]
  readonly compression: boolean
  /** A text, or what is sent as JSON. */
  readonly send?: unknown
  readonly binary?: { readonly base64?: string; readonly hex?: string; readonly file?: string }
  /** Messages that fit, to be waited for; 0 for none. */
  readonly count: number
  readonly ping: boolean
  readonly waitMs: number
  readonly close?: { readonly code: number; readonly reason: string }
}

/** Octets of the reason for closing (RFC 6455, section 5.5). */
export const REASON_BYTES = 123

/** Whether a code may be in a frame (RFC 6455, section 7.4, and the registry of IANA). */
export function isCloseCode(code: number): boolean {
  return (code >= 1000 && code <= 1003) || (code >= 1007 && code <= 1014) || (code >= 3000 && code <= 4999)
}

/** @returns undefined for a text that is not written so */
export function octetsOf(text: string, encoding: 'base64' | 'hex'): Uint8Array | undefined {
  const bare = text.replaceAll(/\s/g, '')
  const fits = encoding === 'hex' ? /^[\da-f]*$/i.test(bare) && bare.length % 2 === 0 : /^[\w+/-]*={0,2}$/.test(bare)
  return fits ? Buffer.from(bare, encoding) : undefined
}
