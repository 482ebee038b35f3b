/** URLs of the protocols: `postgres://db:5432/shop`, `wss://shop.example/live`. */

import { oneOf, show } from '../../../suite/notation/show.ts'
import type { Parsed } from '../../../suite/notation/units.ts'
import { resolveUrlTemplate } from '../../../suite/templates/url-template.ts'
import type { Address } from './endpoint-spec.ts'

export interface Addressing {
  /** By name, the usual one first: the port where none is written, and whether TLS is spoken. */
  readonly schemes: Readonly<Record<string, { readonly port: number; readonly secure?: true }>>
  /** The schemes that http and https of the suite's `target` become, where URLs may be relative to it. */
  readonly relative?: readonly [plain: string, secure: string]
  readonly example: string
}

const bad = (message: string, hint: string): Parsed<never> => ({ ok: false, message, hint })

/** Never shows what stands before an `@`. @param target of the suite */
export function readAddress(text: string, target: string | undefined, addressing: Addressing): Parsed<Address> {
  const { schemes, relative, example } = addressing
  const [, written, authority = '', rest = ''] = /^([a-z][a-z\d+.:-]*):\/\/([^/?#]*)(.*)$/is.exec(text) ?? []
  const isRelative = written === undefined && relative !== undefined && !/^[\w.-]+:\d+/.test(text)
  // A slash in a password ends the host early. Paths of the web may have an @, but then the host is whole.
  const isCut = relative === undefined && /^[^?]*@/.test(rest)
  const isOdd = !isRelative && text.includes('@') && !/^(\[.*\]|[^:]+)(:\d+)?$/.test(authority)
  if (authority.includes('@') || isCut || isOdd) {
    const hint = 'take it out, and write `auth: { basic: { username: …, password: env:NAME } }`'
    return bad('the URL has a user name or password in it, and a literal credential is not allowed', hint)
  }
  if (/[?&;,\s](password|passwd|pwd)=[^{]/i.test(text)) {
    return bad(
      'the URL has a password in it, and a literal credential is not allowed',
      'give it in `auth`, by reference',
    )
  }
  if (isRelative) {
    const whole = resolveUrlTemplate(text, target)
    if (!whole.ok) return whole
    const scheme = whole.value.startsWith('https:') ? relative[1] : relative[0]
    const { hostname, port } = new URL(target!)
    const own = `${hostname}:${port || (whole.value.startsWith('https:') ? 443 : 80)}`
    return readAddress(whole.value.replace(/^https?:\/\/[^/]*/, `${scheme}://${own}`), undefined, addressing)
  }
  // What consoles give to be copied is often a command or a list of settings, with a key among them.
  if (written === undefined && /\S\s+\S|=/.test(text)) return bad('this is no URL', `write it like ${example}`)
  if (text !== text.trim()) return bad('the URL has a space or a line break at one of its ends', 'take that out')
  const name = written?.toLowerCase() ?? ''
  if (!Object.hasOwn(schemes, name)) {
    const names = oneOf(Object.keys(schemes).map((one) => `${one}://`))
    return bad(`${show(text)} does not begin with ${names}`, `write it like ${example}`)
  }
  const { port: usual, secure = false } = schemes[name]!
  const whole = /^$|\\/.test(authority) ? undefined : resolveUrlTemplate(`http://${authority}${rest}`, undefined)
  if (whole?.ok !== true) {
    const why = authority.includes('{{') ? 'has a template in its host' : 'is not a URL'
    return bad(`${show(text)} ${why}`, `write it like ${example}`)
  }
  const { hostname } = new URL(whole.value)
  const port = Number(/:(\d+)$/.exec(authority)?.[1] ?? usual)
  const origin = `${name}://${hostname}:${port}`
  const url = whole.value.replace(/^http:\/\/[^/]*/, origin)
  return { ok: true, value: { url, origin, host: hostname.replace(/^\[|\]$/g, ''), port, secure } }
}
