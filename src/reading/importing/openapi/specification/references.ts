/** `$ref`: into the specification itself and into files beside it. Nothing is fetched. */

import { mapOf, type RawMap } from '../../../../suite/notation/raw.ts'
import { percentDecoded } from '../../../../suite/notation/url.ts'
import type { ImportContext } from '../../common/importer.ts'
import { Numeral, withNumerals } from './numerals.ts'

const MOST_HOPS = 50
const MOST_FILES = 2000

export const textOf = (value: unknown): string =>
  (typeof value === 'object' && !(value instanceof Numeral)) || value === undefined ? '' : String(value)

/** The keys of a JSON pointer, as it stands behind `#`. */
export function pointerKeys(pointer: string): string[] {
  return pointer
    .split('/')
    .slice(1)
    .map((key) => percentDecoded(key).replaceAll('~1', '/').replaceAll('~0', '~'))
}

export function valueAt(value: unknown, keys: readonly string[]): unknown {
  let at = value
  for (const key of keys) {
    if (typeof at !== 'object' || at === null || !Object.hasOwn(at, key)) return undefined
    at = (at as RawMap)[key]
  }
  return at
}

/** `path` as the file `from` names it, relative to the specification. */
function joined(from: string, path: string): string {
  if (path.startsWith('/')) return path
  const parts: string[] = []
  for (const part of [...from.split('/').slice(0, -1), ...path.split('/')]) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop()
    else if (part !== '.') parts.push(part)
  }
  return parts.join('/')
}

export class References {
  readonly root: RawMap
  /** Those that lead nowhere, each with the reason. */
  readonly broken = new Map<string, string>()
  readonly #beside: ImportContext['beside']
  readonly #files = new Map<string, unknown>()
  /** In which other file a map stands: its reference is relative to that. */
  readonly #homes = new WeakMap<object, string>()

  constructor(root: RawMap, beside: ImportContext['beside']) {
    this.root = root
    this.#beside = beside
    this.#files.set('', root)
  }

  /** What a value stands for; an empty map where that is no map. What is no further from its target is the same object. */
  follow(value: unknown): RawMap {
    let at = mapOf(value)
    for (let hops = 0; typeof at.$ref === 'string'; hops++) {
      if (hops === MOST_HOPS) return this.#break(at.$ref, 'leads to itself')
      at = this.#target(at.$ref, this.#homes.get(at) ?? '')
    }
    return at
  }

  #target(reference: string, home: string): RawMap {
    const [path = '', pointer = ''] = reference.split('#')
    if (/^([a-z][a-z0-9+.-]*:|\/\/)/i.test(path)) {
      const shown = reference.replace(/\/\/[^/]*@/, '//').replace(/\?[^#]*/, '')
      return this.#break(shown, 'is not fetched: put the file beside this one, and name it by its path')
    }
    const file = this.#file(path === '' ? home : joined(home, percentDecoded(path)))
    if (file === undefined) return this.#break(reference, 'names a file that cannot be read as YAML or JSON')
    const found = pointer === '' || pointer.startsWith('/') ? valueAt(file, pointerKeys(pointer)) : undefined
    return found === undefined ? this.#break(reference, 'leads to nothing') : mapOf(found)
  }

  #break(reference: string, why: string): RawMap {
    this.broken.set(reference, why)
    return {}
  }

  #file(path: string): unknown {
    if (this.#files.has(path) || this.#files.size > MOST_FILES) return this.#files.get(path)
    const file = this.#beside(path)
    const data = file && withNumerals(file)
    this.#files.set(path, data)
    const open = [data]
    while (open.length > 0) {
      const one = open.pop()
      if (typeof one !== 'object' || one === null || this.#homes.has(one)) continue
      this.#homes.set(one, path)
      for (const inner of Object.values(one)) open.push(inner)
    }
    return data
  }
}
