/** A request of a collection as the `http` of a step. */

import { isCredentialHeader, looksLikeReference } from '../../../suite/notation/references.ts'
import { RESERVED_HEADERS } from '../../../suite/notation/reserved-headers.ts'
import { ownHeaderDoubts } from '../common/as-sent.ts'
import type { Written } from '../common/importer.ts'
import { isSecretParameter, replaceParameters } from '../common/secrets.ts'
import { byName, nameOf, type Writing, writeBody } from './bodies.ts'
import type { Auth, Field, Request } from './collection.ts'
import { alone, MARK, mark, OPEN } from './values.ts'

const METHODS = /^(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)$/

/** @returns a text where it cannot be written: why not */
export function writeRequest(request: Request, writing: Writing): Written | string {
  const { values, scope } = writing
  const method = values.literal(values.fill(request.method, scope)).toUpperCase() || 'GET'
  if (!METHODS.test(method)) return 'a request with a method that suites do not have'
  const authorised = request.auth === undefined ? {} : writeAuth(request.auth, writing)
  const url = writeUrl(request, [...request.query, ...(authorised.query ?? [])], writing)
  if (url === undefined) return 'a request without an address of HTTP whose host is known before the start'
  const replaced = authorised.header?.[0] ?? (authorised.auth && headerOf(request.auth))
  const headers = request.headers.flatMap((field) => writeHeader(field, replaced, writing))
  if (authorised.header !== undefined) headers.push(authorised.header)
  const type = headers.find(([name]) => name === 'content-type')?.[1] ?? (request.isUntyped ? '' : undefined)
  const hasNoBody = /^(GET|HEAD)$/.test(method)
  const body = request.body && writeBody(request.body, type, writing)
  const sendsBody = body !== undefined && Object.keys(body.keys).length > 0
  if (sendsBody && hasNoBody) scope.differences.add(`the body is left out: ${method} has none here`)
  else if (sendsBody && type === '' && typeof body.keys.body !== 'string')
    scope.differences.add('it was sent without a content type, and has that of its body here')
  if (type === undefined && body?.type && !hasNoBody) headers.push(['content-type', body.type])
  // That of parts has to name their boundary.
  const isOwnType = body?.keys.multipart !== undefined || (body?.keys.json !== undefined && type === 'application/json')
  const sent = headers.filter(([name]) => !(isOwnType && name === 'content-type'))
  return {
    method,
    url,
    ...(sent.length > 0 && { headers: byName(sent) }),
    ...(authorised.auth && { auth: authorised.auth }),
    ...(!hasNoBody && body?.keys),
    ...(request.redirects > 0 && { redirects: request.redirects }),
    ...(request.insecure && { tls: { insecure: true } }),
  }
}

function headerOf(auth: Auth | undefined): string | undefined {
  if (auth?.kind === 'query') return undefined
  return auth?.kind === 'header' ? auth.name.toLowerCase() : 'authorization'
}

function writeHeader(field: Field, replaced: string | undefined, writing: Writing): (readonly [string, string])[] {
  const { values, scope } = writing
  const name = nameOf(field.name, writing)?.trim().toLowerCase()
  if (name === undefined || name === replaced) return []
  for (const doubt of ownHeaderDoubts(name, field.value)) scope.differences.add(doubt)
  if (RESERVED_HEADERS.includes(name)) return []
  const marked = values.fill(field.value, scope).trim()
  if (!/^[\w!#$%&'*+.^`|~-]+$/.test(name) || /[^\t\x20-\x7e\xa0-\xff]/.test(marked.replaceAll(MARK, ''))) {
    scope.differences.add(`the header ${name.slice(0, 40)} is left out: HTTP does not allow some of its characters`)
    return []
  }
  if (isCredentialHeader(name)) return marked === '' ? [] : [[name, credential(name, marked, writing)]]
  // As it stands it would be taken for a reference.
  if (looksLikeReference(marked)) return [[name, values.template(values.named(name, marked))]]
  return [[name, values.template(hidden(name, marked, writing))]]
}

function hidden(name: string, marked: string, { values }: Writing): string {
  const literal = values.literal(marked)
  return !literal.includes(OPEN) && isSecretParameter(name, literal)
    ? mark(`env.${values.secret(name, literal)}`)
    : marked
}

/** A template where an answer gives it, in a shape that suites take; else a reference, behind its scheme. */
function credential(name: string, marked: string, writing: Writing): string {
  const shape = name === 'cookie' ? /^[^=; ]+=\uFDD0(; ?[^=; ]+=\uFDD0)*$/ : /^([A-Za-z][A-Za-z\d-]* )?\uFDD0$/
  if (writing.values.isFromAnswers(marked) && shape.test(marked.replaceAll(MARK, OPEN))) {
    for (const [, answer = ''] of marked.matchAll(MARK)) writing.scope.credentials.add(answer)
    return writing.values.template(marked)
  }
  const [scheme = ''] = /^(Bearer|Basic|Token) +(?=\S)/i.exec(writing.values.literal(marked)) ?? []
  const rest = marked.startsWith(scheme)
    ? marked.slice(scheme.length)
    : writing.values.literal(marked).slice(scheme.length)
  return scheme.replace(/ +$/, ' ') + reference(name === 'authorization' && scheme ? 'token' : name, rest, writing)
}

function reference(name: string, marked: string, { values, scope }: Writing): string {
  const only = alone(marked)
  if (only?.startsWith('env.')) return values.reference(only.slice(4))
  const literal = values.literal(marked)
  const own = values.secret(literal.includes(OPEN) ? name : (only ?? name), literal)
  if (literal.includes(OPEN)) scope.differences.add(`${name} was put together of values: give all of it as ${own}`)
  return values.reference(own)
}

interface Authorised {
  readonly auth?: Written
  readonly header?: readonly [string, string]
  readonly query?: readonly Field[]
}

function writeAuth(auth: Auth, writing: Writing): Authorised {
  const { values, scope } = writing
  const fill = (text: string): string => values.fill(text, scope)
  if (auth.kind === 'other') {
    scope.differences.add(`it is sent without its authorisation: ${auth.name} is not carried over`)
    return {}
  }
  if (auth.kind === 'basic') return writeBasic(values.literal(fill(auth.username)), fill(auth.password), writing)
  if (auth.differs !== undefined) scope.differences.add(auth.differs)
  if (auth.kind === 'client') {
    const options = Object.entries(auth.options).map(([key, text]) => [key, values.literal(fill(text))] as const)
    const given = Object.fromEntries(options.filter(([, value]) => value !== ''))
    if (
      options.some(([, value]) => value.includes(OPEN)) ||
      !/^https?:/.test(given.tokenUrl ?? '') ||
      !given.clientId
    ) {
      return writeAuth({ kind: 'other', name: 'OAuth 2.0 whose address or client the files do not have' }, writing)
    }
    return { auth: { oauth2: { ...given, clientSecret: reference('client_secret', fill(auth.secret), writing) } } }
  }
  const name = nameOf(auth.name, writing)
  const marked = fill(auth.value).trim()
  // Clients send nothing for a token that is empty.
  if (name === undefined || /^(Bearer)?$/.test(marked)) return {}
  const lower = name.toLowerCase()
  if (auth.kind === 'header' && (lower === 'authorization' || values.isFromAnswers(marked))) {
    return { header: [lower, credential(lower, marked, writing)] }
  }
  if (values.isFromAnswers(marked)) return { query: [{ name, value: auth.value }] }
  return { auth: { apiKey: { [auth.kind]: name, value: reference(name, marked, writing) } } }
}

function writeBasic(username: string, password: string, writing: Writing): Authorised {
  const { values } = writing
  if (username === '' && password === '') return {}
  const answered = values.isFromAnswers(password) ? alone(password) : undefined
  const secret = answered ?? (password === '' ? '' : reference('password', password, writing))
  if (username !== '' && !username.includes(OPEN) && secret.startsWith('env:')) {
    return { auth: { basic: { username, password: secret } } }
  }
  // A name that stands alone is a key.
  const user =
    (values.isFromAnswers(username) && alone(username)) || (username && reference('username', username, writing))
  const parts = [user, "':'", secret].filter((part) => part !== '')
  return { header: ['authorization', values.template(`Basic ${mark(`base64(${parts.join(', ')})`)}`)] }
}

function writeUrl({ url: text, encodesPlus }: Request, query: readonly Field[], writing: Writing): string | undefined {
  const { values, scope } = writing
  const added = query.map(({ name, value }) =>
    (value === '' ? [name] : [name, value])
      .map((one) => encoded(writtenOut(values.fill(one, scope), writing)))
      .join('='),
  )
  const [typed = ''] = writtenOut(values.fill(text, scope), writing).trim().split('#')
  const given = encodesPlus ? typed.replace(/\?.*/s, (asked) => asked.replaceAll('+', '%2B')) : typed
  const whole = added.length === 0 ? given : `${given}${given.includes('?') ? '&' : '?'}${added.join('&')}`
  const url = withHost(whole, writing).replace(/^(?:[^/?]*:\/\/)?[^/?]*/, (origin) => values.literal(origin).trim())
  const [, scheme, host = '', rest = ''] = /^(?:([^/?]*):\/\/)?([^/?]*)(.*)$/s.exec(url) ?? []
  const path = replaceParameters(withRawAnswers(rest, writing), (value, name) => hidden(name, value, writing))
    .split(/(\uFDD0[^\uFDD1]*\uFDD1)/)
    .map((part, index) =>
      index % 2 === 1 ? part : part.toWellFormed().replaceAll(/[^\x21-\x7e]+|[{}\\]/g, encodeURIComponent),
    )
    .join('')
  if (scheme === undefined && alone(host) !== undefined && values.isFromAnswers(host)) {
    scope.differences.add('an answer says where this goes: name that host in `hosts` unless another step goes there')
    return values.template(host + path)
  }
  const [behind] = /(?<=[\w\uFDD1])\uFDD0[^\uFDD1]*\uFDD1$/.exec(host) ?? []
  if (behind !== undefined && values.isFromAnswers(behind)) {
    scope.differences.add('an answer gives the path, which is taken to be one of the target')
    return values.template(behind + path)
  }
  const origin = scheme === undefined && host.startsWith(OPEN) ? host : `${scheme ?? 'http'}://${host}`
  if (/\uFDD0(?!env\.)/.test(origin)) return undefined
  if (!origin.startsWith(OPEN) && origin.replace(/.*@/s, '').includes(OPEN)) {
    const own = values.secret('base_url', origin)
    scope.differences.add(`the files lack a part of the address: give scheme, host and port together as ${own}`)
    return values.template(mark(`env.${own}`) + path)
  }
  const isKnown = origin.includes(OPEN) || (/^https?:\/\/./i.test(origin) && URL.canParse(origin))
  return isKnown ? values.template(origin + path) : undefined
}

/** What an answer gave and stands in a path without a slash before it brings its own. */
function withRawAnswers(rest: string, { values }: Writing): string {
  return rest.replace(/^[^?]*/, (path) =>
    path.replaceAll(/(?<!\/)\uFDD0([^\uFDD1]*)\uFDD1/g, (one, name) =>
      values.isFromAnswers(one) ? mark(`raw:${name}`) : one,
    ),
  )
}

/** Collections that are shared often have an empty variable where the host is to be. */
function withHost(marked: string, { values, scope }: Writing): string {
  const [whole, scheme = '', name = ''] = /^([^/?]*:\/\/)?\uFDD0([^\uFDD1]*)\uFDD1(?=[/:\uFDD0]|$)/.exec(marked) ?? []
  if (whole === undefined || values.literal(mark(name)) !== '') return marked
  const own = values.secret(name)
  scope.differences.add(`give the address as ${own} in the environment`)
  return scheme + mark(`env.${own}`) + marked.slice(whole.length)
}

/** Values that have signs with a meaning in a URL, which a template would encode. */
function writtenOut(marked: string, { values }: Writing): string {
  return marked.replaceAll(MARK, (one) => {
    const literal = values.literal(one)
    return /[/?&=%#+;:,]/.test(literal) ? literal : one
  })
}

/** As Insomnia does it: what is encoded already stays, and so do commas. */
function encoded(marked: string): string {
  const parts = marked.split(/(\uFDD0[^\uFDD1]*\uFDD1|%[\da-f]{2}|,)/i)
  return parts.map((part, index) => (index % 2 === 1 ? part : encodeURIComponent(part.toWellFormed()))).join('')
}
