/** What an expression of a script stands for, as far as that can be told without running it. */

import type { AnyNode, CallExpression } from 'acorn'
import { entryOf, type Piece } from './collection.ts'
import { madeUp } from './made-up.ts'

export type Meaning =
  | { readonly kind: 'literal'; readonly value: string | number | boolean | null }
  | { readonly kind: 'list'; readonly items: readonly (Meaning | undefined)[] }
  | { readonly kind: 'pattern'; readonly source: string }
  | { readonly kind: 'text'; readonly pieces: readonly Piece[] }
  /** Of the client's own objects: `pm.response`. */
  | { readonly kind: 'api'; readonly path: string }
  | { readonly kind: 'status' | 'duration' | 'body' }
  /** The name of JSON is its path, and a length is that of what a path finds. */
  | { readonly kind: 'json' | 'length' | 'header' | 'cookie'; readonly name: string; readonly prefix?: string }

/** What the script has declared; undefined for what is not understood. */
export type Names = Map<string, Meaning | undefined>

const PARTS: Readonly<Record<string, Meaning>> = {
  'pm.response.code': { kind: 'status' },
  'responseCode.code': { kind: 'status' },
  'pm.response.responseTime': { kind: 'duration' },
  responseTime: { kind: 'duration' },
  responseBody: { kind: 'body' },
}

const STORE = String.raw`pm\.(environment|globals|collectionVariables|variables|baseEnvironment)`
const GETS = new RegExp(String.raw`^(${STORE}\.get|postman\.get(Environment|Global)Variable)$`)
export const SETS = new RegExp(String.raw`^(${STORE}\.set|postman\.set(Environment|Global)Variable)$`)

export function meaningOf(node: AnyNode | null | undefined, names: Names): Meaning | undefined {
  switch (node?.type) {
    case 'Literal':
      if (node.regex)
        return node.regex.flags.replace('g', '') ? undefined : { kind: 'pattern', source: node.regex.pattern }
      return typeof node.value === 'bigint' ? undefined : { kind: 'literal', value: node.value as string }
    case 'TemplateLiteral':
      return joined(
        node.quasis.flatMap(({ value }, index) => [
          { kind: 'literal', value: value.cooked ?? '' } as const,
          ...(index < node.expressions.length ? [meaningOf(node.expressions[index], names)] : []),
        ]),
      )
    case 'BinaryExpression': {
      if (node.operator !== '+') return undefined
      const drawn = drawnBy(node.left, numberIn(node.right), names)
      if (drawn !== undefined) return drawn
      const sides = [meaningOf(node.left, names), meaningOf(node.right, names)]
      // Without a text on one side it may be a sum.
      const isText = (side: Meaning | undefined): boolean =>
        stringOf(side) !== undefined || (side?.kind === 'text' && side.pieces.length > 1)
      return sides.some(isText) ? joined(sides) : undefined
    }
    case 'ArrayExpression':
      return { kind: 'list', items: node.elements.map((item) => meaningOf(item, names)) }
    case 'Identifier':
      return names.has(node.name) ? names.get(node.name) : api(node.name === 'insomnia' ? 'pm' : node.name)
    case 'ChainExpression':
      return meaningOf(node.expression, names)
    case 'MemberExpression': {
      const key = node.computed ? meaningOf(node.property, names) : undefined
      const name = !node.computed && node.property.type === 'Identifier' ? node.property.name : undefined
      return memberOf(meaningOf(node.object, names), key?.kind === 'literal' ? (key.value as string) : name)
    }
    case 'CallExpression':
      return drawnBy(node, 0, names) ?? called(node, names)
    default:
      return undefined
  }
}

export function memberOf(of: Meaning | undefined, key: string | number | undefined): Meaning | undefined {
  if (key === undefined) return undefined
  if (of?.kind === 'api') {
    const isStore = of.path === 'environment' || of.path === 'globals'
    return isStore ? { kind: 'text', pieces: [{ kind: 'variable', name: String(key) }] } : api(`${of.path}.${key}`)
  }
  if (of?.kind !== 'json' || of.prefix) return undefined
  if (key === 'length') return { kind: 'length', name: of.name }
  if (/^(0|[1-9]\d{0,8})$/.test(String(key))) return { kind: 'json', name: `${of.name}[${key}]` }
  return {
    kind: 'json',
    name: of.name + (/^[A-Za-z_]\w*$/.test(String(key)) ? `.${key}` : `[${JSON.stringify(String(key))}]`),
  }
}

export function stringOf(meaning: Meaning | undefined): string | undefined {
  return meaning?.kind === 'literal' && typeof meaning.value === 'string' ? meaning.value : undefined
}

export function piecesOf(meaning: Meaning | undefined): readonly Piece[] | undefined {
  if (meaning?.kind === 'literal') return [String(meaning.value)]
  return meaning?.kind === 'text' ? meaning.pieces : undefined
}

function api(path: string): Meaning {
  return entryOf(PARTS, path) ?? { kind: 'api', path }
}

function joined(all: readonly (Meaning | undefined)[]): Meaning | undefined {
  const parts = all.filter((part) => stringOf(part) !== '')
  const [first, second] = parts
  const prefix = stringOf(first)
  // As in `"Bearer " + answer.token`.
  if (parts.length === 2 && prefix && second?.kind === 'json' && !second.prefix) return { ...second, prefix }
  if (parts.some((part) => piecesOf(part) === undefined)) return undefined
  const pieces = parts.flatMap((part) => piecesOf(part) ?? [])
  // Names can be doubled line by line.
  if (pieces.length > 100 || pieces.some((piece) => typeof piece === 'string' && piece.length > 65_536))
    return undefined
  return pieces.every((piece) => typeof piece === 'string')
    ? { kind: 'literal', value: pieces.join('') }
    : { kind: 'text', pieces }
}

const numberIn = (node: AnyNode | undefined): number =>
  node?.type === 'Literal' && typeof node.value === 'number' ? node.value : Number.NaN

/** `Math.floor(Math.random() * 5)`, from a least number on. */
function drawnBy(node: AnyNode, least: number, names: Names): Meaning | undefined {
  const [product] = node.type === 'CallExpression' ? node.arguments : []
  if (node.type !== 'CallExpression' || product?.type !== 'BinaryExpression' || product.operator !== '*')
    return undefined
  const count = numberIn(product.right)
  if (!Number.isSafeInteger(least) || !Number.isSafeInteger(count) || count < 1) return undefined
  const isDrawn = product.left.type === 'CallExpression' && pathOf(product.left.callee, names) === 'Math.random'
  if (!isDrawn || pathOf(node.callee, names) !== 'Math.floor') return undefined
  return { kind: 'text', pieces: [{ kind: 'made', expression: `random(${least},${least + count - 1})` }] }
}

function called({ callee, arguments: given }: CallExpression, names: Names): Meaning | undefined {
  const made = (expression: string): Meaning => ({ kind: 'text', pieces: [{ kind: 'made', expression }] })
  if (callee.type === 'MemberExpression' && callee.property.type === 'Identifier' && given.length === 0) {
    const { object, property } = callee
    if (object.type === 'NewExpression' && object.arguments.length === 0 && pathOf(object.callee, names) === 'Date') {
      return entryOf({ getTime: made('now'), toISOString: made('now.iso') }, property.name)
    }
    if (property.name === 'toString') return meaningOf(object, names)
  }
  const path = pathOf(callee, names)
  const first = meaningOf(given[0], names)
  const name = stringOf(first)
  if (path === 'pm.response.json' || (path === 'JSON.parse' && first?.kind === 'body'))
    return { kind: 'json', name: '$' }
  if (path === 'pm.response.text') return { kind: 'body' }
  if (path === 'Date.now') return made('now')
  // Values are texts here in any case.
  if (/^(String|Number|parseInt)$/.test(path) && first?.kind === 'text') return first
  if (name === undefined) return path === 'String' ? first : undefined
  if (GETS.test(path)) return { kind: 'text', pieces: [{ kind: 'variable', name }] }
  if (/^(pm\.response\.headers\.get|postman\.getResponseHeader)$/.test(path))
    return { kind: 'header', name: name.toLowerCase() }
  if (/^pm\.(response\.)?cookies\.get$/.test(path)) return { kind: 'cookie', name }
  return /^pm\.\w+\.replaceIn$/.test(path) ? { kind: 'text', pieces: postmanPieces(name) } : undefined
}

export function pathOf(node: AnyNode, names: Names): string {
  const meaning = meaningOf(node, names)
  return meaning?.kind === 'api' ? meaning.path : ''
}

/** A text with `{{name}}` and `{{$guid}}` in it. */
export function postmanPieces(text: string): readonly Piece[] {
  return text.split(/\{\{([^{}\n"]{1,200})\}\}/).flatMap((part, index): readonly Piece[] => {
    if (index % 2 === 0) return part === '' ? [] : [part]
    if (part.startsWith('vault:'))
      return [{ kind: 'unknown', name: part.slice(6), why: `${part} is in Postman's vault` }]
    return part.startsWith('$') ? madeUp(part.slice(1)) : [{ kind: 'variable', name: part }]
  })
}
