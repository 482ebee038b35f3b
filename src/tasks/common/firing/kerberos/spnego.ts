/**
 * The first token of SPNEGO (RFC 4178, section 4.2.1), around one of Kerberos. The library's own would offer whatever else is
 * installed, NTLM too, and hide the numbers of errors behind others.
 */

import { KERBEROS_OID } from './gss.ts'

/** A value in DER. */
function tagged(tag: number, ...parts: readonly Uint8Array[]): Buffer {
  const length = parts.reduce((sum, part) => sum + part.length, 0)
  const digits: number[] = []
  for (let rest = length; rest > 0; rest >>>= 8) digits.unshift(rest & 0xff)
  const head = length < 0x80 ? [tag, length] : [tag, 0x80 | digits.length, ...digits]
  return Buffer.concat([Buffer.from(head), ...parts])
}

/** 1.3.6.1.5.5.2 */
const SPNEGO = tagged(0x06, Buffer.from('2b0601050502', 'hex'))
const MECHANISMS = tagged(0xa0, tagged(0x30, tagged(0x06, KERBEROS_OID)))

export function negotiationOf(token: Uint8Array): Buffer {
  return tagged(0x60, SPNEGO, tagged(0xa0, tagged(0x30, MECHANISMS, tagged(0xa2, tagged(0x04, token)))))
}
