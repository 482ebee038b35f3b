/**
 * A report as JUnit XML, for CI systems: one test case per threshold, and one that says whether the run ended well and
 * everything measured is in the report.
 */

import { toldIn } from '../../metrics/documents/code-trouble.ts'
import { nothingSucceeded } from '../../metrics/documents/nothing-succeeded.ts'
import type { Report, ThresholdResult } from '../../metrics/documents/report-document.ts'
import { formatCount } from '../../suite/notation/format.ts'
import { explainFailure } from '../../tasks/built-in/explain.ts'
import { limitTrouble } from '../terminal/steering/limit-words.ts'
import { toldSteering } from '../terminal/steering/told.ts'
import { codeFailures, codeNotes } from '../terminal/summary/code-notes.ts'
import { saturationText } from '../terminal/summary/generator.ts'
import { observedText, stoppedText } from '../terminal/summary/thresholds.ts'

/** Renders a report as JUnit XML. Times are seconds; ends with a line break. */
export function renderJunit(report: Report): string {
  const cases = [
    runCase(report),
    ...choreCases(report),
    ...limitCases(report),
    ...report.thresholds.map((one) => thresholdCase(report, one)),
  ]
  const failures = cases.filter(({ outcome }) => outcome === 'failure').length
  const skipped = cases.filter(({ outcome }) => outcome === 'skipped').length
  const counts = `tests="${cases.length}" failures="${failures}" errors="0"`
  const time = `time="${seconds(report)}"`
  const timestamp = report.startedAt === null ? '' : ` timestamp="${escapeXml(report.startedAt)}"`
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="vajra" ${counts} ${time}>`,
    `  <testsuite name="${escapeXml(report.suite)}" ${counts} skipped="${skipped}" ${time}${timestamp}>`,
    '    <properties>',
    ...properties(report).map(([name, value]) => `      <property name="${name}" value="${escapeXml(value)}"/>`),
    '    </properties>',
    ...cases.map(({ xml }) => xml),
    ...warnings(report),
    '  </testsuite>',
    '</testsuites>',
    '',
  ].join('\n')
}

/** What no test case fails for, but whoever reads the figures must know. */
function warnings(report: Report): string[] {
  const { generatorSaturated = [] } = report
  const steering = toldSteering(report, true)
  const lines = [
    ...(steering ? [steering.sentence, ...steering.notes] : []),
    ...generatorSaturated.map((one) => `generator saturated: ${saturationText(one)}. To do: ${one.hint}.`),
    ...codeNotes(report),
    ...codeFailures(report),
  ]
  return lines.length === 0 ? [] : [`    <system-err>${lines.map(escapeXml).join('\n')}</system-err>`]
}

type Outcome = 'passed' | 'failure' | 'skipped'

interface TestCase {
  readonly outcome: Outcome
  readonly xml: string
}

function properties({
  runId,
  span,
  status,
  digest,
  degraded,
  totals,
  generatorSaturated = [],
}: Report): (readonly [string, string])[] {
  return [
    ['runId', runId],
    ...(span === undefined ? [] : [['span', `${span.from / 1000}s to ${span.to / 1000}s`] as const]),
    ['status', status],
    ['digest', digest],
    ['degraded', String(degraded)],
    ['requests', String(totals.sent)],
    ['failed', String(totals.failed)],
    ['dropped', String(totals.dropped)],
    ['unaccounted', String(totals.unaccounted)],
    ['generatorSaturated', [...new Set(generatorSaturated.map(({ node }) => node))].join(', ')],
  ]
}

function runCase(report: Report): TestCase {
  const { status, complete, coverage, totals } = report
  const problems: string[] = []
  const none = nothingSucceeded(report, explainFailure)
  if (none !== null) problems.push(none)
  problems.push(...toldIn(report, 'code-failed'), ...toldIn(report, 'scenario-unfired'))
  if (status !== 'completed') problems.push(`the run is ${status}`)
  if (!complete) {
    const windows = `${formatCount(coverage.windowsReceived)} of ${formatCount(coverage.windowsExpected)} windows`
    problems.push(`the report is incomplete: ${windows}, ${formatCount(totals.unaccounted)} requests unaccounted for`)
  }
  return testCase(report, 'run', 'completes with every window', problems.join('; '))
}

/** Of the setup and the teardown, where the suite has them. */
function choreCases(report: Report): TestCase[] {
  return (['setup', 'teardown'] as const).flatMap((name) => {
    const chore = report[name]
    if (chore === undefined) return []
    return [testCase(report, 'run', `${name} succeeds`, chore.ok ? '' : (chore.error ?? 'its outcome is not known'))]
  })
}

function limitCases(report: Report): TestCase[] {
  return report.limit === undefined ? [] : [testCase(report, 'run', 'finds a limit', limitTrouble(report.limit) ?? '')]
}

function thresholdCase(report: Report, threshold: ThresholdResult): TestCase {
  const stopped = stoppedText(threshold)
  const observed = threshold.message ?? `observed ${observedText(threshold)}`
  const problem = threshold.ok ? '' : `${observed}${stopped === '' ? '' : `; ${stopped}`}`
  const name = threshold.longest === undefined ? threshold.expression : `never ${threshold.expression}`
  // A name that no code gave may be misspelt, which nobody could tell beforehand.
  const isSkipped = threshold.noData === true && threshold.message === undefined
  return testCase(report, threshold.metric, name, problem, isSkipped ? 'skipped' : 'failure')
}

function testCase(
  report: Report,
  group: string,
  name: string,
  problem: string,
  otherwise: Outcome = 'failure',
): TestCase {
  const attributes = `classname="${escapeXml(`${report.suite}.${group}`)}" name="${escapeXml(name)}" time="${seconds(report)}"`
  if (problem === '') return { outcome: 'passed', xml: `    <testcase ${attributes}/>` }
  const why = `      <${otherwise} message="${escapeXml(problem)}"/>`
  return { outcome: otherwise, xml: `    <testcase ${attributes}>\n${why}\n    </testcase>` }
}

function seconds({ durationMs, span }: Report): string {
  return ((span === undefined ? durationMs : span.to - span.from) / 1000).toFixed(3)
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&apos;',
}

/** For attribute values: characters that XML 1.0 cannot carry at all become U+FFFD. */
function escapeXml(text: string): string {
  return text
    .toWellFormed()
    .replace(/[^\t\n\r\u{20}-\u{d7ff}\u{e000}-\u{fffd}\u{10000}-\u{10ffff}]/gu, '\ufffd')
    .replace(/[&<>"']/g, (character) => ENTITIES[character]!)
    .replace(/[\t\n\r]/g, (character) => `&#${character.charCodeAt(0)};`)
}
