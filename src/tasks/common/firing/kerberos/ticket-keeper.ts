/** Has valid tickets at hand: gets new ones when half the life of those in use is over, and only then lets go of these. */

import type { KerberosLogin } from '../../../sdk.ts'
import type { Gss } from './gss.ts'
import { inTurn, inTurnSoon } from './kdc-turn.ts'
import { KerberosError } from './kerberos-error.ts'
import { Tickets } from './tickets.ts'

const MOST_SERVICES = 256
/** In milliseconds. */
const SHORTEST_PAUSE = 250
const LONGEST_PAUSE = 5000
/** A KDC that refuses a password counts the tries, and locks the principal. */
const PAUSE_AFTER_REFUSAL = 60_000
const LONGEST_TIMER = 2 ** 31 - 1
const REFUSALS: readonly unknown[] = ['KRB_PASSWORD', 'KRB_UNFIT_KEYTAB', 'KRB_LOCKED', 'KRB_UNKNOWN_PRINCIPAL']

/** Threads and nodes that have begun together drift apart. */
const spread = (ms: number): number => ms * (0.8 + 0.2 * Math.random())
const pauseAfter = (failures: number): number => spread(Math.min(LONGEST_PAUSE, SHORTEST_PAUSE * 2 ** failures))

/** The ticket of a service that is being asked for, or that was refused and is not asked for before `notBefore`. */
interface Asked {
  readonly answer: Promise<void>
  failures: number
  notBefore: number
}

export class TicketKeeper {
  readonly #gss: Gss
  readonly #login: KerberosLogin
  readonly #asked = new Map<string, Asked>()
  #tickets: Tickets
  #timer: NodeJS.Timeout | undefined
  #renewsAt = Number.POSITIVE_INFINITY
  #renewal: Promise<void> | undefined
  /** Why the last renewal has failed. */
  #failure: unknown
  #failures = 0
  #isClosed = false

  constructor(gss: Gss, login: KerberosLogin, tickets: Tickets) {
    this.#gss = gss
    // A cache that somebody else has logged in to meanwhile is not taken.
    this.#login = { ...login, principal: tickets.principal }
    this.#tickets = tickets
    this.#planRenewal()
  }

  /** Valid tickets with one for the service, held: to be released. @throws KerberosError */
  async take(service: string): Promise<Tickets> {
    this.#gss.library.queue.admit()
    if (this.#isExpired && this.#failure === undefined) await this.#renew()
    for (;;) {
      if (this.#isClosed) throw new KerberosError('KRB_CLOSED')
      if (this.#isExpired) throw this.#failure ?? new KerberosError('KRB_EXPIRED', this.#tickets.principal)
      if (this.#tickets.has(service)) return this.#tickets.hold()
      await this.#ask(service)
    }
  }

  /** Does not wait for a KDC, or for conversations: what they hold is freed after them. */
  close(): Promise<void> {
    if (this.#isClosed) return Promise.resolve()
    this.#isClosed = true
    clearTimeout(this.#timer)
    return this.#tickets.release()
  }

  get #isExpired(): boolean {
    return Date.now() >= this.#tickets.endsAt
  }

  #ask(service: string): Promise<void> {
    const before = this.#asked.get(service)
    if (before !== undefined && performance.now() < before.notBefore) return before.answer
    if (before === undefined && this.#asked.size + this.#tickets.services.length >= MOST_SERVICES) {
      throw new KerberosError('KRB_FAILED', `a log-in has tickets for ${MOST_SERVICES} services at most`)
    }
    const answer = inTurnSoon(() => this.#add(service)).then(
      () => void this.#asked.delete(service),
      (thrown: unknown) => {
        asked.notBefore = performance.now() + pauseAfter(asked.failures++)
        throw thrown
      },
    )
    const asked: Asked = { answer, failures: before?.failures ?? 0, notBefore: Number.POSITIVE_INFINITY }
    this.#asked.set(service, asked)
    return answer
  }

  async #add(service: string): Promise<void> {
    if (this.#isClosed || this.#tickets.has(service)) return
    const tickets = this.#tickets.hold()
    await tickets.add(service).finally(() => tickets.release())
    if (this.#failure === undefined) this.#planRenewal()
  }

  #renew(): Promise<void> {
    if (this.#renewal !== undefined) return this.#renewal
    clearTimeout(this.#timer)
    this.#renewal = inTurn(() => this.#replace())
      .then(
        () => undefined,
        (thrown: unknown) => thrown,
      )
      .then((failure) => {
        this.#renewal = undefined
        this.#renewsAt = Number.POSITIVE_INFINITY
        this.#failure = failure
        this.#failures = failure === undefined ? 0 : this.#failures + 1
        if (failure === undefined) return this.#planRenewal()
        const isRefused = REFUSALS.includes((failure as KerberosError).code)
        this.#plan(isRefused ? spread(PAUSE_AFTER_REFUSAL) : pauseAfter(this.#failures - 1))
      })
    return this.#renewal
  }

  async #replace(): Promise<void> {
    if (this.#isClosed) return
    let spare = await Tickets.get(this.#gss, this.#login)
    try {
      for (const service of this.#tickets.services) {
        await spare.add(service).catch((thrown: KerberosError) => {
          // One that is gone from the KDC fails by itself, and does not keep the others from their tickets.
          if (thrown.code !== 'KRB_UNKNOWN_SERVICE') throw thrown
        })
      }
      if (!this.#isClosed) [this.#tickets, spare] = [spare, this.#tickets]
    } finally {
      void spare.release()
    }
    if (this.#isExpired) throw new KerberosError('KRB_EXPIRED', this.#login.principal)
  }

  #planRenewal(): void {
    this.#plan(Math.max(SHORTEST_PAUSE, spread((this.#tickets.endsAt - Date.now()) / 2)))
  }

  /** Never puts off what is planned. */
  #plan(inMs: number): void {
    const at = performance.now() + inMs
    if (this.#isClosed || at >= this.#renewsAt) return
    this.#renewsAt = at
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => void this.#renew(), Math.min(inMs, LONGEST_TIMER)).unref()
  }
}
