/** What can be known of an expression without running it. Texts, numbers, lists and maps stand for themselves. */

import { escapeTemplate } from '../../../../suite/templates/template.ts'
import type { Written } from '../../common/importer.ts'
import type { FunctionNode } from './syntax.ts'

export type Value = unknown
export type Fields = Map<string, Value>

/** Thrown at what steps cannot say. No Error: a file may have thousands, and their stacks would take seconds. */
export class NotPlain {
  readonly message: string
  place: string | undefined
  constructor(message: string) {
    this.message = message
  }
}

export function notPlain(what: string): never {
  throw new NotPlain(what)
}

/** What only a run would tell. */
export class Unknown {}

/** Of JavaScript or k6: `JSON stringify`, `k6/http get`. */
export class Given {
  readonly path: string
  constructor(path: string) {
    this.path = path
  }
}

export interface Scope {
  readonly names: Fields
  readonly outer?: Scope
}

export function holderOf(name: string, scope: Scope | undefined): Scope | undefined {
  return scope === undefined || scope.names.has(name) ? scope : holderOf(name, scope.outer)
}

export class Closure {
  readonly node: FunctionNode
  readonly scope: Scope
  constructor(node: FunctionNode, scope: Scope) {
    this.node = node
    this.scope = scope
  }
}

/** `__ENV.NAME`, or `__ENV.NAME || fallback`. */
export class Variable {
  readonly name: string
  readonly fallback: string | number | undefined
  constructor(name: string, fallback?: string | number) {
    this.name = name
    this.fallback = fallback
  }
}

/** `Number(__ENV.NAME)`: what the environment gives is no text then. */
export class Numeric extends Variable {}

/** A number that is computed of a variable: what it comes to by that one's fallback. */
export class Derived extends Variable {}

/** A random number from `least` up to `least + span`, which it never is. */
export class Draw {
  readonly least: number
  readonly span: number
  readonly isWhole: boolean
  constructor(least: number, span: number, isWhole: boolean) {
    this.least = least
    this.span = span
    this.isWhole = isWhole
  }
}

/** The answer of a step, or what `from` takes of it, in the words of `extract`. */
export class Part {
  readonly step: Written
  readonly from: string
  constructor(step: Written, from = '') {
    this.step = step
    this.from = from
  }
}

/** What is said of an answer, in the words of `expect`. */
export class Claim {
  readonly step: Written
  readonly tests: Written
  readonly statuses: readonly number[] | undefined
  constructor(step: Written, tests: Written, statuses?: readonly number[]) {
    this.step = step
    this.tests = tests
    this.statuses = statuses
  }
}

/** A text with values in it. */
export class Joined {
  readonly parts: readonly Value[]
  constructor(parts: readonly Value[]) {
    this.parts = parts
  }
}

/** A value as the text of its JSON. */
export class Json {
  readonly value: Value
  constructor(value: Value) {
    this.value = value
  }
}

export const isSimple = (value: Value): value is string | number | boolean | null | undefined =>
  typeof value !== 'object' || value === null

export const partsOf = (value: Value): readonly Value[] => (value instanceof Joined ? value.parts : [value])

const LONGEST_TEXT = 32_000

export function join(values: readonly Value[]): Value {
  const parts = values.flatMap(partsOf).filter((part) => part !== '')
  const text = parts.filter(isSimple).map(String).join('')
  if (parts.length > 200 || text.length > LONGEST_TEXT) notPlain('a long text')
  return parts.every(isSimple) ? text : new Joined(parts)
}

/** The template of a text; `slot` gives that of each value in it. */
export function templateOf(value: Value, slot: (value: Value, before: string) => string): string {
  let [template, text] = ['', '']
  for (const part of partsOf(value)) {
    if (isSimple(part)) text += String(part)
    else {
      if (/[\\{]$/.test(text)) notPlain('a value behind a brace or a backslash')
      template += escapeTemplate(text)
      template += slot(part, template)
      text = ''
    }
  }
  return template + escapeTemplate(text)
}

export const fieldsOf = (value: Value): Fields =>
  value instanceof Map ? value : value === undefined || value === null ? new Map() : notPlain('a computed map')

/** With what the script takes where the environment says nothing. */
export function settled(value: Value): Value {
  if (value instanceof Variable) return value.fallback ?? value
  return value instanceof Joined ? join(value.parts.map(settled)) : value
}
