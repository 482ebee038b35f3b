/** The files of a k6 test as syntax trees. Nothing of them is run. */

import { type AnyNode, type Program, parse } from 'acorn'
import { messageOf, VajraError } from '../../../../base/errors.ts'
import type { ForeignFile, ImportContext } from '../../common/importer.ts'

const MOST_CHARACTERS = 2_000_000
const MOST_FILES = 50
/** Trees are walked by recursion. */
const DEEPEST = 400

export interface Source {
  /** Relative to the folder of the first file. */
  readonly path: string
  readonly text: string
  readonly program: Program
  /** Outer ones first. */
  readonly nodes: readonly AnyNode[]
  readonly parents: ReadonlyMap<AnyNode, AnyNode>
  /** The author's own files, by what this one calls them. */
  readonly own: Map<string, Source>
}

export type FunctionNode = Extract<AnyNode, { params: unknown }>

export const isFunction = (node: AnyNode): node is FunctionNode => 'params' in node

export const placeOf = (node: AnyNode): string => `${node.loc?.source}:${node.loc?.start.line}`

export const inWords = ({ type }: AnyNode): string =>
  /^(For|While|DoWhile)/.test(type) ? 'a loop' : `the ${type.replace(/\B[A-Z]/g, ' $&').toLowerCase()}`

export const fileName = (path: string): string => path.split(/[/\\]/).at(-1) || 'k6.js'

/** `b` of `a.b`, `a['b']` and `{ b: … }`; undefined where it is computed. */
export function keyOf(node: AnyNode): string | undefined {
  const key = node.type === 'MemberExpression' ? node.property : 'key' in node ? node.key : undefined
  if (key?.type === 'Literal') return String(key.value)
  return key !== undefined && 'name' in key && !('computed' in node && node.computed) ? key.name : undefined
}

/** `a` of `a.b.c`. */
export function rootOf(node: AnyNode): string | undefined {
  if (node.type === 'MemberExpression') return rootOf(node.object)
  return node.type === 'Identifier' ? node.name : undefined
}

/** What the node stands in, from within. */
export function around({ parents }: Source, node: AnyNode): AnyNode[] {
  const outer: AnyNode[] = []
  for (let at = parents.get(node); at !== undefined; at = parents.get(at)) outer.push(at)
  return outer
}

/** Whether a name is read there, and not declared, exported or a key. */
export function isRead({ parents }: Source, node: AnyNode): boolean {
  const parent = parents.get(node)
  if (parent === undefined || /^(Import|Export)/.test(parent.type)) return false
  if (parent.type === 'MemberExpression') return parent.object === node || parent.computed
  if ('key' in parent) return parent.value === node || ('computed' in parent && parent.computed)
  if (isFunction(parent)) return parent.body === node
  return !('id' in parent && parent.id === node)
}

export interface Imported {
  readonly local: string
  readonly from: string
  /** `default`, `*`, or that of an export. */
  readonly name: string
}

export const nameOf = (node: AnyNode): string => ('name' in node ? node.name : 'value' in node ? `${node.value}` : '')

export function importsOf(node: AnyNode): Imported[] {
  if (node.type === 'Program') return node.body.flatMap(importsOf)
  if (node.type !== 'ImportDeclaration') return []
  return node.specifiers.map((one) => ({
    local: one.local.name,
    from: String(node.source.value),
    name:
      one.type === 'ImportSpecifier' ? nameOf(one.imported) : one.type === 'ImportDefaultSpecifier' ? 'default' : '*',
  }))
}

/** The file, and then those of its author that it leads to. */
export function readSources(file: ForeignFile, { beside }: ImportContext): Source[] {
  const sources = [readSource(fileName(file.name), file.text)]
  for (const source of sources) {
    for (const statement of source.program.body) {
      const from = 'source' in statement ? String(statement.source?.value) : ''
      if (!from.startsWith('.')) continue
      const path = joined(source.path, from)
      let found = sources.find((known) => known.path === path)
      if (found === undefined) {
        const text = path.endsWith('.json') ? undefined : (beside(path) ?? beside(`${path}.js`))?.text
        if (text === undefined) continue
        if (sources.length === MOST_FILES) throw refusal(path, `it is made of more than ${MOST_FILES} files`, SMALLER)
        found = readSource(path, text)
        sources.push(found)
      }
      source.own.set(from, found)
    }
  }
  return sources
}

export function joined(from: string, path: string): string {
  const parts = from.split('/').slice(0, -1)
  for (const part of path.split('/')) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop()
    else if (part !== '.') parts.push(part)
  }
  return parts.join('/')
}

const SMALLER = 'import a part of it'

export function refusal(path: string, message: string, hint: string, at?: { line: number; column: number }) {
  const problem = { path: '', message, hint, ...(at && { line: at.line, column: at.column + 1 }) }
  return new VajraError('SUITE_INVALID', `${path} cannot be imported as a test of k6`, { problems: [problem] })
}

function readSource(path: string, text: string): Source {
  if (text.length > MOST_CHARACTERS) throw refusal(path, `it has more than ${MOST_CHARACTERS} characters`, SMALLER)
  const program = programOf(path, text)
  const nodes: AnyNode[] = []
  const parents = new Map<AnyNode, AnyNode>()
  const visit = (node: AnyNode, depth: number): void => {
    if (depth > DEEPEST) throw refusal(path, `it is nested more than ${DEEPEST} deep`, SMALLER, node.loc?.start)
    nodes.push(node)
    for (const child of Object.values(node).flat() as (AnyNode | null)[]) {
      if (typeof child?.type !== 'string' || parents.has(child)) continue
      parents.set(child, node)
      visit(child, depth + 1)
    }
  }
  visit(program, 0)
  return { path, text, program, nodes, parents, own: new Map() }
}

export function programOf(path: string, text: string): Program {
  try {
    return parse(text, { ecmaVersion: 'latest', sourceType: 'module', locations: true, sourceFile: path })
  } catch (error) {
    const at = (error as { loc?: { line: number; column: number } }).loc
    const said = messageOf(error).replace(/ \(\d+:\d+\)$/, '')
    if (!/\.[mc]?ts$/.test(path) && !/^import type |^(export )?interface /m.test(text)) {
      throw refusal(path, `this is no module of JavaScript: ${said}`, 'mend it, so that `k6 inspect` takes it', at)
    }
    const hint =
      'take the types out, and import the result: npx esbuild TEST.ts --bundle --format=esm --external:k6 --external:"https://*" --outfile=TEST.js'
    throw refusal(path, 'this is TypeScript, and only JavaScript is read', hint, at)
  }
}
