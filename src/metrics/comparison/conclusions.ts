/** What a comparison comes to, and what to know before trusting it. */

import { formatRunTime } from '../../suite/notation/format.ts'
import type { ComparisonDocument, Difference } from '../documents/comparison-document.ts'
import type { Report } from '../documents/report-document.ts'
import { foundLimit } from '../history/key-figures.ts'
import { limitOutcome } from '../history/outcome.ts'
import { comparedParts } from './compared-parts.ts'
import { differenceWords } from './difference-words.ts'
import { LEAST_MS } from './differences.ts'
import { FEWEST_BLOCKS } from './interval.ts'

type Found = Pick<ComparisonDocument, 'totals' | 'steps' | 'unmatched'>
type Told = Omit<Report, 'timeline' | 'digest'>

export function outcomeOf(found: Found): Pick<ComparisonDocument, 'outcome' | 'headline'> {
  // With other steps, all requests together differ though the target does not.
  const totals = found.unmatched.length > 0 && found.steps.length > 0 ? [] : found.totals
  const rows = comparedParts({ ...found, totals }).flatMap(({ name, differences }) =>
    differences.map((one) => ({ ...one, name })),
  )
  const [worse, better] = [
    rows.filter(({ verdict }) => verdict === 'slower'),
    rows.filter(({ verdict }) => verdict === 'faster'),
  ]
  const all = `Of ${totals === found.totals ? '' : "the steps' "}${rows.length} figures`
  // More errors go first, then the change that is largest for certain.
  const weight = ({ metric, low, high }: (typeof rows)[number]) =>
    (metric === 'errors' ? 1e12 : 1) * Math.max(low!, -high!)
  const [first] = (worse.length > 0 ? worse : better).toSorted((a, b) => weight(b) - weight(a))
  if (first !== undefined) {
    const what = `The ${first.metric} of ${first.name} ${first.metric === 'errors' ? 'are' : 'is'} ${differenceWords(first)}.`
    return {
      outcome: first.verdict,
      headline: `${what} ${all}, ${are(worse.length)} worse and ${are(better.length)} better.`,
    }
  }
  if (rows.length === 0) return { outcome: 'unclear', headline: 'There is nothing to compare.' }
  if (rows.some(mayFailMore)) return { outcome: 'unclear', headline: 'Errors have risen, which may be chance.' }
  if (rows.every(({ metric, doubt }) => metric !== 'p50' || doubt !== undefined)) {
    return {
      outcome: 'unclear',
      headline: 'These runs cannot tell whether latency has changed. Try longer ones, or a quieter machine.',
    }
  }
  const open = rows.filter(({ doubt }) => doubt !== undefined).length
  const rest = open === 0 ? '' : ` ${all}, ${open} could not be judged.`
  return { outcome: 'same', headline: `No difference stands out from the noise.${rest}` }
}

function mayFailMore({ metric, doubt, change }: Difference): boolean {
  return metric === 'errors' && doubt !== undefined && change >= 0.01
}

function are(count: number): string {
  return count > 1 ? `${count} are` : `${count || 'none'} is`
}

/** Lengths that differ by less are not worth a word. */
const OTHER_LENGTH = 1.2

/** @param changed scenarios that had another load */
export function notesOn(
  before: Told,
  after: Told,
  changed: readonly string[],
  { totals, steps, unmatched }: Found,
): string[] {
  const rows = [...totals, ...steps]
  const lengths = [before.durationMs, after.durationMs]
  return [
    before.runId === after.runId && 'The run is compared with itself.',
    before.suite !== after.suite && `The runs are of different suites: ${before.suite} and ${after.suite}.`,
    limitNote(before, after),
    ...runNotes(before, 'the run before'),
    ...runNotes(after, 'the run after'),
    changed.length > 0 && `The load of ${changed.join(', ')} was not the same: a difference may come from that.`,
    Math.max(...lengths) > OTHER_LENGTH * Math.min(...lengths) &&
      `The runs differ in length: ${lengths.map(formatRunTime).join(' and ')}.`,
    unmatched.length > 0 &&
      `Of the steps, ${are(unmatched.length)} in one run only: all requests together are another mix.`,
    rows.some(({ doubt }) => doubt === 'few-seconds') &&
      `It takes ${FEWEST_BLOCKS} measured seconds in both runs to tell a difference from noise.`,
    rows.some(({ metric, doubt, change }) => metric in LEAST_MS && doubt === 'noise' && change >= 1) &&
      'A latency has doubled or more, but not throughout the run or not beyond its noise: look at the curves.',
    rows.some(mayFailMore) &&
      'More requests failed in the run after, though too few or too unevenly to rule out chance.',
    rows.some(({ metric, before, verdict }) => metric === 'p50' && verdict === 'same' && before < 10 * LEAST_MS.p50) &&
      `Some answers are very quick, and medians within ${LEAST_MS.p50} ms of each other count as the same.`,
  ].filter((note) => note !== false)
}

function limitNote({ limit: before }: Told, { limit: after }: Told): string | false {
  const [one, other] = [before, after].map((limit) => (limit ? limitOutcome(foundLimit(limit)).word : 'not searched'))
  return (
    (before ?? after) !== undefined &&
    `The limit before: ${one}; after: ${other}. The figures of a search are of all its rates, overloads included.`
  )
}

function runNotes({ status, complete, degraded, generatorSaturated, totals }: Told, name: string): (string | false)[] {
  const isOver = status === 'completed' || status === 'stopped' || status === 'failed'
  return [
    !isOver && `The figures of ${name} will change: it has not ended.`,
    isOver &&
      status !== 'completed' &&
      `The load of ${name} was cut short: it ${status === 'failed' ? 'failed' : 'was stopped'}.`,
    isOver &&
      (!complete || degraded) &&
      `The report of ${name} is not whole: a node was lost, or measurements are missing.`,
    generatorSaturated.length > 0 &&
      `A generator was saturated in ${name}: its latencies are in part the generator's own.`,
    totals.dropped > 0 && `Arrivals were dropped in ${name}: the target got less load than was planned.`,
    totals.succeeded === 0 && `No request of ${name} has succeeded.`,
  ]
}
