/** Fields of bodies that name a thing of another resource, as the `productId` of an order does. */

import { LIMITS } from '../../../../base/limits.ts'
import { bodyOf } from '../requests/bodies.ts'
import { isFields } from '../requests/values.ts'
import type { Parameter } from '../specification/operations.ts'
import type { References } from '../specification/references.ts'
import { collectionOf, collectionsIn, singularOf } from './effects.ts'
import { plain, tokenInAnswer } from './ids.ts'
import { needsOf, type Source, type Stop } from './journey.ts'
import { familiesOf } from './order.ts'

/** Where such a field is, as a parameter among the sources of its step. */
const IN_BODY = 'body'

export const isMention = (key: Parameter | 'body'): key is Parameter => key !== 'body' && key.in === IN_BODY

interface Mention {
  readonly stop: Stop
  readonly field: Parameter
  readonly source: Source
}

interface Known {
  /** As `productid`. */
  readonly name: string
  readonly collection: string
  readonly source: Source
}

/** Makes them sources of their steps, which joins two resources: only where one scenario has room for both. */
export function followMentions(stops: readonly Stop[], references: References): void {
  const families = new Map([...familiesOf(stops).values()].flatMap((family) => family.map((stop) => [stop, family])))
  for (const { stop, field, source } of mentionsOf(stops, references)) {
    if (stop.sources.has(field) || needsOf(source.from).has(stop)) continue
    const [own, other] = [families.get(stop)!, families.get(source.from)!]
    if (own !== other) {
      if (own.length + other.length > LIMITS.steps) continue
      const joined = [...own, ...other]
      for (const one of joined) families.set(one, joined)
    }
    stop.sources.set(field, source)
  }
}

/** The latest first, and those of what the step acts on before those of what its body only mentions. */
export function makersOf({ sources }: Stop): Stop[] {
  return [false, true].flatMap((isMentioned) =>
    [...sources]
      .flatMap(([key, { from }]) => (isMention(key) === isMentioned ? [...needsOf(from)] : []))
      .filter(({ effect }) => effect === 'makes')
      .sort((a, b) => needsOf(b).size - needsOf(a).size),
  )
}

/** Those whose id the journey takes for a path already. Of several for one field, first a thing that it has made. */
function mentionsOf(stops: readonly Stop[], references: References): Mention[] {
  const known = Map.groupBy(knownIds(stops, references), ({ name }) => name)
  if (known.size === 0) return []
  return stops.filter(writesOwn).flatMap((stop) => {
    const { operation } = stop
    // A login comes before all else.
    if (tokenInAnswer(operation, references)) return []
    const body = bodyOf(operation, references)
    const own = [collectionOf(operation), ...collectionsIn(operation.path).map(([, shape]) => shape)]
    const isBeside = ({ collection }: Known) =>
      !own.includes(collection) && operation.path.startsWith(collection.replace(/[^/]*$/, ''))
    const names = body?.kind === 'json' || isFields(body?.value) ? namesIn(body.value, body.kind === 'json') : []
    return [...new Set(names)].flatMap((name) => {
      const field = { name, in: IN_BODY, isRequired: true, style: '', explodes: false, isJson: false, media: {} }
      return (known.get(plain(name)) ?? []).filter(isBeside).map(({ source }) => ({ stop, field, source }))
    })
  })
}

function writesOwn({ effect, operation, sources }: Stop): boolean {
  if (operation.method === 'DELETE' || sources.has('body')) return false
  return (
    effect === 'makes' || (effect === 'changes' && [...sources.values()].some(({ from }) => from.effect === 'makes'))
  )
}

function namesIn(value: unknown, isDeep: boolean): string[] {
  if (Array.isArray(value)) return value.flatMap((one) => namesIn(one, isDeep))
  if (!isFields(value)) return []
  return Object.entries(value).flatMap(([name, one]) => (isId(one) ? name : isDeep ? namesIn(one, isDeep) : []))
}

/** Of a value in an example: it may be one. */
export const isId = (value: unknown): boolean => typeof value === 'string' || typeof value === 'number'

function knownIds(stops: readonly Stop[], references: References): Known[] {
  const known = new Map<string, Known>()
  for (const { operation, sources } of stops) {
    const [parameter = '', collection = '{}'] = collectionsIn(operation.path)[0] ?? []
    const [, source] = [...sources].find(([key]) => key !== 'body' && key.in === 'path' && key.name === parameter) ?? []
    if (source === undefined || collectionOf(source.from.operation) !== collection) continue
    const name = `${plain(singularOf(collection.split('/').at(-1)!))}id`
    if (['id', name].includes(plain(parameter)) && isAlwaysTaken(source.from, references))
      known.set(`${source.from.effect} ${collection}`, { name, collection, source })
  }
  const isMade = ({ source }: Known) => Number(source.from.effect === 'makes')
  return [...known.values()].sort((a, b) => isMade(b) - isMade(a))
}

/** What takes a value from a step that is held back would be held back with it. */
function isAlwaysTaken({ effect, operation, sources }: Stop, references: References): boolean {
  if (effect === 'changes' || sources.size > 0 || operation.servers.length > 0) return false
  return !operation.path.includes('{') && !Array.isArray(bodyOf(operation, references)?.value)
}
