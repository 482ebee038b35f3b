/** A request of a flow as `http`. */

import { isMap, mapOf } from '../../../suite/notation/raw.ts'
import { isCredentialHeader } from '../../../suite/notation/references.ts'
import type { Written } from '../common/importer.ts'
import { textOf } from '../common/text-of.ts'
import { type Fields, listOf } from './script.ts'
import type { Templates } from './templates.ts'

/** What the config says of all requests. */
export interface Defaults {
  /** Path of the target, which Artillery puts before those of requests. */
  readonly basePath: string
  readonly headers: Fields
  readonly cookie: Fields
  readonly timeout: string
  readonly pathOf: (path: string) => string
}

/** As Artillery's client has it. */
const REDIRECTS = 10

export const REQUEST_KEYS = [
  ...['url', 'uri', 'qs', 'headers', 'cookie', 'auth', 'json', 'body', 'form', 'formData', 'followRedirect', 'gzip'],
  ...['name', 'capture', 'match', 'expect', 'ifTrue', 'probability'],
]

const mapValues = (fields: unknown, change: (value: unknown, key: string) => unknown): Written =>
  Object.fromEntries(Object.entries(mapOf(fields)).map(([key, value]) => [key, change(value, key)]))

export function httpOf(method: string, request: Fields, defaults: Defaults, templates: Templates): Written {
  const headers = headersOf(request, defaults, templates)
  const isBare = method === 'get' || method === 'head'
  if (isBare && (request.json || request.body || request.form || request.formData)) {
    templates.doubts.push('its body is left out: a GET or HEAD has none')
  }
  return {
    method: method.toUpperCase(),
    url: urlOf(request, defaults, templates),
    ...(Object.keys(headers).length > 0 && { headers }),
    ...(!isBare && bodyOf(request, defaults, templates)),
    ...(isMap(request.auth) && basicOf(request.auth, headers, templates)),
    ...(request.followRedirect !== false && { redirects: REDIRECTS }),
    timeout: defaults.timeout,
  }
}

function urlOf(request: Fields, { basePath }: Defaults, templates: Templates): string {
  const written = textOf(request.url ?? request.uri).replace(/^\{\{\s*target\s*\}\}\/?/, '/')
  let url = templates.text(written.startsWith('/') ? basePath + written : written, 'url').replaceAll(' ', '%20')
  if (!/^(\/|https?:|\{\{)/i.test(url))
    templates.doubts.push('Artillery refuses a URL that is not whole and has no / before it')
  if (!isMap(request.qs)) return url
  // In Artillery it takes the place of the URL's own query.
  url = url.replace(/\?.*$/s, '')
  const encoded = (value: unknown) =>
    templates
      .text(value)
      .replace(/(\{\{[^{}]*\}\})|[^{]+|\{/g, (all, slot) => slot ?? encodeURIComponent(all.toWellFormed()))
  const pairs = Object.entries(request.qs).flatMap(([name, value]) =>
    listOf(templates.whole(value) ?? '').map((one) => `${encoded(name)}=${encoded(one)}`),
  )
  return pairs.length === 0 ? url : `${url}?${pairs.join('&')}`
}

/** Credentials of the environment are references, which each node looks up itself. */
export function headerOf(name: string, value: unknown, templates: Templates): string {
  const text = (Array.isArray(value) ? value : [value]).map((one) => templates.text(one)).join(', ')
  return isCredentialHeader(name) ? text.replace(/^(\w+ )?\{\{env\.(\w+)\}\}$/, '$1env:$2') : text
}

function headersOf(request: Fields, defaults: Defaults, templates: Templates): Written {
  const usual = Object.entries(defaults.headers).filter(([name, value]) => {
    const isEarly = templates.comesLater(value)
    if (isEarly) templates.doubts.push(`the default header ${name} is left out until a request has captured its value`)
    return !isEarly
  })
  const all = [...usual, ...Object.entries(mapOf(request.headers))]
  const headers = Object.fromEntries(all.map(([name, value]) => [name.toLowerCase(), value]))
  const cookies = Object.entries({ ...defaults.cookie, ...mapOf(request.cookie) })
  if (cookies.length > 0) {
    headers.cookie = cookies.map(([name, value]) => `${name}=${textOf(value)}`).join('; ')
    templates.doubts.push('these cookies go with this request alone, and in place of those that answers have set')
  }
  if (request.gzip !== false) headers['accept-encoding'] ??= 'gzip, deflate, br'
  return mapValues(headers, (value, name) => headerOf(name, value, templates))
}

function basicOf({ user, pass }: Fields, headers: Written, templates: Templates): Written {
  const username = templates.text(user)
  const isLiteral = !`${username}${textOf(pass)}`.includes('{{')
  if (isLiteral) return { auth: { basic: { username, password: textOf(pass) } } }
  const password = templates.field('password', textOf(pass))
  const variable = /^\{\{env\.(\w+)\}\}$/.exec(password)?.[1]
  if (variable !== undefined && !username.includes('{{'))
    return { auth: { basic: { username, password: `env:${variable}` } } }
  const pieces = `${username}:${password}`.split(/\{\{(.*?)\}\}/).flatMap((piece, at) => {
    if (at % 2 === 1) return [piece.replace(/^env\./, 'env:')]
    return piece === '' ? [] : [`'${piece}'`]
  })
  return { headers: { ...headers, authorization: `Basic {{base64(${pieces.join(', ')})}}` } }
}

function bodyOf(request: Fields, { pathOf }: Defaults, templates: Templates): Written {
  const { json, body, form, formData } = request
  if (isMap(formData)) {
    const partOf = (value: unknown, name: string) => {
      if (!isMap(value)) return templates.field(name, value)
      const type = value.contentType === undefined ? undefined : textOf(value.contentType)
      if (value.fromFile === undefined) return { value: templates.text(value.value), type }
      return { file: pathOf(textOf(value.fromFile)), type }
    }
    return { multipart: mapValues(formData, partOf) }
  }
  if (isMap(form)) {
    const fieldOf = (value: unknown, name: string) =>
      templates.field(name, Array.isArray(value) ? value.map(textOf).join() : value)
    return { form: mapValues(form, fieldOf) }
  }
  if (json) return { json: templates.json(json, '', true) }
  return body ? { body: templates.text(body) } : {}
}
