/** What is to be said of the way to a server: its name, a connection, TLS. */

import type { LocalFinding } from '../../../base/finding.ts'
import { formatMs } from '../../../suite/notation/format.ts'
import type { FailureWords } from '../../language.ts'
import type { RunAround } from '../../preflight.ts'
import { explainFailure } from '../language/failure-words.ts'
import type { CertificateSeen, DnsSeen, Failed, Reached, TlsSeen } from './connection-seen.ts'

type Finding = Omit<LocalFinding, 'path'>

/** A shorter wait is what was left of the time for all checks, and tells nothing of a target. */
const TELLING_MS = 500

/** What is said of something that was hardly waited for; undefined where there was time. */
export function hardlySeen(what: string, { code, ms }: Failed): Omit<Finding, 'check'> | undefined {
  if (!/^(PROXY_)?TIMEOUT$/.test(code) || ms >= TELLING_MS) return undefined
  const seen = `${what} was waited for only ${formatMs(ms)}: this node had no more time for its checks`
  return { level: 'WARN', seen, hint: 'try again when the node has less to do' }
}

export function judgeDns(origin: string, dns: DnsSeen): Finding {
  const { hostname } = new URL(origin)
  if (dns.ok) {
    const [first = '', ...more] = dns.addresses
    const others = more.length === 0 ? '' : ` and ${more.length} more`
    return { check: 'dns', level: 'PASS', seen: `${hostname} is ${first}${others}, found in ${formatMs(dns.ms)}` }
  }
  const hardly = hardlySeen(`the address of ${hostname}`, dns)
  if (hardly !== undefined) return { check: 'dns', ...hardly }
  const [seen, hint] =
    dns.code === 'TIMEOUT' || dns.code === 'EAI_AGAIN'
      ? [`no name server answered for ${hostname} within ${formatMs(dns.ms)}`, 'check the name servers of this node']
      : [`there is no host ${hostname} (${dns.code})`, 'check the name, and that this node can look it up']
  return { check: 'dns', level: 'FAIL', seen, hint }
}

/** @param name of what was connected to */
export function judgeTcp(name: string, tcp: Reached | Failed): Finding {
  if (tcp.ok) return { check: 'tcp', level: 'PASS', seen: `${name} is connected to in ${formatMs(tcp.ms)}` }
  const hardly = hardlySeen(`a connection to ${name}`, tcp)
  if (hardly !== undefined) return { check: 'tcp', ...hardly }
  const { what, hint } = explainFailure(tcp.code) ?? unreached(tcp)
  const seen = `${name} ${what}`
  return { check: 'tcp', level: 'FAIL', seen, hint }
}

function unreached({ code, ms }: Failed): FailureWords {
  if (code !== 'TIMEOUT') {
    const hint = 'check the address, and that the target can be reached from this node'
    return { what: `cannot be connected to (${code})`, hint }
  }
  return {
    what: `does not answer to connections within ${formatMs(ms)}`,
    hint: 'check the address, that the target runs and accepts connections, and firewalls between it and this node',
  }
}

export function judgeTls(origin: string, tls: TlsSeen, around: RunAround): Finding {
  if (!tls.ok) {
    const hardly = hardlySeen(`a TLS handshake with ${origin}`, tls)
    return { check: 'tls', ...(hardly ?? { level: 'FAIL', ...tlsFailure(origin, tls, tls.certificate) }) }
  }
  const { certificate, protocol, ms } = tls
  if (certificate !== null && certificate.validTo < around.now + around.durationMs) {
    const seen = `the certificate of ${origin} expires at ${instant(certificate.validTo)}, before the run would end`
    return { check: 'tls', level: 'WARN', seen, hint: 'renew it, or make the run shorter' }
  }
  const until = certificate === null ? '' : `, its certificate is valid until ${instant(certificate.validTo)}`
  return { check: 'tls', level: 'PASS', seen: `${origin} speaks ${protocol} after ${formatMs(ms)}${until}` }
}

function tlsFailure(origin: string, { code, ms }: Failed, certificate: CertificateSeen | null) {
  if (code === 'TIMEOUT') {
    const seen = `${origin} connects, but does not complete a TLS handshake within ${formatMs(ms)}`
    return { seen, hint: 'check that the port speaks TLS, and that the target is not stuck' }
  }
  const words = explainFailure(code)
  if (words === undefined) {
    const hint = 'check the TLS settings of the target, and whether it asks for a certificate of the client'
    return { seen: `the TLS handshake with ${origin} fails (${code})`, hint }
  }
  const about = certificate === null ? '' : aboutCertificate(code, certificate)
  return { seen: `${origin} ${words.what} (${code})${about}`, hint: words.hint }
}

/** What of a certificate tells more of what is wrong with it. */
function aboutCertificate(code: string, { names, issuer, validTo }: CertificateSeen): string {
  if (code === 'CERT_HAS_EXPIRED') return `: it was valid until ${instant(validTo)}`
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') return names === '' ? '' : `: it is for ${names}`
  return /ISSUER|LEAF/.test(code) && issuer !== '' ? `: ${issuer}` : ''
}

function instant(ms: number): string {
  const date = new Date(ms)
  return Number.isNaN(date.getTime()) ? 'an unknown time' : date.toISOString().replace(/\.\d+Z$/, 'Z')
}
