/** What the causes of failed steps mean, and what to do. */

import { explainWeb } from '../../common/language/web-request.ts'
import type { FailureWords } from '../../language.ts'

const words = (what: string, hint: string): FailureWords => ({ what, hint })

const WORDS: Readonly<Record<string, FailureWords>> = {
  SSE_STATUS: words(
    'answers with another status than 200, and no events',
    'check the path and the credentials; redirects are not followed',
  ),
  SSE_TYPE: words(
    'answers with something else than text/event-stream',
    'check the path; some servers stream only when the body asks for it, as with `stream: true`',
  ),
  SSE_ENCODED: words(
    'sends the events compressed',
    'have it, and proxies in between, leave streams of events as they are',
  ),
  SSE_ENDED: words(
    'has ended the stream before the events that the step waits for',
    'check `count` and `receive`; `reconnect` resumes it',
  ),
  SSE_BROKEN: words(
    'has ended the connection in the middle of the stream',
    'check its log, and how long it and proxies in between keep connections; `reconnect` resumes it',
  ),
  SSE_NO_END: words(
    'has not ended the stream, nor sent what the step waits for',
    'say when to leave a stream that goes on: `count`, `duration` or `receive`',
  ),
  SSE_TOO_LARGE: words(
    'sends lines or events of more than a million characters',
    'have it end each event with an empty line',
  ),
}

export function explain(cause: string): FailureWords | undefined {
  return explainWeb(cause, WORDS)
}
