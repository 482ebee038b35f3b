/** Where the id of a thing is to be found, where no link says it. */

import { isMap, listOf, mapOf } from '../../../../suite/notation/raw.ts'
import { answerMedia, isJsonType, type Operation } from '../specification/operations.ts'
import type { References } from '../specification/references.ts'
import { exampleOf, flatten } from '../specification/samples.ts'

export type Id =
  /** In the answer to what has made it; `guessed` where the specification does not describe that answer. */
  | { readonly kind: 'answered' | 'guessed' | 'listed'; readonly keys: readonly string[] }
  | { readonly kind: 'location' }
  /** The client says it, in this field of the body. */
  | { readonly kind: 'chosen'; readonly field: string }

export const plain = (name: string): string => name.toLowerCase().replace(/[^a-z\d]/g, '')
const WRAPPERS = ['data', 'result', 'item']
const TOKENS = ['accesstoken', 'token', 'authtoken', 'jwt']

/** The field that a parameter stands for: of its own name, or `id` for `thingId` and `name` for `thing_name`. */
export function fieldFor(name: string, fields: readonly string[]): string | undefined {
  const ending = /[_-](gid|sid|uid)$/.exec(name)?.[1] ?? /(uuid|id|name|key|slug|number|code)$/.exec(plain(name))?.[0]
  const named = (wanted: string | undefined) => fields.find((field) => plain(field) === wanted)
  return named(plain(name)) ?? named(ending) ?? (ending === undefined || ending === 'uuid' ? named('id') : undefined)
}

/** A place in an answer, as its schema and its example tell of it. */
class Told {
  readonly #references: References
  readonly #schema
  readonly #example: unknown

  constructor(schema: unknown, example: unknown, references: References) {
    this.#references = references
    this.#schema = flatten(schema, references)
    this.#example = example ?? this.#schema.example
  }

  static of(operation: Operation, references: References): Told {
    const media = answerMedia(operation)
    return new Told(media.schema, exampleOf(media, references), references)
  }

  get fields(): string[] {
    return [...new Set([...Object.keys(this.#schema.properties), ...Object.keys(mapOf(this.#example))])]
  }

  /** It may be a map, and no field of that is known. */
  get isUntold(): boolean {
    const { type = 'object' } = this.#schema
    return type === 'object' && isMap(this.#example ?? {}) && this.fields.length === 0
  }

  get first(): Told | undefined {
    if (this.#schema.type !== 'array' && !Array.isArray(this.#example)) return undefined
    return new Told(this.#schema.items, listOf(this.#example)[0], this.#references)
  }

  at(field: string): Told {
    return new Told(this.#schema.properties[field], mapOf(this.#example)[field], this.#references)
  }
}

export function idInAnswer(maker: Operation, name: string, references: References): Id | undefined {
  const answer = Told.of(maker, references)
  const { fields } = answer
  const field = fieldFor(name, fields)
  if (field !== undefined) return { kind: 'answered', keys: [field] }
  // Not in any map: that of `owner` has the id of another thing.
  const isWrapper = (one: string) =>
    WRAPPERS.includes(one) || plain(maker.path.split('/').findLast(Boolean) ?? '').startsWith(plain(one))
  for (const wrapper of fields.filter(isWrapper)) {
    const inner = fieldFor(name, answer.at(wrapper).fields)
    if (inner !== undefined) return { kind: 'answered', keys: [wrapper, inner] }
  }
  const headers = [...maker.answers.values()].flatMap((one) => Object.keys(mapOf(one.headers)))
  return headers.some((header) => header.toLowerCase() === 'location') ? { kind: 'location' } : undefined
}

/** Where its answer has what a bearer sends. */
export function tokenInAnswer(login: Operation, references: References): string[] | undefined {
  const answer = Told.of(login, references)
  for (const keys of [[], ...WRAPPERS.map((wrapper) => [wrapper])]) {
    const { fields } = keys[0] === undefined ? answer : answer.at(keys[0])
    const [field] = TOKENS.flatMap((token) => fields.filter((one) => plain(one) === token))
    if (field !== undefined) return [...keys, field]
  }
  return undefined
}

export function chosenIdOf(maker: Operation, name: string, references: References): Id | undefined {
  const media = Object.entries(maker.bodies).find(([type]) => isJsonType(type))?.[1]
  const { properties } = flatten(isMap(media) ? media.schema : undefined, references)
  const field = fieldFor(
    name,
    Object.keys(properties).filter((key) => flatten(properties[key], references).readOnly !== true),
  )
  return field === undefined ? undefined : { kind: 'chosen', field }
}

/** Not of a list that is answered, whose first may have been there before. */
export function guessedId(maker: Operation, name: string, references: References): Id | undefined {
  const { isUntold } = Told.of(maker, references)
  return isUntold && plain(name).endsWith('id') ? { kind: 'guessed', keys: ['id'] } : undefined
}

/** Where a link's pointer is to be followed, with a doubt where the specification tells of another answer than the link does. */
export function linkedInAnswer(
  from: Operation,
  keys: readonly string[],
  references: References,
): { readonly keys: readonly string[]; readonly doubt?: string } {
  const [key] = keys
  const bodies = [...from.answers.values()].filter(({ content, schema }) => (content ?? schema) !== undefined)
  // Of several, the link may be of another than the one that is read here.
  if (key === undefined || /^\d+$/.test(key) || bodies.length !== 1) return { keys }
  const { first, fields } = Told.of(from, references)
  if (first !== undefined)
    return { keys: ['0', ...keys], doubt: `a link takes ${key} from ${from.place}, a list: it is that of the first` }
  if (fields.length === 0 || fields.includes(key)) return { keys }
  return { keys, doubt: `a link takes ${key} from ${from.place}, whose answer is not told to have it` }
}

export function idInList(list: Operation, name: string, references: References): Id | undefined {
  const answer = Told.of(list, references)
  for (const keys of [[], ...answer.fields.slice(0, 50).map((field) => [field])]) {
    const { first } = keys[0] === undefined ? answer : answer.at(keys[0])
    const field = first && fieldFor(name, first.fields)
    if (field !== undefined) return { kind: 'listed', keys: [...keys, '0', field] }
  }
  return undefined
}
