/**
 * A message that has come, as JSON. Other than the library's own way it writes fields that have their default, so that
 * `0` and `false` can be expected, and does not fail on an `Any` of a type that is not known.
 */

import type { Field, Library, MapField, Type } from './library.ts'
import { ANY, hasOwnJson, isWrapper, typeOfUrl } from './well-known.ts'

type Decoded = Readonly<Record<string, unknown>>

/** Each `Any` is decoded by itself, which the library's own bound does not see. */
const DEEPEST = 100

/** @throws where it has what JSON cannot say, as a time in the year 10000 */
export function jsonOf(library: Library, type: Type, message: object, depth = 0): unknown {
  if (depth > DEEPEST) throw new Error('nested too deep')
  const decoded = message as Decoded
  if (hasOwnJson(type)) {
    if (isWrapper(type)) return single(library, type.fields.value!, decoded.value, depth)
    if (type.fullName !== ANY) return library.json.toJson(type, message)
    return anyJson(library, type, decoded[type.fieldsById[1]!.name] as string, decoded.value as Uint8Array, depth)
  }
  const json: Record<string, unknown> = {}
  for (const field of type.fieldsArray) {
    const value = decoded[field.name]
    const name = field.declaringField === null ? field.jsonName! : `[${field.declaringField.fullName.slice(1)}]`
    if (field.map) json[name] = mapJson(library, field, value as Decoded, depth)
    else if (field.repeated) json[name] = (value as unknown[]).map((one) => single(library, field, one, depth))
    else if (Object.hasOwn(decoded, field.name)) json[name] = single(library, field, value, depth)
    else if (!field.hasPresence && !isMessage(field)) json[name] = single(library, field, field.typeDefault, depth)
  }
  return json
}

/** @param known any type of those that are known */
export function anyJson(library: Library, known: Type, url: string, octets: Uint8Array, depth = 0): unknown {
  if (url === '') return {}
  const type = typeOfUrl(known, url)
  if (type === undefined) return { '@type': url, value: Buffer.from(octets).toString('base64') }
  const json = jsonOf(library, type, type.decode(Buffer.from(octets)), depth + 1)
  return { '@type': url, ...(hasOwnJson(type) ? { value: json } : (json as object)) }
}

function isMessage({ resolvedType }: Field): boolean {
  return resolvedType !== null && 'fields' in resolvedType
}

function mapJson(library: Library, field: Field, entries: Decoded, depth: number): unknown {
  const { keyType } = field as unknown as MapField
  const keyOf = (key: string): string =>
    keyType.endsWith('64') ? String(library.core.util.longFromKey(key, /^(uint|fixed)/.test(keyType))) : key
  return Object.fromEntries(
    Object.entries(entries).map(([key, one]) => [keyOf(key), single(library, field, one, depth)]),
  )
}

function single(library: Library, { resolvedType, type }: Field, value: unknown, depth: number): unknown {
  if (resolvedType !== null) {
    if ('fields' in resolvedType)
      return jsonOf(library, resolvedType, (value as object) ?? resolvedType.create(), depth + 1)
    if (resolvedType.fullName === '.google.protobuf.NullValue') return null
    return resolvedType.valuesById[value as number] ?? value
  }
  if (type === 'bytes') return Buffer.from(value as Uint8Array).toString('base64')
  if (type.endsWith('64') || (typeof value === 'number' && !Number.isFinite(value))) return String(value)
  return type === 'float' ? shortest(value as number) : value
}

/** The number with the fewest digits that is the same float: 0.1, not 0.10000000149011612. */
function shortest(float: number): number {
  for (let digits = 1; digits < 9; digits++) {
    const short = Number(float.toPrecision(digits))
    if (Math.fround(short) === float) return short
  }
  return Number(float.toPrecision(9))
}
