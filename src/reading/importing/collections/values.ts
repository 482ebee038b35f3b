/**
 * What the variables of a collection are at each of its requests. Texts are first *marked*: their values stand between two
 * characters that Unicode keeps from all texts, so that they can be taken apart as URLs or JSON before they become templates.
 */

import { LIMITS } from '../../../base/limits.ts'
import { BUILTIN_NAMES } from '../../../suite/answers/extractions.ts'
import { escapeTemplate } from '../../../suite/templates/template.ts'
import { isSecret, isSecretField } from '../common/secrets.ts'
import { type Collection, type Piece, refusal, type Variables } from './collection.ts'

export const OPEN = '\uFDD0'
export const CLOSE = '\uFDD1'
export const MARK = /\uFDD0([^\uFDD0\uFDD1]*)\uFDD1/g

/** A name with a value in it, as `{{host_{{stage}}}}`. */
const COMPOSED = /\{\{([\w.\uFDD0\uFDD1-]{1,200})\}\}/g

/** Variables may name each other, and so double with each one. */
const MOST_LOOK_UPS = 200_000
const MOST_CHARACTERS = 64 * 1024 * 1024
const DEEPEST = 20

export function mark(expression: string): string {
  return `${OPEN}${expression}${CLOSE}`
}

/** The expression of a text that is one value and nothing else. */
export function alone(marked: string): string | undefined {
  return /^\uFDD0([^\uFDD0\uFDD1]*)\uFDD1$/.exec(marked)?.[1]
}

/** How the comment on a value that the files do not have ends. */
export const askedAs = (variable: string): string => `give it as ${variable} in the environment`

/** One request's view of the values. */
export interface Scope {
  readonly variables: readonly Variables[]
  readonly differences: Set<string>
  /** Values of answers that it sends as credentials. */
  readonly credentials: Set<string>
  /** The name under which an earlier step extracts it; undefined where none can. */
  readonly answer: (piece: Extract<Piece, { kind: 'answer' }>) => string | undefined
}

export class Values {
  readonly #pieces: Collection['pieces']
  readonly #names = new Map<string, string>()
  readonly #taken = new Set<string>([...BUILTIN_NAMES, 'data', 'request'])
  /** Of the suite's variables, marked. */
  readonly #fixed = new Map<string, string>()
  readonly #extracted = new Set<string>()
  /** What scripts have set so far, marked; null where that could not be read. */
  readonly #set = new Map<string, string | null>()
  /** Only what is named in the end is declared. */
  readonly #used = new Set<string>()
  readonly #references = new Set<string>()
  /** Variables that were needed where they had no value, or a secret one. */
  readonly wanted = new Set<string>()
  #lookUps = 0
  #characters = 0

  constructor(pieces: Collection['pieces']) {
    this.#pieces = pieces
  }

  fill(text: string, scope: Scope, within: readonly string[] = []): string {
    return this.join(this.#pieces(text), scope, within).replaceAll(COMPOSED, (whole, inner: string) => {
      if (!inner.includes(OPEN)) return whole
      const name = this.literal(inner)
      if (!name.includes(OPEN)) return this.#lookUp(name, scope, within)
      return this.#asked(name.replaceAll(MARK, ' $1 '), 'the name of a variable is not known before the start', scope)
    })
  }

  join(pieces: readonly Piece[], scope: Scope, within: readonly string[] = []): string {
    const marked = pieces.map((piece) => this.#piece(piece, scope, within)).join('')
    this.#characters += marked.length
    if (++this.#lookUps <= MOST_LOOK_UPS && this.#characters <= MOST_CHARACTERS) return marked
    throw refusal('the variables stand for too much text', 'export a part of the collection')
  }

  /** With the variables that are always the same written out, for where no template may stand. */
  literal(marked: string): string {
    return marked.replaceAll(MARK, (whole, name: string) => {
      const value = this.#fixed.get(name)
      return value === undefined || value.includes(OPEN) ? whole : value
    })
  }

  template(marked: string): string {
    return escapeTemplate(marked).replaceAll(
      /(?<!\\)(\\*)(\{?)\uFDD0([^\uFDD0\uFDD1]*)\uFDD1/g,
      (_, slashes: string, brace: string, expression: string) => {
        for (const name of expression.match(/[\w.-]+(?![\w.-]*:)/g) ?? []) this.#used.add(name)
        return `${slashes}${slashes}${brace}{{${expression}}}`
      },
    )
  }

  /** Whether answers give all the values of a text, and it has some. */
  isFromAnswers(marked: string): boolean {
    const names = [...marked.matchAll(MARK)]
    return names.length > 0 && names.every(([, name = '']) => this.#extracted.has(name))
  }

  /** The name in the suite for a value that an answer gives. */
  extraction(name: string, identity = name): string {
    const own = this.#name(name, `answer ${identity}`)
    this.#extracted.add(own)
    return own
  }

  /** From now on. A value that is drawn becomes a variable, which stays what it is for an iteration. */
  set(name: string, marked: string | null): void {
    const isDrawn = marked !== null && /\uFDD0(uuid|now|random)\b/.test(marked)
    const plain = isDrawn ? this.literal(marked) : ''
    const drawsOnly = isDrawn && !/\uFDD0(?!(uuid|now|random|randomItem)[.(\uFDD1])/.test(plain)
    if (marked !== null && !marked.includes(OPEN) && isSecret(name, marked)) {
      this.#set.set(name, mark(`env.${this.secret(name, marked)}`))
    } else this.#set.set(name, drawsOnly ? this.#variable(name, plain, String(this.#names.size)) : marked)
  }

  /** The variable of the environment that takes the place of a value: one for each value of a name. */
  secret(name: string, value = ''): string {
    const upper = name.replaceAll(/([a-z0-9])([A-Z])/g, '$1_$2').toUpperCase()
    return this.#name(upper, `environment ${value}`)
  }

  /** A variable of the suite for a text that cannot stand where it is wanted. */
  named(name: string, marked: string): string {
    return this.#variable(name, this.literal(marked), marked)
  }

  /** For where a credential stands. */
  reference(name: string): string {
    this.#references.add(name)
    return `env:${name}`
  }

  declared(): { readonly variables: Record<string, string>; readonly env: string[]; readonly references: string[] } {
    const variables = [...this.#fixed].filter(([name]) => this.#used.has(name))
    return {
      variables: Object.fromEntries(variables.map(([name, value]) => [name, this.template(value)])),
      references: [...this.#references],
      env: [...this.#names.values()].filter((name) => this.#used.has(`env.${name}`)),
    }
  }

  #piece(piece: Piece, scope: Scope, within: readonly string[]): string {
    if (typeof piece === 'string') return piece.replaceAll(/[\uFDD0\uFDD1]/g, '\uFFFD')
    if (piece.kind === 'variable') return this.#lookUp(piece.name, scope, within)
    if (piece.kind === 'unknown') return this.#asked(piece.name, piece.why, scope)
    if (piece.kind === 'made') {
      if (piece.differs !== undefined) scope.differences.add(piece.differs)
      return mark(piece.expression)
    }
    const name = scope.answer(piece)
    if (name !== undefined) return mark(name)
    return this.#asked(
      within.at(-1) ?? piece.name,
      'the request whose answer has a value cannot come before this',
      scope,
    )
  }

  #lookUp(name: string, scope: Scope, within: readonly string[]): string {
    const set = this.#set.get(name)
    if (typeof set === 'string') return set
    if (set === null) scope.differences.add(`${name} was set by code that is not carried over`)
    // One that names itself means that of the level below.
    const levels = scope.variables.filter((level) => level.has(name))
    const found = levels[within.filter((one) => one === name).length]?.get(name)
    if (!found?.value || isSecretField(name)) this.wanted.add(name)
    if (levels.length === 0) return this.#asked(name, `${name} has no value in the files`, scope)
    if (found === undefined || within.length > DEEPEST) return this.#asked(name, `${name} names itself`, scope)
    const value = this.fill(found.value, scope, [...within, name])
    const literal = this.literal(value)
    const isHidden = found.secret === true || isSecretField(name) || isSecret(name, literal)
    if (isHidden && !literal.includes(OPEN)) return mark(`env.${this.secret(name, literal)}`)
    if (value === '') scope.differences.add(`${name} is empty`)
    // Clients put values in before a text is read, so these signs mean what they mean around it.
    return /[\uFDD0"\\\n]/.test(value) ? value : this.#variable(name, value, value)
  }

  #variable(name: string, marked: string, identity: string): string {
    if (this.#fixed.size >= LIMITS.variables) return marked
    const own = this.#name(name, `variable ${identity}`)
    this.#fixed.set(own, marked)
    return mark(own)
  }

  #asked(name: string, why: string, scope: Scope): string {
    const own = this.secret(name)
    scope.differences.add(`${why}: ${askedAs(own)}`)
    return mark(`env.${own}`)
  }

  #name(wanted: string, identity: string): string {
    const key = `${wanted}\n${identity}`
    const known = this.#names.get(key)
    if (known !== undefined) return known
    const words = wanted
      .normalize('NFD')
      .replaceAll(/\p{M}/gu, '')
      .match(/[A-Za-z0-9]+/g) ?? ['value']
    const base = words
      .join('_')
      .replace(/^\d/, '_$&')
      .slice(0, LIMITS.nameLength - 8)
    let name = base
    for (let copy = 2; this.#taken.has(name); copy++) name = `${base}_${copy}`
    this.#taken.add(name)
    this.#names.set(key, name)
    return name
  }
}
