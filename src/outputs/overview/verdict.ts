/** The first line of a page: whether a run has passed, and whether its figures can be trusted. Green only where it exits with 0. */

import { isCutByCode, toldIn } from '../../metrics/documents/code-trouble.ts'
import { nothingSucceeded } from '../../metrics/documents/nothing-succeeded.ts'
import type { Verdict } from '../../metrics/documents/overview-document.ts'
import type { ReportHead, ThresholdResult, Totals } from '../../metrics/documents/report-document.ts'
import { parseMetricSelector } from '../../metrics/thresholds/threshold-selector.ts'
import { formatCount, formatPercent, formatRunTime } from '../../suite/notation/format.ts'
import { holdBrief } from '../terminal/steering/hold-words.ts'
import { toldSteering } from '../terminal/steering/told.ts'
import { codeFailures, codeNotes } from '../terminal/summary/code-notes.ts'
import { saturationTexts } from '../terminal/summary/generator.ts'
import { observedText, stoppedText } from '../terminal/summary/thresholds.ts'
import { count, problemsOf, stallsOf, unknowns } from '../terminal/summary/verdict.ts'
import { outcomeOf } from './standing.ts'

type Colour = Verdict['colour']

interface Finding {
  readonly colour: Colour
  /** What the headline says of it. */
  readonly brief: string
  /** None where it is not the case. */
  readonly texts: readonly string[]
}

const WORST_FIRST: readonly Colour[] = ['red', 'amber', 'green']

/** For the headline alone: it earns no tick among the reasons. */
const NO_THRESHOLDS: Finding = { colour: 'green', brief: 'no thresholds set', texts: ['The suite has no thresholds'] }

/** Sentences of one kind; the report has all. */
const SHOWN = 5

/** @param final nothing in the report will change */
export function verdictOn(report: ReportHead, final: boolean): Verdict {
  const { scheduled, succeeded, failed } = report.totals
  const hasFigures = succeeded + failed > 0 || report.scenarios.some(({ iterations }) => (iterations?.sent ?? 0) > 0)
  const isEarly = !final && !hasFigures && report.totals.dropped === 0
  const outcome = worstFirst([
    ...courseOf(report, isEarly),
    ...steeringOf(report, final),
    ...thresholdsOf(report, final),
    ...failuresOf(report),
  ])
  if (isEarly && outcome[0]?.colour !== 'red') return { colour: 'amber', headline: earlyWords(report), reasons: [] }
  const doubts = worstFirst(doubtsOf(report, final))
  const all = worstFirst([...outcome, ...doubts, ...(scheduled > 0 ? [accountOf(report.totals)] : [])])
  const briefs = new Set(
    outcome.filter(({ colour }) => colour !== 'green' || outcome[0]!.colour !== 'red').map(({ brief }) => brief),
  )
  const trust =
    doubts[0] === undefined ? 'The figures can be trusted.' : `Read the figures with care: ${doubts[0].brief}.`
  const said = sentence(`${extentOf(report, final)}${[...briefs].slice(0, 2).join('; ')}`)
  const reasons = all
    .filter((one) => one !== NO_THRESHOLDS)
    .flatMap(({ colour, texts }) => fewOf(texts).map((text) => ({ colour, text: ended(text) })))
  return {
    colour: all[0]!.colour,
    headline: hasFigures || scheduled > 0 ? `${said} ${trust}` : said,
    reasons: reasons.filter(({ text }, index) => reasons.findIndex((one) => one.text === text) === index),
  }
}

function extentOf({ span }: ReportHead, final: boolean): string {
  if (span !== undefined) return `from ${formatRunTime(span.from)} to ${formatRunTime(span.to)}: `
  return final ? '' : 'so far: '
}

function earlyWords({ status, scenarios }: ReportHead): string {
  if (status === 'created' || status === 'distributing') return 'The run is about to start.'
  return scenarios.some(({ warmup }) => warmup.sent > 0)
    ? 'Warming up: nothing is measured yet.'
    : 'No answer has come yet.'
}

/** How the run ended, and what fails it whatever its thresholds say. */
function courseOf(report: ReportHead, isEarly: boolean): Finding[] {
  const { status, events, thresholds, totals, scenarios } = report
  const reason = events.findLast(({ kind }) => kind === 'run-ended')?.message.replace(/^(failed|stopped): /, '')
  const why = reason === undefined ? '' : `: ${reason}`
  const isByThreshold = thresholds.some(({ stoppedRun }) => stoppedRun !== undefined)
  const isEmpty =
    totals.scheduled + totals.succeeded + totals.failed === 0 && !scenarios.some(({ iterations }) => iterations?.sent)
  return [
    finding('red', 'the run failed', status === 'failed' && `The run failed${why}`),
    finding('amber', 'stopped early', status === 'stopped' && !isByThreshold && `The run ended before its time${why}`),
    { colour: 'red', brief: problemBrief(report), texts: isEarly ? [] : problemsOf(report).map(begun) },
    finding('amber', 'nothing was measured', isEmpty && 'No request was measured'),
  ]
}

function problemBrief(report: ReportHead): string {
  if (nothingSucceeded(report) !== null) return 'nothing succeeded'
  if (toldIn(report, 'code-failed').length > 0) return 'code failed'
  if (toldIn(report, 'scenario-unfired').length > 0) return 'a scenario was not fired'
  return report.setup?.ok === false ? 'the setup failed' : 'the teardown failed'
}

const OF_ALL_RATES = 'totals and steps are of all rates together, overloads included'

/** What the run was for, where its load is steered. */
function steeringOf(report: ReportHead, final: boolean): Finding[] {
  const told = toldSteering(report, final)
  if (told === undefined) return []
  const { colour, sentence, notes } = told
  return [
    {
      colour,
      brief: report.hold === undefined ? sentence.split(';')[0]! : holdBrief(report.hold),
      texts: [sentence, ...notes, ...(report.limit ? [OF_ALL_RATES] : [])].map(capital),
    },
  ]
}

function thresholdsOf({ thresholds, limit, hold }: ReportHead, final: boolean): Finding[] {
  const all = count(thresholds.length, 'threshold', 'thresholds')
  if (thresholds.length === 0) return (limit ?? hold) ? [] : [NO_THRESHOLDS]
  const broken = thresholds.filter(({ ok }) => !ok)
  const open = broken.filter((one) => outcomeOf(one, final).colour === 'amber')
  const crossed = broken.filter((one) => !open.includes(one))
  const met = `${thresholds.length} of ${all} met`
  return [
    {
      colour: 'red',
      brief: `${crossed.length} of ${all} crossed`,
      texts: crossed.map((one) => told(one, 'is crossed')),
    },
    {
      colour: final ? 'red' : 'amber',
      brief: `${open.length} of ${all} ${final ? 'without data' : 'still open'}`,
      texts: open.map((one) => told(one, final ? 'cannot be judged' : 'is still open')),
    },
    finding('green', met, broken.length === 0 && met),
  ]
}

function told(result: ThresholdResult, how: string): string {
  const stopped = stoppedText(result)
  return `The threshold “${result.metric}: ${result.expression}” ${how}: ${observedText(result)}${stopped && `; it ${stopped}`}`
}

/** Failures are a matter for thresholds. Where none is about all of them, nobody has said that they may be. */
function failuresOf(report: ReportHead): Finding[] {
  // A search overloads the target on purpose.
  if (report.limit !== undefined) return []
  const { succeeded, failed, checks } = report.totals
  const held = report.hold?.conditions.filter(({ implied }) => !implied) ?? []
  const judged = [...report.thresholds, ...held].flatMap(({ metric }) => {
    const selector = parseMetricSelector(metric)
    return 'error' in selector || selector.filters.length > 0 ? [] : [selector.metric]
  })
  const areBounded = judged.includes('failed') || judged.includes('iterations_failed')
  const unjudged = (what: string, bad: number, good: number, isJudged: boolean) =>
    finding(
      'amber',
      `${formatPercent(bad / Math.max(1, bad + good))} of the ${what} failed`,
      bad > 0 &&
        !isJudged &&
        `${formatCount(bad)} of ${formatCount(bad + good)} ${what} failed, and no threshold limits that`,
    )
  return [
    unjudged('requests', failed, succeeded, areBounded || nothingSucceeded(report) !== null),
    unjudged(
      'checks',
      checks?.failed ?? 0,
      checks?.passed ?? 0,
      judged.includes('checks') || judged.includes('checks_failed'),
    ),
    {
      colour: 'amber',
      brief: 'iterations failed',
      texts: judged.includes('iterations_failed') ? [] : codeFailures(report),
    },
  ]
}

/** Why the figures may not be those of the target under the load that was planned. */
function doubtsOf(report: ReportHead, final: boolean): Finding[] {
  const { scheduled, sent, unsent = 0, dropped, unaccounted } = report.totals
  const isLost = report.coverage.nodes.some(({ lost }) => lost)
  const isCut = (final && !report.complete) || isLost || unaccounted > 0 || isCutByCode(report)
  // How many windows there will be is known when the nodes have had their last word.
  const coverage = final ? report.coverage : { ...report.coverage, windowsExpected: 0 }
  const missing = isCut ? unknowns({ ...report, coverage }) : []
  const isOff = scheduled !== sent + unsent + dropped + unaccounted
  const load = `${count(dropped, 'arrival was', 'arrivals were')} dropped: the target had less load than was planned`
  return [
    finding('red', 'they do not add up', isOff && 'What was sent, dropped and unaccounted for is not what was planned'),
    { colour: 'amber', brief: isLost ? 'a node was lost' : 'measurements are missing', texts: missing },
    finding('amber', 'the report is incomplete', isCut && missing.length === 0 && 'The report is incomplete'),
    // A search tells of each rate whether the nodes kept up with it.
    ...(report.limit ? [] : [saturationOf(report), finding('amber', 'arrivals were dropped', dropped > 0 && load)]),
    { colour: 'amber', brief: 'users were kept waiting', texts: stallsOf(report) },
    { colour: 'amber', brief: 'iterations were left undone', texts: toldIn(report, 'iterations-left') },
    { colour: 'amber', brief: 'code has mixed up names or units', texts: codeNotes({ ...report, events: [] }) },
  ]
}

/** One reason, however many nodes and signs there are. */
function saturationOf(report: ReportHead): Finding {
  const nodes = [...new Set(report.generatorSaturated?.map(({ node }) => node))]
  const [first = false] = saturationTexts(report)
  if (nodes.length < 2) return finding('amber', 'a generator was saturated', first)
  const brief = `${formatCount(nodes.length)} generators were saturated`
  const names = `${nodes.slice(0, SHOWN).join(', ')}${nodes.length > SHOWN ? ', …' : ''}`
  return finding('amber', brief, `${brief} (${names}). For one, ${first}`)
}

function accountOf({ scheduled, sent, unsent, dropped, unaccounted }: Totals): Finding {
  const parts = Object.entries({ sent, unsent, dropped, 'unaccounted for': unaccounted })
  const sum = parts.flatMap(([name, number]) => (number === undefined ? [] : `${formatCount(number)} ${name}`))
  return finding(
    dropped + unaccounted > 0 ? 'amber' : 'green',
    '',
    `${formatCount(scheduled)} planned = ${sum.join(' + ')}`,
  )
}

function finding(colour: Colour, brief: string, text: string | false): Finding {
  return { colour, brief, texts: text === false ? [] : [text] }
}

function worstFirst(findings: readonly Finding[]): Finding[] {
  return WORST_FIRST.flatMap((worst) => findings.filter(({ colour, texts }) => colour === worst && texts.length > 0))
}

function fewOf(texts: readonly string[]): readonly string[] {
  const more = texts.length - SHOWN
  return more > 1 ? [...texts.slice(0, SHOWN), `And ${formatCount(more)} more of this kind`] : texts
}

const ended = (text: string): string => (/[.…?]$/.test(text) ? text : `${text}.`)
/** The name of a figure stays as it is written. */
const capital = (text: string): string => (/^\S*[({]/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1))
const sentence = (text: string): string => ended(capital(text))
/** A name that a text begins with stays as it is written. */
const begun = (text: string): string => (/^(none of|the) /.test(text) ? sentence(text) : text)
