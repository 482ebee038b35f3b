/** Failures by kind, with what is known of each: why it was so, and what to do. */

import type { Totals } from '../../../metrics/documents/report-document.ts'
import { formatCount } from '../../../suite/notation/format.ts'
import { explainFailure } from '../../../tasks/built-in/explain.ts'
import { pad, widthOf } from '../layout.ts'
import { printable } from '../style.ts'
import { indent, type Page, paragraph } from './page.ts'

/** Kinds of errors shown, and causes of each; the report has more. */
const ERRORS_SHOWN = 10
const CAUSES_SHOWN = 3

type Counted = readonly [what: string, count: number]

export function errorLines(page: Page, { errors, causes = {} }: Totals, title = 'errors'): string[] {
  const kinds = byCount(errors)
  if (kinds.length === 0) return []
  const shown = kinds.slice(0, ERRORS_SHOWN)
  const width = Math.max(...shown.map(([, count]) => widthOf(formatCount(count))))
  const more = kinds.length - shown.length
  return [
    '',
    page.style.bold(title),
    ...shown.flatMap(([kind, count]) => [
      `${page.style.bad(pad(formatCount(count), width, 'right'))}  ${printable(kind)}`,
      ...hintLines(page, kind, width),
      ...causesLines(page, causesOf(kind, causes), width),
    ]),
    ...(more > 0 ? [page.style.dim(`and ${formatCount(more)} more kinds`)] : []),
  ]
}

/** What to do about a kind that has no cause beyond itself. */
function hintLines(page: Page, kind: string, width: number): string[] {
  if (!kind.startsWith('missing:')) return []
  const words =
    'the step that extracts it was left out, or has failed; users have it in later iterations too with `keep: true`'
  const narrower = { ...page, width: page.width - width - 4 }
  return paragraph(narrower, 'to do:', words, page.style.dim).map((line) => indent(line, width + 2))
}

function byCount(counts: Readonly<Record<string, number>>): Counted[] {
  return Object.entries(counts).sort(([a, x], [b, y]) => y - x || (a < b ? -1 : 1))
}

function causesOf(kind: string, causes: Readonly<Record<string, number>>): Counted[] {
  const own = byCount(causes).filter(([cause]) => cause.startsWith(`${kind} `))
  return own.map(([cause, count]) => [cause.slice(kind.length + 1), count])
}

function causesLines(page: Page, causes: readonly Counted[], width: number): string[] {
  const more = causes.length - CAUSES_SHOWN
  return [
    ...causes.slice(0, CAUSES_SHOWN).flatMap((cause) => causeLines(page, cause, width)),
    ...(more > 0
      ? [indent(page.style.dim(`and ${formatCount(more)} more, which the report has as JSON`), width + 2)]
      : []),
  ]
}

function causeLines(page: Page, [cause, count]: Counted, width: number): string[] {
  const words = explainFailure(cause)
  const why = words === undefined ? '' : `: the target ${words.what}`
  // The summary moves the lines in by as much again.
  const narrower = { ...page, width: page.width - width - 4 }
  const lines = paragraph(narrower, `${formatCount(count)} ×`, `${printable(cause)}${why}`, (text) => text)
  const hint = words === undefined ? [] : paragraph(narrower, 'to do:', words.hint, page.style.dim)
  return [...lines, ...hint].map((line) => indent(line, width + 2))
}
