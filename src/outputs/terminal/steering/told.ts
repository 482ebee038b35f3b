/** What every format tells of a load with `find` or `hold`, as plain text. */

import type { LimitReport, LimitTrial, SteeringReport } from '../../../metrics/documents/steering-document.ts'
import { amountText } from '../../../metrics/thresholds/threshold-words.ts'
import { formatRate, formatRunTime } from '../../../suite/notation/format.ts'
import { holdNotes, holdSentence, isHeld } from './hold-words.ts'
import { brokenWords, figureName, limitNotes, limitSentence, limitTrouble, SIGNS } from './limit-words.ts'

export interface ToldSteering {
  readonly title: 'Limit' | 'Hold'
  readonly colour: 'green' | 'amber' | 'red'
  readonly sentence: string
  readonly notes: readonly string[]
  /** Of a search: a row for each trial. The first column is of words, the others of figures. */
  readonly heads: readonly string[]
  readonly rows: readonly { readonly cells: readonly string[]; readonly isBad: boolean }[]
}

/** Undefined for a report without. @param final the run is over */
export function toldSteering({ limit, hold }: SteeringReport, final: boolean): ToldSteering | undefined {
  if (hold !== undefined) {
    const { least, generator } = hold.bounded
    const colour = !isHeld(hold) || least + generator > 0 ? 'amber' : 'green'
    return { title: 'Hold', colour, sentence: holdSentence(hold), notes: holdNotes(hold), heads: [], rows: [] }
  }
  if (limit === undefined) return undefined
  const isOpen = !final && limit.outcome === 'unfinished'
  const isBad = !isOpen && limitTrouble(limit) !== null
  return {
    title: 'Limit',
    colour: isBad ? 'red' : isOpen || limit.by === 'generator' ? 'amber' : 'green',
    sentence: limitSentence(limit, final),
    notes: limitNotes(limit, final),
    heads: ['Trial', 'Rate', 'From', 'For', ...limit.conditions.map(figureName)],
    rows: limit.trials.map((trial) => ({ cells: cellsOf(trial, limit), isBad: trial.broke !== null })),
  }
}

function cellsOf(
  { at, seconds, rate, broke, sure, observed, generator }: LimitTrial,
  { conditions }: LimitReport,
): string[] {
  // On the way up, rates are left before anything is sure.
  const doubt = sure || seconds < 5 ? '' : ', within noise'
  const outcome = `${broke === null ? 'held' : brokenWords(broke)}${generator ? `: ${SIGNS[generator][0]}` : doubt}`
  const figures = observed.map((value, index) => (value === null ? '–' : amountText(conditions[index]!, value)))
  return [outcome, formatRate(rate), formatRunTime(at), `${seconds}s`, ...figures]
}
