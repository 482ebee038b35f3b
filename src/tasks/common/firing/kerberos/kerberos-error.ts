/** The numbers that the library fails with, as errors that say what to do. */

import { KERBEROS_WORDS, type KerberosCode } from '../../language/kerberos-words.ts'

export class KerberosError extends Error {
  readonly code: KerberosCode
  /** The message without the hint. */
  readonly seen: string
  readonly hint: string

  /** @param detail a name, or the library's own words */
  constructor(code: KerberosCode, detail?: string) {
    const { reason, hint } = KERBEROS_WORDS[code]
    const seen = detail === undefined ? reason : `${reason} (${detail})`
    super(`${seen}; ${hint}`)
    this.name = 'KerberosError'
    this.code = code
    this.seen = seen
    this.hint = hint
  }
}

/** The first of `krb5.h`. Up to 127 above it stand the errors of RFC 4120, section 7.5.9; then those of the library. */
const KRB5 = -1_765_328_384

const OFFSETS: Partial<Record<KerberosCode, readonly number[]>> = {
  // NAME_EXP, CLIENT_REVOKED, KEY_EXP
  KRB_LOCKED: [1, 18, 23],
  KRB_UNKNOWN_PRINCIPAL: [6],
  KRB_UNKNOWN_SERVICE: [7],
  KRB_ENCRYPTION: [14],
  // PREAUTH_FAILED, BAD_INTEGRITY, and the library's PREAUTH_FAILED
  KRB_PASSWORD: [24, 31, 210],
  KRB_EXPIRED: [32],
  // NEVER_VALID, TKT_NYV, SKEW, KDCREP_SKEW
  KRB_CLOCK: [11, 33, 37, 148],
  // PARSE_ILLCHAR, PARSE_MALFORMED
  KRB_BAD_NAME: [133, 134],
  // CONFIG_CANTOPEN, CONFIG_BADFORMAT
  KRB_CONFIG: [135, 136],
  // CC_BADNAME, CC_UNKNOWN_TYPE, CC_NOTFOUND, CC_END, CC_IO, FCC_PERM, FCC_NOFILE, CC_FORMAT, CCACHE_BADVNO
  KRB_NO_CACHE: [139, 140, 141, 142, 193, 194, 195, 199, 212],
  // WRONG_REALM, KDCREP_MODIFIED (a realm in small letters), REALM_UNKNOWN, CONFIG_NODEFREALM
  KRB_NO_REALM: [68, 147, 154, 224],
  // SVC_UNAVAILABLE, KDC_UNREACH, REALM_CANT_RESOLVE
  KRB_NO_KDC: [29, 156, 220],
  // KT_NOTFOUND, KT_END, KEYTAB_BADVNO
  KRB_UNFIT_KEYTAB: [181, 182, 213],
}

/** @param status of libkrb5, or the minor one of GSSAPI; undefined for one without words of its own */
export function codeOfStatus(status: number): KerberosCode | undefined {
  const offset = (status | 0) - KRB5
  return (Object.keys(OFFSETS) as KerberosCode[]).find((code) => OFFSETS[code]!.includes(offset))
}
