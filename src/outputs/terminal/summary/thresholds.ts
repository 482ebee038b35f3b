import type { Report, ThresholdResult } from '../../../metrics/documents/report-document.ts'
import { amountText, valueText } from '../../../metrics/thresholds/threshold-words.ts'
import { formatCount, formatRate, formatRunTime } from '../../../suite/notation/format.ts'
import { printable } from '../style.ts'
import { indent, type Page } from './page.ts'

/** Thresholds under their metrics, in the order of the suite: `✓ p(95)<200ms  p(95)=142ms`. */
export function thresholdLines(page: Page, { thresholds }: Report): string[] {
  const lines: string[] = []
  for (const [index, threshold] of thresholds.entries()) {
    if (threshold.metric !== thresholds[index - 1]?.metric) {
      if (index > 0) lines.push('')
      lines.push(indent(page.style.bold(printable(threshold.metric))))
    }
    lines.push(indent(thresholdLine(page, threshold)))
    if (threshold.baseline !== undefined) lines.push(indent(indent(baselineText(threshold))))
    const broke = brokeText(threshold)
    if (broke !== '') lines.push(indent(indent(broke)))
    const stopped = stoppedText(threshold)
    if (stopped !== '') lines.push(indent(indent(page.style.bad(stopped))))
  }
  return lines
}

function thresholdLine({ style }: Page, threshold: ThresholdResult): string {
  const mark = threshold.ok ? style.good('✓') : threshold.noData === true ? style.warn('?') : style.bad('✗')
  const never = threshold.longest === undefined ? '' : 'never '
  return `${mark} ${never}'${printable(threshold.expression)}' ${style.name(printable(observedText(threshold)))}`
}

/**
 * What was observed, in the unit of its metric: `p(95)=142ms`, `rate=0.25%`; with `for` also how long the fault lasted at
 * most; `no data` when there was none.
 */
export function observedText(result: ThresholdResult): string {
  const { observed, longest, message } = result
  if (message !== undefined) return message
  const lasted = longest === undefined ? '' : longestText(longest)
  return `${observed === null ? 'no data' : valueText(result, observed)}${lasted}${boundText(result)}`
}

function boundText(result: ThresholdResult): string {
  return result.baseline === undefined ? '' : `, bound ${amountText(result, result.baseline.bound)}`
}

/** Which run it was held against, and what that had. */
export function baselineText(result: ThresholdResult): string {
  const { baseline } = result
  return baseline === undefined ? '' : `the baseline ${baseline.runId} had ${valueText(result, baseline.value)}`
}

function longestText(longest: NonNullable<ThresholdResult['longest']> | null): string {
  if (longest === null) return ''
  return `, ${formatRunTime(longest.seconds * 1000)} long from ${formatRunTime(longest.from)}`
}

/** When a climbing load first broke it, and with which load. */
export function brokeText({ broke }: ThresholdResult): string {
  if (broke === undefined) return ''
  const load = broke.rate === undefined ? formatCount(broke.users ?? 0) : formatRate(broke.rate)
  return `first broken at ${formatRunTime(broke.at)}, with ${load}${broke.rate === undefined ? ' users' : ''}`
}

/** That it stopped the run, when, and what had been observed by then. */
export function stoppedText(result: ThresholdResult): string {
  const { stoppedRun } = result
  if (stoppedRun === undefined) return ''
  const { at, observed } = stoppedRun
  const value = observed === null ? '' : ` with ${valueText(result, observed)}`
  return `stopped the run at ${formatRunTime(at)}${value}`
}
