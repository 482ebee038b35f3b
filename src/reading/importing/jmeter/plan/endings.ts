/** Flow Control Actions that leave out what comes after them. Suites have none, so all that they might spare is spared. */

import { type Element, said } from './elements.ts'
import { reachedIn } from './flow.ts'

/** What is over: this round of the nearest loop, that loop, the iteration, or the thread. */
export type Ending = 'round' | 'loop' | 'iteration' | 'thread'

/** By `ActionProcessor.action`; 1 is a pause. */
const ENDINGS: readonly (Ending | undefined)[] = ['thread', undefined, 'thread', 'iteration', 'round', 'loop']

export function endingOf(element: Element): Ending | undefined {
  return element.kind === 'TestAction' ? ENDINGS[Number(said(element, 'ActionProcessor.action'))] : undefined
}

const isLoop = ({ kind }: Element): boolean => /^(Loop|While|Foreach)Controller$/.test(kind)
const leavesLoops = (action: Element): boolean => /^(iteration|thread)$/.test(endingOf(action) ?? '')

/** The actions that hold for the samplers and controllers directly in an element. */
export function endingsWithin(element: Element, plan: Element): Element[] {
  const near = reachedIn(element, plan, (one) => !isLoop(one)).filter(endingOf)
  return [...new Set([...near, ...reachedIn(element, plan).filter(leavesLoops)])]
}

/** The first action, of an element or in it, that holds for what comes after that. */
export function endingAt(element: Element, plan: Element): Element | undefined {
  if (endingOf(element) !== undefined) return element
  return endingsWithin(element, plan).find((action) => !isLoop(element) || leavesLoops(action))
}

/** The loop of a thread group is the thread's life. */
export function endsThreads(group: Element, plan: Element): boolean {
  return endingsWithin(group, plan).some((action) => /^(loop|thread)$/.test(endingOf(action) ?? ''))
}
