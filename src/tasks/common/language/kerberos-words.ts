/** What can go wrong with Kerberos, and what to do: for pre-flight and for reports. */

import type { FailureWords } from '../../language.ts'

const words = (reason: string, hint: string) => ({ reason, hint })

export const KERBEROS_WORDS = {
  KRB_NO_PACKAGE: words(
    'the package koffi, by which Kerberos is called, is not installed on this node',
    'install vajra-mesh without --omit=optional, or beside it: npm install koffi',
  ),
  KRB_NO_LIBRARY: words(
    'the library of MIT Kerberos, libgssapi_krb5.so.2, is not on this node',
    'install it: libgssapi-krb5-2 on Debian and Ubuntu, krb5-libs on Red Hat and Alpine',
  ),
  KRB_CONFIG: words(
    'the configuration of Kerberos on this node cannot be read',
    'mend /etc/krb5.conf, or the file that KRB5_CONFIG names',
  ),
  KRB_NO_REALM: words(
    'this node knows no realm, or no KDC of the realm',
    'give `default_realm` and its `kdc` in /etc/krb5.conf, or start the node with KRB5_CONFIG; realms are in capitals',
  ),
  KRB_NO_KDC: words(
    'no KDC of the realm answers',
    'start it, or check `kdc` in krb5.conf and that this node can reach it by UDP or TCP',
  ),
  KRB_CLOCK: words(
    'the clock of this node is too far from that of the KDC',
    'set both by NTP: they may differ by five minutes, unless `clockskew` says otherwise',
  ),
  KRB_BAD_NAME: words('a name is none of Kerberos', 'write principals as `alice` or `alice@SHOP.EXAMPLE`'),
  KRB_UNKNOWN_PRINCIPAL: words(
    'the KDC does not know the principal',
    'check `principal` and its realm, capitals too; `kinit` on the node tries the same',
  ),
  KRB_UNKNOWN_SERVICE: words(
    'the KDC does not know the service',
    'write the URL with the host that the service is registered for, or name it: `kerberos: { service: name@host }`',
  ),
  KRB_PASSWORD: words('the KDC refuses the password', 'check what `password` refers to; `kinit` tries the same'),
  KRB_LOCKED: words(
    'the principal is locked or has expired, or its password has',
    'have it unlocked, or its password changed, at the KDC',
  ),
  KRB_NO_KEYTAB: words(
    'the keytab is not there, or may not be read',
    'put it on each node that fires, and let the user of the node read it',
  ),
  KRB_UNFIT_KEYTAB: words(
    'the keytab has no key of the principal that the KDC takes',
    'look into it with `klist -kte`; after a change of the password or key it has to be made anew',
  ),
  KRB_NO_CACHE: words(
    'there is no credential cache with tickets of the principal',
    'run `kinit` on each node as the user of the node, or give `keytab` or `password`',
  ),
  KRB_EXPIRED: words(
    'the ticket has expired',
    'run `kinit` again, or keep the cache fresh with k5start; with `keytab` or `password` nodes log in by themselves',
  ),
  KRB_ENCRYPTION: words(
    'this node and the KDC have no kind of encryption in common for the principal or the service',
    'give both AES keys at the KDC, or look at `permitted_enctypes` in krb5.conf',
  ),
  KRB_BAD_ANSWER: words(
    'the server has not proved that it is the service',
    'check that its keytab has the current key of the service, and look at its log',
  ),
  KRB_BUSY: words(
    'more tokens are asked for than a thread of this node can make',
    'use more threads or nodes, or keep connections open for longer',
  ),
  KRB_LATE: words(
    'no token was made in time',
    'check that the KDC answers; else the node is too busy: use more threads or nodes',
  ),
  KRB_CLOSED: words('the log-in is over', 'use it only until the instance has cleaned up'),
  KRB_FAILED: words('the library has failed', 'start the node with KRB5_TRACE=/dev/stderr to see each of its steps'),
} as const

export type KerberosCode = keyof typeof KERBEROS_WORDS

const REFUSED: FailureWords = {
  what: 'answers 401 to a token of Kerberos',
  hint: 'look at its log: its keytab may lack the current key of the service, its clock be wrong, or the principal not be let in',
}

/** Undefined for a code that is none of Kerberos. */
export function explainKerberos(code: string): FailureWords | undefined {
  if (code === 'KRB_REFUSED') return REFUSED
  if (!Object.hasOwn(KERBEROS_WORDS, code)) return undefined
  const { reason, hint } = KERBEROS_WORDS[code as KerberosCode]
  return { what: `cannot be logged in to by Kerberos: ${reason}`, hint }
}
