/** JMeter's variables and functions, as templates where those may stand, and as what they are at the start elsewhere. */

import { LIMITS } from '../../../../base/limits.ts'
import { valueNameProblem } from '../../../../suite/answers/extractions.ts'
import { isSecretName } from '../../../../suite/notation/references.ts'
import { formatTemplate } from '../../../../suite/templates/template.ts'
import type { Written } from '../../common/importer.ts'
import { type Call, type Piece, piecesOf, templateOfCall } from './functions.ts'

type Part = string | { readonly name: string }

/** Variables that name each other may double their length each time. */
const LONGEST = 64 * 1024

export interface Extracted {
  readonly name: string
  /** Tells it that it goes into a credential, which has no default. */
  readonly asCredential: () => void
}

/** Narrower than what `vajra try` hides: a `keyword` or an `author` is to stay in the suite. */
export function isSecret(name: string): boolean {
  return /^(.*[_.-])?(pass|pwd)$|pass(word|wd|phrase)|secret|token$|api[_-]?key/i.test(name)
}

export class Values {
  /** Of the suite. */
  readonly variables: Written = {}
  readonly env = new Map<string, string | undefined>()
  /** Of the thread group that is being read. */
  extracted = new Map<string, Extracted>()
  /** Columns of data, and what generators give: templates without their braces. */
  given = new Map<string, string>()
  /** A source of data whose columns are not known. */
  unread: string | undefined
  hasUsers = true
  /** What the extractors of the thread group that is being read are called. */
  ofGroup: ReadonlySet<string> = new Set()
  /** What setUp Thread Groups have extracted. */
  readonly ofSetup = new Map<string, Extracted>()
  readonly #defined = new Map<string, readonly Piece[]>()
  readonly #changing: ReadonlySet<string>
  readonly #names = new Map<string, string>()
  #doubts: string[] = []

  /** @param changing names that extractors give values to */
  constructor(changing: ReadonlySet<string>) {
    this.#changing = changing
  }

  /** What `read` gives, and what is not certain about the values that it has asked for. */
  noting<T>(read: (doubts: string[]) => T): readonly [T, string[]] {
    const outer = this.#doubts
    const doubts: string[] = []
    this.#doubts = doubts
    const result = read(doubts)
    this.#doubts = outer
    return [result, doubts]
  }

  /** A user-defined variable. Those that it names have the values that they have by now. */
  define(name: string, text: string): void {
    const pieces = piecesOf(text).flatMap((piece) =>
      typeof piece !== 'string' && 'variable' in piece && !isSecret(piece.variable)
        ? (this.#defined.get(piece.variable) ?? [piece])
        : [piece],
    )
    const isShort = pieces.length <= 100 && JSON.stringify(pieces).length <= LONGEST
    if (isShort) this.#defined.set(name, pieces)
  }

  /** The name that a value has in the suite. */
  nameOf(name: string): string {
    let own = this.#names.get(name)
    if (own !== undefined) return own
    const word = name.replaceAll(/[^\w-]+/g, '_').slice(0, 50)
    const base = valueNameProblem(word) === undefined ? word : `my_${word}`
    const taken = new Set(this.#names.values())
    own = base
    for (let copy = 2; taken.has(own); copy++) own = `${base}_${copy}`
    this.#names.set(name, own)
    return own
  }

  /** A variable of the suite that no variable of the plan is. */
  add(name: string, template: string): string {
    const own = this.nameOf(`${name} ${Object.keys(this.variables).length + 1}`)
    this.variables[own] = template
    return own
  }

  fromEnvironment(name: string, fallback?: string): string {
    const own = environmentName(name)
    if (!this.env.has(own)) this.env.set(own, fallback)
    return `env.${own}`
  }

  /** A text as it is when the test starts; undefined where it is not known before. */
  literal(text: string): string | undefined {
    return this.#literal(piecesOf(text), 0)
  }

  /** Whether a text names what only a later step gives a value to. JMeter sends the name. */
  comesLater(text: string): boolean {
    const has = (name: string) => this.extracted.has(name) || this.given.has(name) || this.#defined.has(name)
    const names = piecesOf(text).flatMap((piece) =>
      typeof piece === 'object' && 'variable' in piece ? [piece.variable] : [],
    )
    return names.some((name) => this.ofGroup.has(name) && !has(name))
  }

  /** A number of the plan. Where it is not known, that is told. */
  number(text: string, otherwise: number, what: string): number {
    const literal = this.literal(text)?.trim()
    if (literal === '') return otherwise
    if (literal !== undefined && Math.abs(Number(literal)) < 1e12) return Number(literal)
    this.#doubts.push(`${what} is not known before the run: ${otherwise} is taken`)
    return otherwise
  }

  /** @param form `raw` where JMeter puts a value into a URL as it is */
  template(text: string, form: 'raw' | null = null): string {
    const parts = this.#parts(piecesOf(text), form, 0)
    const isPlain = (name: string) => form === null || /^(random|uuid|user|iteration|now(\.seconds)?)(\(|$)/.test(name)
    const joined: (string | { name: string; form: 'raw' | null })[] = []
    for (const part of parts) {
      if (typeof part !== 'string') joined.push({ name: part.name, form: isPlain(part.name) ? null : form })
      else if (typeof joined.at(-1) === 'string') joined.push(`${joined.pop() as string}${part}`)
      else joined.push(part)
    }
    return formatTemplate(joined)
  }

  /** The value of a field: one that is a password stays out of the suite. */
  field(name: string, text: string): string {
    if (!isSecret(name) || text === '' || text.includes('${')) return this.template(text)
    return `{{${this.#secret(name)}}}`
  }

  /** The value of a header that is a credential: of an answer, of data, or else a reference. */
  credential(header: string, text: string): string {
    const [, scheme = '', rest = ''] = /^((?:Bearer|Basic|Token) +)?(.*)$/is.exec(text) ?? []
    const pieces = piecesOf(rest).filter((piece) => typeof piece !== 'string')
    if (pieces.length === 0) return this.template(text)
    const handed = /^\$\{[^{}]+\}$/.test(rest) && 'function' in pieces[0]! ? this.#handedOn(pieces[0]) : undefined
    handed?.asCredential()
    if (handed !== undefined) return this.template(text)
    const names = pieces.map((piece) => ('variable' in piece ? piece.variable : ''))
    const hasNoText = /^(\$\{[^{}]+\}|([\w.-]+=\$\{[^{}]+\};? *)+)$/.test(rest)
    if (hasNoText && names.every((name) => this.extracted.has(name) || this.given.get(name)?.includes('.'))) {
      for (const name of names) this.extracted.get(name)?.asCredential()
      return this.template(text)
    }
    const name = environmentName((/^\$\{[^${}]+\}$/.test(rest) && names[0]) || header)
    this.#doubts.push(`credentials are not written into suites: set ${name} in the environment of the nodes`)
    return `${scheme}env:${name}`
  }

  /** Properties are how plans hand values from one thread group to others; the code that sets them is not read. */
  #handedOn({ function: name, arguments: [first = ''] }: Call): Extracted | undefined {
    return name === 'P' || name === 'property' ? this.ofSetup.get(first.trim()) : undefined
  }

  #secret(name: string): string {
    this.#doubts.push(
      `secrets are not written into suites: set ${environmentName(name)} in the environment of the nodes`,
    )
    return this.fromEnvironment(name)
  }

  #literal(pieces: readonly Piece[], depth: number): string | undefined {
    let text = ''
    for (const piece of pieces) {
      const one = typeof piece === 'string' ? piece : this.#literalOf(piece, depth)
      if (one === undefined || text.length > LONGEST) return undefined
      text += one
    }
    return text
  }

  #literalOf(piece: Exclude<Piece, string>, depth: number): string | undefined {
    if (depth > 3) return undefined
    if ('variable' in piece) {
      const isFixed = !this.extracted.has(piece.variable) && !this.given.has(piece.variable)
      const defined = isFixed && !isSecret(piece.variable) ? this.#defined.get(piece.variable) : undefined
      return defined && this.#literal(defined, depth + 1)
    }
    const fallback = this.#handedOn(piece) ? undefined : fallbackOf(piece)
    if (fallback === undefined) return undefined
    this.#doubts.push(`the property ${piece.arguments[0]} has its default here, whatever -e says`)
    return this.#literal(piecesOf(fallback), depth + 1)
  }

  #parts(pieces: readonly Piece[], form: 'raw' | null, depth: number): Part[] {
    return pieces.flatMap((piece) => {
      if (typeof piece === 'string') return [piece]
      return 'variable' in piece ? this.#variable(piece.variable, form, depth) : this.#call(piece)
    })
  }

  #variable(name: string, form: 'raw' | null, depth: number): Part[] {
    const known = this.extracted.get(name)?.name ?? this.given.get(name)
    if (known !== undefined) return [{ name: known }]
    const defined = depth > 0 ? undefined : this.#defined.get(name)
    if (defined === undefined && this.unread !== undefined && /^[a-z]\w*$/i.test(name)) {
      this.#doubts.push(`${name} is taken for a column of ${this.unread}`)
      return [{ name: `${this.unread}.${name}` }]
    }
    if (isSecret(name) && (defined !== undefined || depth > 0)) return [{ name: this.#secret(name) }]
    if (defined === undefined) return this.#unknown(name, `nothing that is carried over gives ${name} a value by here`)
    const parts = this.#parts(defined, form, depth + 1)
    if (parts.some((part) => typeof part !== 'string' && !part.name.startsWith('env.'))) {
      this.#doubts.push(`JMeter works out ${name} once for the whole test; here it is worked out each time`)
    }
    if (this.#changing.has(name)) this.#doubts.push(`${name} has its first value here in every iteration`)
    const isText = parts.every((part) => typeof part === 'string')
    if (!isText || this.#changing.has(name) || Object.keys(this.variables).length >= LIMITS.variables / 2) return parts
    this.variables[this.nameOf(name)] = formatTemplate([parts.join('')])
    return [{ name: this.nameOf(name) }]
  }

  #call(call: Call): Part[] {
    const [first = ''] = call.arguments
    const handed = this.#handedOn(call)
    if (handed !== undefined) {
      this.#doubts.push(`the property ${first} is taken for what the setup has extracted by that name`)
      return [{ name: `setup.${handed.name}` }]
    }
    if (['P', 'property', 'env'].includes(call.function) && /^[\w.-]+$/.test(first.trim())) {
      if (isSecret(first)) return [{ name: this.#secret(first.trim()) }]
      const [fallback] = this.noting(() => this.#literalOf(call, 0))
      if (fallback === undefined) return this.#unknown(first.trim(), `the property ${first.trim()} has no default`)
      return [{ name: this.fromEnvironment(first.trim(), fallback) }]
    }
    const made = templateOfCall(call, (text) => this.literal(text), this.hasUsers)
    if (made === undefined)
      return this.#unknown(`${call.function} value`, `there is nothing like __${call.function} here`)
    if (made.doubt !== undefined) this.#doubts.push(made.doubt)
    if (!made.stores) return made.names.map((name) => ({ name }))
    // What a function stores is named again later, so it is drawn once for the iteration.
    const name = this.add(made.stores, made.names.map((one) => `{{${one}}}`).join(''))
    this.given.set(made.stores, name)
    return [{ name }]
  }

  /** The run is not to start with a value that is made up. */
  #unknown(name: string, why: string): Part[] {
    const hidden = isSecretName(name) ? 'in the environment of the nodes' : 'with -e'
    this.#doubts.push(`${why}: set ${environmentName(name)} ${hidden}, or write something else in its place`)
    return [{ name: this.fromEnvironment(name) }]
  }
}

function fallbackOf({ function: name, arguments: given }: Call): string | undefined {
  if (isSecret(given[0] ?? '')) return undefined
  return name === 'P' ? given[1] : name === 'property' || name === 'env' ? given[2] : undefined
}

export function environmentName(name: string): string {
  const word = name.replaceAll(/\W+/g, '_').toUpperCase().slice(0, 60)
  // Nodes have these already, with another meaning.
  return /^(\d|_|$)|^(PATH|USER|HOME|PWD|LANG|HOSTNAME)$/.test(word) ? `TEST_${word}` : word
}
