/** What operators, members and the functions of JavaScript make of values that are known in part. */

import type { Written } from '../../common/importer.ts'
import {
  Claim,
  Derived,
  Draw,
  Given,
  isSimple,
  Joined,
  Json,
  join,
  Numeric,
  notPlain,
  Part,
  type Value,
  Variable,
} from './values.ts'

const STATUSES = Array.from({ length: 500 }, (_, index) => 100 + index)

const COMPARISONS: Readonly<Record<string, readonly [word: string, holds: (a: number, b: number) => boolean]>> = {
  '===': ['equals', (a, b) => a === b],
  '==': ['equals', (a, b) => a === b],
  '!==': ['differs', (a, b) => a !== b],
  '!=': ['differs', (a, b) => a !== b],
  '<': ['below', (a, b) => a < b],
  '<=': ['atMost', (a, b) => a <= b],
  '>': ['above', (a, b) => a > b],
  '>=': ['atLeast', (a, b) => a >= b],
}

const ARITHMETIC: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
}

const isText = (value: Value) =>
  typeof value === 'string' ||
  value instanceof Joined ||
  (value instanceof Variable && !(value instanceof Numeric || value instanceof Derived))

export function binary(operator: string, left: Value, right: Value): Value {
  if (left instanceof Part && operator in COMPARISONS) return compared(left, operator, right)
  const variable = [left, right].find((one) => one instanceof Variable)
  const [a, b] = [left, right].map((one) => (one instanceof Variable ? one.fallback : one))
  if (variable && typeof a === 'number' && typeof b === 'number' && operator in ARITHMETIC) {
    return new Derived(variable.name, ARITHMETIC[operator]!(a, b))
  }
  if (operator === '+' && (isText(left) || isText(right))) return join([left, right])
  if (typeof left === 'number' && typeof right === 'number') {
    return (ARITHMETIC[operator] ?? COMPARISONS[operator]?.[1] ?? notPlain(`the operator ${operator}`))(left, right)
  }
  if (typeof left === 'string' && typeof right === 'string' && /^[=!]=/.test(operator)) {
    return (left === right) === operator.startsWith('=')
  }
  const [draw, number] = left instanceof Draw ? [left, right] : [right, left]
  if (draw instanceof Draw && typeof number === 'number' && number >= 0) {
    if (operator === '*' && !draw.isWhole) return new Draw(draw.least * number, draw.span * number, false)
    if (operator === '+' && (!draw.isWhole || Number.isInteger(number))) {
      return new Draw(draw.least + number, draw.span, draw.isWhole)
    }
  }
  return notPlain(`the operator ${operator}`)
}

function compared(part: Part, operator: string, value: Value): Claim {
  const [word, holds] = COMPARISONS[operator]!
  if (part.from === 'status' && typeof value === 'number') {
    return new Claim(
      part.step,
      {},
      STATUSES.filter((status) => holds(status, value)),
    )
  }
  if (part.from === 'duration' && typeof value === 'number' && operator === '<') {
    return new Claim(part.step, { duration: `<${value}ms` })
  }
  if (value === undefined && /^[=!]==/.test(operator)) return claim(part, { exists: word === 'differs' })
  const fits = typeof value === 'number' || (/^[=!]=/.test(operator) && /string|boolean/.test(typeof value))
  return fits ? claim(part, { [word]: value }) : notPlain('a comparison')
}

function claim({ step, from }: Part, test: Written): Claim {
  if (JSON.stringify(test).includes('{{')) notPlain('a comparison with braces')
  if (from.startsWith('json:')) return new Claim(step, { json: { [from.slice(5)]: test } })
  if (from.startsWith('header:')) return new Claim(step, { headers: { [from.slice(7)]: test } })
  return from === 'body' || from === 'url' ? new Claim(step, { [from]: test }) : notPlain('a comparison')
}

/** `a && b` or `a || b`, of one answer. */
export function combined(operator: string, a: Claim, b: Value): Claim {
  if (!(b instanceof Claim) || a.step !== b.step) return notPlain('a condition')
  const keys = [...Object.keys(a.tests), ...Object.keys(b.tests)]
  if (operator === '||' && keys.length === 0) {
    return new Claim(
      a.step,
      {},
      STATUSES.filter((one) => a.statuses?.includes(one) || b.statuses?.includes(one)),
    )
  }
  if (operator !== '&&' || new Set(keys).size < keys.length) return notPlain('a condition')
  const statuses = a.statuses?.filter((one) => b.statuses?.includes(one) ?? true) ?? b.statuses
  return new Claim(a.step, { ...a.tests, ...b.tests }, statuses)
}

export function member(of: Value, key: Value): Value {
  if (typeof key !== 'string' && typeof key !== 'number') return notPlain('a computed key')
  if (of instanceof Map) return of.get(String(key))
  if (Array.isArray(of) && key === 'length') return of.length
  if (Array.isArray(of) && typeof key === 'number') return of[key]
  if (of instanceof Given) return of.path === '__ENV' ? new Variable(`${key}`) : new Given(`${of.path} ${key}`)
  if (!(of instanceof Part)) return notPlain(`\`${key}\``)
  if (of.from === '' && /^(status|body|url|headers|timings)$/.test(`${key}`)) return new Part(of.step, `${key}`)
  if (of.from === 'timings' && key === 'duration') return new Part(of.step, key)
  if (of.from === 'headers' && /^[\w-]+$/.test(`${key}`)) return new Part(of.step, `header:${key}`.toLowerCase())
  if (!of.from.startsWith('json:') || key === 'length' || !/^[\w-]+$/.test(`${key}`)) return notPlain(`\`${key}\``)
  const path = /^\d+$/.test(`${key}`) ? `[${key}]` : /^\d|-/.test(`${key}`) ? `['${key}']` : `.${key}`
  return new Part(of.step, of.from + path)
}

export function method(of: Value, name: Value, [first, ...rest]: readonly Value[]): Value {
  if (of instanceof Part && rest.length === 0) {
    if (of.from === '' && name === 'json' && (first === undefined || typeof first === 'string')) {
      return (first?.split('.') ?? []).reduce<Value>(member, new Part(of.step, 'json:$'))
    }
    // Of JSON it may be a list, which has to have the very item.
    if (name === 'includes' && typeof first === 'string' && !of.from.startsWith('json:')) {
      return claim(of, { contains: first })
    }
  }
  if (Array.isArray(of) && name === 'includes' && first instanceof Part && first.from === 'status') {
    if (of.every(isSimple))
      return new Claim(
        first.step,
        {},
        STATUSES.filter((status) => of.includes(status)),
      )
  }
  return notPlain(`\`${isSimple(name) ? name : '…'}()\``)
}

/** The result of a function that does nothing but give one. */
export function computed(path: string, [first, second]: readonly Value[]): Value {
  if (path === 'JSON stringify' && second === undefined) return new Json(first)
  if (path === 'JSON parse' && first instanceof Part && first.from === 'body') return new Part(first.step, 'json:$')
  if (path === 'Math random') return new Draw(0, 1, false)
  if (path === 'Math floor' && first instanceof Draw && [first.least, first.span].every(Number.isInteger)) {
    return new Draw(first.least, first.span, true)
  }
  if (path === 'utils randomIntBetween' && Number.isInteger(first) && Number.isInteger(second)) {
    return new Draw(Number(first), Number(second) - Number(first) + 1, true)
  }
  if (path === 'Object freeze') return first
  if (first instanceof Derived) return new Derived(first.name, Number(computed(path, [first.fallback])))
  if (/^(Math (floor|ceil|round))$/.test(path) && typeof first === 'number') {
    return Math[path.slice(5) as 'floor'](first)
  }
  if (/^(Number|(Number )?parse(Int|Float))$/.test(path)) {
    const text = first instanceof Variable ? first.fallback : first
    if (text === undefined) return first instanceof Variable ? new Numeric(first.name) : first
    if (isSimple(text) && (path.endsWith('Int') ? /^\d+$/ : /^\d+(\.\d+)?$/).test(`${text}`)) {
      return first instanceof Variable ? new Numeric(first.name, Number(text)) : Number(text)
    }
  }
  return notPlain(`\`${path.replace(/^(k6\S*|utils) /, '').replaceAll(' ', '.')}()\``)
}
