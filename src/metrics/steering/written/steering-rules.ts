/** What can be wrong with `find` and `hold` in a suite that is right otherwise. */

import type { Problem } from '../../../base/errors.ts'
import { LIMITS } from '../../../base/limits.ts'
import type { Suite } from '../../../suite/contents/spec.ts'
import { formatPath } from '../../../suite/notation/show.ts'
import { formatDuration } from '../../../suite/notation/units.ts'
import { selectionProblems } from '../../thresholds/threshold-rules.ts'
import { readConditions, type Steered, steeredIn, thresholdOf } from './conditions.ts'

const pathOf = ({ index, steering }: Steered, ...within: PropertyKey[]): string =>
  formatPath(['scenarios', index, 'load', steering.kind, ...within])

export function steeringProblems(suite: Suite): Problem[] {
  const [first, ...more] = steeredIn(suite)
  if (first === undefined) return []
  return [
    ...conditionProblems(first, suite),
    ...placeProblems(first, suite),
    ...more.map((one) => ({
      path: pathOf(one),
      message: `the load of ${first.scenario.name} is steered already`,
      hint: 'two would take each other for the target: give this one a rate, or make one scenario with a `mix`',
    })),
  ]
}

function conditionProblems(steered: Steered, suite: Suite): Problem[] {
  const { steering, scenario } = steered
  const conditions = readConditions(steering)
  if (conditions.length === 0 || conditions.length > LIMITS.steeringConditions) {
    const message = `${conditions.length} figures to hold`
    return [{ path: pathOf(steered), message, hint: `give 1 to ${LIMITS.steeringConditions}, as "p(95)": 200ms` }]
  }
  return conditions.flatMap((condition, at) => {
    const path = steering.kind === 'find' ? pathOf(steered, 'until', at) : pathOf(steered, steering.values[at]![0])
    if ('error' in condition) return [{ path, message: condition.error, hint: condition.hint }]
    const thresholds = [thresholdOf(condition, scenario.name)]
    return selectionProblems({ ...suite, thresholds }).map((problem) => ({ ...problem, path }))
  })
}

function placeProblems(steered: Steered, { onNodeLoss, mode, scenarios }: Suite): Problem[] {
  const { index, scenario, steering } = steered
  const problems: Problem[] = []
  if (onNodeLoss === 'continue') {
    const message = `\`${steering.kind}\` cannot judge a rate of which a part is not fired`
    problems.push({ path: 'onNodeLoss', message, hint: 'take redistribute or abort' })
  }
  if (steering.kind === 'hold') return problems
  if (mode === 'sequential' && index < scenarios.length - 1) {
    const hint = 'make it the last scenario'
    problems.push({ path: pathOf(steered), message: 'the run ends when the limit is found', hint })
  }
  const measuredMs = scenario.durationMs - scenario.load.warmupMs
  if (measuredMs <= steering.forMs) {
    const message = `${formatDuration(measuredMs)} for the search, and ${formatDuration(steering.forMs)} to prove a rate`
    problems.push({ path: pathOf(steered), message, hint: 'give the search more time, or the proof less (`for`)' })
  }
  return problems
}

/** What is allowed beside a search, and seldom meant. */
export function steeringWarnings(suite: Suite): Problem[] {
  const [steered] = steeredIn(suite)
  if (steered?.steering.kind !== 'find') return []
  const { scenario } = steered
  const shorter = suite.scenarios.flatMap(({ durationMs }, index) => {
    if (suite.mode !== 'parallel' || durationMs >= scenario.durationMs) return []
    const message = `it may end in the middle of the search of ${scenario.name}, which changes the limit`
    const hint = `let it last ${formatDuration(scenario.durationMs)}: it ends with the search`
    return [{ path: formatPath(['scenarios', index, 'load']), message, hint }]
  })
  if (suite.thresholds.length === 0) return shorter
  const message = 'they are of the whole run, in which `find` overloads the target on purpose'
  return [...shorter, { path: 'thresholds', message, hint: 'put what a rate must keep into `until`' }]
}
