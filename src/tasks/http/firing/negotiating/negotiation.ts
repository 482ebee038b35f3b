/** SPNEGO (RFC 4559) for one `http` task. The token goes with the first request: no 401 is waited for. */

import type { CredentialSource } from '../../../../credentials/credential-source.ts'
import type { Auth } from '../../../../suite/contents/auth-spec.ts'
import type { RequestCredentials } from '../../../common/firing/connecting/request-credentials.ts'
import { inSetup, type Kerberos, kerberosOf } from '../../../common/firing/kerberos/kerberos-of.ts'
import { Surroundings } from '../../../common/firing/surroundings.ts'
import type { HttpDriver } from '../request/driver.ts'
import type { HttpRequestParameters } from '../request/prepared-request.ts'
import { serviceAt, tokenFor } from './http-service.ts'
import { NegotiatingLane } from './negotiating-lane.ts'
import { TokenStock } from './token-stock.ts'
import { MARK } from './token-template.ts'

export class Negotiation {
  readonly #credentials: CredentialSource
  readonly #surroundings: Surroundings
  readonly #stocks = new Map<string, TokenStock>()
  #kerberos: Kerberos | undefined

  /** @param scope steps with the same one log in once */
  constructor(credentials: CredentialSource, scope: object | undefined) {
    this.#credentials = credentials
    this.#surroundings = new Surroundings('http', scope)
  }

  /** Logs in, and gets the ticket of the target. @throws VajraError `TASK_SETUP_FAILED` */
  async setup(auth: Auth, parameters: HttpRequestParameters): Promise<void> {
    const kerberos = (await kerberosOf(auth, { ...this.#surroundings.offers(), credentials: this.#credentials }))!
    this.#kerberos = kerberos
    await inSetup(auth, tokenFor(kerberos, parameters))
  }

  /** With the place of the token kept free. */
  marked(credentials: RequestCredentials): RequestCredentials {
    return { ...credentials, headers: { ...credentials.headers, authorization: MARK } }
  }

  /** The same driver, for requests that were {@link marked}. */
  around(driver: HttpDriver): HttpDriver {
    return {
      prepare: (request) => driver.prepare(request),
      rehearse: () => driver.rehearse(),
      open: (request, sink, options) => {
        let stock: TokenStock | undefined
        return new NegotiatingLane(driver, request, sink, options, {
          stock: () => (stock ??= this.#stockFor(request.parts.host)),
          hide: (token) => this.#credentials.hide(token),
        })
      },
    }
  }

  #stockFor(host: string): TokenStock {
    const kerberos = this.#kerberos!
    const service = serviceAt(kerberos, host)
    const stock = this.#stocks.get(service) ?? new TokenStock(() => kerberos.client.negotiate(service))
    this.#stocks.set(service, stock)
    return stock
  }

  close(): Promise<void> {
    for (const stock of this.#stocks.values()) stock.close()
    return this.#surroundings.leave()
  }
}
