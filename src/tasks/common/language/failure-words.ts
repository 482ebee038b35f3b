/** What codes of Node.js, OpenSSL and the system mean for a target, and what to do: for pre-flight and for reports. */

import type { FailureWords } from '../../language.ts'
import { explainHttp2 } from './http2-words.ts'
import { explainKerberos } from './kerberos-words.ts'

const words = (what: string, hint: string): FailureWords => ({ what, hint })

const UNTRUSTED =
  'name the authority that signed it: `tls: { ca: { file: ca.pem } }` for a file beside the suite; or `tls: { insecure: true }`'
const NOT_TLS = words(
  'answers with something that is not TLS',
  'write http://, or the scheme of the protocol without its s, if the port speaks no TLS',
)
const NO_ROUTE = words('cannot be reached from here', 'check the address, and the routes of this node')
const NO_NAME_SERVER = words('has a name for which no name server answered', 'check the name servers of this node')
const NO_HOST = words('has a name that does not exist', 'check the name, and that this node can look it up')
const UNKNOWN_ISSUER = words('has a certificate signed by an authority that this node does not trust', UNTRUSTED)
const SELF_SIGNED = words('has a self-signed certificate, which this node does not trust', UNTRUSTED)
const NO_FILE = words('cannot be connected to: this process has no file left', 'raise the limit (ulimit -n)')
const ONLY_HTTP2 = words(
  'speaks HTTP/2 only, or another protocol, and not HTTP/1.1',
  'write `version: 2` in the request, or give `vajra quick` the flag --http2',
)

const ONE_LENGTH = 'have the target, or the proxy before it, send one of them only'

const WORDS: Readonly<Record<string, FailureWords>> = {
  HELD_BACK: words(
    'took no connections, or finished no TLS handshakes, and gave no answers for seconds; what waited was not sent on top of the load that followed',
    'look at the target, and the way to it, at that time',
  ),
  NOT_READY: words(
    'has not taken a connection and its handshake in time',
    'check the port, and whether it speaks TLS: the scheme of the URL has to say so, or not',
  ),
  NOT_ALLOWED: words('is none that this node may fire at', 'start the node with --allow-target for it too'),
  ECONNREFUSED: words('refuses connections', 'start the target, or check the port'),
  EHOSTUNREACH: NO_ROUTE,
  ENETUNREACH: NO_ROUTE,
  ECONNRESET: words('resets connections', 'check what listens there, and proxies and firewalls in between'),
  USED_BEFORE: words(
    'has ended a connection that was used before, and not answered on it',
    'have it keep idle connections for longer than users pause; or use `connections: perRequest`',
  ),
  EMFILE: NO_FILE,
  ENFILE: NO_FILE,
  EADDRNOTAVAIL: words(
    'cannot be connected to: this node has no port left',
    'use `connections: reuse`, more nodes, or widen net.ipv4.ip_local_port_range',
  ),
  ENOENT: words('is a Unix socket that is not there', 'start the server on this node, or check the path'),
  EACCES: words('may not be connected to by this node', 'let the user of the node write to the socket'),
  EAGAIN: words(
    'has no room for more connections that wait',
    'raise the backlog of the server, and net.core.somaxconn',
  ),
  PROXY_407: words(
    'is behind a proxy that wants other credentials',
    'give `proxy: { url, username, password }`, the password as a reference',
  ),
  PROXY_ANSWER: words(
    'is behind a proxy that does not answer as one',
    'check that it is an HTTP proxy which takes CONNECT',
  ),
  PROXY_TIMEOUT: words(
    'is behind a proxy that does not connect to it in time',
    'check that the proxy can reach the target',
  ),
  ENOTFOUND: NO_HOST,
  EAI_NONAME: NO_HOST,
  EAI_NODATA: NO_HOST,
  EAI_AGAIN: NO_NAME_SERVER,
  CERT_HAS_EXPIRED: words('has a certificate that has expired', 'renew it; or check the clock of this node'),
  CERT_NOT_YET_VALID: words('has a certificate that is not valid yet', 'check it, and the clock of this node'),
  ERR_TLS_CERT_ALTNAME_INVALID: words(
    'has a certificate for another name',
    'use one of the names that it is for as the target, or name it: `tls: { serverName: … }`',
  ),
  DEPTH_ZERO_SELF_SIGNED_CERT: SELF_SIGNED,
  SELF_SIGNED_CERT_IN_CHAIN: SELF_SIGNED,
  UNABLE_TO_GET_ISSUER_CERT: UNKNOWN_ISSUER,
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: UNKNOWN_ISSUER,
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: UNKNOWN_ISSUER,
  ERR_SSL_WRONG_VERSION_NUMBER: NOT_TLS,
  ERR_SSL_PACKET_LENGTH_TOO_LONG: NOT_TLS,
  EPROTO: NOT_TLS,
  ERR_SSL_TLSV1_ALERT_NO_APPLICATION_PROTOCOL: ONLY_HTTP2,
  HTTP2: ONLY_HTTP2,
  TLS: words('speaks TLS', 'write https://'),
  NO_ANSWER: words(
    'takes connections, and ends them without an answer',
    'check its log, and that the port speaks what the URL says: http:// or https://',
  ),
  SSH: words('speaks SSH', 'check the port'),
  BOTH_LENGTHS: words(
    'answers with content-length and transfer-encoding, so that the end of the answer is in doubt',
    ONE_LENGTH,
  ),
  TWO_LENGTHS: words('answers with two lengths, so that the end of the answer is in doubt', ONE_LENGTH),
  EXTRA_LINE: words(
    'sends a line break where an answer should begin, as after a body that is longer than it says',
    'have it send as many octets as its content-length says',
  ),
  ODD_HTTP: words(
    'answers in a way that HTTP/1.1 does not allow',
    'look at the answer with `curl --raw -i`; `driver: undici` takes some of these',
  ),
}

const CERTIFICATE_WANTED = words(
  'asks for a certificate of the client, or for other TLS than this node speaks',
  'give the request `auth: { mtls: … }`, with a certificate that the target accepts',
)
const CERTIFICATE_REFUSED = words(
  'refuses the certificate of the client',
  'check that the target trusts the authority of the certificate in `auth.mtls`',
)

/** @param cause begins with a code; undefined where nobody has words for it */
export function explainFailure(cause: string): FailureWords | undefined {
  const [code = '', more = ''] = cause.split(' ', 2)
  if (Object.hasOwn(WORDS, code)) return WORDS[code]
  if (code.startsWith('H2_')) return explainHttp2(code, more)
  if (code === 'NOT_NAMED') {
    const hint = `if it is meant, name it in \`hosts\` of a request: hosts: ["${more}"]`
    return words('leads to a host that the suite does not name', hint)
  }
  if (/^PROXY_\d{3}$/.test(code)) {
    const hint = 'check the log of the proxy: whether it can reach the target, and may connect to its port'
    return words(`is behind a proxy that does not connect to it, and answers ${code.slice(6)}`, hint)
  }
  const unreached = WORDS[/^PROXY_(E\w+)$/.exec(code)?.[1] ?? '']
  if (unreached !== undefined) {
    return words(`is behind a proxy that ${unreached.what}`, 'start the proxy, or check its address in `proxy`')
  }
  if (code.startsWith('KRB_')) return explainKerberos(code)
  if (/CERTIFICATE_REQUIRED|HANDSHAKE_FAILURE/.test(code)) return CERTIFICATE_WANTED
  if (/ALERT_(BAD_CERTIFICATE|UNKNOWN_CA|CERTIFICATE_\w+|ACCESS_DENIED|UNSUPPORTED_CERTIFICATE)/.test(code)) {
    return CERTIFICATE_REFUSED
  }
  return undefined
}
