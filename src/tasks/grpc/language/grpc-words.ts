/** What the causes of failed calls mean, and what to do. */

import type { FailureWords } from '../../language.ts'

const words = (what: string, hint: string): FailureWords => ({ what, hint })

const WORDS: Readonly<Record<string, FailureWords>> = {
  GRPC_UNIMPLEMENTED: words(
    'does not have the method',
    'check the package and the name in `method` against the server',
  ),
  GRPC_UNAUTHENTICATED: words('does not take the credentials, or wants some', 'check `auth` and `metadata`'),
  GRPC_NOT_GRPC: words(
    'answers in HTTP/2, but not as a gRPC server does',
    'check the port, and that a proxy before the server passes gRPC on',
  ),
  GRPC_NO_TYPES: words(
    'was asked for its types, and has not told them',
    'check `auth` and `metadata`, or name its files in `proto: { file: … }`',
  ),
  GRPC_NO_HTTP2: words(
    'does not speak HTTP/2, which gRPC needs',
    'check the port; write grpcs:// if it speaks TLS; have a proxy before the server pass HTTP/2 on',
  ),
  GRPC_NOT_TLS: words('answers with something that is not TLS', 'write grpc:// if the port has no TLS'),
  GRPC_NO_STATUS: words('ends calls without a status', 'check that a proxy before the server passes trailers on'),
  GRPC_TOO_LARGE: words('sends a message that is larger than is taken', 'raise `maxMessageSize`'),
  GRPC_UNREADABLE: words('sends a message that does not fit its type', "check that `proto` has the server's own files"),
  GRPC_ENCODING: words('compresses messages in a way that was not offered', 'have it use gzip, or none'),
  GRPC_CUT_SHORT: words('ends calls in the middle of a message', 'check its log, and proxies in between'),
  GRPC_NOT_ONE: words(
    'answers with no message, or several, where the method has one',
    "check that `proto` has the server's own files",
  ),
  GRPC_MESSAGE: words(
    'was not sent a message, for a value did not fit its field',
    'look at the values with `vajra try`',
  ),
  GRPC_METADATA: words(
    'was not called, for a value did not fit into metadata',
    'metadata takes ASCII without blanks at the ends; and base64 under names that end in -bin',
  ),
}

export function explainCall(cause: string): FailureWords | undefined {
  const [code = ''] = cause.split(' ', 1)
  return Object.hasOwn(WORDS, code) ? WORDS[code] : undefined
}
