/** An answer as extractions and expectations look at it: decoded and parsed when first asked, and once. */

import { LIMITS } from '../../base/limits.ts'
import type { AnswerPart, Extraction } from '../contents/journey-spec.ts'
import { exactJson, parseExactJson } from '../notation/exact-json.ts'
import type { Parsed } from '../notation/units.ts'
import type { Draws } from '../templates/choices.ts'
import { textOf } from './character-set.ts'
import { type FindJson, parseJsonPath } from './json-path.ts'
import { parseCss } from './markup/css-selector.ts'
import type { FindMarkup } from './markup/find-markup.ts'
import { SearchCost } from './markup/markup-node.ts'
import { type MarkupDocument, readMarkup } from './markup/read-markup.ts'
import { parseXPath } from './markup/xpath/index.ts'
import { PatternCost, parsePattern } from './pattern.ts'

/** What came, as far as it was asked for. */
export interface RawAnswer {
  readonly status: number
  /** Names (as sent) and values in turns. */
  readonly headers: readonly string[]
  readonly body: Uint8Array
  /** The URL as its server knows it, whose cookies they are: where it was asked for under another name. */
  readonly site?: string
  /** It counts as a failure for its status alone. */
  readonly isRefusal?: true
}

const NOT_JSON = Symbol('not JSON')

export class Answer {
  readonly #raw: RawAnswer
  readonly durationMs: number
  /** That was answered; empty where nobody knows. */
  readonly url: string
  #text: string | undefined
  #json: unknown
  #markup: MarkupDocument | null | undefined

  /** @param durationMs service time */
  constructor(raw: RawAnswer, durationMs: number, url = '') {
    this.#raw = raw
    this.url = url
    this.durationMs = durationMs
  }

  get status(): number {
    return this.#raw.status
  }

  get isRefusal(): boolean {
    return this.#raw.isRefusal === true
  }

  /** Fields of a name (in lower case) as one text; undefined for none (RFC 9110, section 5.3). */
  header(name: string): string | undefined {
    const values = this.fields(name)
    return values.length === 0 ? undefined : values.join(', ')
  }

  /** The values of a name (in lower case), one by one. */
  fields(name: string): string[] {
    const { headers } = this.#raw
    const values: string[] = []
    for (let at = 0; at + 1 < headers.length; at += 2) {
      const given = headers[at]!
      if (given.length === name.length && given.toLowerCase() === name) values.push(headers[at + 1]!)
    }
    return values
  }

  /** A cookie that the answer sets, of several of the name the last (RFC 6265, section 5.2). */
  cookie(name: string): string | undefined {
    for (const field of this.fields('set-cookie').reverse()) {
      const [pair = ''] = field.split(';', 1)
      const equals = pair.indexOf('=')
      if (equals > 0 && pair.slice(0, equals).trim() === name) return pair.slice(equals + 1).trim()
    }
    return undefined
  }

  get text(): string {
    this.#text ??= textOf(this.#raw.body, this.header('content-type') ?? '')
    return this.#text
  }

  /** The first match of a path, or one by chance; undefined for none, and in a body that is no JSON. */
  find(path: FindJson, draws?: Draws): { readonly value: unknown } | undefined {
    if (this.#json === undefined) {
      try {
        this.#json = parseExactJson(this.text)
      } catch {
        this.#json = NOT_JSON
      }
    }
    return this.#json === NOT_JSON ? undefined : path(this.#json, draws)
  }

  /** What a selector or path finds in HTML or XML; undefined for nothing, and in a body that is neither. @throws PatternCost */
  select(find: FindMarkup, draws?: Draws): string | undefined {
    if (this.#markup === undefined) this.#markup = readMarkup(this.text, this.header('content-type') ?? '')
    try {
      return this.#markup === null ? undefined : find(this.#markup, draws)
    } catch (thrown) {
      throw thrown instanceof SearchCost ? new PatternCost() : thrown
    }
  }
}

/**
 * Reads a part of an answer as text; undefined where it is not there, or longer than values may be.
 *
 * @param draws where one by chance is wanted of what JSON has several of
 * @throws PatternCost
 */
export type ReadPart = (answer: Answer, draws?: Draws) => string | undefined

/**
 * Compiles a part that has been found good.
 *
 * @param nullIsNothing whether `null` in JSON is the same as nothing at all; else it is the text `null`
 */
export function partReader(part: AnswerPart, nullIsNothing = false): ReadPart {
  const read = reader(part, nullIsNothing)
  return part.kind === 'body' ? read : bounded(read)
}

/** The same of what a step takes out of its answers. */
export function extractionReader({ part, pattern, default: fallback, asJson }: Extraction): ReadPart {
  if (asJson && part.kind === 'json') return bounded(jsonReader(part.path, fallback !== null, true))
  if (pattern === undefined) return partReader(part, fallback !== null)
  const find = foundBy(pattern)
  const read = reader(part, fallback !== null)
  return bounded((answer, draws) => {
    const text = read(answer, draws)
    return text === undefined ? undefined : find(text)
  })
}

function bounded(read: ReadPart): ReadPart {
  return (answer, draws) => {
    const text = read(answer, draws)
    return text !== undefined && text.length > LIMITS.extractedLength ? undefined : text
  }
}

function reader(part: AnswerPart, nullIsNothing: boolean): ReadPart {
  switch (part.kind) {
    case 'json':
      return jsonReader(part.path, nullIsNothing)
    case 'header':
      return (answer) => answer.header(part.name)
    case 'cookie':
      return (answer) => answer.cookie(part.name)
    case 'regex': {
      const find = foundBy(part.pattern)
      return (answer) => find(answer.text)
    }
    case 'css':
      return markupReader(parseCss(part.selector))
    case 'xpath':
      return markupReader(parseXPath(part.path))
    case 'body':
      return (answer) => answer.text
    case 'status':
      return ({ status }) => String(status)
    case 'url':
      return ({ url }) => url
    case 'duration':
      return ({ durationMs }) => String(Math.round(durationMs * 1000) / 1000)
  }
}

function jsonReader(path: string, nullIsNothing: boolean, keepsQuotes = false): ReadPart {
  const parsed = parseJsonPath(path)
  if (!parsed.ok) throw new Error(parsed.message)
  return (answer, draws) => {
    const found = answer.find(parsed.value, draws)
    if (found === undefined || (found.value === null && nullIsNothing)) return undefined
    return typeof found.value === 'string' && !keepsQuotes ? found.value : exactJson(found.value)
  }
}

function markupReader(parsed: Parsed<FindMarkup>): ReadPart {
  if (!parsed.ok) throw new Error(parsed.message)
  return (answer, draws) => answer.select(parsed.value, draws)
}

function foundBy(pattern: string): (text: string) => string | undefined {
  const parsed = parsePattern(pattern)
  if (!parsed.ok) throw new Error(parsed.message)
  return (text) => parsed.value.find(text)
}

/** Whether a part is in the header of an answer. */
export function isInHeader({ kind }: AnswerPart): boolean {
  return kind === 'header' || kind === 'cookie'
}

const IN_BODIES: readonly AnswerPart['kind'][] = ['json', 'regex', 'css', 'xpath', 'body']

/** Whether a part is in the body of an answer. */
export function isInBody({ kind }: AnswerPart): boolean {
  return IN_BODIES.includes(kind)
}
