/** The types of `google.protobuf` that have a JSON of their own. */

import type { Type } from './library.ts'

export const ANY = '.google.protobuf.Any'

const named = (names: readonly string[]): ReadonlySet<string> =>
  new Set(names.map((name) => `.google.protobuf.${name}`))

const WRAPPED = ['Double', 'Float', 'Int64', 'UInt64', 'Int32', 'UInt32', 'Bool', 'String', 'Bytes']
const WRAPPERS = named(WRAPPED.map((name) => `${name}Value`))
const OTHERS = named(['Any', 'Timestamp', 'Duration', 'FieldMask', 'Struct', 'Value', 'ListValue'])

export function isWrapper({ fullName }: Type): boolean {
  return WRAPPERS.has(fullName)
}

export function hasOwnJson(type: Type): boolean {
  return OTHERS.has(type.fullName) || isWrapper(type)
}

/** `shop.v1.Item` of `type.googleapis.com/shop.v1.Item`. */
export function nameOfUrl(url: string): string {
  return url.slice(url.lastIndexOf('/') + 1)
}

/** The type that an `Any` names; undefined where it is not known. */
export function typeOfUrl({ root }: Type, url: string): Type | undefined {
  // Not by the library's `lookup`, which keeps every name that it was asked for.
  let found: unknown = root
  for (const part of nameOfUrl(url).split('.')) found = (found as Partial<Type> | null | undefined)?.get?.(part)
  return typeof found === 'object' && found !== null && 'fields' in found ? (found as Type) : undefined
}

/** The names of the types that a message has in an `Any`, as it is written. */
export function packedTypes(written: unknown): string[] {
  if (typeof written !== 'object' || written === null) return []
  return Object.entries(written).flatMap(([key, one]) =>
    key === '@type' && typeof one === 'string' ? [nameOfUrl(one)] : packedTypes(one),
  )
}
