/** Numbers of examples as they are written: `01234` and `1.10` without quotes may be meant as texts. */

import { isPair, isScalar, parseDocument, visit } from 'yaml'
import { type ForeignFile, YAML_OF_OTHERS } from '../../common/importer.ts'

/** Keys that have a value to send, and those below which all is one. */
const GIVING = /^(default|value|dataValue)$/
const GIVING_ALL = /^((x-)?examples?|enum|const)$/
/** Keys of schemas, which stand below those where a property has such a name. */
const BOUND = /^((min|max)(imum|Length|Items)|exclusiveM(in|ax)imum|multipleOf)$/

/** A number that JavaScript would write in another way. */
export class Numeral {
  readonly #value: number
  readonly #text: string

  constructor(value: number, text: string) {
    this.#value = value
    this.#text = text
  }

  get value(): number {
    return this.#value
  }

  toString(): string {
    return this.#text
  }
}

/** The data of a file, with such numbers of its examples as numerals. JSON has quotes wherever it means a text. */
export function withNumerals({ text, data }: ForeignFile): unknown {
  if (data === undefined || /^\s*\{\s*"/.test(text)) return data
  const document = parseDocument(text, YAML_OF_OTHERS)
  if (document.errors.length > 0) return data
  visit(document, {
    Scalar(place, node, path) {
      const { value, source = '' } = node
      if (place === 'key' || typeof value !== 'number' || String(value) === source) return
      const keys = path.flatMap((one) => (isPair(one) && isScalar(one.key) ? String(one.key.value) : []))
      const own = keys.at(-1) ?? ''
      if (GIVING.test(own) || (!BOUND.test(own) && keys.some((key) => GIVING_ALL.test(key))))
        node.value = new Numeral(value, source)
    },
  })
  return document.toJS()
}
