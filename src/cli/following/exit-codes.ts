/**
 * How the program ends. k6's numbers where k6 has one, because CI jobs already know them; 96 is our own.
 */

import { ERROR_KINDS, type ErrorCode, EXIT } from '../../base/errors.ts'
import { isCutByCode, toldIn } from '../../metrics/documents/code-trouble.ts'
import { nothingSucceeded } from '../../metrics/documents/nothing-succeeded.ts'
import type { Report, ThresholdResult } from '../../metrics/documents/report-document.ts'
import { limitTrouble } from '../../outputs/terminal/steering/limit-words.ts'
import type { FailureWords } from '../../tasks/language.ts'

export interface ExitCode {
  readonly code: number
  readonly meaning: string
}

/** Every exit code of every command, in ascending order. The table in docs/operating.md is checked against it. */
export const EXIT_CODES: readonly ExitCode[] = Object.freeze([
  { code: EXIT.ok, meaning: 'done; of a run: completed, every threshold holds, every measurement is in the report' },
  { code: EXIT.failure, meaning: 'failed: no node answers, the mesh cannot take the run, the run failed, or a defect' },
  {
    code: EXIT.incompleteCoverage,
    meaning: 'measurements are missing from the report, or the run was aborted because a node was lost',
  },
  {
    code: EXIT.thresholdsCrossed,
    meaning:
      'thresholds were crossed, or had no data; or no request succeeded; or a search found no rate that holds; of `vajra try`: one failed, or a check did',
  },
  { code: EXIT.timeout, meaning: 'something did not happen in time' },
  { code: EXIT.stoppedByUser, meaning: 'the run was stopped by someone else, through the API' },
  {
    code: EXIT.invalidInput,
    meaning:
      'the suite, an option or a file is wrong; pre-flight checks keep a run from starting; or this Node.js is too old',
  },
  { code: EXIT.interrupted, meaning: 'interrupted by a signal (Ctrl-C, SIGTERM)' },
  {
    code: EXIT.taskSetupFailed,
    meaning:
      'a task threw while it was being set up, the setup or the teardown of the suite failed, or code failed outside its iterations',
  },
])

export interface VerdictInput {
  /** This process was told by a signal to end, and stopped the run for it. */
  readonly interrupted: boolean
  /** False when the user does not want thresholds to decide. */
  readonly thresholds: boolean
  /** Why the run stopped or failed, as its document says. */
  readonly reason?: string | null
  /** Gives words for the causes of failures. */
  readonly explain?: (cause: string) => FailureWords | undefined
}

export interface Verdict {
  readonly code: number
  /** One clause for people; empty when all is well. */
  readonly sentence: string
}

/**
 * What a run's end means for the process. The user's own signal goes first, then what kept the run from measuring at
 * all, then crossed thresholds (which win over missing measurements), then who or what ended it early, then code that
 * failed, which may be why a run shows nothing, then such a run.
 */
export function verdictOf(report: Report, input: VerdictInput): Verdict {
  const reason = input.reason ?? endReason(report)
  if (input.interrupted) return verdict(EXIT.interrupted, 'interrupted')
  if (report.status === 'failed') {
    const code = reasonCode(reason)
    if (code !== undefined) return verdict(ERROR_KINDS[code].exitCode, `the run failed: ${reason}`)
  }
  const crossed = report.thresholds.filter(({ ok, noData }) => !ok && noData !== true)
  if (input.thresholds && crossed.length > 0) return verdict(EXIT.thresholdsCrossed, crossedSentence(crossed))
  if (reason?.startsWith('NODE_LOST')) return verdict(EXIT.incompleteCoverage, `the run was aborted: ${reason}`)
  if (report.status === 'failed') return verdict(EXIT.failure, `the run failed${reason ? `: ${reason}` : ''}`)
  if (report.status === 'stopped' && !reason?.startsWith('THRESHOLD')) {
    return verdict(EXIT.stoppedByUser, `the run was stopped${reason ? `: ${reason}` : ''}`)
  }
  const [incident] = toldIn(report, 'code-failed')
  if (incident !== undefined) {
    return isCutByCode(report)
      ? verdict(EXIT.incompleteCoverage, `measurements are missing from the report: ${incident}`)
      : verdict(EXIT.taskSetupFailed, incident)
  }
  const unproven = input.thresholds ? (nothingSucceeded(report, input.explain) ?? withoutData(report.thresholds)) : null
  if (unproven !== null) return verdict(EXIT.thresholdsCrossed, unproven)
  const missed = report.limit && limitTrouble(report.limit)
  if (missed) return verdict(report.limit?.outcome === 'unfinished' ? EXIT.timeout : EXIT.thresholdsCrossed, missed)
  if (report.teardown?.ok === false) {
    return verdict(EXIT.taskSetupFailed, `the teardown failed: ${report.teardown.error ?? 'its outcome is not known'}`)
  }
  const [unfired] = toldIn(report, 'scenario-unfired')
  if (unfired !== undefined) return verdict(EXIT.incompleteCoverage, unfired)
  // A search does not judge seconds of which something is missing: its answer is whole.
  if (!report.complete && report.limit === undefined)
    return verdict(EXIT.incompleteCoverage, 'measurements are missing from the report')
  return verdict(EXIT.ok, '')
}

function withoutData(thresholds: readonly ThresholdResult[]): string | null {
  const [first, ...more] = thresholds.filter(({ noData }) => noData === true)
  if (first === undefined) return null
  const others = more.length === 0 ? '' : `, and for ${more.length} more`
  const why = first.message === undefined ? '' : ` (${first.message})`
  return `there was no data for the threshold ${first.metric} '${first.expression}'${why}${others}`
}

function crossedSentence(crossed: readonly ThresholdResult[]): string {
  const sentence = crossed.length === 1 ? 'a threshold was crossed' : `${crossed.length} thresholds were crossed`
  const stopping = crossed.find(({ stoppedRun }) => stoppedRun !== undefined)
  return stopping === undefined ? sentence : `${sentence}: ${stopping.metric} '${stopping.expression}' stopped the run`
}

function verdict(code: number, sentence: string): Verdict {
  return { code, sentence }
}

/** The reason as the last event tells it, for a report without its run. */
function endReason(report: Report): string | null {
  if (report.status === 'completed') return null
  return report.events.findLast((event) => event.kind === 'run-ended')?.message ?? null
}

/** Reasons that name an error start with its code: `TASK_SETUP_FAILED: …`. */
function reasonCode(reason: string | null): ErrorCode | undefined {
  const word = /^([A-Z_]+):/.exec(reason ?? '')?.[1]
  return word !== undefined && Object.hasOwn(ERROR_KINDS, word) ? (word as ErrorCode) : undefined
}
