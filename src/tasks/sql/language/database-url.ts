/** URLs of databases, as their own clients have them. Whether TLS is spoken stands in the query, not in the scheme. */

import { oneOf, show } from '../../../suite/notation/show.ts'
import { slotsOf } from '../../../suite/templates/template.ts'
import type { EndpointRules } from '../../common/language/endpoint.ts'
import type { Dialect } from './sql-parameters.ts'

const schemes = (tls: { readonly secure?: true }): EndpointRules['schemes'] => ({
  postgres: { port: 5432, ...tls },
  postgresql: { port: 5432, ...tls },
  mysql: { port: 3306, ...tls },
  mariadb: { port: 3306, ...tls },
})

export const SQL_ENDPOINT: EndpointRules = {
  schemes: schemes({}),
  example: 'postgres://db.shop.example:5432/shop',
  auth: ['basic', 'kerberos'],
}

export const SECURE_ENDPOINT: EndpointRules = { ...SQL_ENDPOINT, schemes: schemes({ secure: true }) }

export function dialectOf(url: string): Dialect | undefined {
  if (/^postgres(ql)?:/i.test(url)) return 'postgres'
  return /^(mysql|mariadb):/i.test(url) ? 'mysql' : undefined
}

/** The query, by names in lower case and without dashes and underscores: each client spells them in its way. */
export function settingsOf(url: string): ReadonlyMap<string, string> {
  return new Map([...queryOf(url)].map(([name, value]) => [plain(name), value]))
}

const queryOf = (url: string): URLSearchParams => new URLSearchParams(/\?([^#]*)/.exec(url)?.[1])
const plain = (word: string): string => word.toLowerCase().replace(/[-_]/g, '')

/** `authority`: the certificate may be for any name. `any`: it is not looked at. */
export type TlsMode = 'off' | 'full' | 'authority' | 'any'

const TLS_SETTINGS = ['sslmode', 'ssl', 'tls', 'usessl']
const TLS_MODES: Readonly<Record<TlsMode, readonly string[]>> = {
  off: ['disable', 'disabled', 'false', '0'],
  full: ['require', 'required', 'verifyfull', 'verifyidentity', 'true', '1'],
  authority: ['verifyca'],
  any: ['noverify', 'skipverify', 'trust'],
}

function modeNamed(word: string): TlsMode | undefined {
  return (Object.keys(TLS_MODES) as TlsMode[]).find((mode) => TLS_MODES[mode].includes(plain(word)))
}

/** Undefined where the URL does not say. */
export function tlsModeOf(url: string): TlsMode | undefined {
  const settings = settingsOf(url)
  const word = TLS_SETTINGS.map((name) => settings.get(name)).find((one) => one !== undefined)
  return word === undefined ? undefined : modeNamed(word)
}

const FOLLOWED: Readonly<Record<Dialect, readonly string[]>> = {
  postgres: ['user', 'application_name', 'options', 'channel_binding', 'krbsrvname'],
  mysql: ['user', 'allowPublicKeyRetrieval'],
}

/** Settings that would lead elsewhere, or to less safety, if they were passed over. */
const REFUSED: readonly (readonly [names: RegExp, hint: string])[] = [
  [/^(sslrootcert|sslca)$/, 'name the authority beside the URL: `tls: { ca: { file: ca.pem } }`'],
  [/^(sslcert|sslkey|sslpassword)$/, 'give the certificate as `auth: { mtls: { cert: file:/…, key: file:/… } }`'],
  [/^(host|hostaddr|port|dbname)$/, 'write host, port and database in their places; a Unix socket is `socket: /path`'],
  [/^(socket|socketpath|unixsocket)$/, 'write `socket: /path` beside the URL'],
  [/^(schema|currentschema|searchpath)$/, 'write options=-csearch_path%3DNAME'],
  [/^(password|passwd|pwd|passfile)$/, 'write `auth: { basic: { username: …, password: env:NAME } }`'],
  [/^(requiressl|sslaccept)$/, 'write sslmode=require, or sslmode=disable'],
  [/^pgbouncer$/, 'write `prepared: false` beside the URL'],
]

export interface UrlRemark {
  readonly message: string
  readonly hint: string
  readonly isWarning?: true
}

/** Ways of other clients that keep a URL from being read. Nothing of it is shown, for it may have a password. */
export function foreignUrlRemark(url: string): UrlRemark | undefined {
  const like = `write it like ${SQL_ENDPOINT.example}`
  if (/^jdbc:/i.test(url)) {
    return { message: 'this is a URL of JDBC', hint: 'leave out `jdbc:`, and give user and password as `auth.basic`' }
  }
  if (/^[a-z]+\+\w+:/i.test(url)) {
    return { message: 'the scheme names a driver', hint: 'leave out the + and what follows it in the scheme' }
  }
  if (/^\s*\w+\s*=|@(tcp|unix)\(/i.test(url)) {
    return { message: 'this is no URL', hint: `${like}, and give user and password as \`auth.basic\`` }
  }
  const authority = /^\w+:\/\/([^/?#]*)/.exec(url)?.[1]
  if (authority === undefined) return undefined
  if (/^[^:@]+@[^@]*$/.test(authority)) {
    const hint = 'take it out, and write `auth: { basic: { username: …, password: env:NAME } }`, or `user: NAME` alone'
    return { message: 'the URL has a user name in it', hint }
  }
  if (authority.includes(',') && !url.includes('@')) {
    return { message: 'the URL has several hosts', hint: 'name one, and give each of the others a step or a scenario' }
  }
  if (authority !== '') return undefined
  return { message: 'the URL has no host', hint: `${like}; for a Unix socket write localhost, and \`socket: /path\`` }
}

/** Of a URL that can be read. */
export function settingRemarks(url: string, dialect: Dialect): UrlRemark[] {
  const remarks: UrlRemark[] = []
  for (const { name } of slotsOf(url).filter((slot) => !/^(env\.|node$)/.test(slot.name))) {
    const message = `{{${name}}} cannot stand in the URL: connections outlast iterations`
    remarks.push({ message, hint: 'it takes {{env.NAME}} and {{node}}; give each database a step of its own' })
  }
  if (/^[^?]*[&;]\w+=/.test(url)) {
    remarks.push({
      message: 'a setting stands in the name of the database',
      hint: 'write ? before the first, and & between them',
    })
  }
  const modes = [...queryOf(url)]
    .filter(([name]) => TLS_SETTINGS.includes(plain(name)))
    .map(([, value]) => modeNamed(value))
  if (modes.includes('off') && modes.some((mode) => mode !== undefined && mode !== 'off')) {
    remarks.push({ message: 'the URL switches TLS both on and off', hint: 'keep one setting, as sslmode=require' })
  }
  for (const [written, value] of queryOf(url)) {
    const name = plain(written)
    const refusal = REFUSED.find(([names]) => names.test(name))?.[1]
    if (refusal !== undefined) remarks.push({ message: `${show(written)} cannot stand in the URL`, hint: refusal })
    else if (TLS_SETTINGS.includes(name)) {
      if (modeNamed(value) !== undefined) continue
      const message = `${written}=${show(value)} does not say whether TLS is spoken, and figures depend on that`
      remarks.push({ message, hint: 'write sslmode=disable, require, verify-ca or verify-full' })
    } else if (!FOLLOWED[dialect].some((one) => plain(one) === name)) {
      const hint = `take it out; what counts there is ${oneOf(['sslmode', ...FOLLOWED[dialect]])}`
      remarks.push({ message: `${show(written)} in the URL has no effect`, hint, isWarning: true })
    }
  }
  return remarks
}
