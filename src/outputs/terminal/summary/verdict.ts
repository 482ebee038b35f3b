import { isCutByCode, toldIn } from '../../../metrics/documents/code-trouble.ts'
import { nothingSucceeded } from '../../../metrics/documents/nothing-succeeded.ts'
import type {
  Report,
  ReportHead,
  ReportSpan,
  ScenarioReport,
  Totals,
} from '../../../metrics/documents/report-document.ts'
import { writtenTags } from '../../../metrics/history/run-tags.ts'
import { formatCount, formatMs, formatPercent, formatRate, formatRunTime } from '../../../suite/notation/format.ts'
import { explainFailure } from '../../../tasks/built-in/explain.ts'
import { printable } from '../style.ts'
import { codeFailures, codeNotes } from './code-notes.ts'
import { type Page, paragraph } from './page.ts'
import { hasNoCalls } from './steps.ts'
import { observedText } from './thresholds.ts'

/** How the run ended, what is not known, what went wrong, the main figures, and the report's digest. */
export function verdictLines(page: Page, report: Report): string[] {
  const { style } = page
  const { status, durationMs, degraded, coverage } = report
  const complete = report.complete && !isCutByCode(report)
  const ended = ['completed', 'failed', 'stopped'].includes(status)
  const head = `${status} ${ended ? 'after' : 'at'} ${formatRunTime(durationMs)}`
  const nodes = coverage.nodes.length
  const problems = problemsOf(report)
  const failures = [...codeFailures(report).filter((text) => !problems.includes(text)), ...fruitless(report)]
  const fine = problems.length + failures.length === 0 && report.thresholds.every(({ ok }) => ok)
  const [mark, colour] = status !== 'completed' ? ['✗', style.warn] : fine ? ['✓', style.good] : ['•', style.bold]
  const lines = complete
    ? paragraph(
        page,
        mark,
        `${head}; every window of ${nodes} ${nodes === 1 ? 'node' : 'nodes'}${report.span === undefined ? '' : ' in the span'} is in this report`,
        colour,
      )
    : [...paragraph(page, '!', `${head}; ${ended ? 'this report is incomplete' : 'not over yet'}`, style.warn)]
  if (!complete && ended) for (const text of unknowns(report)) lines.push(...paragraph(page, ' ', text, style.warn))
  // The last node that could fire a scenario may have left in good order.
  const isLost = toldIn(report, 'scenario-unfired').length === 0 || coverage.nodes.some(({ lost }) => lost)
  if (degraded && isLost) lines.push(...paragraph(page, '!', 'degraded: a node was lost in mid-run', style.warn))
  return [
    ...lines,
    ...(report.span === undefined
      ? []
      : paragraph(page, '!', `figures and thresholds cover ${spanText(report.span)}`, style.warn)),
    ...uncheckedIn(report).flatMap((text) => paragraph(page, '!', text, style.warn)),
    ...stallsOf(report).flatMap((text) => paragraph(page, '!', text, style.warn)),
    ...[...codeNotes(report), ...failures].flatMap((text) => paragraph(page, '!', printable(text), style.warn)),
    ...problems.flatMap((problem) => paragraph(page, '✗', printable(problem), style.bad)),
    ...brokenThresholds(page, report),
    ...(report.scenarios.length > 0 && report.scenarios.every(hasNoCalls) ? [] : figures(report.totals)),
    ...report.scenarios.filter(hasNoCalls).flatMap(scriptFigures),
    style.dim(`  suite     ${printable(report.suite)}${startOf(report)}`),
    ...(report.tags === undefined ? [] : [style.dim(`  tags      ${printable(writtenTags(report.tags).join(', '))}`)]),
    style.dim(`  run       ${report.runId}`),
    style.dim(`  digest    ${report.digest}`),
  ]
}

/** That a report is of a part of its run. */
export function spanText({ from, to }: ReportSpan): string {
  return `only the span from ${formatRunTime(from)} to ${formatRunTime(to)}`
}

/** In UTC, as nodes and their users may be anywhere. */
function startOf({ startedAt }: Report): string {
  return startedAt === null ? '' : `, ${startedAt.slice(0, 19).replace('T', ' ')} UTC`
}

/** What makes a run no success, beside thresholds. */
export function problemsOf(report: ReportHead): string[] {
  const none = nothingSucceeded(report, explainFailure)
  const chores = (['setup', 'teardown'] as const).flatMap((name) => {
    const chore = report[name]
    return chore === undefined || chore.ok ? [] : [`the ${name} failed: ${chore.error ?? 'nobody knows why'}`]
  })
  return [
    ...(none === null ? [] : [none]),
    ...toldIn(report, 'code-failed'),
    ...toldIn(report, 'scenario-unfired'),
    ...chores,
  ]
}

/** Journeys that nobody came through, which the requests before their bad step hide. */
function fruitless(report: ReportHead): string[] {
  if (report.totals.succeeded === 0) return []
  return report.scenarios.flatMap(({ name, script, iterations }) =>
    script === undefined && iterations?.succeeded === 0 && iterations.failed > 0
      ? `${name}: no iteration succeeded, ${formatCount(iterations.failed)} failed`
      : [],
  )
}

export function uncheckedIn({ scenarios }: ReportHead): string[] {
  const names = scenarios.filter(({ insecure }) => insecure === true).map(({ name }) => printable(name))
  return names.length === 0 ? [] : [`certificates were not checked (tls.insecure): ${names.join(', ')}`]
}

/** Percentiles hide such a time: a user who waits sends one slow request in the place of many. */
export function stallsOf({ scenarios }: ReportHead): string[] {
  return scenarios.flatMap(({ name, stalled }) => {
    if (stalled === undefined) return []
    const { seconds, keptBack } = stalled
    const during = `for ${count(seconds, 'second', 'seconds')}`
    return `${printable(name)}: users waited for answers ${during}, which kept back about ${count(keptBack, 'request', 'requests')} of their usual pace. No latency tells of these; a load with a rate would have sent them.`
  })
}

/** What people came for, once more: the beginning of a long summary is out of sight when it ends. */
function figures({ scheduled, sent, rate, succeeded, failed, latency }: Totals): string[] {
  if (scheduled === 0) return []
  const share = succeeded + failed > 0 ? `, ${formatPercent(failed / (succeeded + failed))} failed` : ''
  const times = [
    ['med', latency.p50],
    ['p(95)', latency.p95],
    ['p(99)', latency.p99],
    ['max', latency.max],
  ] as const
  return [
    `  requests  ${formatCount(sent)} at ${formatRate(rate)}${share}`,
    ...(succeeded + failed > 0
      ? [`  latency   ${times.map(([name, ms]) => `${name} ${formatMs(ms)}`).join(', ')}`]
      : []),
  ]
}

function scriptFigures({ name, iterations }: ScenarioReport): string[] {
  const { sent, rate, latency } = iterations!
  if (sent === 0) return []
  const times = `med ${formatMs(latency.p50)}, p(95) ${formatMs(latency.p95)}`
  return [`  script    ${printable(name)}: ${count(sent, 'iteration', 'iterations')} at ${formatRate(rate)}, ${times}`]
}

/** Thresholds named again at the end. */
const SHOWN = 5

function brokenThresholds(page: Page, { thresholds }: Report): string[] {
  const broken = thresholds.filter(({ ok }) => !ok)
  const more = broken.length - SHOWN
  return [
    ...broken.slice(0, SHOWN).flatMap((one) => {
      const text = `${printable(one.metric)} '${printable(one.expression)}' ${printable(observedText(one))}`
      return one.noData === true
        ? paragraph(page, '?', text, page.style.warn)
        : paragraph(page, '✗', text, page.style.bad)
    }),
    ...(more > 0 ? [page.style.bad(`  and ${formatCount(more)} more`)] : []),
  ]
}

/** What is missing from a report, a sentence each. */
export function unknowns(report: ReportHead): string[] {
  const { coverage, totals } = report
  const texts = coverage.nodes
    .filter(({ lost }) => lost)
    .map(({ node, lastAt }) => {
      const since = lastAt === null ? 'did' : `did after ${formatRunTime(lastAt)}`
      return `What ${printable(node)} ${since} is not known: it was lost.`
    })
  if (isCutByCode(report))
    texts.push('What a lost thread did last may be missing: the target may have had more requests.')
  const missing = coverage.windowsExpected - coverage.windowsReceived
  if (missing > 0) texts.push(`${count(missing, 'window is', 'windows are')} missing (one second of one node each).`)
  if (totals.unaccounted > 0) {
    texts.push(`${count(totals.unaccounted, 'planned request is', 'planned requests are')} unaccounted for.`)
  }
  return texts
}

export function count(number: number, one: string, many: string): string {
  return `${formatCount(number)} ${number === 1 ? one : many}`
}
