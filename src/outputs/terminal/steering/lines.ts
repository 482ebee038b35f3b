/** A load with `find` or `hold` at the terminal. */

import { wrap } from '../layout.ts'
import { printable, type Style } from '../style.ts'
import { renderTable } from '../table.ts'
import type { ToldSteering } from './told.ts'

interface Page {
  readonly style: Style
  readonly width: number
}

const MARKS = { green: ['✓', 'good'], amber: ['!', 'warn'], red: ['✗', 'bad'] } as const

/** The answer, with its mark. */
export function answerLines({ style, width }: Page, { colour, sentence }: ToldSteering): string[] {
  const [mark, look] = MARKS[colour]
  return wrap(printable(sentence), width - 2).map((line, at) => style[look](`${at === 0 ? mark : ' '} ${line}`))
}

/** The trials, the answer, and how it was found. */
export function steeringLines(page: Page, told: ToldSteering): string[] {
  const { heads, rows, notes } = told
  const alignments = heads.map((_, at) => (at === 0 ? 'left' : 'right'))
  const cells = rows.map((row) => row.cells)
  const [head, ...body] = renderTable(heads.map(printable), cells, { colour: false, alignments }).split('\n')
  const table = [page.style.dim(head!), ...body.map((line, at) => (rows[at]!.isBad ? page.style.warn(line) : line)), '']
  return [
    ...(rows.length === 0 ? [] : table.map((line) => line && `  ${line}`)),
    ...answerLines(page, told),
    ...notes.flatMap((note) => wrap(printable(note), page.width - 2).map((line) => `  ${line}`)),
  ]
}
