/** Calls that are no part of the load: for the types of a server, and before a run. */

import { Failure } from '../../../common/firing/protocol/failures.ts'
import type { Type } from '../schemas/library.ts'
import { Call, type Caller } from './call.ts'
import type { Channel, Metadata } from './channel.ts'
import { framed } from './framing.ts'

const TIMEOUT_MS = 10_000
const PLAN = {
  ...{ repeat: 1, pauseMs: 0, awaitReply: false, keepOpen: false, timeoutMs: TIMEOUT_MS },
  ...{ maxMessageBytes: 16 * 1024 * 1024, sendsStream: false, receivesStream: false },
}

/** Sends one message, and takes one. @param path `service/method` @throws Failure where it is given up */
export type Ask = (path: string, message: Uint8Array, response: Type) => Promise<Call>

export function askingOf(channel: Channel, metadata: Metadata, signal: AbortSignal): Ask {
  return (path, message, response) =>
    new Promise((resolve, reject) => {
      const head = channel.withMetadata(channel.headOf(path, TIMEOUT_MS), metadata)
      let cancel: (() => void) | undefined
      const caller: Caller = {
        ...{ wantsData: true, waiting() {}, sending: () => true, connected() {}, count() {}, measure() {} },
        onAbort: (listener) => (cancel = listener),
      }
      const giveUp = (): void => {
        cancel?.()
        forget()
        reject(new Failure('timeout', 'GRPC_NO_TYPES in time'))
      }
      const timer = setTimeout(giveUp, TIMEOUT_MS)
      const forget = (): void => {
        clearTimeout(timer)
        signal.removeEventListener('abort', giveUp)
      }
      if (signal.aborted) return giveUp()
      signal.addEventListener('abort', giveUp)
      new Call({ ...PLAN, response }, caller, head, [framed(message, false)], (call) => {
        forget()
        resolve(call)
      }).start(channel.pool)
    })
}
