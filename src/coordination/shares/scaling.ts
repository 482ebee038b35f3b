/** How a scenario's load changes while the run goes on. A change is announced first, and then confirmed. */

import { mostRevisions, type ScenarioFacts } from './facts.ts'
import { elapsedOf, event, isGone, isKnown, isSettled, withEvents } from './plan-facts.ts'
import type { Draft, PlanInput } from './plan-input.ts'
import type { Change, TableRevision } from './share-table.ts'

/**
 * A change that is not confirmed this long before its time is put off, in milliseconds. So no thread has to pause for
 * it.
 */
const CONFIRM_MS = 400

/**
 * The next step of a change of the load, or null. There are two steps:
 *
 * 1. The change is announced, with its time. Threads go on as before up to that time, and no further.
 * 2. When every node that could fire under a lease knows of the change, it is confirmed. From its time on, the load is
 *    the new one.
 *
 * So after that time no node fires by the old load, on whatever side of a partition. Nor does any node fire by the new
 * load before the change is confirmed. So every coordinator may put off, or drop, a change that is not confirmed.
 */
export function reviseLoad(table: Draft, input: PlanInput): Draft | null {
  const pending = table.revisions.find(({ confirmed }) => !confirmed)
  if (pending !== undefined) return goOn(table, pending, input)
  if (table.startAt === null || table.revisions.length >= mostRevisions(input.facts)) return null
  // Slots that are on their way to another node come first, because nobody fires them. Every table in between would
  // make all nodes confirm again.
  if (!isSettled(table, input)) return null
  for (const change of input.changes) {
    const revision = timed(change, input.timing.scaleLeadMs, table, input)
    if (revision !== null) return { ...table, revisions: inOrder([...table.revisions, revision]) }
  }
  return null
}

function goOn(table: Draft, pending: TableRevision, input: PlanInput): Draft | null {
  const others = table.revisions.filter((revision) => revision !== pending)
  const aheadMs = pending.at - elapsedOf(table, input)
  // A change is never confirmed after its time. A node that heard of it late, or that has gone meanwhile, may have
  // fired beyond that time.
  if (aheadMs > 0 && isKnownToAll(table, input)) {
    const facts = input.facts.scenarios[pending.scenario]!
    // The hundreds of changes with which a value is held would push all else out of the events.
    const told = facts.steered?.kind === 'hold' ? [] : [event(pending.at, 'scaled', sentenceOf(pending, others, facts))]
    const events = withEvents(table.events, told)
    return { ...table, revisions: inOrder([...others, { ...pending, confirmed: true }]), events }
  }
  if (aheadMs >= CONFIRM_MS) return null
  // The lead doubles each time. So the delays come to an end, however slow some threads are.
  const later = timed(pending, 2 * pending.leadMs, table, input)
  return { ...table, revisions: later === null ? others : inOrder([...others, later]) }
}

/**
 * In the order of their times. Changes of one scenario come in that order already. But a scenario that begins later may
 * have been changed before.
 */
function inOrder(revisions: readonly TableRevision[]): readonly TableRevision[] {
  return revisions.toSorted((a, b) => a.at - b.at)
}

/** Gives a change its time. Null when the change would come too late, is of no scenario, or asks for more than that allows. */
function timed({ id, scenario, value }: Change, leadMs: number, table: Draft, input: PlanInput): TableRevision | null {
  const facts = input.facts.scenarios[scenario]
  if (facts === undefined || value > (facts.steered?.most ?? value)) return null
  const own = table.revisions.filter((revision) => revision.scenario === scenario && revision.confirmed)
  const last = own.reduce((latest, { at }) => Math.max(latest, at), 0)
  const at = Math.max(Math.ceil(elapsedOf(table, input) + leadMs), last, facts.startMs)
  return at < facts.startMs + facts.durationMs ? { id, scenario, value, at, leadMs, confirmed: false } : null
}

/**
 * Whether a change may be confirmed. Every node that could fire under a lease has to follow this table. Nodes that
 * never had anything to fire do not count. A majority of the voters has to follow it too, so that every later
 * coordinator knows of the change.
 */
function isKnownToAll(table: Draft, input: PlanInput): boolean {
  const bound = table.members.every(({ bootId, final, firstFrom }) => {
    return final !== null || firstFrom === null || isGone(bootId, input) || input.statusOf(bootId)?.current === true
  })
  return bound && isKnown(table, input)
}

function sentenceOf(
  { at, value, scenario }: TableRevision,
  others: readonly TableRevision[],
  facts: ScenarioFacts,
): string {
  const load = facts.unit === 'rate' ? `${value}/s` : `${value} ${value === 1 ? 'user' : 'users'}`
  const before = others.findLast((one) => one.scenario === scenario)?.value ?? facts.steered?.from
  const way = facts.steered === undefined ? '' : `the search goes ${value > before! ? 'up' : 'back'} to `
  return `${facts.name}: ${way}${load} from ${at / 1000} s on`
}
