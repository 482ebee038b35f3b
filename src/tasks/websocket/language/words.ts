/** What the causes of failed steps mean, and what to do. */

import { explainWeb } from '../../common/language/web-request.ts'
import type { FailureWords } from '../../language.ts'

const words = (what: string, hint: string): FailureWords => ({ what, hint })

const WORDS: Readonly<Record<string, FailureWords>> = {
  WS_REFUSED: words(
    'does not agree to a WebSocket',
    'check ws:// or wss://, the path, the credentials and the header `origin`, and that proxies in between pass upgrades on',
  ),
  WS_HANDSHAKE: words(
    'agrees to a WebSocket in a way that RFC 6455 does not allow',
    'check the server, and proxies in between',
  ),
  WS_SUBPROTOCOL: words('has chosen none of the subprotocols that were offered', 'check `protocols`'),
  WS_FRAME: words('sends frames that RFC 6455 does not allow', 'check the server, and proxies in between'),
  WS_NOTHING_FITS: words(
    'has not sent the message that the step waits for',
    'look at what it sends: `vajra try`, with `receive: true`',
  ),
  WS_TOO_LARGE: words('sends messages of more than 16 MiB', 'have it send smaller ones'),
  WS_CLOSED: words(
    'has closed the connection, with this code',
    'look up the code in the log or the manual of the server',
  ),
  WS_LOST: words(
    'has ended the connection without closing it',
    'check its log, and how long it and proxies in between keep idle connections',
  ),
  WS_NOT_OPEN: words(
    'was not connected to in this iteration, or not any more',
    'look at the steps that open and close the connection',
  ),
}

export function explain(cause: string): FailureWords | undefined {
  return explainWeb(cause, WORDS)
}
