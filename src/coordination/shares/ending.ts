/** Losses and ends: what a lost node means for a run, when a run stops, and how it gets its verdict. */

import { lastOf, NO_RANGES } from '../../base/ranges.ts'
import type { RunEvent } from '../../metrics/documents/report-document.ts'
import { isVacant } from './allotment.ts'
import { needsTeardown, nextOfChore } from './chores.ts'
import { hasUnfiredArrivals } from './placing.ts'
import {
  elapsedOf,
  event,
  givenUpAt,
  hasRows,
  isActive,
  isAlone,
  isFit,
  isGivenUp,
  isGone,
  isHeldElsewhere,
  isKnown,
  listed,
  sentence,
  staying,
  withEvents,
} from './plan-facts.ts'
import type { Draft, Liveness, PlanInput, StopWish } from './plan-input.ts'
import { type Final, firstSequenceOf, type ShareTable, type TableMember, type Verdict } from './share-table.ts'

/**
 * Marks the members that have gone without handing over, and takes the mark off those that came back. Members that are
 * dead or have left are no voters any more. Silent members stay voters, so that a majority is always a majority of the
 * same nodes.
 */
export function noteLosses(table: ShareTable, input: PlanInput): Draft | null {
  const elapsed = elapsedOf(table, input)
  const lost = table.members.filter((member) => isActive(member) && isGivenUp(member.bootId, table, input))
  const back = table.members.filter((member, index) => isBack(member, index, table, input))
  const voters = table.voters.filter((voter) => !['dead', 'left'].includes(input.livenessOf(voter)))
  if (lost.length === 0 && back.length === 0 && voters.length === table.voters.length) return null
  const lostAt = lossTime(table, input)
  return {
    ...table,
    degraded: table.degraded || lost.some((member) => member.firstFrom !== null),
    voters,
    members: table.members.map((member) => {
      if (lost.includes(member)) return { ...member, lostAt, givenUpAt: lostAt }
      return back.includes(member) ? { ...member, lostAt: null } : member
    }),
    events: withEvents(table.events, [
      ...lost.map((member) => event(elapsed, 'node-lost', lossMessage(member, input), member)),
      ...back.map((member) => event(elapsed, 'node-resumed', `${member.node} is heard again`, member)),
    ]),
  }
}

/**
 * Whether a lost member is back. If its share was given to others, it is back only when it follows the table that says
 * so. Otherwise it could be lost again before that. Then it would take the time of the second loss for the time when
 * its share was given up.
 */
function isBack(member: TableMember, index: number, table: ShareTable, input: PlanInput): boolean {
  if (member.lostAt === null || member.final !== null || input.livenessOf(member.bootId) !== 'present') return false
  if (input.statusOf(member.bootId)?.current === true) return true
  return input.facts.onNodeLoss === 'redistribute' && table.holders.includes(index)
}

/**
 * Run time at which a lost node's share is given up: when others begin to fire it, or at the end of the load if that is
 * earlier.
 */
function lossTime(table: ShareTable, input: PlanInput): number {
  const end = table.stopAt ?? input.facts.durationMs
  return Math.max(0, Math.min(givenUpAt(table, input), end))
}

function lossMessage(member: TableMember, input: PlanInput): string {
  const how: Partial<Record<Liveness, string>> = { dead: 'its process is gone', left: 'it left without draining' }
  return `${member.node} is lost: ${how[input.livenessOf(member.bootId)] ?? 'it is not heard any more'}`
}

/** Ends the load: at the end of the profile, when somebody wants the run stopped, or because of a loss. */
export function toStopping(table: Draft, input: PlanInput): Draft | null {
  const elapsed = elapsedOf(table, input)
  const cut = Math.min(input.facts.durationMs, Math.max(0, Math.ceil(elapsed + input.timing.stopLeadMs)))
  const stop = (stopAt: number, reason: string | null, message: string, why: readonly RunEvent[] = []): Draft => ({
    ...table,
    phase: 'stopping',
    stopAt,
    // No node goes by a change that is not confirmed.
    revisions: table.revisions.filter(({ confirmed }) => confirmed),
    reason: reason === null ? null : sentence(reason),
    events: withEvents(table.events, [...why, event(elapsed, 'run-stopping', message)]),
  })
  if (elapsed >= input.facts.durationMs) return stop(input.facts.durationMs, null, 'the profile has ended')
  if (input.wish !== null && !isHandingOver(table, cut, elapsed)) {
    if (input.wish.stop === 'done') return stop(cut, null, input.wish.reason)
    const prefix = { user: '', threshold: 'THRESHOLD: ', failure: 'FAILED: ' }[input.wish.stop]
    const crossed = crossing(elapsed, input.wish)
    const message = crossed.length > 0 ? 'the load ends for this threshold' : input.wish.reason
    return stop(cut, `${prefix}${input.wish.reason}`, message, crossed)
  }
  const lost = table.members.filter((member) => member.lostAt !== null && member.firstFrom !== null)
  if (lost.length > 0 && input.facts.onNodeLoss === 'abort') {
    return stop(
      cut,
      `NODE_LOST: ${listed(lost.map((member) => member.node))}`,
      'a node was lost, and the suite says abort',
    )
  }
  const active = table.members.filter(isActive)
  if (isUsedUp(active, input) && !hasUnfiredArrivals(table, input)) {
    const message = `users have no ${input.facts.usersEndWith ?? 'iterations'} left`
    return stop(Math.min(cut, Math.ceil(elapsed)), null, message)
  }
  if (active.every((member) => isGone(member.bootId, input))) {
    return staying(input).length > 0
      ? null
      : stop(cut, 'NODE_LOST: every node that fired is gone', 'every node that fired is gone')
  }
  // Where users split rows of data, nodes without rows cannot take over.
  const able = active.filter((member) => hasRows(member, input))
  const going = able.length > 0 && able.every((member) => !isFit(member, input) && isLeaving(member, input))
  if (!going || (staying(input).length > 0 && able.length === active.length)) return null
  const own = input.facts.userRows === Number.POSITIVE_INFINITY ? 'iterations of its own' : 'rows of data'
  const reason = `the last node${able.length === active.length ? '' : ` that has ${own}`} is leaving`
  return stop(cut, reason, reason)
}

/**
 * A stop waits for slots that are on their way to another node, but not longer than this after their holder has let go
 * of them, in milliseconds. Without a next holder, nobody would count what they had planned before the stop.
 */
const HANDING_OVER_MS = 1000

function isHandingOver({ holders, since }: Draft, stopAt: number, elapsed: number): boolean {
  return holders.some((holder, slot) => {
    return isVacant(holder) && since[slot]! < stopAt && elapsed < since[slot]! + HANDING_OVER_MS
  })
}

/** The event by which a report names the threshold that stopped the run. */
function crossing(elapsed: number, { reason, threshold }: StopWish): RunEvent[] {
  return threshold === undefined ? [] : [{ ...event(elapsed, 'threshold-crossed', reason), threshold }]
}

/**
 * Stops a run whose start nobody knows any more. Without the start nobody fires, and nobody can tell what is due. That
 * only happens when all nodes that had just learned of the start die.
 */
export function withoutStart(table: ShareTable): Draft {
  const reason = 'NODE_LOST: every node that knew its start is gone'
  if (table.phase !== 'running') return { ...table, startAt: null }
  return { ...table, phase: 'stopping', startAt: null, stopAt: table.stopAt ?? 0, reason }
}

/**
 * Whether every node that had a share has drained by itself. That happens where users had a number of iterations, or
 * rows of data that come to an end. Who leaves drains too: that alone says nothing of what is left for others.
 */
function isUsedUp(active: readonly TableMember[], input: PlanInput): boolean {
  if (input.facts.usersEndWith === undefined) return false
  const firing = active.filter(({ firstFrom }) => firstFrom !== null)
  const areDrained = firing.every(({ bootId }) => input.statusOf(bootId)?.stage === 'drained')
  return areDrained && firing.some((member) => !isLeaving(member, input))
}

function isLeaving(member: TableMember, input: PlanInput): boolean {
  return input.candidates.get(member.bootId)?.leaving === true
}

/**
 * Decides the verdict, and ends the run when a majority knows it. The verdict waits until every node that could still
 * fire has drained and told its last window.
 */
export function conclude(table: Draft, input: PlanInput): Draft | null {
  if (table.verdict !== null) return isKnown(table, input) ? finish(table, input) : null
  const elapsed = elapsedOf(table, input)
  const late = elapsed > toldToStopAt(table) + input.facts.gracefulStopMs + input.timing.drainMarginMs
  const waiting = table.members.filter((member) => {
    if (member.final !== null || isGone(member.bootId, input)) return false
    // This member may have been given up a moment before the end of its lease. Until that end it fires.
    if (member.lostAt !== null) return true
    const status = input.statusOf(member.bootId)
    // The tasks of this member could not be set up when it joined. It has fired nothing, and will never drain.
    if (status?.stage === 'failed') return false
    return status?.stage !== 'drained' || status.final === null || !status.current
  })
  if (!late) {
    if (waiting.length > 0) return null
    const finals = table.members.map((member) => member.final ?? input.statusOf(member.bootId)?.final ?? null)
    const unsafe = table.members.some((member, i) => {
      const final = finals[i] ?? null
      if (member.left || member.lostAt !== null || final === null || isGone(member.bootId, input)) return false
      return !isHeldElsewhere(member.bootId, final, table, input) && !isAlone(member.bootId, table, input)
    })
    if (unsafe) return tellFinals(table, finals, input)
  }
  const members = table.members.map((member) => settleMember(member, waiting.includes(member), table, input))
  const verdict = verdictOf(table, members)
  return {
    ...table,
    verdict,
    members,
    degraded: table.degraded || members.some((member) => member.lostAt !== null && member.firstFrom !== null),
    events: withEvents(table.events, [
      event(elapsed, 'run-ended', `${verdict}: ${table.reason ?? 'all nodes have drained'}`),
    ]),
  }
}

/**
 * From when on nodes have time to drain. That is after the end of the load where the coordinator has stood still over it,
 * or was only found later: nobody has drained then, and nobody has told whose windows it has.
 */
function toldToStopAt({ stopAt, events }: Draft): number {
  const told = events.findLast(({ kind }) => kind === 'run-stopping')
  return Math.max(stopAt ?? 0, told?.at ?? 0)
}

/**
 * Some windows are not yet where they should be kept. The table gets the finals, so that every node knows which windows
 * to ask for.
 */
function tellFinals(table: Draft, finals: readonly (Final | null)[], input: PlanInput): Draft | null {
  const members = table.members.map((member, i) => {
    const known = member.final !== null || member.lostAt !== null || isGone(member.bootId, input)
    return known ? member : { ...member, final: finals[i] ?? null }
  })
  return members.every((member, i) => member.final === table.members[i]!.final) ? null : { ...table, members }
}

/** A member with its final. For a lost member that is the last window that any node holds of it. */
function settleMember(member: TableMember, overdue: boolean, table: Draft, input: PlanInput): TableMember {
  if (member.final !== null) {
    // A member may have drained, and died before others had all its windows. Then it counts as lost.
    const kept =
      member.left || !isGone(member.bootId, input) || isHeldElsewhere(member.bootId, member.final, table, input)
    return kept || member.lostAt !== null ? member : { ...member, lostAt: table.stopAt ?? 0 }
  }
  const own = input.statusOf(member.bootId)?.final
  if (member.lostAt === null && !overdue && own) return { ...member, final: own }
  const firstSequence = firstSequenceOf(member)
  let last = firstSequence - 1
  // A node that takes no part may have windows too: those of its former life.
  for (const witness of [...table.members.map((other) => other.bootId), ...table.voters, ...input.candidates.keys()]) {
    last = Math.max(last, lastOf(input.statusOf(witness)?.held.get(member.bootId) ?? NO_RANGES))
  }
  const lostAt = member.lostAt ?? table.stopAt ?? 0
  return { ...member, lostAt, final: { firstSequence, lastSequence: last, hash: '' } }
}

/** What follows when the verdict is decided and known: the teardown, if there is one, and then the end. */
export function finish(table: Draft, input: PlanInput): Draft | null {
  if (!needsTeardown(table, input)) return carryOut(table)
  const next = nextOfChore('teardown', table, input)
  return next === 'wait' ? null : (next ?? carryOut(table))
}

/**
 * Ends a run as was decided. Every later coordinator knows the decision, and makes the same table from it. Reports are
 * made from this table at once, so no different one may follow.
 */
export function carryOut(table: Draft): Draft {
  return { ...table, phase: table.verdict ?? table.phase, verdict: null }
}

function verdictOf(table: Draft, members: readonly TableMember[]): Verdict {
  if (table.reason === null) {
    return members.some((member) => member.lostAt === null) ? 'completed' : 'failed'
  }
  if (table.reason.startsWith('NODE_LOST') || table.reason.startsWith('FAILED')) return 'failed'
  return 'stopped'
}
