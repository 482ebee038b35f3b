/** Before koffi, which throws above 256 calls at once, and before the four threads that the whole process has for them. */

import { KerberosError } from './kerberos-error.ts'

/** For so many koffi can keep memory, which it would else map anew for each call. */
export const AT_ONCE = 32
const MOST_WAITING = 16_384

export class CallQueue {
  readonly #waiting = new Set<() => void>()
  #running = 0

  /** For new work. What has begun goes on, and gives back what it has taken, however many wait. @throws KerberosError */
  admit(): void {
    if (this.#waiting.size >= MOST_WAITING) throw new KerberosError('KRB_BUSY')
  }

  async run<T>(call: () => Promise<T>): Promise<T> {
    if (this.#running < AT_ONCE) this.#running++
    else await new Promise<void>((turn) => this.#waiting.add(turn))
    try {
      return await call()
    } finally {
      const [next] = this.#waiting
      if (next === undefined) this.#running--
      else {
        this.#waiting.delete(next)
        next()
      }
    }
  }
}
