/** What stands out in the whole run. A click on a time shows it, and the step that changed. */

import type { ReportHead } from '../../../metrics/documents/report-document.ts'
import type { Selection } from '../../../metrics/documents/span-document.ts'
import type { Shift } from '../../../metrics/documents/stands-out-document.ts'
import { isWorse, omittedWords, whenWords } from '../../../metrics/shifts/words.ts'
import { clock } from '../../charts/axes.ts'
import { Card, ToneIcon } from '../../parts/blocks.tsx'
import { selectionAround } from './shift-places.ts'

export function StandsOut({ report, onSelect }: { report: ReportHead; onSelect: (selection: Selection) => void }) {
  const { standsOut } = report
  if (standsOut === undefined) return null
  const show = (shift: Shift, button: HTMLElement) => {
    onSelect(selectionAround(shift, report))
    // Below a long list the charts would change unseen.
    const { bottom } = button.closest('.card')!.getBoundingClientRect()
    if (bottom > innerHeight / 2) scrollBy({ top: bottom })
  }
  return (
    <Card title="What stands out">
      <ul class="run-list run-shifts">
        {standsOut.shifts.map((shift, index) => (
          <li key={index}>
            <ToneIcon tone={isWorse(shift) ? 'amber' : 'green'} />
            <div>
              <button type="button" title="Show this time" onClick={({ currentTarget }) => show(shift, currentTarget)}>
                {whenWords(shift, standsOut, clock).replace(/^./, (first) => first.toUpperCase())}
              </button>{' '}
              {shift.message}
              {shift.meanwhile.map(({ at, message }, line) => (
                <div key={line} class="muted small">
                  {clock(at)}: {message}
                </div>
              ))}
            </div>
          </li>
        ))}
        {omittedWords(standsOut).map((text) => (
          <li key={text} class="muted small">
            {text}
          </li>
        ))}
      </ul>
    </Card>
  )
}
