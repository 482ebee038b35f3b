/** What stands out in a run, for its summary: a paragraph for each shift, and a line for what happened then. */

import type { Shift, StandsOut } from '../../metrics/documents/stands-out-document.ts'
import { isWorse, omittedWords, whenWords } from '../../metrics/shifts/words.ts'
import { formatRunTime } from '../../suite/notation/format.ts'
import { wrap } from './layout.ts'
import { printable, type Style } from './style.ts'

export function standsOutLines(style: Style, width: number, standsOut: StandsOut | undefined): string[] {
  if (standsOut === undefined) return []
  const hanging = (head: string, text: string, by: number) =>
    wrap(printable(text), width - by).map((line, index) => `${index === 0 ? head : ' '.repeat(by)}${line}`)
  const linesOf = (shift: Shift) => [
    ...hanging(
      `  ${isWorse(shift) ? style.warn('▲') : style.good('▼')} `,
      `${whenWords(shift, standsOut, formatRunTime)} ${shift.message}`,
      4,
    ),
    ...shift.meanwhile.flatMap(({ at, message }) =>
      hanging('    ↳ ', `${formatRunTime(at)}: ${message}`, 6).map(style.dim),
    ),
  ]
  return [...standsOut.shifts.flatMap(linesOf), ...omittedWords(standsOut).map((text) => `  ${style.dim(text)}`)]
}
