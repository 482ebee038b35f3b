/** What the rounds of a case add up to. */

import { median } from '../../examples/support/arrivals.ts'
import type { Measured } from '../peers/sample.ts'
import { markdownTable } from '../support/tables.ts'

/** One run of one tool. */
export interface Sample extends Pick<Measured, 'arrived' | 'cpuMicros' | 'othersPercent'> {
  readonly case: string
  readonly tool: string
  readonly round: number
}

/** Ours beside one peer. */
export interface Comparison {
  readonly title: string
  readonly peer: string
  readonly aim: number | null
  /** Medians of CPU time for an operation, in µs. */
  readonly ourMicros: number
  readonly peerMicros: number
  /** Medians of operations a second. */
  readonly ourRate: number
  readonly peerRate: number
  /** Ours ÷ the peer's, within each round: a machine that is slower for a while is so for both. */
  readonly ratios: readonly number[]
  /** Median part of the generator's CPU that somebody else had, in per cent. */
  readonly others: number
}

/** Null where no round has both. */
export function compare(
  about: Pick<Comparison, 'title' | 'peer' | 'aim'>,
  ours: readonly Sample[],
  theirs: readonly Sample[],
): Comparison | null {
  const pairs = ours.flatMap((our) => theirs.filter(({ round }) => round === our.round).map((peer) => ({ our, peer })))
  if (pairs.length === 0) return null
  return {
    ...about,
    ourMicros: median(pairs.map(({ our }) => our.cpuMicros)),
    peerMicros: median(pairs.map(({ peer }) => peer.cpuMicros)),
    ourRate: median(pairs.map(({ our }) => our.arrived)),
    peerRate: median(pairs.map(({ peer }) => peer.arrived)),
    ratios: pairs.map(({ our, peer }) => our.cpuMicros / peer.cpuMicros),
    others: median(pairs.flatMap(({ our, peer }) => [our.othersPercent ?? 0, peer.othersPercent ?? 0])),
  }
}

export function keepsAim({ aim, ratios }: Comparison): boolean {
  return aim === null || median(ratios) <= aim
}

export function comparisonTable(comparisons: readonly Comparison[]): string {
  const head = [
    'case',
    'beside',
    'ours µs',
    'its µs',
    'ours ÷ it',
    'least … most',
    'aim',
    'kept',
    'ours /s',
    'its /s',
    'rounds',
    'others',
  ]
  const rows = comparisons.map((one) => [
    one.title,
    one.peer,
    one.ourMicros.toFixed(1),
    one.peerMicros.toFixed(1),
    median(one.ratios).toFixed(2),
    `${Math.min(...one.ratios).toFixed(2)} … ${Math.max(...one.ratios).toFixed(2)}`,
    one.aim === null ? '' : `≤ ${one.aim.toFixed(2)}`,
    one.aim === null ? '' : keepsAim(one) ? '✓' : '✗',
    Math.round(one.ourRate).toLocaleString('en'),
    Math.round(one.peerRate).toLocaleString('en'),
    `${one.ratios.length}`,
    `${Math.round(one.others)} %`,
  ])
  return markdownTable(head, rows)
}
