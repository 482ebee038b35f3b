/**
 * A request has a mark where its token belongs. That goes wherever a credential goes, after redirects and into the calls of
 * scripts, and nowhere else; the token takes its place last of all.
 */

import { Unfilled, type Values } from '../../../../suite/templates/text.ts'
import { GivenRequest } from '../following/whole-request.ts'
import type { CookiesOf, FilledMessage, FilledParts, MessageTemplate } from '../request/request-template.ts'

/** Value of the header `authorization`. No data can have it. */
export const MARK = `Negotiate ${crypto.randomUUID()}`

/** Whether the request that is made of these has the mark. */
export function isMarked(values: Values): boolean {
  if (!(values instanceof GivenRequest)) return true
  return !(values.given instanceof Unfilled) && values.given.headers.includes(MARK)
}

/** What a driver is given in the place of the values of a request. */
export class WithToken implements Values {
  readonly values: Values
  /** Empty for a request without the mark. */
  readonly authorization: string

  constructor(values: Values, token: string | undefined) {
    this.values = values
    this.authorization = token === undefined ? '' : `Negotiate ${token}`
  }

  get(name: string, body?: string): string | undefined {
    return this.values.get(name, body)
  }
}

export class TokenTemplate implements MessageTemplate {
  readonly #marked: MessageTemplate
  readonly isConstant = false

  constructor(marked: MessageTemplate) {
    this.#marked = marked
  }

  fillMessage(given: Values, cookiesOf: CookiesOf | null): FilledMessage | Unfilled {
    const { values, authorization } = given as WithToken
    const filled = this.#marked.fillMessage(values, cookiesOf)
    if (filled instanceof Unfilled || authorization === '') return filled
    return { url: filled.url, message: filled.message.replace(MARK, authorization) }
  }

  fillParts(given: Values, cookiesOf: CookiesOf | null): FilledParts | Unfilled {
    const { values, authorization } = given as WithToken
    const filled = this.#marked.fillParts(values, cookiesOf)
    if (filled instanceof Unfilled || authorization === '') return filled
    const headers = filled.headers.map((text) => (text === MARK ? authorization : text))
    return { ...filled, headers, bytes: filled.bytes + authorization.length - MARK.length }
  }
}
