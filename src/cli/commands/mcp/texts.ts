/** What tools answer: the texts that people get, short enough for a model. */

import type { Problem } from '../../../base/errors.ts'
import type { Report } from '../../../metrics/documents/report-document.ts'
import { outcomeOf } from '../../../metrics/history/outcome.ts'
import { thresholdWords } from '../../../metrics/thresholds/threshold-words.ts'
import { targetsOf } from '../../../node/firing/allow-target.ts'
import { renderPlot } from '../../../outputs/terminal/plot.ts'
import { type RunsTableRow, renderRuns } from '../../../outputs/terminal/runs-table.ts'
import { printable } from '../../../outputs/terminal/style.ts'
import { renderSummary } from '../../../outputs/terminal/summary/summary.ts'
import { summarizeSuite } from '../../../suite/load/planned/summary.ts'
import { formatDuration } from '../../../suite/notation/units.ts'
import { explainFailure } from '../../../tasks/built-in/explain.ts'
import { verdictOf } from '../../following/exit-codes.ts'
import { problemLines, warningText } from '../../process/error-text.ts'
import { type Allowance, allowanceText } from './allowance.ts'
import { demandOf, demandText, runProblems } from './ceiling.ts'
import { type GivenSuite, refusalsOf } from './given-suite.ts'

export const PAGE = { colour: false, width: 120 } as const

/** Characters of one answer: some 3,000 tokens. */
const MOST_CHARACTERS = 12_000

/** As much of a text as one answer has. @param more how to get at what is left out, from the offset of that */
export function clipped(text: string, more: (next: number) => string, offset = 0): string {
  const end = offset + MOST_CHARACTERS
  // Not between the halves of a character.
  const next = (text.codePointAt(end - 1) ?? 0) > 0xffff ? end - 1 : end
  const part = text.slice(offset, next)
  return next >= text.length ? part : `${part}\n[${text.length - next} more characters; ${more(next)}]`
}

function refusedText(problems: readonly Problem[]): string {
  if (problems.length === 0) return 'run would take it'
  return ['run would refuse it:', ...problems.flatMap(problemLines)].join('\n')
}

export function validText(given: GivenSuite, allowance: Allowance): string {
  const { suite, warnings } = given
  const refusals = refusalsOf(given, runProblems(suite, allowance))
  return `valid: ${suite.name}, ${formatDuration(suite.durationMs)}\n${warningText(warnings).replace(/^vajra: /, '')}${refusedText(refusals)}`
}

export function planText(given: GivenSuite, allowance: Allowance): string {
  const { suite } = given
  const scenarios = summarizeSuite(suite).scenarios.map(({ name, startMs, durationMs, planned, users }, index) => {
    const amounts = [users !== null && `${users} users`, planned !== null && `${planned} iterations`].filter(Boolean)
    const time = `from ${formatDuration(startMs)} for ${formatDuration(durationMs)}`
    return `  ${name}: ${amounts.join(', ')}, ${time}; ${demandText(demandOf(suite.scenarios[index]!))}`
  })
  return [
    validText(given, allowance),
    allowanceText(allowance),
    `fires at: ${targetsOf(suite).join(', ')}`,
    ...scenarios,
    ...thresholdWords(suite).map((words) => `  ${words}`),
    ...renderPlot(suite, { colour: false, width: 80, unicode: false }),
  ].join('\n')
}

/** A run that is `completed` may have gone badly: that stands beside it. */
export function runsText(runs: readonly RunsTableRow[]): string {
  const rows = runs.map((run) => {
    const { word, tone } = outcomeOf(run)
    return tone === 'bad' && word !== run.status ? { ...run, status: `${run.status}: ${word}` } : run
  })
  return renderRuns(rows, { colour: false })
}

export const REPORT_PARTS = ['summary', 'totals', 'scenarios', 'thresholds', 'timeline', 'all'] as const

export function reportText(report: Report, part: (typeof REPORT_PARTS)[number] = 'summary', offset = 0): string {
  const text = part === 'summary' ? summaryText(report) : JSON.stringify(part === 'all' ? report : report[part])
  return clipped(text, (next) => `call report with run ${report.runId}, part ${part} and offset ${next}`, offset)
}

function summaryText(report: Report): string {
  const head = `run ${report.runId}: ${report.status}`
  const summary = renderSummary(report, PAGE)
  if (!['completed', 'failed', 'stopped'].includes(report.status)) return `${head}\n${summary}`
  const { sentence } = verdictOf(report, { interrupted: false, thresholds: true, explain: explainFailure })
  return `${head}; ${sentence === '' ? 'passed' : `not passed: ${printable(sentence)}`}\n${summary}`
}
