/**
 * The threads of a node ask KDCs one at a time. A call to one that is silent holds a thread of libuv for half a minute, and
 * there are four of them for all tokens, files and look-ups of the process.
 */

import { hash } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import threads from 'node:worker_threads'
import type { KerberosLogin } from '../../../sdk.ts'
import { KerberosError } from './kerberos-error.ts'

/** After a KDC has not answered, no thread asks for so long, in milliseconds. */
const REST_MS = 100
/** The library cannot be told to give up, but those who wait for it can. */
const PATIENCE_MS = 10_000
/** For so long a password that was refused is not tried by the other threads: a KDC counts, and locks the principal. */
const REFUSED_MS = 5000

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

/** {@link inTurn}, for so long only. @param unwanted told of what comes after that */
export function inTurnSoon<T>(ask: () => Promise<T>, unwanted?: (late: T) => unknown): Promise<T> {
  return new Promise((resolve, reject) => {
    let isOver = false
    const timer = setTimeout(() => {
      isOver = true
      reject(new KerberosError('KRB_NO_KDC', `within ${PATIENCE_MS / 1000} s`))
    }, PATIENCE_MS)
    const unlessOver = async (): Promise<void> => {
      if (isOver) return
      const answer = await ask()
      if (isOver) unwanted?.(answer)
      else resolve(answer)
    }
    inTurn(unlessOver)
      .catch(reject)
      .finally(() => clearTimeout(timer))
  })
}

/** In a turn: asks, unless the same password was refused a moment ago. A lock that is held tells the others of that. */
export async function unlessRefused<T>({ principal, password }: KerberosLogin, ask: () => Promise<T>): Promise<T> {
  const { locks } = threads
  if (password === undefined || locks === undefined) return ask()
  const name = `vajra-mesh refused ${hash('sha256', JSON.stringify([principal, password]))}`
  // `query` would show the locks of this thread only.
  if (await locks.request(name, { ifAvailable: true }, (lock) => lock === null))
    throw new KerberosError('KRB_PASSWORD', principal)
  try {
    return await ask()
  } catch (thrown) {
    if (thrown instanceof KerberosError && thrown.code === 'KRB_PASSWORD') {
      const held = Promise.withResolvers<void>()
      const hold = (): Promise<void> => {
        held.resolve()
        return sleep(REFUSED_MS, undefined, { ref: false })
      }
      locks.request(name, hold).catch(() => held.resolve())
      await held.promise
    }
    throw thrown
  }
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
