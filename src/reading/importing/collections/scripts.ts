/** What a script says, statement by statement. It is read, and never run. */

import { type AnyNode, type CallExpression, parse } from 'acorn'
import { parseAnswerPart } from '../../../suite/answers/answer-part.ts'
import { type Check, readAssertion, readCondition } from './assertions.ts'
import type { Piece, Script } from './collection.ts'
import { type Meaning, meaningOf, memberOf, type Names, pathOf, piecesOf, SETS, stringOf } from './script-values.ts'

export type Said = { readonly line: number; readonly differs?: string | undefined } & (
  | { readonly kind: 'check'; readonly name: string | undefined; readonly checks: readonly Check[] }
  | { readonly kind: 'extract'; readonly name: string; readonly from: string; readonly prefix: string }
  | { readonly kind: 'set'; readonly name: string; readonly pieces: readonly Piece[] }
  | { readonly kind: 'unread'; readonly what: string; readonly sets: readonly string[] }
)

interface Place {
  readonly script: Script
  readonly names: Names
  /** Of the test that the statement stands in. */
  readonly test?: string | undefined
  readonly isConditional?: boolean
}

const LONGEST_SCRIPT = 256 * 1024

const KINDS: readonly (readonly [RegExp, string])[] = [
  [/\bsendRequest\b/, 'a request that code sends: make it a step, or `setup`'],
  [/\b(setNextRequest|skipRequest)\b/, 'a jump among the requests: use `when`, `repeat` or `until`'],
  [/\b(jsonSchema|tv4|ajv)\b/i, 'a check against a schema: check its fields with `expect`'],
  [/\bsetTimeout\b/, 'a pause in code: use `think`'],
  [/\.set(\w+Variable)?\(/, 'a value that code works out: use `extract` or `variables`'],
  [/\bexpect\(|\.to\.|\btests\[/, 'an assertion that `expect` has no words for, or one within other code'],
]

export function readScript(script: Script): readonly Said[] {
  const whole = (what: string, line = 1): Said[] => [{ kind: 'unread', line, what, sets: setIn(script.code) }]
  if (script.code.length > LONGEST_SCRIPT) return whole('a script of more than 256 KiB')
  try {
    const options = { allowReturnOutsideFunction: true, allowAwaitOutsideFunction: true, locations: true }
    const { body } = parse(script.code, { ecmaVersion: 'latest', ...options })
    return statements(body, { script, names: new Map() })
  } catch (thrown) {
    if (thrown instanceof RangeError) return whole('a script that is nested too deeply')
    if (!(thrown instanceof SyntaxError)) throw thrown
    return whole('a script that is no JavaScript', (thrown as { loc?: { line: number } }).loc?.line)
  }
}

function statements(nodes: readonly AnyNode[], place: Place): Said[] {
  let at = place
  return nodes.flatMap((node) => {
    const said = statement(node, at)
    // What follows a way out is not always reached.
    if (node.type === 'IfStatement' && /\breturn\b/.test(codeOf(node, place))) at = { ...at, isConditional: true }
    return said
  })
}

function statement(node: AnyNode, place: Place): Said[] {
  switch (node.type) {
    case 'EmptyStatement':
      return []
    case 'BlockStatement':
      return statements(node.body, place)
    case 'ExpressionStatement':
      return expression(node.expression, place) ?? unread(node, place)
    case 'VariableDeclaration':
      return node.declarations.flatMap((one) =>
        bind(one.id, meaningOf(one.init, place.names), place) || !one.init ? [] : unread(one, place),
      )
    case 'IfStatement':
      return [
        ...statement(node.consequent, { ...place, isConditional: true }),
        ...(node.alternate && !onlyLogs(node.alternate, place) ? unread(node.alternate, place) : []),
      ]
    case 'TryStatement':
      return [
        ...statement(node.block, place),
        ...[node.handler?.body, node.finalizer].flatMap((rest) =>
          rest && !onlyLogs(rest, place) ? unread(rest, place) : [],
        ),
      ]
    default:
      return unread(node, place)
  }
}

function onlyLogs(node: AnyNode, place: Place): boolean {
  if (node.type === 'BlockStatement') return node.body.every((one) => onlyLogs(one, place))
  const call = node.type === 'ExpressionStatement' ? node.expression : node
  return call.type === 'CallExpression' && pathOf(call.callee, place.names).startsWith('console.')
}

/** @returns whether it is understood */
function bind(target: AnyNode, meaning: Meaning | undefined, place: Place): boolean {
  if (target.type === 'Identifier') {
    place.names.set(target.name, meaning)
    return meaning !== undefined
  }
  if (target.type !== 'ObjectPattern') return false
  const bound = target.properties.map((one) => {
    if (one.type !== 'Property' || one.computed || one.key.type !== 'Identifier') return false
    return bind(one.value, memberOf(meaning, one.key.name), place)
  })
  return !bound.includes(false)
}

function expression(node: AnyNode, place: Place): Said[] | undefined {
  const { names } = place
  if (onlyLogs(node, place) || node.type === 'Literal') return []
  if (node.type === 'AssignmentExpression') {
    const { left, right } = node
    if (left.type === 'MemberExpression' && pathOf(left.object, names) === 'tests') {
      const name =
        !left.computed && left.property.type === 'Identifier'
          ? left.property.name
          : stringOf(meaningOf(left.property, names))
      return checked(node, readCondition(right, names), { ...place, test: name })
    }
    const isPlain = node.operator === '=' && !place.isConditional
    return bind(left, isPlain ? meaningOf(right, names) : undefined, place) ? [] : undefined
  }
  if (node.type === 'CallExpression') {
    const path = pathOf(node.callee, names)
    const [first, second] = node.arguments
    if (SETS.test(path)) return setting(node, place)
    if (path === 'pm.test' && (second?.type === 'FunctionExpression' || second?.type === 'ArrowFunctionExpression')) {
      const inner = { ...place, names: new Map(names), test: stringOf(meaningOf(first, names)) }
      const { body } = second
      const said = body.type === 'BlockStatement' ? statements(body.body, inner) : expression(body, inner)
      // Names that were only declared further out get their values here.
      for (const [name, meaning] of inner.names) if (names.has(name) && !names.get(name)) names.set(name, meaning)
      return said
    }
  }
  return checked(node, readAssertion(node, names), place)
}

function checked(node: AnyNode, checks: readonly Check[] | undefined, place: Place): Said[] | undefined {
  if (checks === undefined || place.isConditional || place.script.when === 'before') return undefined
  const [differs] = checks.flatMap((check) => ('differs' in check ? [check.differs] : []))
  return [{ kind: 'check', line: lineOf(node), name: place.test, checks, differs }]
}

function setting(node: CallExpression, { names, script, isConditional }: Place): Said[] | undefined {
  const name = stringOf(meaningOf(node.arguments[0], names))
  const value = meaningOf(node.arguments[1], names)
  if (name === undefined || value === undefined) return undefined
  const line = lineOf(node)
  const pieces = piecesOf(value)
  if (pieces !== undefined) {
    if (isConditional) return undefined
    // What was drawn is to be the same wherever the script names it again.
    for (const [key, meaning] of names) {
      if (meaning === value && value.kind === 'text')
        names.set(key, { kind: 'text', pieces: [{ kind: 'variable', name }] })
    }
    return [{ kind: 'set', line, name, pieces }]
  }
  const from = 'name' in value ? `${value.kind}:${value.name}` : value.kind
  if (script.when === 'before' || !parseAnswerPart(from).ok) return undefined
  const differs = isConditional
    ? `${name} was set under a condition: here it is always. Where the answer has none it is empty, or as a credential a failure`
    : undefined
  return [{ kind: 'extract', line, name, from, prefix: ('prefix' in value && value.prefix) || '', differs }]
}

function unread(node: AnyNode, place: Place): Said[] {
  const code = codeOf(node, place)
  // What it assigns to is no longer known.
  for (const [, name = ''] of code.matchAll(/(?<![\w$.])([\w$]+)\s{0,9}(?:[+*/-]?=(?![=>])|\+\+|--)/g)) {
    if (place.names.has(name)) place.names.set(name, undefined)
  }
  const what =
    KINDS.find(([pattern]) => pattern.test(code))?.[1] ?? 'code, which is not run: write it as a `script` task'
  return [{ kind: 'unread', line: lineOf(node), what, sets: setIn(code) }]
}

function setIn(code: string): string[] {
  return [...code.matchAll(/\.set(?:Environment|Global)?(?:Variable)?\(\s{0,99}["'`]([^"'`\n]{1,200})/g)].map(
    ([, name = '']) => name,
  )
}

function codeOf(node: AnyNode, { script }: Place): string {
  return script.code.slice(node.start, node.end)
}

function lineOf(node: AnyNode): number {
  return node.loc?.start.line ?? 1
}
