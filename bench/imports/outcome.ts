/** What came of playing a suite, and the table of all. */

import type { TriedStep } from '../../src/tasks/tried.ts'
import { RECORDED, type ReplayServer } from './replay-server.ts'

export interface Outcome {
  /** `untold`: it has failures, and each for want of an answer that the file does not have. */
  readonly verdict: 'passed' | 'untold' | 'failed' | 'not played'
  readonly sent: number
  readonly arrived: number
  /** Requests that got an answer of the file. */
  readonly recorded: number
  /** Steps whose `when` did not hold. */
  readonly skipped: number
  /** Why it has failed, or was not played; of `untold`, its failures. */
  readonly reasons: readonly string[]
}

export function notPlayed(reason: string): Outcome {
  return { verdict: 'not played', sent: 0, arrived: 0, recorded: 0, skipped: 0, reasons: [reason] }
}

const isRecorded = ({ answer }: TriedStep): boolean => answer?.headers.some(([name]) => name === RECORDED) === true
const isPlain = (step: TriedStep): boolean => step.answer?.status === 200 && !isRecorded(step)
const told = ({ step, scenario, failure }: TriedStep): string =>
  `${step ?? scenario}: ${failure?.kind} ${failure?.cause ?? ''}`.trim()

export function outcomeOf(
  steps: readonly TriedStep[],
  { arrived, unknown }: Pick<ReplayServer, 'arrived' | 'unknown'>,
): Outcome {
  const sent = steps.filter(({ durationMs }) => durationMs !== null).length
  const { untold = [], others = [] } = Object.groupBy(
    steps.filter(({ failure }) => failure !== null),
    (step) => (lacksAnswer(step, steps.slice(0, steps.indexOf(step))) ? 'untold' : 'others'),
  )
  const faults = [
    ...others.map(told),
    ...unknown.map((request) => `${request} is not in the file`),
    ...(sent === arrived ? [] : [`${sent} requests were sent, and ${arrived} arrived`]),
    ...(sent === 0 ? ['nothing was sent'] : []),
  ]
  return {
    verdict: faults.length > 0 ? 'failed' : untold.length > 0 ? 'untold' : 'passed',
    sent,
    arrived,
    recorded: steps.filter(isRecorded).length,
    skipped: steps.filter(({ leftOut }) => leftOut !== null).length,
    reasons: faults.length > 0 ? faults : untold.map(told),
  }
}

/** It has looked for something in a plain 200. */
const isLetDown = (step: TriedStep): boolean =>
  /^(check|extract|until):/.test(step.failure?.kind ?? '') && isPlain(step)

/** Or it misses a value after a step that was let down so. */
const lacksAnswer = (step: TriedStep, before: readonly TriedStep[]): boolean =>
  isLetDown(step) || (step.failure!.kind.startsWith('missing:') && before.some(isLetDown))

export const PLAYED_HEAD = [
  'format',
  'valid suites',
  'no failure',
  'fail for want of an answer',
  'fail otherwise',
  'not played',
  'requests sent',
  'arrived',
  'answered from the file',
  'steps skipped',
]

export function playedRow(format: string, outcomes: readonly Outcome[]): string[] {
  const suites = (['passed', 'untold', 'failed', 'not played'] as const).map(
    (wanted) => outcomes.filter(({ verdict }) => verdict === wanted).length,
  )
  const sums = (['sent', 'arrived', 'recorded', 'skipped'] as const).map((key) =>
    outcomes.reduce((sum, outcome) => sum + outcome[key], 0),
  )
  return [format, ...[outcomes.length, ...suites, ...sums].map(String)]
}
