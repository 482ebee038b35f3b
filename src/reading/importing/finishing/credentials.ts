/** Other tools keep credentials in their files, and suites do not: each becomes a variable of the environment. */

import { isCredentialHeader, parseReference } from '../../../suite/notation/references.ts'
import { percentDecoded } from '../../../suite/notation/url.ts'
import { namesIn, parseTemplate } from '../../../suite/templates/template.ts'
import type { Written } from '../common/importer.ts'
import type { Remarks } from '../common/remarks.ts'
import { mapOf, partsOf, requestsOf } from './parts.ts'

/** By the name of its variable: the value that the file had, if it had one. */
export type Credentials = Map<string, string | undefined>

/** Where `auth` has secrets, and what their variables are called. */
const OF_AUTH = [
  [[], 'bearer', 'TOKEN'],
  [['basic'], 'password', 'PASSWORD'],
  [['apiKey'], 'value', 'API_KEY'],
  [['oauth2'], 'clientSecret', 'CLIENT_SECRET'],
  [['mtls'], 'passphrase', 'PASSPHRASE'],
] as const

const SCHEME = /^(?:Bearer|Basic|Token|JWT|ApiKey) +(?=\S)/i
const USER = /^(\w+:\/\/)([^/?#:]*)(?::([^/?#]*))?@/

class Replacer {
  readonly credentials: Credentials = new Map()
  /** Variables of the suite that have stood in a credential. */
  readonly secretVariables = new Set<string>()
  readonly #variables: Written
  readonly #remarks: Remarks
  readonly #prefix: string

  constructor(variables: Written, remarks: Remarks, prefix: string) {
    this.#prefix = prefix
    this.#variables = variables
    this.#remarks = remarks
  }

  /** @param takesValues of answers and of data, which stay as they are */
  replace(map: Written, key: string, wanted: string, takesValues: boolean): void {
    const written = [map[key]].flat().join(', ')
    if (map[key] === undefined || parseReference(written) !== undefined) return
    const [scheme = ''] = takesValues ? (SCHEME.exec(written) ?? []) : []
    const parsed = parseTemplate(written.slice(scheme.length))
    const parts = parsed.ok ? parsed.parts : [written.slice(scheme.length)]
    const names = [...namesIn(written)]
    const isKnown = (name: string) => name.startsWith('env.') || Object.hasOwn(this.#variables, name)
    if (takesValues && names.length > 0 && !names.some(isKnown)) return
    for (const name of names) this.secretVariables.add(name)
    const values = parts.map((part) => (typeof part === 'string' ? part : this.#variables[part.name]))
    const value = values.every((one) => typeof one === 'string') ? values.join('') : undefined
    const only = parts.length === 1 && typeof parts[0] === 'object' ? parts[0].name : undefined
    const isOfEnvironment = only?.startsWith('env.') === true && /^env\.\w+$/.test(only)
    const name = isOfEnvironment ? only.slice(4) : this.#nameFor(this.#prefix + (only ?? wanted), value)
    map[key] = `${scheme.trim()} env:${name}`.trim()
    if (this.credentials.has(name)) return
    this.credentials.set(name, value)
    if (this.#prefix !== '' && value !== undefined) return
    const how = isOfEnvironment ? '' : `, to what the file had${scheme === '' ? '' : ` after ${scheme.trim()}`}`
    this.#remarks.comment(map, `a credential: set ${name} where the suite runs${how}`, key)
  }

  #nameFor(wanted: string, value: string | undefined): string {
    const base = wanted
      .replace(/([a-z])([A-Z])/g, '$1_$2')
      .replace(/\W+/g, '_')
      .replace(/^(?=\d|$)/, '_')
      .toUpperCase()
    for (let number = 1; ; number++) {
      const name = number === 1 ? base : `${base}_${number}`
      if (!this.credentials.has(name) || this.credentials.get(name) === value) return name
    }
  }
}

const isRelative = ({ url }: Written): boolean => !/^\w+:\/\//.test(String(url))

/** A name without a password is a key, and so a secret itself. */
function sendAsKey(name: string, requests: readonly Written[], remarks: Remarks): void {
  for (const request of requests.filter(({ auth }) => auth === undefined)) {
    const headers = mapOf(request.headers) ?? {}
    headers.authorization ??= `Basic ${Buffer.from(`${name}:`).toString('base64')}`
    request.headers = headers
    remarks.comment(headers, 'the name in the address is a key: it and a colon, in base64', 'authorization')
  }
}

/** @param prefix of the variables whose values the file has */
export function takeOutCredentials(suite: Written, remarks: Remarks, prefix: string): Credentials {
  const variables = mapOf(suite.variables) ?? {}
  const replacer = new Replacer(variables, remarks, prefix)
  const requests = requestsOf(suite)
  for (const [holder, key] of [[suite, 'target'], ...requests.map((request) => [request, 'url'] as const)] as const) {
    const [whole, scheme = '', username, password] = USER.exec(String(holder[key])) ?? []
    if (whole === undefined) continue
    holder[key] = scheme + String(holder[key]).slice(whole.length)
    const name = percentDecoded(username!)
    if (password) holder.auth ??= { basic: { username: name, password: percentDecoded(password) } }
    else if (holder.auth === undefined && name !== '')
      sendAsKey(name, holder === suite ? requests.filter(isRelative) : [holder], remarks)
  }
  for (const holder of [...partsOf(suite), ...requests]) {
    for (const [path, key, name] of OF_AUTH) {
      const map = path.reduce<Written | undefined>((outer, inner) => mapOf(outer?.[inner]), mapOf(holder.auth))
      if (map !== undefined) replacer.replace(map, key, name, false)
    }
    const headers = mapOf(holder.headers) ?? {}
    for (const name of Object.keys(headers).filter(isCredentialHeader)) replacer.replace(headers, name, name, true)
  }
  const used = namesIn(suite)
  const gone = [...replacer.secretVariables].filter((name) => !used.has(name))
  for (const name of gone) delete variables[name]
  if (Object.keys(variables).length === 0) delete suite.variables
  const { env } = suite
  if (Array.isArray(env)) {
    // In place: comments know the list by its identity.
    env.splice(0, env.length, ...env.filter((entry) => !gone.includes(`env.${String(entry).split('=')[0]}`)))
    if (env.length === 0) suite.env = undefined
  }
  return replacer.credentials
}
