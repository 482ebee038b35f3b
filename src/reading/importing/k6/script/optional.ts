/** Whether code reckons with a variable of the environment that is not set. */

import type { AnyNode, CallExpression } from 'acorn'
import { around, type FunctionNode, isFunction, isRead, rootOf, type Source } from '../code/syntax.ts'

/** Through so many variables and parameters a value is followed. */
const MOST_HOPS = 4

/**
 * True for `parseInt(__ENV.X) || 5` and `if (__ENV.X)`, false for `parseInt(__ENV.X)` and `http.get(__ENV.X)`.
 *
 * @param isOfK6 whether what is called is a function of k6: those have no defaults, and give something else than they get
 */
export function isOptional(source: Source, value: AnyNode, isOfK6: (callee: AnyNode) => boolean): boolean {
  const followed = new Set<AnyNode>()

  const isTested = (node: AnyNode, hops: number): boolean => {
    const parent = source.parents.get(node)!
    switch (parent.type) {
      case 'LogicalExpression':
      case 'ConditionalExpression':
      case 'IfStatement':
        return true
      case 'UnaryExpression':
        return !/^[-+~]$/.test(parent.operator) || isTested(parent, hops)
      case 'BinaryExpression':
        if (!/^([!=]==?|in)$/.test(parent.operator)) return parent.operator !== '+' && isTested(parent, hops)
        return node === value || [parent.left, parent.right].some(isConstant)
      case 'MemberExpression':
        return parent.object === node ? parent.optional : isTested(parent, hops)
      case 'VariableDeclarator':
        return isNameTested(parent.id, around(source, parent).find(isBlock), hops)
      case 'CallExpression':
        return !isOfK6(parent.callee) && isArgumentTested(node, parent, hops)
      default:
        return false
    }
  }

  const isArgumentTested = (node: AnyNode, call: CallExpression, hops: number): boolean => {
    if (/^(console|Boolean)$/.test(rootOf(call.callee) ?? '')) return true
    const own = functionOf(source, call.callee)
    if (own === undefined) return rootOf(call.callee) !== 'JSON' && isTested(call, hops)
    const parameter = own.params[(call.arguments as AnyNode[]).indexOf(node)]
    if (parameter?.type === 'AssignmentPattern' || source.parents.get(call)?.type === 'LogicalExpression') return true
    return parameter !== undefined && isNameTested(parameter, own, hops)
  }

  const isNameTested = (id: AnyNode, scope: AnyNode | undefined, hops: number): boolean => {
    if (id.type !== 'Identifier' || scope === undefined || hops === MOST_HOPS || followed.has(id)) return false
    followed.add(id)
    const isUse = (one: AnyNode) => one.type === 'Identifier' && one.name === id.name && isRead(source, one)
    const isWithin = ({ start, end }: AnyNode) => start >= scope.start && end <= scope.end
    return source.nodes.some((one) => isUse(one) && isWithin(one) && isTested(one, hops + 1))
  }

  return isTested(value, 0)
}

const isBlock = ({ type }: AnyNode): boolean => type === 'BlockStatement' || type === 'Program'

const isConstant = (node: AnyNode): boolean => node.type === 'Literal' || rootOf(node) === 'undefined'

/** The function of this file that has that name. */
function functionOf({ nodes }: Source, callee: AnyNode): FunctionNode | undefined {
  if (callee.type !== 'Identifier') return undefined
  const named = nodes.find((one) => 'id' in one && one.id && rootOf(one.id) === callee.name)
  const declared = named?.type === 'VariableDeclarator' ? named.init : named
  return declared && isFunction(declared) ? declared : undefined
}
