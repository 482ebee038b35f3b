/**
 * From a message as suites write it to its octets. The library knows the JSON mapping; here values of templates, which are
 * texts, are fitted to their fields, and mistakes get a place and lose their value.
 */

import { messageOf } from '../../../../base/errors.ts'
import { isMap } from '../../../../suite/notation/raw.ts'
import { isTemplate } from '../../../../suite/templates/template.ts'
import { type Field, type Library, nameOf, suggestion, type Type } from './library.ts'
import { ANY, hasOwnJson, isWrapper, typeOfUrl } from './well-known.ts'

/** A message does not fit its type. Its text has no value of the message in it. */
export class Misfit extends Error {
  readonly hint: string

  constructor(message: string, hint = 'write it as the JSON mapping of Protocol Buffers has it') {
    super(message)
    this.hint = hint
  }
}

const DEEPEST = 64
const LEFT_OUT = Symbol('has a template')
const BASE64 = /^[\w+/-]*={0,2}$/

const fieldsByType = new WeakMap<Type, ReadonlyMap<string, Field>>()

function fieldsOf(type: Type): ReadonlyMap<string, Field> {
  let fields = fieldsByType.get(type)
  if (fields === undefined) {
    fields = new Map(
      type.fieldsArray.flatMap((one) => [one.jsonName, one.protoName].map((name) => [name!, one] as const)),
    )
    fieldsByType.set(type, fields)
  }
  return fields
}

/**
 * @param isDraft whether templates are still in it: all else is checked, and the octets are of no use
 * @throws Misfit
 */
export function encodeMessage({ json }: Library, type: Type, written: unknown, isDraft = false): Uint8Array {
  // The empty message, also of types whose JSON is a text or a number.
  if (hasOwnJson(type) && isMap(written) && Object.keys(written).length === 0) return new Uint8Array()
  const fitted = new Fitting(isDraft).message(type, written, 0)
  if (fitted === LEFT_OUT) return new Uint8Array()
  try {
    return type.encode(json.fromJson(type, fitted)).finish()
  } catch (thrown) {
    // The library says `.package.Type.field: what: value`.
    throw new Misfit(messageOf(thrown).replace(/^\./, '').split(': ', 2).join(': '))
  }
}

class Fitting {
  readonly #isDraft: boolean

  constructor(isDraft: boolean) {
    this.#isDraft = isDraft
  }

  #isOpen(value: unknown): boolean {
    return this.#isDraft && typeof value === 'string' && isTemplate(value)
  }

  message(type: Type, value: unknown, depth: number): unknown {
    if (this.#isOpen(value)) return LEFT_OUT
    if (depth > DEEPEST) throw new Misfit(`${nameOf(type)}: nested more than ${DEEPEST} deep`)
    if (hasOwnJson(type)) {
      // Other tools have wrappers written as the messages that they are.
      const bare = isMap(value) && Object.keys(value).join() === 'value' ? value.value : value
      if (isWrapper(type)) return this.#single(type.fields.value!, bare, depth)
      return type.fullName === ANY ? this.#any(type, value, depth) : withoutBigints(value, depth)
    }
    if (!isMap(value)) throw new Misfit(`${nameOf(type)}: expected a map of its fields`)
    const fields = fieldsOf(type)
    const fitted: Record<string, unknown> = {}
    for (const field of type.fieldsArray) {
      if (field.required && (value[field.jsonName!] ?? value[field.protoName!]) === undefined) {
        throw new Misfit(`${nameOf(field)}: missing`, 'it is required')
      }
    }
    for (const name of Object.keys(value)) {
      const field = fields.get(name)
      // In brackets stand extensions, which the library looks up.
      if (field === undefined && !name.startsWith('[')) {
        const names = type.fieldsArray.map((one) => (name.includes('_') ? one.protoName! : one.jsonName!))
        throw new Misfit(`${nameOf(type)} has no field ${name.slice(0, 60)}`, suggestion(name, names))
      }
      const one = field === undefined ? value[name] : this.#field(field, value[name], depth + 1)
      if (one !== LEFT_OUT) fitted[name] = one
    }
    return fitted
  }

  #field(field: Field, value: unknown, depth: number): unknown {
    if (!field.map && !field.repeated) return this.#single(field, value, depth)
    if (this.#isOpen(value)) return LEFT_OUT
    if (field.map && isMap(value)) {
      const entries = Object.entries(value).map(([key, one]) => [key, this.#single(field, one, depth)] as const)
      return Object.fromEntries(entries.filter(([, one]) => one !== LEFT_OUT))
    }
    if (!Array.isArray(value)) return value
    return value.map((one) => this.#single(field, one, depth)).filter((one) => one !== LEFT_OUT)
  }

  #single(field: Field, value: unknown, depth: number): unknown {
    const { resolvedType, type } = field
    if (value === null) return null
    if (this.#isOpen(value)) return LEFT_OUT
    if (resolvedType !== null && 'fields' in resolvedType) return this.message(resolvedType, value, depth)
    // What YAML has taken for a number may have lost something: 007, 1.10.
    if (type === 'string' && typeof value !== 'string')
      throw new Misfit(`${nameOf(field)}: expected a text`, 'write it in quotes')
    if (typeof value === 'bigint') return String(value)
    if (typeof value === 'number' && type.endsWith('64') && Math.abs(value) > Number.MAX_SAFE_INTEGER) {
      throw new Misfit(`${nameOf(field)}: has lost digits as a number`, 'write it in quotes')
    }
    if (typeof value !== 'string') return value
    if (resolvedType !== null) {
      if (Object.hasOwn(resolvedType.values, value)) return value
      if (/^-?\d+$/.test(value)) return Number(value)
      throw new Misfit(
        `${nameOf(field)}: not a value of ${resolvedType.name}`,
        suggestion(value, Object.keys(resolvedType.values)),
      )
    }
    // Spreadsheets write TRUE, and cut long numbers to 1.23457E+18.
    if (type === 'bool' && /^(true|false)$/i.test(value)) return value.toLowerCase() === 'true'
    if (type.endsWith('64') && /^-?\d\.\d{1,5}E\+[1-9]\d$/.test(value)) {
      throw new Misfit(`${nameOf(field)}: has lost digits, as in a spreadsheet`, 'write all of its digits')
    }
    if (type === 'bytes' && (!BASE64.test(value) || value.length % 4 === 1)) {
      throw new Misfit(`${nameOf(field)}: not base64`, 'write bytes in base64; of a text: {{base64(name)}}')
    }
    return value
  }

  #any(type: Type, value: unknown, depth: number): unknown {
    if (!isMap(value) || Object.keys(value).length === 0) return value
    const { '@type': url, ...fields } = value
    if (this.#isOpen(url)) return LEFT_OUT
    const inner = typeof url === 'string' ? typeOfUrl(type, url) : undefined
    if (inner === undefined) {
      const hint = 'write "@type": type.googleapis.com/PACKAGE.NAME, and have the file of that type in `proto`'
      throw new Misfit(`${nameOf(type)}: its "@type" is none that is known`, hint)
    }
    const fitted = this.message(inner, hasOwnJson(inner) ? fields.value : fields, depth + 1)
    if (fitted === LEFT_OUT) return LEFT_OUT
    return { '@type': url, ...(hasOwnJson(inner) ? { value: fitted } : (fitted as object)) }
  }
}

/** A `Struct` has doubles alone. */
function withoutBigints(value: unknown, depth: number): unknown {
  if (typeof value === 'bigint') return Number(value)
  if (depth > DEEPEST) throw new Misfit(`a value is nested more than ${DEEPEST} deep`)
  if (Array.isArray(value)) return value.map((one) => withoutBigints(one, depth + 1))
  if (!isMap(value)) return value
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, withoutBigints(one, depth + 1)]))
}
