/** Where shifts are in the charts: their marks, and the selection that shows one. */

import type { ReportHead } from '../../../metrics/documents/report-document.ts'
import type { Selection } from '../../../metrics/documents/span-document.ts'
import type { Shift } from '../../../metrics/documents/stands-out-document.ts'
import { isWorse, whenWords } from '../../../metrics/shifts/words.ts'
import { clock } from '../../charts/axes.ts'
import { sentence } from '../../parts/format.ts'
import { isWithin, listedSteps, type Scope } from '../tables/scope.ts'
import type { Mark } from './marks.ts'

/** Shown on either side of a shift, in steps of its resolution. */
const AROUND = 30

/** Of those in the steps that are shown. */
export function shiftMarks({ standsOut }: Pick<ReportHead, 'standsOut'>, scope: Scope): Mark[] {
  if (standsOut === undefined) return []
  return standsOut.shifts
    .filter(({ steps, stepCount }) => stepCount > steps.length || steps.some((step) => isWithin(step, scope)))
    .map((shift) => ({
      at: shift.at,
      tone: isWorse(shift) ? 'amber' : 'accent',
      text: sentence(`${whenWords(shift, standsOut, clock)} ${shift.message}`),
    }))
}

/** With the step that changed most: among the requests of all, its change may not be seen. */
export function selectionAround(
  { at, reachedAt = at, until = reachedAt, steps }: Shift,
  report: ReportHead,
): Selection {
  const aroundMs = AROUND * (report.standsOut?.resolutionMs ?? 0)
  const whole = report.span ?? { from: 0, to: report.durationMs }
  const [from, to] = [at - aroundMs, until + aroundMs]
  const { scenario, step } = steps[0]!
  const isListed = listedSteps(report.scenarios.find(({ name }) => name === scenario)?.steps ?? []).length > 0
  return { ...(from > whole.from && { from }), ...(to < whole.to && { to }), scenario, ...(isListed && { step }) }
}
