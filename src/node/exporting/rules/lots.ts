/** What is sent next: each second once all nodes have told of it, and the seconds of each node in their order. */

import { type RunMs, WINDOW_MS } from '../../../base/clock.ts'
import { hasSequence, lastOf, missingIn, type Ranges } from '../../../base/ranges.ts'
import type { Participation, RunEvent } from '../../../metrics/documents/report-document.ts'
import { AWAITED_SECONDS } from '../../../metrics/thresholds/running/complete-seconds.ts'
import type { Progress } from './progress.ts'

/**
 * No second goes out sooner after its end, in milliseconds: by then other nodes have what the sender has measured
 * itself. Else its death could leave the receiver with more than the report.
 */
export const SPREAD_MS = 400

/** Of one lot; a second of more nodes is a lot of its own. */
const MOST = { seconds: 60, batches: 200 }

export interface Teller extends Pick<Participation, 'firstSequence' | 'lastSequence' | 'lostAt'> {
  readonly held: Ranges
}

/** What this node holds of a run. */
export interface Holdings {
  /** In the order of the run's members. */
  readonly tellers: readonly Teller[]
  readonly events: readonly RunEvent[]
  readonly elapsed: RunMs
  /** The report is made: what is not here now is not in that either. */
  readonly isFinal: boolean
}

export interface PlannedSecond {
  readonly second: number
  readonly isLate: boolean
  /** Indexes of members: those that are sent now, and those that were before. */
  readonly fresh: readonly number[]
  readonly earlier: readonly number[]
  readonly events: readonly RunEvent[]
}

/** What one flush sends. */
export interface Lot {
  readonly seconds: readonly PlannedSecond[]
  /** With the end of the run: the events that are left. */
  readonly end?: { readonly events: readonly RunEvent[] }
  readonly after: Progress
}

function has({ firstSequence, lastSequence, held }: Teller, second: number): boolean {
  return firstSequence <= second && second <= lastSequence && hasSequence(held, second)
}

const newestOf = (teller: Teller) => Math.min(lastOf(teller.held), teller.lastSequence)

/** Undefined while there is nothing to send. */
export function nextLot(progress: Progress, holdings: Holdings): Lot | undefined {
  const { tellers, isFinal } = holdings
  const told = tellers.map(({ firstSequence }, member) => Math.max(firstSequence, progress.told[member] ?? 0))
  let { next, eventsAt } = progress
  const eventsUntil = (end: RunMs) => {
    const after = eventsAt ?? Number.NEGATIVE_INFINITY
    const events = holdings.events.filter(({ at }) => after < at && at < end)
    if (events.length > 0) eventsAt = Math.max(...events.map(({ at }) => at))
    return events
  }
  const newest = Math.max(-1, ...tellers.map(newestOf))
  const seconds: PlannedSecond[] = []
  for (let batches = 0; seconds.length < MOST.seconds && batches < MOST.batches; ) {
    if (isFinal) for (const [member, teller] of tellers.entries()) told[member] = nextHeld(teller, told[member]!)
    const second = Math.min(next, ...told.filter((at, member) => has(tellers[member]!, at)))
    const isLate = second < next
    if (!isLate && (second > newest || !isDue(second, told, holdings))) {
      if (!isFinal) break
      const events = eventsUntil(Number.POSITIVE_INFINITY)
      return { seconds, end: { events }, after: { next, told, eventsAt, isDone: true } }
    }
    const present = [...tellers.keys()].filter((member) => has(tellers[member]!, second))
    const fresh = present.filter((member) => told[member] === second)
    const earlier = present.filter((member) => told[member]! > second)
    seconds.push({ second, isLate, fresh, earlier, events: isLate ? [] : eventsUntil((second + 1) * WINDOW_MS) })
    for (const member of fresh) told[member] = second + 1
    batches += fresh.length + earlier.length
    if (!isLate) next++
  }
  return seconds.length === 0 ? undefined : { seconds, after: { next, told, eventsAt, isDone: false } }
}

/** Past what nobody had when the report was made. */
function nextHeld({ held }: Teller, from: number): number {
  return Math.max(from, held.find(([, last]) => last >= from)?.[0] ?? from)
}

/** Nodes that are behind already, or lost, are not waited for. */
function isDue(second: number, told: readonly number[], { tellers, elapsed, isFinal }: Holdings): boolean {
  const sinceMs = elapsed - (second + 1) * WINDOW_MS
  if (isFinal || sinceMs >= AWAITED_SECONDS * WINDOW_MS) return true
  const isAwaited = (teller: Teller, member: number) =>
    told[member] === second && second <= teller.lastSequence && teller.lostAt === null && !has(teller, second)
  return sinceMs >= SPREAD_MS && !tellers.some(isAwaited)
}

/**
 * Whether running totals can be made again here. What a lost node has taken with it is not waited for, unless more of it
 * is to be sent.
 */
export function canRecall({ told }: Progress, { tellers, isFinal }: Holdings): boolean {
  const lacks = (teller: Teller, member: number) => {
    const next = told[member] ?? 0
    if (teller.lostAt !== null && newestOf(teller) < next) return false
    return missingIn(teller.held, Math.max(0, teller.firstSequence), Math.min(next - 1, teller.lastSequence)).length > 0
  }
  return isFinal || !tellers.some(lacks)
}

/** What the receiver has, from a second on, as far as one lot goes. */
export function recalledSeconds({ next, told }: Progress, { tellers }: Holdings, from: number): PlannedSecond[] {
  const count = Math.min(next - from, MOST.seconds, Math.ceil(MOST.batches / Math.max(1, tellers.length)))
  return Array.from({ length: count }, (_, index) => {
    const second = from + index
    const fresh = [...tellers.keys()].filter((member) => has(tellers[member]!, second) && second < (told[member] ?? 0))
    return { second, isLate: false, fresh, earlier: [], events: [] }
  })
}
