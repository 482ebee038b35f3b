/** What the planner gets and gives: its input at one moment, and a draft of the next table. */

import type { MonotonicMs, RunMs, WallMs } from '../../base/clock.ts'
import type { BootId } from '../../base/ids.ts'
import type { Ranges } from '../../base/ranges.ts'
import type { RunEvent } from '../../metrics/documents/report-document.ts'
import type { Portion } from '../membership/quorum.ts'
import type { RunFacts } from './facts.ts'
import type { Change, ChoreName, ChoreOutcome, Final, ShareTable } from './share-table.ts'
import type { Sharer } from './strategies/strategy.ts'

/**
 * What the coordinator knows about whether a node is there:
 *
 * - `present`: it is heard.
 * - `silent`: it is not heard, and its lease may still be valid.
 * - `expiring`: its lease will be over when a table that is published now can be committed (`commitLeadMs`).
 * - `expired`: its lease is over.
 * - `dead`: it is proven dead.
 * - `left`: it has left, by its own word.
 */
export type Liveness = 'present' | 'silent' | 'expiring' | 'expired' | 'dead' | 'left'

export interface Candidate extends Sharer {
  readonly node: string
  readonly leaving: boolean
  readonly abilities?: readonly string[] | undefined
}

/** What a participant has last told of this run in the present term. */
export interface NodeStatus {
  /** The node follows the table from which the plan starts. */
  readonly current: boolean
  readonly appliedAt: RunMs
  /** From the coordinator to the node and back; null where that was not measured. */
  readonly roundTripMs: number | null
  readonly stage: 'none' | 'preparing' | 'ready' | 'failed' | 'drained'
  readonly error: string | null
  readonly final: Final | null
  /** The outcomes of the chores that the node has run; null while they are not known. */
  readonly chores: Readonly<Record<ChoreName, ChoreOutcome | null>>
  /** The windows that the node holds of nodes that are lost or leaving. */
  readonly held: ReadonlyMap<BootId, Ranges>
}

/** A user, a threshold or a failure wants a run stopped. Or it is `done` before its time, and has completed. */
export interface StopWish {
  readonly stop: 'user' | 'threshold' | 'failure' | 'done'
  readonly reason: string
  /** The threshold that was crossed: its place in the suite, and what was observed. */
  readonly threshold?: RunEvent['threshold'] & {}
}

/** The fields of a wish alone, out of something that has more. */
export function wishOf({ stop, reason, threshold }: StopWish): StopWish {
  return { stop, reason, ...(threshold === undefined ? {} : { threshold }) }
}

export interface PlanTiming {
  readonly startLeadMs: number
  readonly startLeadEachMs: number
  readonly startLeadMostMs: number
  readonly startLeadTrips: number
  readonly slowestTripMs: number
  readonly startLeadAloneMs: number
  readonly startLeadBusyMs: number
  readonly releaseLeadMs: number
  readonly grantLeadMs: number
  readonly stopLeadMs: number
  readonly scaleLeadMs: number
  readonly commitLeadMs: number
  readonly prepareMs: number
  readonly drainMarginMs: number
}

export interface PlanInput {
  /** The coordinator. */
  readonly self: BootId
  readonly facts: RunFacts
  /** Of each division. */
  readonly slotCount: number
  /** The nodes that may take part now, this coordinator included, by boot id and in that order. */
  readonly candidates: ReadonlyMap<BootId, Candidate>
  readonly livenessOf: (bootId: BootId) => Liveness
  readonly statusOf: (bootId: BootId) => NodeStatus | undefined
  /**
   * The voters named in the run's record: the nodes that its origin knew. A majority of them must follow the first
   * table before the run starts.
   */
  readonly firstVoters: readonly BootId[]
  /** Which part of the run's voters supports this coordinator. */
  readonly support: Portion
  readonly wish: StopWish | null
  /** Changes of the load that somebody has asked for, the oldest first. */
  readonly changes: readonly Change[]
  readonly now: MonotonicMs
  readonly wall: WallMs
  /** Since when this coordinator plans this run. */
  readonly since: MonotonicMs
  readonly timing: PlanTiming
}

/** The next table, before it gets its version. */
export type Draft = Omit<ShareTable, 'version'>
