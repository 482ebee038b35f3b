/** Cookies that were copied with a request, and that a login before it gives anew. */

import type { Written } from '../common/importer.ts'
import type { Sent } from '../recorded/writer.ts'

const cookiesOf = ({ headers }: Sent): string[] =>
  headers.flatMap(([name, value]) => (name === 'cookie' ? value.split(';').map((one) => one.trim()) : []))

const hostOf = ({ url }: Sent): string => url.replace(/^\w+:\/\/|[/?].*/gs, '')

export class Sessions {
  /** By host: the cookies that its login was sent with, and so has not given. */
  readonly #before = new Map<string, readonly string[]>()

  /** A login is what posts a password. @param http the request as the suite has it */
  note(sent: Sent, http: Written): void {
    const isLogin = sent.method === 'POST' && /\{\{env\.\w*(PASS|PWD)/.test(JSON.stringify(http))
    if (isLogin && !this.#before.has(hostOf(sent))) this.#before.set(hostOf(sent), cookiesOf(sent))
  }

  /** A header `cookie` is sent in place of those that answers have set. */
  renewed(sent: Sent): { readonly sent: Sent; readonly doubts: readonly string[] } {
    const before = this.#before.get(hostOf(sent))
    const isNew = (cookie: string) => /^[\w.-]+=[^\uFDD0]*$/.test(cookie) && before?.includes(cookie) === false
    const names = cookiesOf(sent).flatMap((cookie) => (isNew(cookie) ? [cookie.split('=')[0]] : []))
    if (names.length === 0) return { sent, doubts: [] }
    return {
      sent: { ...sent, headers: sent.headers.filter(([name]) => name !== 'cookie') },
      doubts: [`sends the cookies that the login sets, not those that were copied (${names.join(', ')})`],
    }
  }
}
