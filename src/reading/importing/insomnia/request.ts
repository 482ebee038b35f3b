/** The parts of a request, which both versions write alike. */

import { mapOf, type RawMap } from '../../../suite/notation/raw.ts'
import { AS_BEARER, type Auth, type Body, enabled, type Field, mapsOf, NOT_FETCHED } from '../collections/collection.ts'
import { textOf } from '../common/text-of.ts'

export function readFields(raw: unknown): readonly Field[] {
  return enabled(raw)
    .filter(({ name }) => textOf(name) !== '')
    .map(({ name, value, type, fileName }) =>
      type === 'file'
        ? { name: textOf(name), value: textOf(fileName), isFile: true }
        : { name: textOf(name), value: textOf(value) },
    )
}

function inPath(value: string): string {
  const parts = value.toWellFormed().split(/(\{\{.*?\}\}|\{%.*?%\})/)
  return parts.map((part, index) => (index % 2 === 1 ? part : encodeURIComponent(part))).join('')
}

export function readUrl(request: RawMap): string {
  const values = new Map(mapsOf(request.pathParameters).map(({ name, value }) => [textOf(name), textOf(value)]))
  return textOf(request.url).replaceAll(/\/:([^/?#:]+)/g, (whole, name: string) =>
    values.has(name) ? `/${inPath(values.get(name) || `{{${name}}}`)}` : whole,
  )
}

export function readBody(raw: unknown): Body | undefined {
  const { mimeType, text, params, fileName } = mapOf(raw)
  if (mimeType === 'application/x-www-form-urlencoded' && !text) return { kind: 'form', fields: readFields(params) }
  if (mimeType === 'multipart/form-data') return { kind: 'multipart', fields: readFields(params) }
  if (fileName) return { kind: 'file', path: textOf(fileName) }
  // The text of GraphQL is the JSON that is sent.
  const type = mimeType === 'application/graphql' ? 'application/json' : textOf(mimeType)
  return text ? { kind: 'text', text: textOf(text), type } : undefined
}

export function readAuth(raw: unknown, inherited: Auth | undefined): Auth | undefined {
  const auth = mapOf(raw)
  const option = (key: string): string => textOf(auth[key])
  if (option('type') === '' || auth.disabled === true) return inherited
  switch (auth.type) {
    case 'none':
      return undefined
    case 'basic':
      return { kind: 'basic', username: option('username'), password: option('password') }
    case 'bearer':
      if (option('token') === '') return undefined
      return {
        kind: 'header',
        name: 'authorization',
        value: `${option('prefix').trim() || 'Bearer'} ${option('token')}`,
      }
    case 'apikey':
      if (auth.addTo === 'cookie')
        return { kind: 'header', name: 'cookie', value: `${option('key')}=${option('value')}` }
      return { kind: auth.addTo === 'queryParams' ? 'query' : 'header', name: option('key'), value: option('value') }
    case 'oauth2': {
      const prefix = option('tokenPrefix').trim().replace(/^$/, 'Bearer').replace('NO_PREFIX', '')
      if (auth.grantType !== 'client_credentials')
        return { kind: 'header', name: 'authorization', value: `${prefix} {{access_token}}`, differs: NOT_FETCHED }
      const options = {
        tokenUrl: option('accessTokenUrl'),
        ...Object.fromEntries(['clientId', 'scope', 'audience', 'resource'].map((key) => [key, option(key)])),
        clientAuth: option('credentialsInBody') === 'true' ? 'body' : '',
      }
      return {
        kind: 'client',
        secret: option('clientSecret'),
        options,
        ...(prefix !== 'Bearer' && { differs: AS_BEARER }),
      }
    }
    default:
      return { kind: 'other', name: option('type') }
  }
}
