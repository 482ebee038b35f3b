/** The task that sends the requests of scripts. It is reached by its name, as any other. */

import { NO_TARGET } from '../../calls.ts'
import type { ScriptParameters } from '../language/script-parameters.ts'

export const REQUEST_TASK = 'http'

/** Of requests that have none of their own, in milliseconds. */
const TIMEOUT_MS = 30_000

/** What that task calls its drivers for other versions than 1.1. */
const DRIVERS = { 2: 'wire/h2', auto: 'wire/auto' } as const

/** What all requests of a script have in common, as parameters of that task. */
export function requestDefaults({ target, auth, tls, proxy, socket, connections, httpVersion }: ScriptParameters) {
  const url = target ?? (socket === undefined ? NO_TARGET : 'http://localhost')
  const driver = httpVersion && DRIVERS[httpVersion]
  return { driver, method: 'GET', url, headers: {}, timeoutMs: TIMEOUT_MS, auth, tls, proxy, socket, connections }
}
