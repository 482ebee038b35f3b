/** What a thread does after a failure: as its group says, or a Result Status Action Handler. */

import type { Written } from '../common/importer.ts'
import { type Element, said } from './plan/elements.ts'
import type { Reading } from './plan/reading.ts'

const STOPS =
  'no user can be stopped alone, so the first failure stops the run: to go on, take out the threshold on `onError`'

/** Selected by a tag: names may still change. */
function stopRun(at: Written, reading: Reading): void {
  at.tags = { onError: 'stop' }
  reading.thresholds['failed{onError:stop}'] = [{ threshold: 'count==0', abortOnFail: true }]
}

/** In JMeter a thread goes on after a failure, unless its group says otherwise. */
export function goOn(group: Element, steps: readonly Written[]): void {
  if ((said(group, 'ThreadGroup.on_sample_error') || 'continue') !== 'continue') return
  const isAlone = steps.length === 1 && steps[0]!.steps === undefined && steps[0]!.repeat === undefined
  if (!isAlone) for (const step of steps) step.continueOnError ??= true
}

/** @param isOnce whether a thread has one iteration, and so is over with it */
export function stopGroup(group: Element, scenario: Written, isOnce: boolean, reading: Reading): void {
  const action = said(group, 'ThreadGroup.on_sample_error')
  if (!action.startsWith('stop') || (action === 'stopthread' && isOnce)) return
  stopRun(scenario, reading)
  reading.ledger.took(group, scenario, action === 'stopthread' ? [STOPS] : [])
}

/** `OnError.action` is 1 to stop the thread, 2 and 3 the test, 4 for the next iteration, 5 and 6 to leave a round or loop. */
export function stopStep(step: Written, scope: readonly Element[], isInLoad: boolean, reading: Reading): void {
  for (const handler of scope.filter(({ kind }) => kind === 'ResultAction')) {
    const action = Number(said(handler, 'OnError.action'))
    if (action > 0) step.continueOnError = false
    if (action > 0 && action < 4 && isInLoad) stopRun(step, reading)
    const doubts = action > 4 ? ['a failure ends the iteration, not only its loop'] : action === 1 ? [STOPS] : []
    reading.ledger.took(handler, step, doubts)
  }
}
