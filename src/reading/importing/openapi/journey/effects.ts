/** What an operation does to the system, as far as a specification shows it. In doubt it changes something. */

import type { Operation } from '../specification/operations.ts'

export type Effect = 'reads' | 'makes' | 'changes'

const ACTS =
  /^(delete|remove|destroy|purge|prune|reset|clear|flush|drop|kill|stop|start|restart|reboot|shutdown|logout|signout|revoke|cancel|disable|enable|send|trigger|execute|update|set|invalidate|batch|bulk)$/
const ASKS = /^(search|query|find|lookup|list|count|validate)$/
const MAKES = /^(create|add|new|register|insert|place)$/

const wordsOf = (text: string): string[] =>
  text
    .replace(/([a-z\d])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .match(/[a-z\d]+/g) ?? []

/** A path without the names of its parameters, and without an ending: `/things/{}`. */
export function shapeOf(path: string): string {
  return path.replace(/\{[^{}]*\}/g, '{}').replace(/(\/|\.json)$/, '')
}

/** The collection that a POST adds to: `/things`, also for `/things/create`. */
export const collectionOf = ({ path }: Operation): string => shapeOf(path).replace(/\/(create|new|add)$/, '')

export const singularOf = (noun: string): string => noun.replace(/ies$/, 'y').replace(/(?<![su])s$/, '')

/** `collections` are the shapes of paths that have a parameter behind them somewhere. */
export function effectOf(operation: Operation, collections: ReadonlySet<string>): Effect {
  const { method, path, id, answers } = operation
  const last = shapeOf(path).split('/').at(-1) ?? ''
  const [verb = ''] = wordsOf(id.split(/[./]/).at(-1) ?? '')
  const [word = ''] = wordsOf(last)
  const acts = ACTS.test(word) || ACTS.test(verb)
  if (['GET', 'HEAD', 'OPTIONS'].includes(method)) return acts ? 'changes' : 'reads'
  if (method !== 'POST' || acts || last.includes('{}')) return 'changes'
  if (answers.has('201') || MAKES.test(verb)) return 'makes'
  if (ASKS.test(last.replace(/^_/, ''))) return 'reads'
  return collections.has(collectionOf(operation)) && !ASKS.test(verb) && verb !== 'get' ? 'makes' : 'changes'
}

/** For each parameter of a path, the shape of what stands before it. */
export function collectionsIn(path: string): [name: string, collection: string][] {
  return [...path.matchAll(/\/\{([^{}]+)\}/g)].map((found) => [found[1]!, shapeOf(path.slice(0, found.index))])
}
