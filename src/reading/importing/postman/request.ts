/** The parts of a request, as collections of version 2.0 and 2.1 write them. */

import { isMap, mapOf, type RawMap } from '../../../suite/notation/raw.ts'
import {
  AS_BEARER,
  type Auth,
  type Body,
  enabled,
  entryOf,
  type Field,
  mapsOf,
  NOT_FETCHED,
} from '../collections/collection.ts'
import { textOf } from '../common/text-of.ts'

const TYPES = {
  json: 'application/json',
  xml: 'application/xml',
  html: 'text/html',
  javascript: 'application/javascript',
}

/** Postman encodes the signs that would end a name or a value, and no others that a URL may have. */
function inQuery(raw: unknown, signs: RegExp): string {
  const parts = textOf(raw).split(/(\{\{[^{}]*\}\})/)
  return parts.map((part, index) => (index % 2 === 1 ? part : part.replaceAll(signs, encodeURIComponent))).join('')
}

export function readUrl(raw: unknown): string {
  if (!isMap(raw)) return textOf(raw)
  const joined = (parts: unknown, sign: string): string =>
    [parts ?? []]
      .flat()
      .map((part) => textOf(isMap(part) ? part.value : part))
      .join(sign)
  const path = joined(raw.path, '/').replace(/^\//, '')
  const query = enabled(raw.query)
    .map(({ key, value }) => {
      const name = inQuery(key, /[&#=]/g)
      return value === null || value === undefined ? name : `${name}=${inQuery(value, /[&#]/g)}`
    })
    .join('&')
  // Postman goes by the parts; `raw` is what its editor shows.
  const [shown = '', shownQuery = ''] = textOf(raw.raw).split(/\?(.*)/s)
  const { user, password } = mapOf(raw.auth)
  const login = user ? `${textOf(user)}:${textOf(password)}@` : ''
  const origin = `${raw.protocol ? `${textOf(raw.protocol)}://` : ''}${login}${joined(raw.host, '.')}${raw.port ? `:${textOf(raw.port)}` : ''}`
  const address = raw.host === undefined ? shown : `${origin}${path === '' ? '' : `/${path}`}`
  const values = new Map(mapsOf(raw.variable).map((one) => [textOf(one.key ?? one.id), textOf(one.value)]))
  const filled = address.replaceAll(/\/:([^/.]+)/g, (whole, name: string) =>
    values.has(name) ? `/${values.get(name) || `{{${name}}}`}` : whole,
  )
  const asked = raw.query === undefined && raw.host === undefined ? shownQuery : query
  return asked === '' ? filled : `${filled}?${asked}`
}

export function readHeaders(raw: unknown): readonly Field[] {
  if (typeof raw !== 'string') return enabled(raw).map(fieldOf)
  return [...raw.matchAll(/^(?!\/\/)([^:\n]+):(.*)$/gm)].map(([, name = '', value = '']) => ({ name, value }))
}

function fieldOf({ key, value }: RawMap): Field {
  return { name: textOf(key), value: textOf(value) }
}

export function readBody(raw: unknown): Body | undefined {
  const body = mapOf(raw)
  switch (body.disabled === true ? undefined : body.mode) {
    case 'raw': {
      const type = entryOf(TYPES, textOf(mapOf(mapOf(body.options).raw).language)) ?? 'text/plain'
      return { kind: 'text', text: textOf(body.raw), type }
    }
    case 'urlencoded':
      if (typeof body.urlencoded !== 'string') return { kind: 'form', fields: enabled(body.urlencoded).map(fieldOf) }
      return { kind: 'text', text: body.urlencoded, type: 'application/x-www-form-urlencoded' }
    case 'formdata':
      return { kind: 'multipart', fields: enabled(body.formdata).flatMap(partsOf) }
    case 'file': {
      const { src, content } = mapOf(body.file)
      return typeof content === 'string' && !src
        ? { kind: 'text', text: content, type: '' }
        : { kind: 'file', path: textOf(src) }
    }
    case 'graphql': {
      const { query, variables, operationName } = mapOf(body.graphql)
      return { kind: 'graphql', query: textOf(query), operation: textOf(operationName), variables: textOf(variables) }
    }
    default:
      return undefined
  }
}

function partsOf(part: RawMap): Field[] {
  const field = { ...fieldOf(part), type: textOf(part.contentType) }
  if (part.type !== 'file') return [field]
  const paths = [part.src].flat()
  return (paths.length === 0 ? [''] : paths).map((path) => ({
    ...field,
    value: textOf(path),
    isFile: true,
    filename: textOf(part.fileName),
  }))
}

export function readAuth(raw: unknown, inherited: Auth | undefined): Auth | undefined {
  const type = textOf(mapOf(raw).type)
  if (type === '' || type === 'inherit') return inherited
  const given = entryOf(mapOf(raw), type)
  // A list in 2.1, a map in 2.0.
  const options = isMap(given) ? given : Object.fromEntries(mapsOf(given).map(({ key, value }) => [textOf(key), value]))
  const option = (key: string): string => textOf(options[key])
  switch (type) {
    case 'noauth':
      return undefined
    case 'basic':
      return { kind: 'basic', username: option('username'), password: option('password') }
    case 'bearer':
      return { kind: 'header', name: 'authorization', value: `Bearer ${option('token')}` }
    case 'apikey':
      return { kind: option('in') === 'query' ? 'query' : 'header', name: option('key'), value: option('value') }
    case 'oauth2':
      return readOauth2(options)
    default:
      return { kind: 'other', name: type }
  }
}

function readOauth2(given: RawMap): Auth {
  const option = (key: string): string => textOf(given[key])
  const isInQuery = option('addTokenTo') === 'queryParams'
  // One that is empty is none.
  const prefix = textOf(given.headerPrefix ?? 'Bearer').trim()
  if (option('grant_type') === 'client_credentials') {
    const further = new Map(enabled(given.tokenRequestParams).map(({ key, value }) => [textOf(key), textOf(value)]))
    // Earlier versions have these beside the others, as maps by an id.
    const first = (key: string) =>
      further.get(key) ?? textOf(isMap(given[key]) ? Object.values(given[key])[0] : given[key])
    const options = {
      tokenUrl: option('accessTokenUrl'),
      clientId: option('clientId'),
      scope: further.get('scope') ?? option('scope'),
      audience: first('audience'),
      resource: first('resource'),
      clientAuth: option('client_authentication') === 'body' ? 'body' : '',
    }
    const unsent = [...further.keys()].filter((key) => !/^(scope|audience|resource|)$/.test(key))
    const differs = [
      ...(unsent.length > 0 ? [`the token of OAuth 2.0 is asked for without ${unsent.join(', ')}`] : []),
      ...(isInQuery || prefix !== 'Bearer' ? [AS_BEARER] : []),
    ]
    return { kind: 'client', secret: option('clientSecret'), options, differs: differs.join('; ') || undefined }
  }
  const token = option('accessToken') || '{{access_token}}'
  if (isInQuery) return { kind: 'query', name: 'access_token', value: token, differs: NOT_FETCHED }
  return { kind: 'header', name: 'authorization', value: `${prefix} ${token}`, differs: NOT_FETCHED }
}
