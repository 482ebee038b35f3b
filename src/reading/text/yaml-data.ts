/**
 * From the nodes of a YAML document to plain data: aliases followed, maps merged (`<<`), and for each map and list where
 * its entries stand in the text.
 */

import {
  type Alias,
  type Document,
  isAlias,
  isCollection,
  isMap,
  isScalar,
  isSeq,
  type Node,
  type Pair,
  type Scalar,
  visit,
} from 'yaml'
import { LIMITS } from '../../base/limits.ts'
import { exactNumber } from '../../suite/notation/exact-json.ts'

const MERGE = '<<'

/** Where the entries of maps and lists stand: offsets in the text by key or index. */
export type Offsets = ReadonlyMap<object, ReadonlyMap<string | number, number>>

/** A document that cannot become data. */
export class YamlProblem extends Error {
  readonly hint: string
  readonly offset: number

  constructor(message: string, hint: string, offset: number) {
    super(message)
    this.hint = hint
    this.offset = offset
  }
}

/** Whether a key merges its value into the map. In quotes it is a key like any other. */
export function isMergeKey(key: unknown): boolean {
  if (!isScalar(key)) return false
  // Documents that call themselves YAML 1.1 have a symbol for it.
  return typeof key.value === 'symbol' || (key.value === MERGE && key.type === 'PLAIN')
}

/**
 * How numbers become data in a place, with all that is in it: as numbers (`plain`), as they are typed (`texts`), or as
 * numbers where JSON has such (`json`); any other word is for the rule that says so.
 */
type Mode = string

/** Modes that hold for all that is in a place. */
const LASTING: readonly Mode[] = ['plain', 'texts', 'json']

/** What JSON has no number for: `01234` of an address, `+47…` of a telephone. */
const NO_JSON = /^(\+|-?0\d)/

/** How numbers become data under a key of a map, from how they do in the map; '' is the whole document. */
export type TextRule = (place: Mode, key: string) => Mode

export class YamlData {
  readonly offsets = new Map<object, Map<string | number, number>>()
  readonly #rule: TextRule
  readonly #targets: ReadonlyMap<Alias, Node>
  /** Data of nodes that have an anchor. */
  readonly #known = new Map<Node, Map<Mode, Known>>()
  readonly #open = new Set<Node>()
  #count = 0
  #aliased = 0

  constructor(document: Document.Parsed, rule: TextRule) {
    this.#rule = rule
    this.#targets = targetsOf(document)
  }

  /** The data of a document that has no mistakes. @throws YamlProblem */
  read(root: Node | null): unknown {
    return this.#data(root, '')
  }

  #data(node: unknown, mode: Mode): unknown {
    if (isAlias(node)) return this.#aliasedData(node, mode)
    const before = this.#count++
    if (!isScalar(node) && !isCollection(node)) return null
    this.#open.add(node)
    const value = isScalar(node) ? scalarOf(node, mode) : this.#collection(node, mode)
    this.#open.delete(node)
    if (node.anchor !== undefined) {
      const known = this.#known.get(node) ?? new Map<Mode, Known>()
      this.#known.set(node, known.set(mode, { value, size: this.#count - before }))
    }
    return value
  }

  #collection(node: Node, mode: Mode): object {
    const offsets = new Map<string | number, number>()
    const value = isMap(node) ? this.#map(node.items, offsets, mode) : this.#list(node, offsets, mode)
    this.offsets.set(value, offsets)
    return value
  }

  #list(node: Node, offsets: Map<string | number, number>, mode: Mode): unknown[] {
    return (isSeq(node) ? node.items : []).map((item, index) => {
      offsets.set(index, offsetOf(item))
      return this.#data(item, mode)
    })
  }

  #map(pairs: readonly Pair[], offsets: Map<string | number, number>, mode: Mode): object {
    const map = {}
    for (const { key, value } of pairs) {
      const offset = offsetOf(key)
      if (isMergeKey(key)) {
        for (const source of this.#merged(value, mode, offset)) {
          for (const [name, inner] of Object.entries(source)) {
            if (Object.hasOwn(map, name)) continue
            define(map, name, inner)
            offsets.set(name, this.offsets.get(source)?.get(name) ?? offset)
          }
        }
        continue
      }
      const name = isScalar(key) && key.value !== null ? String(scalarOf(key, mode)) : ''
      const inner = LASTING.includes(mode) ? mode : this.#rule(mode, name)
      define(map, name, this.#data(value, inner))
      offsets.set(name, offset)
    }
    return map
  }

  /** The maps that a merge key names; of those in a list the first one wins. */
  #merged(value: unknown, mode: Mode, offset: number): readonly object[] {
    const given = isSeq(value) ? value.items.map((item) => this.#data(item, mode)) : this.#data(value, mode)
    return [given].flat().map((source) => {
      if (typeof source === 'object' && source !== null) return source
      throw new YamlProblem('`<<` takes a map, or a list of maps', 'write `<<: *name`, or `<<: [*one, *other]`', offset)
    })
  }

  #aliasedData(alias: Alias, mode: Mode): unknown {
    const target = this.#targets.get(alias)
    if (target === undefined) {
      // Most often it is a text, as in `accept: */*`.
      const hint =
        'put text that begins with * in quotes; what comes again is written as `&name …` first, and then as `*name`'
      throw new YamlProblem('an alias (*) of something that is not there before it', hint, offsetOf(alias))
    }
    if (this.#open.has(target)) {
      throw new YamlProblem('an alias within what it stands for', 'write that part out', offsetOf(alias))
    }
    const before = this.#count
    if (this.#known.get(target)?.has(mode) !== true) this.#data(target, mode)
    const { value, size } = this.#known.get(target)!.get(mode)!
    this.#count = before + size
    this.#aliased += size
    if (this.#aliased > LIMITS.aliasedValues) {
      const hint = 'write the repeated parts out, or use fewer of them'
      throw new YamlProblem(`aliases stand for more than ${LIMITS.aliasedValues} values`, hint, offsetOf(alias))
    }
    return value
  }
}

interface Known {
  readonly value: unknown
  /** Values in it, those of aliases included. */
  readonly size: number
}

/** What each alias stands for: the last node before it that has the anchor. */
function targetsOf(document: Document.Parsed): ReadonlyMap<Alias, Node> {
  const anchors = new Map<string, Node>()
  const targets = new Map<Alias, Node>()
  visit(document, {
    Node: (_, node) => {
      if (isAlias(node)) {
        const target = anchors.get(node.source)
        if (target !== undefined) targets.set(node, target)
      } else if (node.anchor !== undefined) anchors.set(node.anchor, node)
    },
  })
  return targets
}

/** A scalar's value, with what reading a number has lost: digits that are too many, and how a text is typed. */
function scalarOf({ value, source }: Scalar, mode: Mode): unknown {
  if (typeof value !== 'number' || source === undefined || String(value) === source) return value
  return mode === 'texts' || mode === 'words' || (mode === 'json' && NO_JSON.test(source))
    ? source
    : exactNumber(value, source)
}

function offsetOf(node: unknown): number {
  return (isScalar(node) || isAlias(node) || isCollection(node) ? node.range?.[0] : undefined) ?? 0
}

/** Not an assignment: `__proto__` is a key like any other. */
function define(map: object, name: string, value: unknown): void {
  Object.defineProperty(map, name, { value, enumerable: true, configurable: true, writable: true })
}
