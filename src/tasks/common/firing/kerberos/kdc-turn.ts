/**
 * The threads of a node ask KDCs one at a time. A call to one that is silent holds a thread of libuv for half a minute, and
 * there are four of them for all tokens, files and look-ups of the process.
 */

import { setTimeout as sleep } from 'node:timers/promises'
import threads from 'node:worker_threads'
import { KerberosError } from './kerberos-error.ts'

/** After a KDC has not answered, no thread asks for so long, in milliseconds. */
const REST_MS = 100

export function inTurn<T>(ask: () => Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const held = async (): Promise<void> => {
      try {
        resolve(await ask())
      } catch (thrown) {
        reject(thrown)
        if (thrown instanceof KerberosError && thrown.code === 'KRB_NO_KDC') await sleep(REST_MS)
      }
    }
    locked(held).catch(reject)
  })
}

let last: Promise<void> = Promise.resolve()

/** Before Node.js 24.5 there are no locks between threads: each takes turns with itself. */
function locked(held: () => Promise<void>): Promise<void> {
  if (threads.locks === undefined) {
    last = last.then(held)
    return last
  }
  // Waiting for a lock does not keep a thread alive.
  const alive = setInterval(() => {}, 60_000)
  return threads.locks.request('vajra-mesh kdc', held).finally(() => clearInterval(alive))
}
