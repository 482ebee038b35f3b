/** The body of a request, in the media type that suites say best. */

import { mapOf, type RawMap } from '../../../../suite/notation/raw.ts'
import { escapeTemplate } from '../../../../suite/templates/template.ts'
import type { Written } from '../../common/importer.ts'
import { isJsonType, type Operation } from '../specification/operations.ts'
import { type References, textOf } from '../specification/references.ts'
import {
  bounded,
  exampleOf,
  type Flat,
  flatten,
  isFile,
  type Sample,
  sampleOf,
  xmlSampleOf,
} from '../specification/samples.ts'
import { type Filled, hasFilled, isFields, jsonOf, pairsOf, templateOf } from './values.ts'

/** Longer bodies are files. */
const LONGEST_INLINE = 1500
const UPLOAD = 'upload.txt'

export interface Body extends Sample {
  readonly kind: 'json' | 'form' | 'multipart' | 'text' | 'file'
  readonly type: string
  readonly schema: Flat
  readonly encoding: RawMap
}

const KINDS: readonly (readonly [Body['kind'], (type: string) => boolean])[] = [
  ['json', isJsonType],
  ['form', (type) => type.startsWith('application/x-www-form-urlencoded')],
  ['multipart', (type) => type.startsWith('multipart/form-data')],
  ['text', (type) => /^text\/|xml|yaml/.test(type)],
]

export function bodyOf({ bodies }: Operation, references: References): Body | undefined {
  const types = Object.keys(bodies)
  if (types[0] === undefined) return undefined
  const [known, fits] = KINDS.find(([, is]) => types.some(is)) ?? []
  const type = (fits && types.find(fits)) ?? types[0]
  const media = mapOf(bodies[type])
  const schema = flatten(media.schema, references)
  const example = exampleOf(media, references) ?? schema.example
  const isData = schema.type === 'object' || schema.type === 'array'
  const kind =
    isFile(schema) && example === undefined
      ? 'file'
      : (known ?? (isData ? 'json' : typeof example === 'string' ? 'text' : 'file'))
  const told = { kind, schema, encoding: mapOf(media.encoding), type: /[*\p{Cc}]/u.test(type) ? '' : type }
  if (kind === 'text' && type.includes('xml') && typeof example !== 'string' && isData)
    return { ...told, ...xmlSampleOf(media, references) }
  const isUntold = media.schema === undefined && example === undefined && kind !== 'text'
  const sample: Sample = isUntold ? { value: {}, doubts: new Set(['madeUp']) } : sampleOf(media, references)
  return { ...told, ...sample, ...(kind === 'json' && schema.type !== 'string' && { value: parsed(sample.value) }) }
}

/** Examples of JSON are often written as its text. */
function parsed(value: unknown): unknown {
  try {
    return typeof value === 'string' ? bounded(JSON.parse(value), new Set()) : value
  } catch {
    return value
  }
}

export interface Sending {
  readonly references: References
  /** For a file that has this body. */
  readonly name: string
  readonly files: Map<string, string>
  readonly notes: string[]
}

/** The keys of `http` that send it, and `content-type` where those do not imply it. */
export function sent(body: Body, value: unknown, sending: Sending): { keys: Written; type?: string } {
  const { kind, type, schema } = body
  const typed = type === '' ? {} : { type }
  if (kind === 'file') return { keys: { body: upload(sending) }, ...typed }
  if (kind === 'form' || kind === 'multipart') {
    const fields = isFields(value) ? value : {}
    if (!isFields(value)) sending.notes.push('the example of the body is no map of fields: write them here')
    if (Object.keys(fields).length === 0) return { keys: {} }
    return { keys: { [kind]: kind === 'form' ? formOf(fields, body) : partsOf(fields, body, sending) } }
  }
  if (!hasFilled(value)) {
    const text = kind === 'text' && typeof value === 'string' ? value : JSON.stringify(value ?? null)
    if (text.length > LONGEST_INLINE) {
      const file = `${sending.name}.${kind === 'json' ? 'json' : 'txt'}`
      sending.files.set(file, text)
      return { keys: { body: { file } }, ...typed }
    }
  }
  if (kind === 'text') return { keys: { body: templateOf(value) }, ...typed }
  const json = jsonOf(typedAs(value, schema, sending.references))
  return {
    keys: value === null ? { body: 'null' } : { json },
    ...((type !== 'application/json' || value === null) && typed),
  }
}

/** What is filled in is a text, unless the schema asks for something else. */
function typedAs(value: unknown, schema: Flat, references: References): unknown {
  if (!hasFilled(value)) return value
  if (Array.isArray(value)) return value.map((one) => typedAs(one, flatten(schema.items, references), references))
  if (isFields(value)) {
    return Object.fromEntries(
      Object.entries(value).map(([key, one]) => [
        key,
        typedAs(one, flatten(schema.properties[key], references), references),
      ]),
    )
  }
  const isText = schema.type === undefined || schema.type === 'string'
  return isText ? value : (value as Filled).asJson()
}

function upload({ files, notes }: Sending): Written {
  files.set(UPLOAD, 'A file for a load test.\n')
  notes.push(`${UPLOAD} stands for a file of yours`)
  return { file: UPLOAD }
}

const single = (values: readonly unknown[]): unknown => (values.length === 1 ? values[0] : values)

function formOf(fields: RawMap, { encoding }: Body): Written {
  const pairs = Object.entries(fields).flatMap(([name, value]) => {
    const { style, explode } = mapOf(encoding[name])
    // Without a style, a map is sent as JSON.
    if (isFields(value) && style === undefined && explode === undefined) return [[name, templateOf(value)] as const]
    const written = textOf(style) || 'form'
    return pairsOf(
      value,
      { name, style: written, explodes: typeof explode === 'boolean' ? explode : written === 'form' },
      escapeTemplate,
    )
  })
  return Object.fromEntries(
    [...Map.groupBy(pairs, ([name]) => name)].map(([name, all]) => [name, single(all.map(([, value]) => value))]),
  )
}

function partsOf(fields: RawMap, { schema, encoding }: Body, sending: Sending): Written {
  const parts = Object.entries(fields).map(([name, value]) => {
    const property = flatten(schema.properties[name], sending.references)
    const [given = ''] = textOf(mapOf(encoding[name]).contentType).split(',')
    const typed = /^[\w.+-]+\/[\w.+-]+$/.test(given) ? { type: given } : undefined
    if (isFile(property) || isFile(flatten(property.items, sending.references)))
      return [name, { ...upload(sending), ...typed }]
    const part = (one: unknown) => {
      const type = typed ?? (isFields(one) ? { type: 'application/json' } : undefined)
      return type ? { value: templateOf(one), ...type } : templateOf(one)
    }
    return [name, Array.isArray(value) && value.length > 0 ? single(value.map(part)) : part(value)]
  })
  return Object.fromEntries(parts)
}
