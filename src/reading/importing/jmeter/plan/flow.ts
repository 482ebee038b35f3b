/** The samplers and controllers that a thread goes through. */

import { type Element, entries, isController, isSampler, said } from './elements.ts'
import type { Reading } from './reading.ts'

/** Where in a thread group something stands. */
export interface Place {
  readonly scope: readonly Element[]
  readonly around: readonly Element[]
  /** How often an iteration comes here, at most. */
  readonly times: number
  readonly users: number
  readonly keeps: boolean
  readonly isOff: boolean
  /** In `setup` or `teardown`. */
  readonly isChore?: boolean
  /** In the rounds after the first: of the nearest loop, and of any. */
  readonly isLaterRound?: boolean
  readonly isAgain?: boolean
  /** Below a controller that takes one sampler at a time, also of the controllers in it. */
  readonly takesOne?: boolean
  /** Conditions that are asked before each step. */
  readonly asked?: readonly unknown[]
  /** For each sampler that was met: what holds for it, and how often an iteration takes it. */
  readonly met: { readonly scope: readonly Element[]; readonly times: number }[]
}

export const flowOf = (parent: Element): Element[] =>
  parent.children.filter((child) => isSampler(child) || isController(child))

/** How many steps one pass through an element takes. */
export function weightOf(element: Element, reading: Reading): number {
  return flowOf(element).reduce((all, child) => {
    const loops = Number(reading.values.literal(said(child, 'LoopController.loops'))) || 1
    return all + (isController(child) ? Math.max(1, weightOf(child, reading)) * Math.max(1, loops) : 1)
  }, 0)
}

/** The path begins with the names of the tree's root and of the plan. */
export function moduleOf(controller: Element, plan: Element): Element | undefined {
  const names = entries(controller, 'ModuleController.node_path').slice(2)
  const found = names.reduce<Element | undefined>(
    (parent, { text }) => parent?.all.find(({ name }) => name === text.trim()),
    plan,
  )
  return found === plan ? undefined : found
}

/** All that is in an element, and in what its module controllers name. */
export function reachedIn(element: Element, plan: Element, enters = (_: Element) => true): Element[] {
  const all = new Set([element])
  for (const one of all) {
    if (one !== element && !enters(one)) continue
    const named = one.kind === 'ModuleController' ? moduleOf(one, plan) : undefined
    for (const inner of named ? [named] : one.children) all.add(inner)
  }
  return [...all].slice(1)
}
