/** Values that a step takes from earlier ones, and whether they name what the journey has made itself. */

import type { Written } from '../../common/importer.ts'
import { collectionOf, collectionsIn, singularOf } from '../journey/effects.ts'
import { type Expression, evaluated, jsonPath } from '../journey/expressions.ts'
import { fieldFor, linkedInAnswer } from '../journey/ids.ts'
import type { Source, Stop } from '../journey/journey.ts'
import { Filled, type Value } from '../requests/values.ts'
import type { Parameter } from '../specification/operations.ts'
import { type References, valueAt } from '../specification/references.ts'

/** A step that is written, as later ones need it. */
export interface Taken {
  readonly step: Written
  readonly parameters: ReadonlyMap<Parameter, Value>
  readonly body: unknown
  /** It runs only when asked to. */
  readonly isHeld: boolean
  /** It runs only where this value was found in a list. */
  readonly listed: string | undefined
}

export class Names {
  readonly #used = new Set([
    'iteration',
    'user',
    'node',
    'random',
    'uuid',
    'now',
    'env',
    'setup',
    'data',
    'request',
    'hmac',
    'sha256',
    'base64',
  ])

  /** `thingId` of `things` and `id`. */
  of({ operation }: Stop, field: string): string {
    const noun =
      collectionOf(operation)
        .split('/')
        .findLast((word) => /^[A-Za-z]/.test(word)) ?? 'thing'
    const thing = singularOf(noun)
    const words =
      (field.toLowerCase().startsWith(thing.toLowerCase()) ? field : `${thing} ${field}`).match(/[A-Za-z\d]+/g) ?? []
    const name = words
      .map((word, index) => (index === 0 ? word : word[0]!.toUpperCase() + word.slice(1)))
      .join('')
      .slice(0, 48)
    let unique = name
    for (let count = 2; this.#used.has(unique); count++) unique = `${name}${count}`
    this.#used.add(unique)
    return unique
  }
}

/** The name under which a step extracts this; from now on, if it did not. */
export function extractedBy(step: Written, how: unknown, newName: () => string): string {
  step.extract ??= {}
  const all = step.extract as Written
  const name = Object.keys(all).find((one) => JSON.stringify(all[one]) === JSON.stringify(how)) ?? newName()
  all[name] = how
  return name
}

export function take(
  { from, gives }: Source,
  to: Stop,
  key: Parameter | 'body',
  earlier: Taken,
  { names, references }: { readonly names: Names; readonly references: References },
): Value {
  const extracted = (field: string, how: unknown) => extractedBy(earlier.step, how, () => names.of(from, field))
  if ('kind' in gives) {
    const said = `${key === 'body' ? key : key.name} is taken to be`
    const { place } = from.operation
    if (gives.kind === 'chosen') {
      const value = valueAt(earlier.body, [gives.field])
      return { value, isOwn: value instanceof Filled, note: `${said} the ${gives.field} that ${place} was sent` }
    }
    if (gives.kind === 'location') {
      const name = extracted('id', { from: 'header:location', regex: '([^/?#]+)/?(?:[?#].*)?$' })
      return { value: new Filled({ name }), isOwn: true, note: `${said} the end of the location that ${place} answers` }
    }
    const [field, path] = [gives.keys.at(-1)!, jsonPath(gives.keys)]
    if (gives.kind === 'listed') {
      const name = extracted(field, { from: path, default: '' })
      return { value: new Filled({ name }), isOwn: false, listed: name, note: `${said} that of the first in ${place}` }
    }
    const doubt = gives.kind === 'guessed' ? ', of whose answer the specification tells nothing' : ''
    return {
      value: new Filled({ name: extracted(field, path) }),
      isOwn: true,
      note: `${said} the ${field} from ${place}${doubt}`,
    }
  }
  const owned: boolean[] = []
  let note: string | undefined
  const value = evaluated(gives.expression, from.operation, (expression) => {
    if (expression === undefined || expression.of === 'method') return from.operation.method
    if (expression.of === 'parameter') {
      const given = earlier.parameters.get(expression.parameter)
      owned.push(given?.isOwn === true)
      return given?.value
    }
    if (expression.of === 'body') {
      const given = valueAt(earlier.body, expression.keys)
      owned.push(given instanceof Filled && namesMade(expression, from, to, key))
      return given
    }
    const linked = expression.keys && linkedInAnswer(from.operation, expression.keys, references)
    const meant = linked ? { ...expression, keys: linked.keys, extract: jsonPath(linked.keys) } : expression
    note ??= linked?.doubt
    owned.push(namesMade(meant, from, to, key))
    return new Filled({
      name: extracted(meant.keys?.at(-1) ?? meant.extract.replace(/^header:|^json:\$/, ''), meant.extract),
    })
  })
  return { value, isOwn: key !== 'body' && owned.length > 0 && !owned.includes(false), ...(note && { note }) }
}

/** The answer to a POST also has ids of what was there before, as that of its owner. */
function namesMade(expression: Expression, from: Stop, to: Stop, key: Parameter | 'body'): boolean {
  if (from.effect !== 'makes' || key === 'body') return false
  const keys = ('keys' in expression && expression.keys) || []
  if (keys.length === 1 && fieldFor('id', keys) !== undefined) return true
  const isBelow = collectionsIn(to.operation.path).some(
    ([name, shape]) => name === key.name && shape === collectionOf(from.operation),
  )
  return (
    isBelow &&
    (keys.length === 0 ||
      (fieldFor(key.name, keys.slice(-1)) !== undefined && keys.slice(0, -1).every((one) => one === 'data')))
  )
}
