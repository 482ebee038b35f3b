/**
 * Values that an answer gave and a later request sends back. Each value of a request is looked up in a table of what
 * was given, so the time is in proportion to the size of the recording.
 */

import { LIMITS } from '../../../base/limits.ts'
import { BUILTIN_NAMES } from '../../../suite/answers/extractions.ts'
import type { Written } from '../common/importer.ts'
import { decoded, mark, splitMarks } from '../recorded/marks.ts'
import { type Given, isToken } from './given.ts'

interface Source extends Given {
  readonly step: Written
  name?: string
}

/** Of those who gave one value, the latest are kept. */
const MOST_SOURCES = 16

const ID = /^_?(id|uuid|guid|key|slug|pk)$|[_-](id|uuid|key|ids)$|[a-z](Id|ID|Uuid|Key|Ids)$/
const TOKEN = /token|csrf|xsrf|nonce|session|cursor|ticket|viewstate|etag/i

/** What `order_id`, `orderId` and `orderIds` have in common. */
const stem = (name: string): string =>
  name
    .toLowerCase()
    .replaceAll(/^x-|[^a-z\d]/g, '')
    .replace(/ies$/, 'y')
    .replace(/s$/, '')

/** `order` for `orderId`, and for the `id` of one of `orders`. */
const thingOf = ({ key, owner }: Given): string => stem(stem(key).replace(/(uuid|guid|id|key|slug|pk)$/, '') || owner)

export class Correlation {
  readonly #given = new Map<string, Source[]>()
  /** What the client had before any answer gave it: typed, or made up by itself. Short ones with their fields. */
  readonly #own = new Set<string>()
  readonly #names = new Set<string>(BUILTIN_NAMES)
  /** Whether a short value was taken for an id by its name alone; to be reset by who asks. */
  hasGuessed = false

  learn(step: Written, all: Iterable<Given>): void {
    for (const given of all) {
      const { value, key } = given
      if (value === '' || this.#own.has(value) || this.#own.has(`${stem(key)} ${value}`)) continue
      if (!isToken(value) && !ID.test(key) && !TOKEN.test(key)) continue
      const sources = this.#given.get(value) ?? []
      const same = sources.filter((source) => source.step === step)
      if (same.length >= MOST_SOURCES / 4) continue
      // Within an answer the first comes first, and what has a name stays.
      sources.splice(same.length, 0, { ...given, step })
      this.#given.set(
        value,
        sources.filter((source, index) => index < MOST_SOURCES || source.name || isMade(source)),
      )
    }
  }

  /** The value of a field or a header, with marks for what answers gave. */
  readonly fill = (value: string, field: string): string => {
    const name = this.#find(value, field, false)
    return name === undefined ? this.#within(value) : mark(name)
  }

  /** For credentials, which are a value and nothing else. */
  whole(value: string, field: string): string {
    const name = this.#find(value, field, false)
    return name === undefined ? value : mark(name)
  }

  address({ origin, pathname, search }: URL): string {
    const part = (raw: string, value: string | undefined, field: string) => {
      const name = this.#find(value ?? raw, field, true)
      return name === undefined ? this.#within(raw) : mark(name)
    }
    const path = pathname
      .split('/')
      .map((raw, index, all) => part(raw, decoded(raw), `${stem(all[index - 1] ?? '')}Id`))
    const query = search.replaceAll(/([?&])([^=&]*)=([^&]*)/g, (_, before: string, key: string, raw: string) => {
      return `${before}${key}=${part(raw, decoded(raw.replaceAll('+', ' ')), key)}`
    })
    return origin + path.join('/') + query
  }

  /** Tokens in a longer text: behind `Bearer`, in a query of GraphQL. */
  #within(text: string): string {
    const token = (word: string, otherwise: (word: string) => string) => {
      const name = isToken(word) ? this.#find(word, '', false) : undefined
      return name === undefined ? otherwise(word) : mark(name)
    }
    const inner = (word: string) => word.replaceAll(/[\w-]{8,}/g, (piece) => token(piece, String))
    return splitMarks(text)
      .map((part, index) =>
        index % 2 ? mark(part) : part.replaceAll(/[\w.~+/=|-]{8,}/g, (word) => token(word, inner)),
      )
      .join('')
  }

  #find(value: string, field: string, isInUrl: boolean): string | undefined {
    const isSure = isToken(value)
    const fitting = (this.#given.get(value) ?? []).filter(
      (source) =>
        (isInUrl || !source.isEncoded) &&
        (isSure || agrees(source, field)) &&
        (source.name || Object.keys(source.step.extract ?? {}).length < LIMITS.extractions),
    )
    const made = fitting.findLast(isMade)
    const source = fitting.find(({ name }) => name) ?? made ?? fitting.find((each) => agrees(each, field)) ?? fitting[0]
    if (source === undefined) {
      if (!this.#given.has(value)) this.#own.add(isSure ? value : `${stem(field)} ${value}`)
      return undefined
    }
    this.hasGuessed ||= !isSure && !TOKEN.test(source.key)
    source.name ??= this.#name(source)
    source.step.extract = { ...(source.step.extract as Written | undefined), [source.name]: source.extract }
    return source.isEncoded ? `raw:${source.name}` : source.name
  }

  #name({ key, owner }: Given): string {
    const isBare = /^_?(id|uuid|key|slug|pk)$/i.test(key)
    const whole = isBare ? `${owner.replace(/ies$/, 'y').replace(/(?<!s)s$/, '')} ${key}` : key.replace(/^x-/i, '')
    const words = whole.match(/[A-Z]+(?![a-z])|[A-Za-z][a-z\d]*/g) ?? ['value']
    const camel = words.map(
      (word, index) => (index ? word[0]!.toUpperCase() : word[0]!.toLowerCase()) + word.slice(1).toLowerCase(),
    )
    const base = camel.join('').slice(0, 40)
    let name = base
    for (let count = 2; this.#names.has(name); count++) name = `${base}${count}`
    this.#names.add(name)
    return name
  }
}

/** The id of what a request has made is the user's own; the same place in a later list may be somebody else's. */
function isMade({ step, extract, key }: Source): boolean {
  const from = typeof extract === 'string' ? extract : extract.from
  return (step.http as Written).method === 'POST' && ID.test(key) && !/\[\d+\]/.test(from)
}

/** A short value counts only where the request calls it what the answer did. */
function agrees(source: Given, field: string): boolean {
  const { key, value } = source
  if (/^(0|-1|true|false|null)$|\s/.test(value)) return false
  if (TOKEN.test(key)) {
    const isTokenField = stem(key) === stem(field) || /^authorization$|^if-match$|token$/i.test(field)
    return isTokenField && (value.length >= 8 || (value.length >= 4 && /\d/.test(value)))
  }
  if (!/\d/.test(value)) return false
  const thing = thingOf(source)
  if (stem(field) === 'id' && stem(key) === 'id') return value.length >= 3
  return thing !== '' && [thing, `${thing}id`].includes(stem(field))
}
