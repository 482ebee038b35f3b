/** What the causes of failures over HTTP/2 mean for a target, and what to do. */

import type { FailureWords } from '../../language.ts'

const words = (what: string, hint: string): FailureWords => ({ what, hint })

const LOOK = 'look at the answer with `nghttp -v` or `curl --http2 -v`'
const LOG = 'look at the log of the target, and of the proxy before it'
const OLDER =
  'have it speak HTTP/2 on this port; a request of `http` takes HTTP/1.1 without `version: 2`, or either with `version: auto`'

const WORDS: Readonly<Record<string, FailureWords>> = {
  H2_NOT_AGREED: words('does not offer HTTP/2 over TLS (ALPN)', OLDER),
  H2_HTTP1: words('answers in HTTP/1.1, not in HTTP/2', `write https:// if the port speaks TLS; or ${OLDER}`),
  H2_NOT_SPOKEN: words('answers with something that is not HTTP/2', 'check the port'),
  H2_NO_SETTINGS: words(
    'takes connections, and does not begin HTTP/2 on them',
    'check that the port speaks HTTP/2, with TLS or without as the URL says, and takes the certificate of the client',
  ),
  H2_NO_STREAMS: words('allows no streams on its connections', 'look at its limit of concurrent streams'),
  H2_NOT_TAKEN: words(
    'has ended a connection (GOAWAY) while requests were on their way; it has not worked on them, and they were not sent again',
    'where it ends each after so many requests (nginx: keepalive_requests), raise that, or give `http` the number as `requestsPerConnection`',
  ),
  H2_WINDOW: words(
    'does not take the body of the request: its flow control window stayed shut',
    'look at why it does not read, or give the request more time',
  ),
  H2_NOT_READ: words('does not read what is sent to it', LOG),
  H2_PUSH: words('pushes answers though it was told not to', 'switch off server push'),
  H2_LARGE_HEADER: words('answers with more than 64 KiB of header fields', 'have it send fewer, or shorter ones'),
  H2_BAD_HPACK: words('sends header fields that cannot be decoded (HPACK)', LOOK),
  H2_BAD_FRAME: words('sends frames that HTTP/2 does not allow', LOOK),
  H2_MALFORMED: words('answers in a way that HTTP/2 does not allow', LOOK),
  H2_FLOOD: words('sends frames without end that bring no answer nearer', LOG),
}

/** By the code that a stream or a connection is ended with. */
const HINTS: Readonly<Record<string, string>> = {
  REFUSED_STREAM: 'it has not worked on the request: it is overloaded, or takes fewer streams at once than it says',
  ENHANCE_YOUR_CALM: 'it limits what one connection may ask: raise that limit, or use more connections',
  HTTP_1_1_REQUIRED: 'it wants HTTP/1.1 for this request',
}

/** @param more what follows the code in the cause */
export function explainHttp2(code: string, more: string): FailureWords | undefined {
  const hint = Object.hasOwn(HINTS, more) ? HINTS[more]! : LOG
  if (code === 'H2_RESET') return words('has reset the stream of the request (RST_STREAM)', hint)
  if (code === 'H2_GOAWAY') return words('has ended the connection (GOAWAY) before it had answered', hint)
  return Object.hasOwn(WORDS, code) ? WORDS[code] : undefined
}
