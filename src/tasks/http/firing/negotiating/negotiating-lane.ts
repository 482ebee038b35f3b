/** Around the lane of any driver: gives each request a token of its own, and lets it wait where there is none yet. */

import type { Values } from '../../../../suite/templates/text.ts'
import { errorCause } from '../../../common/firing/connecting/error-kind.ts'
import { LATE_MS } from '../../../common/firing/connecting/standstill.ts'
import { Sweep } from '../../../common/firing/connecting/sweep.ts'
import { type Lane, type LaneSink, NO_USER, Outcome, type StepPort } from '../../../lane.ts'
import type { HttpDriver, OpenOptions } from '../request/driver.ts'
import { NO_VALUES, type PreparedRequest } from '../request/prepared-request.ts'
import type { TokenStock, TokenTaker } from './token-stock.ts'
import { isMarked, TokenTemplate, WithToken } from './token-template.ts'

export interface Tokens {
  /** Not asked for by a lane whose requests have no mark. */
  stock(): TokenStock
  /** Has a token taken for a secret. */
  hide(token: string): void
}

interface Waiting extends TokenTaker {
  readonly endsAt: number
}

export class NegotiatingLane implements Lane {
  readonly #inner: Lane
  readonly #sink: LaneSink
  readonly #step: StepPort | undefined
  readonly #tokens: Tokens
  readonly #timeoutOf: (ticket: number) => number
  readonly #outcome = new Outcome()
  readonly #waiting = new Map<number, Waiting>()
  readonly #sweep: Sweep
  /** By ticket, of those that the driver has. */
  readonly #tokenOf: (string | undefined)[] = []
  readonly #waitedMs: number[] = []

  constructor(driver: HttpDriver, request: PreparedRequest, sink: LaneSink, options: OpenOptions, tokens: Tokens) {
    const { step, timeoutOf = () => request.timeoutMs } = options
    this.#sink = sink
    this.#step = step
    this.#tokens = tokens
    this.#timeoutOf = timeoutOf
    this.#sweep = new Sweep(Math.min(request.timeoutMs, LATE_MS), (now) => this.#look(now))
    const port: StepPort = {
      wantsHeaders: step?.wantsHeaders === true,
      wantsBody: step?.wantsBody === true,
      sparesBody: step?.sparesBody === true,
      hasCookies: step?.hasCookies === true,
      ...(step?.onlooker === undefined ? {} : { onlooker: step.onlooker }),
      valuesOf: (ticket) => new WithToken(this.#valuesOf(ticket), this.#tokenOf[ticket]),
      cookiesOf: (ticket, site) => step?.cookiesOf(ticket, site),
      answered: (ticket, url, answer, kind) => (step === undefined ? kind : step.answered(ticket, url, answer, kind)),
    }
    this.#inner = driver.open(
      { ...request, template: new TokenTemplate(request.template) },
      { settled: (ticket, outcome) => this.#settled(ticket, outcome) },
      { ...options, step: port },
    )
  }

  get sharesWith(): object | undefined {
    return this.#inner.sharesWith
  }

  warm(executions: number, share: number): unknown {
    return Promise.all([this.#inner.warm?.(executions, share), this.#tokens.stock().warm(executions)])
  }

  fire(ticket: number, index: number, user: number): void {
    if (!isMarked(this.#valuesOf(ticket))) return this.#send(ticket, index, user, undefined, 0)
    const since = performance.now()
    const stock = this.#tokens.stock()
    const token = stock.take(since)
    if (token !== undefined) return this.#send(ticket, index, user, token, 0)
    const timeoutMs = this.#timeoutOf(ticket)
    const waiting: Waiting = {
      endsAt: since + (user === NO_USER ? Math.min(timeoutMs, LATE_MS) : timeoutMs),
      got: (made) => {
        const now = performance.now()
        if (now >= waiting.endsAt) return this.#refuse(ticket, 'kerberos', 'KRB_LATE')
        this.#waiting.delete(ticket)
        this.#send(ticket, index, user, made, now - since)
      },
      failed: (thrown) => this.#refuse(ticket, 'kerberos', errorCause(thrown) ?? 'KRB_FAILED'),
    }
    this.#waiting.set(ticket, waiting)
    stock.wait(waiting)
    this.#sweep.wake()
  }

  #valuesOf(ticket: number): Values {
    return this.#step?.valuesOf(ticket) ?? NO_VALUES
  }

  #send(ticket: number, index: number, user: number, token: string | undefined, waitedMs: number): void {
    // An answer may repeat it.
    if (token !== undefined && this.#step?.onlooker !== undefined) this.#tokens.hide(token)
    this.#tokenOf[ticket] = token
    this.#waitedMs[ticket] = waitedMs
    this.#inner.fire(ticket, index, user)
  }

  #settled(ticket: number, outcome: Readonly<Outcome>): void {
    const waitedMs = this.#waitedMs[ticket]!
    const isRefused = outcome.status === 401 && outcome.kind === 'http_4xx' && this.#tokenOf[ticket] !== undefined
    this.#tokenOf[ticket] = undefined
    if (waitedMs === 0 && !isRefused) return this.#sink.settled(ticket, outcome)
    const own = Object.assign(this.#outcome, outcome)
    own.waitedMs += waitedMs
    if (isRefused) own.cause = 'KRB_REFUSED'
    this.#sink.settled(ticket, own)
  }

  /** Of one that waits: it never left. */
  #refuse(ticket: number, kind: string, cause: string | null): void {
    this.#tokens.stock().withdraw(this.#waiting.get(ticket)!)
    this.#waiting.delete(ticket)
    const outcome = this.#outcome.begin(kind)
    outcome.cause = cause
    outcome.left = false
    this.#sink.settled(ticket, outcome)
  }

  /** @returns whether there is more to look after */
  #look(now: number): boolean {
    for (const [ticket, { endsAt }] of this.#waiting) if (now >= endsAt) this.#refuse(ticket, 'kerberos', 'KRB_LATE')
    return this.#waiting.size > 0
  }

  over(ticket: number): void {
    this.#inner.over?.(ticket)
  }

  cut(ticket: number, kind: string): void {
    if (this.#waiting.has(ticket)) this.#refuse(ticket, kind, null)
    else this.#inner.cut(ticket, kind)
  }

  close(): Promise<void> {
    this.#sweep.stop()
    for (const waiting of this.#waiting.values()) this.#tokens.stock().withdraw(waiting)
    this.#waiting.clear()
    this.#tokenOf.length = 0
    return this.#inner.close()
  }
}
