/** An HTTP sampler with the defaults and managers that hold for it, as `http`. */

import { isCredentialHeader } from '../../../suite/notation/references.ts'
import { formatDuration } from '../../../suite/notation/units.ts'
import type { Written } from '../common/importer.ts'
import { bodyOf, queryOf, unspaced, withoutSecrets } from './bodies.ts'
import { type Element, entries, isOn, property, said, type Tag } from './plan/elements.ts'
import type { Reading } from './plan/reading.ts'
import { environmentName } from './plan/values.ts'

/** JMeter's `httpsampler.max_redirects`. */
const REDIRECTS = 20

const ARGUMENTS = ['HTTPsampler.Arguments', 'Arguments.arguments']

/** @param scope what holds for the sampler, the outermost first */
export function requestOf(sampler: Element, scope: readonly Element[], reading: Reading, doubts: string[]): Written {
  const { values, ledger } = reading
  const defaults = scope.filter((one) => one.attributes.guiclass === 'HttpDefaultsGui').reverse()
  const nearest = [sampler, ...defaults]
  const get = (key: string) => nearest.map((one) => said(one, `HTTPSampler.${key}`).trim()).find(Boolean) ?? ''
  const http: Written = {}
  for (const one of defaults) ledger.took(one, http)

  const method = values.literal(get('method'))?.toUpperCase()
  if (method === undefined) doubts.push('the method changes during the run: GET is taken')
  http.method = method || 'GET'
  const url = urlOf(get, reading, doubts)
  const headers = headersOf(sampler, scope, http, reading)
  const given = nearest.flatMap((one) => entries(one, ...ARGUMENTS))
  const hasBody = /^(POST|PUT|PATCH)$/.test(String(http.method)) || isOn(sampler, 'HTTPSampler.postBodyRaw')
  const mayHaveBody = !/^(GET|HEAD|OPTIONS)$/.test(String(http.method))
  const isWhole = /^https?:\/\//.test(values.literal(/^[^/]*\/{0,2}/.exec(get('path'))![0]) ?? '')
  const isUnsent = !hasBody && (isWhole || http.method === 'HEAD')
  // JMeter sends those of a DELETE twice.
  const hasForm = http.method === 'DELETE' && given.length > 0
  if (isUnsent && !hasForm && given.length > 0) {
    doubts.push('its parameters are not sent: JMeter adds none to a whole URL, or to a HEAD')
  }
  const query = hasBody || isUnsent ? '' : queryOf(given, values)
  http.url = query === '' ? url : `${url}${url.includes('?') ? '&' : '?'}${query}`
  const body = (hasBody && mayHaveBody) || hasForm ? bodyOf(sampler, given, headers, reading, doubts) : {}
  if (hasBody && !mayHaveBody && given.some((one) => said(one, 'Argument.value').trim() !== '')) {
    doubts.push(`its body is left out: ${String(http.method)} has none here`)
  }
  const auth = authOf(scope, url, headers, http, reading)
  Object.assign(http, Object.keys(headers).length > 0 && { headers }, body, auth && { auth })

  if (isOn(sampler, 'HTTPSampler.follow_redirects') || isOn(sampler, 'HTTPSampler.auto_redirects')) {
    http.redirects = REDIRECTS
  }
  if (!isOn(sampler, 'HTTPSampler.use_keepalive')) http.connections = 'perRequest'
  const [connect = 0, answer = 0] = ['connect', 'response'].map((key) =>
    Math.min(values.number(get(`${key}_timeout`), 0, 'a time-out'), 1_800_000),
  )
  if (connect > 0) {
    http.timeout = { connect: formatDuration(connect), total: formatDuration(connect + (answer > 0 ? answer : 30_000)) }
  } else if (answer > 0) http.timeout = formatDuration(answer)
  if (nearest.some((one) => isOn(one, 'HTTPSampler.image_parser'))) {
    doubts.push('pictures, styles and scripts of the page are not fetched: add steps for those that count')
  }
  if (!/^(utf-?8)?$/i.test(values.literal(get('contentEncoding')) ?? '') && given.length > 0) {
    doubts.push('this is sent in UTF-8, not in the encoding that the sampler names')
  }
  if (get('proxyHost') !== '') doubts.push('JMeter sent this through a proxy: name it in `proxy`')
  if (get('ipSource') !== '') doubts.push('the address that requests come from is not chosen here')
  return http
}

function urlOf(get: (key: string) => string, reading: Reading, doubts: string[]): string {
  const { values } = reading
  // What a path begins with decides what it is, so that is filled in where it can be.
  const head = /^(?:https?:\/\/)?(?:\$\{[^{}]*\}|[^/?])*/i
  const path = withoutSecrets(get('path')).replace(head, (text) => values.literal(text) ?? text)
  const [, whole, rest = path] = /^(https?:\/\/[^/?]*)(.*)$/is.exec(path) ?? []
  const port = get('port') === '' ? '' : `:${get('port')}`
  // In plans that are written by hand.
  const hasScheme = whole === undefined && /^https?:\/\//i.test(values.literal(get('domain')) ?? '')
  if (hasScheme) doubts.push('the name of its server is a URL, which JMeter does not take: here that is where it goes')
  const scheme = hasScheme ? '' : `${get('protocol') || 'http'}://`
  const origin = originOf(values.literal(whole ?? `${scheme}${get('domain')}${port}`))
  if (origin === undefined) {
    reading.target = `{{${values.fromEnvironment('BASE_URL')}}}`
    doubts.push('the plan does not say before the run which server this is: give it with -e BASE_URL=…')
  }
  const written = unspaced(values.template(rest.replace(/#.*/s, ''), 'raw'))
  if (whole === undefined && rest.startsWith('${')) {
    reading.target ??= origin!
    doubts.push('this is taken for a link: a whole URL, or one relative to the target')
    return written.replace(/^\{\{raw:/, '{{')
  }
  return `${origin ?? ''}${written.startsWith('/') ? '' : '/'}${written}`
}

function originOf(text: string | undefined): string | undefined {
  const url = URL.parse(text ?? '')
  const isGood = url !== null && /^https?:$/.test(url.protocol) && url.pathname === '/' && !url.host.includes('$')
  return isGood ? url.href.slice(0, -1) : undefined
}

/** Of managers that have the same header, the nearest wins. */
function headersOf(sampler: Element, scope: readonly Element[], http: Written, { values, ledger }: Reading): Written {
  const found = new Map<string, readonly [Element, string]>()
  // Plans that programs have written may have one among the sampler's properties.
  const own = property(sampler, 'HTTPSampler.header_manager')
  const managers = [...scope.filter(({ kind }) => kind === 'HeaderManager'), ...(own ? [sampler] : [])]
  for (const manager of managers) {
    ledger.took(manager, http)
    for (const header of entries(manager === sampler ? own : manager, 'HeaderManager.headers')) {
      const name = values.literal(said(header, 'Header.name'))?.trim().toLowerCase()
      if (name === '') continue
      const [by, before] = found.get(name ?? '') ?? []
      // A header that comes again is sent again only by the nearest manager.
      if (by === manager && manager !== managers.at(-1)) continue
      const text =
        (by === manager ? `${before}${name === 'cookie' ? ';' : ','} ` : '') + said(header, 'Header.value').trim()
      if (/^:?[\w!#$%&'*+.^`|~-]+$/.test(name ?? '')) found.set(name!, [manager, text])
      else ledger.took(manager, http, ['a header is left out: its name is none, or changes during the run'])
    }
  }
  return Object.fromEntries(
    [...found].flatMap(([name, [manager, text]]) => {
      if (values.comesLater(text)) {
        ledger.took(manager, http, [`the header ${name} is left out until a step has extracted its value`])
        return []
      }
      const [value, doubts] = values.noting(() =>
        isCredentialHeader(name) ? values.credential(name, text) : values.template(text),
      )
      ledger.took(manager, http, doubts)
      return [[name, value]]
    }),
  )
}

/** Of several managers JMeter takes the outermost, as it does of those of cookies. */
function authOf(scope: readonly Element[], url: string, headers: Written, http: Written, reading: Reading) {
  const { values, ledger } = reading
  const manager = scope.find(({ kind }) => kind === 'AuthManager')
  const fits = (entry: Tag) => {
    const base = values.literal(said(entry, 'Authorization.url'))?.trim()
    return base === '' || (base !== undefined && url.startsWith(URL.parse(base)?.href ?? base))
  }
  const entry = entries(manager, 'AuthManager.auth_list').find(fits)
  if (manager === undefined || entry === undefined || 'authorization' in headers) return undefined
  if (/^(DIGEST|KERBEROS)$/.test(said(entry, 'Authorization.mechanism'))) {
    ledger.drop(manager, 'only basic authorisation is carried over; see `auth` in docs/requests.md')
    return undefined
  }
  const texts = [said(entry, 'Authorization.username'), said(entry, 'Authorization.password')]
  const [user, password] = texts.map((text) => values.given.get(/^\$\{(.+)\}$/.exec(text)?.[1] ?? ''))
  if (user?.includes('.') && password?.includes('.')) {
    headers.authorization = `Basic {{base64(${user}, ':', ${password})}}`
    ledger.took(manager, http)
    return undefined
  }
  const username = values.literal(texts[0]!)
  const name = environmentName(`${username ?? 'basic'} password`)
  ledger.took(manager, http, [
    `credentials are not written into suites: set ${name} in the environment of the nodes`,
    ...(username ? [] : ['the name of the user is not known before the run: write it here']),
  ])
  return { basic: { username: username || 'user', password: `env:${name}` } }
}
