/**
 * Values from examples and schemas. openapi-sampler gets a schema that is cut to size and has no references: by itself it
 * follows them without a bound on their breadth.
 */

import { sample } from 'openapi-sampler'
import { isMap, listOf, mapOf, type RawMap } from '../../../../suite/notation/raw.ts'
import { nthAfter, type Schemas } from './distinct.ts'
import { Numeral } from './numerals.ts'
import type { References } from './references.ts'

const MOST_VALUES = 500
const DEEPEST = 8
const MOST_MERGED = 100
const MOST_ITEMS = 20
const LONGEST_TEXT = 1000
const MOST_OF_EXAMPLE = 20_000
const DEEPEST_EXAMPLE = 16

/** A schema with its `allOf`, and the first of its `oneOf` and `anyOf`, in it. */
export interface Flat extends RawMap {
  readonly properties: RawMap
  readonly required: readonly unknown[]
  /** Its `type` is only the first of several. */
  readonly allowsMore: boolean
}

export interface Sample {
  readonly value: unknown
  /** What is to be said of it; nothing where the specification gave all of it. */
  readonly doubts: ReadonlySet<Doubt>
}

export type Doubt = 'madeUp' | 'pattern' | 'cut' | 'rounded' | 'alike'

export function flatten(schema: unknown, references: References): Flat {
  const seen = new Set<RawMap>()
  const properties = new Map<string, unknown>()
  const required: unknown[] = []
  let keys: RawMap = {}
  let allowsMore = false
  const merge = (written: unknown): void => {
    const one = references.follow(written)
    if (seen.has(one) || seen.size >= MOST_MERGED) return
    seen.add(one)
    const choices = listOf(one.oneOf ?? one.anyOf)
    for (const part of listOf(one.allOf)) merge(part)
    // The example of a part lacks what the other parts ask for.
    if (listOf(one.allOf).length > 1 && properties.size > 0) keys = { ...keys, example: undefined, examples: undefined }
    const chosen = choices.find((choice) => mapOf(choice).type !== 'null')
    if (chosen !== undefined) merge(chosen)
    const types = [...listOf(one.type), ...choices.map((choice) => mapOf(choice).type)]
    allowsMore ||= types.filter((type) => type !== 'null').length > 1
    for (const [name, property] of Object.entries(mapOf(one.properties))) {
      const before = properties.get(name)
      properties.set(name, before === undefined ? property : { allOf: [before, property] })
    }
    const kind = kindOf(mapOf(one.discriminator), chosen)
    if (kind !== undefined) {
      const { name, value } = kind
      const isSaid = properties.has(name) && listOf(references.follow(properties.get(name)).enum).length === 1
      if (!isSaid) properties.set(name, { allOf: [properties.get(name), { default: value, example: value }] })
      required.push(name)
    }
    for (const name of listOf(one.required)) required.push(name)
    keys = { ...keys, ...one, ...mapOf(written) }
  }
  merge(schema)
  const type = Array.isArray(keys.type) ? keys.type.find((one) => one !== 'null') : keys.type
  const implied = properties.size > 0 ? 'object' : keys.items === undefined ? undefined : 'array'
  return { ...keys, type: type ?? implied, properties: Object.fromEntries(properties), required, allowsMore }
}

/** The property that tells servers which of the choices they are sent: by its mapping, else by the name of its schema. */
function kindOf({ propertyName: name, mapping }: RawMap, chosen: unknown): { name: string; value: string } | undefined {
  const { $ref } = mapOf(chosen)
  if (typeof name !== 'string' || typeof $ref !== 'string') return undefined
  const schema = $ref.split('/').at(-1)!
  const mapped = Object.entries(mapOf(mapping)).find(([, target]) => target === $ref || target === schema)
  return { name, value: mapped?.[0] ?? schema }
}

export const isFile = ({ type, format, contentMediaType, contentEncoding }: Flat): boolean =>
  type === 'file' || format === 'binary' || (contentMediaType !== undefined && contentEncoding === undefined)

/** The example of a parameter or a media type. */
export function exampleOf(media: RawMap, references: References): unknown {
  const named = Object.values(mapOf(media.examples)).map((one) => references.follow(one))
  return media.example ?? named.map(({ value, dataValue }) => value ?? dataValue).find((value) => value !== undefined)
}

function givenBy(schema: Flat): unknown {
  return (
    schema.const ??
    schema.example ??
    listOf(schema.examples)[0] ??
    schema.default ??
    listOf(schema.enum).find((one) => one !== null)
  )
}

interface Typed {
  readonly schema: Flat
  readonly references: References
}

const isRounded = (value: unknown): boolean => Number.isInteger(value) && !Number.isSafeInteger(value)

/** The schema of a field, or without one that of the items. */
function innerOf(
  { properties, additionalProperties, items }: Flat,
  field: string | undefined,
  references: References,
): Flat {
  if (field === undefined) return flatten(items, references)
  return flatten(Object.hasOwn(properties, field) ? properties[field] : additionalProperties, references)
}

/** A copy of bounded size: YAML's aliases can make an example endless. It has texts where `typed` asks for them. */
export function bounded(value: unknown, doubts: Set<Doubt>, typed?: Typed): unknown {
  let left = MOST_OF_EXAMPLE
  const copy = (written: unknown, depth: number, schema: Flat | undefined): unknown => {
    left--
    const one = written instanceof Numeral ? written.value : written
    // YAML makes a number of a text that has no quotes.
    if (/^(number|boolean)$/.test(typeof one) && schema?.type === 'string' && !schema.allowsMore) {
      if (!(written instanceof Numeral) && isRounded(one)) doubts.add('rounded')
      return String(written)
    }
    if (isRounded(one)) doubts.add('rounded')
    if (typeof one !== 'object' || one === null) return typeof one === 'number' && !Number.isFinite(one) ? 0 : one
    const all = Object.entries(one)
    const schemaOf = (key: string) =>
      schema && typed && innerOf(schema, Array.isArray(one) ? undefined : key, typed.references)
    const kept =
      depth < DEEPEST_EXAMPLE
        ? all.flatMap(([key, inner]) => (left > 0 ? [[key, copy(inner, depth + 1, schemaOf(key))] as const] : []))
        : []
    if (kept.length < all.length) doubts.add('cut')
    return Array.isArray(one) ? kept.map(([, inner]) => inner) : Object.fromEntries(kept)
  }
  return copy(value, 0, typed?.schema)
}

/** A value to send: the example, or else one that the schema allows. The same each time. */
export function sampleOf(media: RawMap, references: References): Sample {
  const doubts = new Set<Doubt>()
  const example = exampleOf(media, references)
  const typed = { schema: flatten(media.schema, references), references }
  if (example !== undefined) return { value: bounded(example, doubts, typed), doubts }
  return { value: bounded(sample(prune(media.schema, references, doubts), { quiet: true }), doubts), doubts }
}

/** The same as an XML document. */
export function xmlSampleOf(media: RawMap, references: References): Sample {
  const doubts = new Set<Doubt>(['madeUp'])
  const pruned = prune(media.schema, references, doubts)
  const named = /[\w.-]+$/.exec(String(mapOf(media.schema).$ref ?? 'root'))?.[0]
  const options = { quiet: true, format: 'xml' } as const
  return { value: sample({ ...pruned, xml: { name: named, ...mapOf(pruned.xml) } } as object, options), doubts }
}

function prune(root: unknown, references: References, doubts: Set<Doubt>): RawMap {
  let left = MOST_VALUES
  const above: RawMap[] = []
  const cut = (written: unknown, schema: Flat): RawMap => {
    left--
    const xml = Object.entries(mapOf(schema.xml)).filter(([, value]) => typeof value !== 'object')
    const named = xml.length > 0 ? { xml: Object.fromEntries(xml) } : {}
    const given = givenBy(schema)
    if (given !== undefined) return { ...named, example: bounded(given, doubts, { schema, references }) }
    if (schema.type !== 'object' && schema.type !== 'array') return { ...named, ...leaf(schema, doubts) }
    const self = references.follow(written)
    if (above.includes(self)) return { ...named, type: schema.type }
    if (above.length >= DEEPEST || left <= 0) {
      doubts.add('cut')
      return { ...named, type: schema.type }
    }
    above.push(self)
    const inner = schema.type === 'array' ? items(schema) : properties(schema)
    above.pop()
    return { ...named, type: schema.type, ...inner }
  }
  const items = (schema: Flat): RawMap => {
    const length = Math.max(1, Number(schema.minItems) || 1)
    if (length > MOST_ITEMS) doubts.add('cut')
    const each = Array.isArray(schema.prefixItems)
      ? schema.prefixItems
      : Array.from({ length: Math.min(length, MOST_ITEMS) }, () => schema.items)
    if (schema.maxItems === 0 || above.includes(references.follow(each[0]))) return {}
    const made = each.slice(0, MOST_ITEMS).map((one) => cut(one, flatten(one, references)))
    if (made.length === 1) return { items: made[0] }
    const mustDiffer = schema.uniqueItems === true && !Array.isArray(schema.prefixItems)
    return { items: mustDiffer ? distinct(made, flatten(schema.items, references), references, doubts) : made }
  }
  // What is optional is sent where it has an example; all of it where the body would else be empty.
  const properties = (schema: Flat): RawMap => {
    const kept: [string, RawMap][] = []
    const required = new Set(schema.required)
    const takesAll = required.size === 0 && above.length <= 2
    // What is required need not be described.
    const undescribed = [...required].filter(
      (name) => typeof name === 'string' && !Object.hasOwn(schema.properties, name),
    )
    const all = [...Object.entries(schema.properties), ...undescribed.map((name) => [String(name), {}] as const)]
    for (const [name, written] of all) {
      const property = flatten(written, references)
      const isWanted = takesAll || (property.example ?? property.examples) !== undefined || isFile(property)
      const isOffered = isWanted && property.deprecated !== true && !above.includes(references.follow(written))
      if (property.readOnly === true || name === '__proto__' || !(required.has(name) || isOffered)) continue
      if (left > 0) kept.push([name, cut(written, property)])
      else doubts.add('cut')
    }
    return { properties: Object.fromEntries(kept) }
  }
  return cut(root, flatten(root, references))
}

/** Items that were made alike, each behind the first with a value of its own. */
function distinct(made: readonly RawMap[], item: Flat, references: References, doubts: Set<Doubt>): RawMap[] {
  const schemas: Schemas<Flat> = {
    inner: (schema, field) => innerOf(schema, field, references),
    choices: (schema) =>
      listOf(schema.enum)
        .slice(0, MOST_ITEMS + 1)
        .map((one) => bounded(one, doubts, { schema, references })),
  }
  const first = sample(made[0]!, { quiet: true })
  const values = made.map((_, nth) => (nth === 0 ? first : nthAfter(first, nth, item, schemas)))
  if (item.enum === undefined) doubts.add('madeUp')
  if (item.pattern !== undefined) doubts.add('pattern')
  if (new Set(values.map((one) => JSON.stringify(one))).size < values.length) doubts.add('alike')
  return made.map((one, nth) => (nth === 0 ? one : { ...one, example: values[nth] }))
}

function leaf(schema: Flat, doubts: Set<Doubt>): RawMap {
  doubts.add('madeUp')
  const numbers = (...keys: string[]) =>
    Object.fromEntries(
      keys.filter((key) => Number.isFinite(schema[key]) || schema[key] === true).map((key) => [key, schema[key]]),
    )
  if (schema.type === 'boolean') return { type: 'boolean' }
  if (schema.type === 'integer' || schema.type === 'number') {
    const bounds = numbers('minimum', 'maximum', 'exclusiveMinimum', 'exclusiveMaximum')
    const step = Number(schema.multipleOf)
    const least = Math.ceil(Number(bounds.minimum) / step) * step
    if (step > 0 && Number.isFinite(least) && bounds.exclusiveMinimum === undefined) return { example: least }
    // No id, page or quantity is 0.
    return {
      type: schema.type,
      ...(Object.keys(bounds).length > 0 ? bounds : { minimum: Number(schema.multipleOf) || 1 }),
    }
  }
  if (schema.pattern !== undefined) doubts.add('pattern')
  if (schema.format === 'byte') return { example: 'c3RyaW5n' }
  if (typeof schema.format === 'string') {
    if (/^(date|time|uuid|email|ur[il]|ipv|hostname)/.test(schema.format)) {
      return { type: 'string', format: schema.format === 'url' ? 'uri' : schema.format }
    }
  }
  const least = Number(schema.minLength) || 0
  if (least > LONGEST_TEXT) doubts.add('cut')
  if (schema.type === undefined && isMap(schema.additionalProperties)) return { type: 'object' }
  return { type: 'string', ...numbers('maxLength'), minLength: Math.min(least, LONGEST_TEXT) }
}
