/** A security context with one service. Its calls run one after the other, and it is freed behind the last. */

import type { KerberosContext } from '../../../sdk.ts'
import type { Gss } from './gss.ts'
import { KerberosError } from './kerberos-error.ts'
import { words } from './library.ts'
import type { TicketKeeper } from './ticket-keeper.ts'
import type { Tickets } from './tickets.ts'

export class Conversation implements KerberosContext {
  readonly #gss: Gss
  readonly #keeper: TicketKeeper
  readonly #service: string
  readonly #open: Set<Conversation>
  readonly #context = words()
  #tickets: Tickets | undefined
  #last: Promise<unknown> = Promise.resolve()
  #state: 'talking' | 'complete' | 'failed' = 'talking'

  /** @param open it is among them until it is closed */
  constructor(gss: Gss, keeper: TicketKeeper, service: string, open: Set<Conversation>) {
    this.#gss = gss
    this.#keeper = keeper
    this.#service = service
    this.#open = open.add(this)
  }

  step(answer?: Uint8Array): Promise<{ readonly token: Uint8Array; readonly isComplete: boolean }> {
    return this.#next('talking', async () => {
      this.#state = 'failed'
      const said = this.#tickets === undefined ? undefined : (answer ?? new Uint8Array())
      this.#tickets ??= await this.#keeper.take(this.#service)
      const { token, isComplete } = await this.#tickets.step(this.#context, this.#service, said)
      this.#state = isComplete ? 'complete' : 'talking'
      if (isComplete) this.#letGo()
      return { token, isComplete }
    })
  }

  wrap(message: Uint8Array): Promise<Uint8Array> {
    return this.#next('complete', () => this.#gss.wrap(this.#context[0]!, message))
  }

  unwrap(token: Uint8Array): Promise<Uint8Array> {
    return this.#next('complete', () => this.#gss.unwrap(this.#context[0]!, token))
  }

  close(): void {
    if (!this.#open.delete(this)) return
    void this.#last.then(() => {
      this.#gss.end(this.#context)
      this.#letGo()
    })
  }

  #letGo(): void {
    void this.#tickets?.release()
    this.#tickets = undefined
  }

  #next<T>(needed: 'talking' | 'complete', call: () => Promise<T>): Promise<T> {
    if (!this.#open.has(this)) return Promise.reject(new KerberosError('KRB_CLOSED'))
    const result = this.#last.then(() => {
      if (this.#state !== needed) throw new KerberosError('KRB_BAD_ANSWER', 'a message is out of its turn')
      return call()
    })
    this.#last = result.catch(() => {})
    return result
  }
}
