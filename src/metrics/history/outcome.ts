/** How a run went, in the one word that a list has room for. */

import { formatRate } from '../../suite/notation/format.ts'
import type { FoundLimit, KeyFigures } from './key-figures.ts'

/** What a list knows of a run. */
export interface ListedRun {
  readonly status: string
  readonly degraded: boolean
  readonly complete: boolean | null
  readonly thresholdsOk: boolean | null
  readonly figures?: KeyFigures
}

export interface Outcome {
  readonly word: string
  readonly tone: 'good' | 'doubtful' | 'bad' | 'going' | 'plain'
  /** The same as a sentence. */
  readonly meaning: string
}

/** States of runs that have not ended. */
export const GOING_ON: readonly string[] = ['created', 'distributing', 'running', 'stopping']

const outcome = (word: string, tone: Outcome['tone'], meaning: string): Outcome => ({ word, tone, meaning })

/** The worst that there is to say. */
export function outcomeOf({ status, degraded, complete, thresholdsOk, figures }: ListedRun): Outcome {
  if (status === 'running' || status === 'stopping') return outcome(status, 'going', 'The run goes on.')
  if (GOING_ON.includes(status)) return outcome('starting', 'going', 'The nodes get ready.')
  if (status === 'failed') return outcome('failed', 'bad', 'The run could not be carried out.')
  if (thresholdsOk === false && figures?.crossed !== 0) return outcome('crossed', 'bad', 'A threshold was not met.')
  if (figures?.succeeded === 0 && figures.failed > 0) return outcome('no success', 'bad', 'Every request failed.')
  if (thresholdsOk === false) return outcome('not judged', 'bad', 'A threshold had no data, or no baseline.')
  if (figures?.limit !== undefined && status === 'completed') return limitOutcome(figures.limit)
  if (complete === false) return outcome('incomplete', 'doubtful', 'Some measurements are missing.')
  if (degraded) return outcome('degraded', 'doubtful', 'A node was lost.')
  if (figures?.saturated) return outcome('saturated', 'doubtful', 'A node could not generate its load.')
  if ((figures?.dropped ?? 0) > 0) return outcome('dropped', 'doubtful', 'Some planned requests were not sent.')
  if (status === 'stopped') return outcome('stopped', 'plain', 'The run was stopped before its end.')
  if ((figures?.thresholds ?? 0) > 0) return outcome('passed', 'good', 'All thresholds were met.')
  return outcome('completed', 'plain', 'The run went to its end.')
}

/** A search overloads on purpose, and leaves out the seconds of a lost node: what it has found says the most. */
export function limitOutcome({ rate, atLeast }: FoundLimit): Outcome {
  if (rate === null) return outcome('not found', 'bad', 'The search has found no limit.')
  return atLeast
    ? outcome(
        `holds ≥ ${formatRate(rate)}`,
        'doubtful',
        'The limit of the target is higher: the search went no further.',
      )
    : outcome(`holds ${formatRate(rate)}`, 'good', 'The limit that the search has found.')
}
