/** Values of requests, and how the styles of OpenAPI write them. */

import { isMap } from '../../../../suite/notation/raw.ts'
import { escapeTemplate } from '../../../../suite/templates/template.ts'
import type { Parameter } from '../specification/operations.ts'

export interface Value {
  readonly value: unknown
  /** It names a thing that this iteration has made. */
  readonly isOwn: boolean
  /** The name of a value from a list, which may be empty. */
  readonly listed?: string | undefined
  readonly note?: string
}

/** Among the literal values of a request: one that is filled in when it is sent. */
export class Filled {
  readonly parts: readonly (string | { readonly name: string })[]

  constructor(...parts: Filled['parts']) {
    this.parts = parts
  }

  /** With the type that its value has, where that stands alone. */
  asJson(): Filled {
    const [only, ...more] = this.parts
    if (typeof only !== 'object' || more.length > 0 || only.name.startsWith('json:')) return this
    return new Filled({ name: `json:${only.name}` })
  }
}

type Encode = (text: string) => string
type Style = Pick<Parameter, 'name' | 'style' | 'explodes'>

export const inUrl: Encode = (text) => encodeURIComponent(text.toWellFormed())
export const isFields = (value: unknown): value is Record<string, unknown> => isMap(value) && !(value instanceof Filled)

/** One value as a template; `encode` is for what is literal. */
export function templateOf(value: unknown, encode: Encode = escapeTemplate): string {
  if (value instanceof Filled)
    return value.parts.map((part) => (typeof part === 'string' ? encode(part) : `{{${part.name}}}`)).join('')
  return encode(typeof value === 'object' && value !== null ? JSON.stringify(value) : String(value ?? ''))
}

/** For the key `json`. */
export function jsonOf(value: unknown): unknown {
  if (typeof value === 'string' || value instanceof Filled) return templateOf(value)
  if (Array.isArray(value)) return value.map(jsonOf)
  return isMap(value)
    ? Object.fromEntries(Object.entries(value).map(([key, one]) => [escapeTemplate(key), jsonOf(one)]))
    : value
}

export function hasFilled(value: unknown): boolean {
  return (
    value instanceof Filled || (typeof value === 'object' && value !== null && Object.values(value).some(hasFilled))
  )
}

function itemsOf(value: unknown, explodes: boolean, encode: Encode): string[] {
  if (!isFields(value)) return [value].flat().map((one) => templateOf(one, encode))
  const pairs = Object.entries(value).map(([key, one]) => [encode(key), templateOf(one, encode)])
  return explodes ? pairs.map((pair) => pair.join('=')) : pairs.flat()
}

/** In a path or a header: the styles simple, label and matrix. */
export function styled(value: unknown, { name, style, explodes }: Style, encode: Encode): string {
  const items = itemsOf(value, explodes, encode)
  if (style === 'label') return `.${items.join(explodes ? '.' : ',')}`
  if (style !== 'matrix') return items.join(encodedDelimiter(style, encode))
  if (!explodes) return `;${encode(name)}=${items.join(',')}`
  return items.map((item) => (isFields(value) ? `;${item}` : `;${encode(name)}=${item}`)).join('')
}

const DELIMITERS = new Map([
  ['spaceDelimited', ' '],
  ['pipeDelimited', '|'],
  ['tabDelimited', '\t'],
])

function encodedDelimiter(style: string, encode: Encode): string {
  const delimiter = DELIMITERS.get(style)
  return delimiter === undefined ? ',' : encode(delimiter)
}

/** In a query or a form: names as they are, each with a value. */
export function pairsOf(value: unknown, { name, style, explodes }: Style, encode: Encode): [string, string][] {
  if (style === 'deepObject' && (isFields(value) || Array.isArray(value))) {
    return Object.entries(value).flatMap(([key, one]) =>
      pairsOf(one, { name: `${name}[${key}]`, style, explodes }, encode),
    )
  }
  if (!explodes) return [[name, itemsOf(value, false, encode).join(encodedDelimiter(style, encode))]]
  if (isFields(value)) return Object.entries(value).map(([key, one]) => [key, templateOf(one, encode)])
  return itemsOf(value, true, encode).map((item) => [name, item])
}

/** `petAuth` and `pet-auth` are PET_AUTH. */
export function envName(text: string): string {
  const words = text.replace(/([a-z\d])([A-Z])/g, '$1_$2').match(/[A-Za-z\d]+/g) ?? ['API']
  return words.join('_').toUpperCase().replace(/^\d/, 'API_$&').slice(0, 48)
}
