/** The tickets of one log-in: that for the KDC, and one for each service. They are never renewed, only replaced. */

import type { KerberosLogin } from '../../../sdk.ts'
import type { Gss, Stepped } from './gss.ts'
import { unlessRefused } from './kdc-turn.ts'
import { KerberosError } from './kerberos-error.ts'
import { words } from './library.ts'
import { PrivateCache } from './private-cache.ts'

/** What the library allows unless it is told otherwise, in seconds. */
const USUAL_SKEW = 300

export class Tickets {
  /** When the first of them may have expired, by `Date.now()`: tickets end by the wall clock. */
  endsAt = Number.POSITIVE_INFINITY
  readonly #gss: Gss
  readonly #cache: PrivateCache
  readonly #credential = words()
  readonly #names = new Map<string, BigUint64Array>()
  #holders = 1

  private constructor(gss: Gss, cache: PrivateCache) {
    this.#gss = gss
    this.#cache = cache
  }

  /** Asks the KDC, unless the log-in is by a cache. They are held once. @throws KerberosError */
  static async get(gss: Gss, login: KerberosLogin): Promise<Tickets> {
    const tickets = new Tickets(gss, await unlessRefused(login, () => PrivateCache.open(gss.library, login)))
    try {
      const askedAt = Date.now()
      const seconds = await gss.credential(tickets.#cache.handle, tickets.#credential)
      if (seconds === 0) throw new KerberosError('KRB_EXPIRED', tickets.principal)
      tickets.#ends(askedAt, seconds)
      return tickets
    } catch (thrown) {
      const error = tickets.#blamed(thrown)
      await tickets.release()
      throw error
    }
  }

  get principal(): string {
    return this.#cache.principal
  }

  get services(): string[] {
    return [...this.#names.keys()]
  }

  has(service: string): boolean {
    return this.#names.has(service)
  }

  /** Asks the KDC for the ticket of a service. While they are held. */
  async add(service: string): Promise<void> {
    const name = await this.#gss.name(service)
    const context = words()
    try {
      const askedAt = Date.now()
      const { seconds } = await this.#gss.step(this.#credential[0]!, context, name[0]!, service)
      this.#ends(askedAt, seconds)
      this.#names.set(service, name)
    } catch (thrown) {
      await this.#gss.library.call('gss_release_name', words(), name)
      throw this.#blamed(thrown)
    } finally {
      this.#gss.end(context)
    }
  }

  /** For a service that was added, while they are held. Asks no KDC before {@link endsAt}. */
  step(context: BigUint64Array, service: string, answer?: Uint8Array): Promise<Stepped> {
    return this.#gss.step(this.#credential[0]!, context, this.#names.get(service)![0]!, service, answer)
  }

  hold(): this {
    this.#holders++
    return this
  }

  /** The last to do so takes them out of memory. Never rejects. */
  async release(): Promise<void> {
    if (--this.#holders === 0) await this.#free().catch(() => {})
  }

  /** The library counts whole seconds. */
  #ends(askedAt: number, seconds: number): void {
    this.endsAt = Math.min(this.endsAt, askedAt + (seconds - 1) * 1000)
  }

  /** To a clock that is far ahead, a new ticket looks expired. */
  #blamed(thrown: unknown): unknown {
    if (!(thrown instanceof KerberosError) || (thrown.code !== 'KRB_EXPIRED' && thrown.code !== 'KRB_CLOCK'))
      return thrown
    const offset = this.#cache.clockOffset
    if (Math.abs(offset) <= (thrown.code === 'KRB_CLOCK' ? 1 : USUAL_SKEW)) return thrown
    return new KerberosError('KRB_CLOCK', `${Math.abs(offset)} s ${offset < 0 ? 'ahead' : 'behind'}`)
  }

  async #free(): Promise<void> {
    const { library } = this.#gss
    for (const name of this.#names.values()) await library.call('gss_release_name', words(), name)
    if (this.#credential[0] !== 0n) await library.call('gss_release_cred', words(), this.#credential)
    await this.#cache.destroy()
  }
}
