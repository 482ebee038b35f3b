/** What goes with a script in a suite. Reads the raw document, and skips what its shape has refused. */

import type { Problem, Remark } from '../../base/errors.ts'
import { CODE_TASK } from '../contents/code-spec.ts'
import { placedSources } from '../data/data-build.ts'
import { isMap, type RawMap } from '../notation/raw.ts'
import { formatPath, show } from '../notation/show.ts'
import { closest } from '../notation/suggest.ts'

/** How a task comes to be known. */
const PLUGIN_HINT =
  'install its package where it is to be fired, or name it there with --tasks PATH; `vajra tasks` lists those that are found'

/** Keys of scenarios that scripts have no use for, and what they do instead. */
export const INSTEAD_IN_CODE: Readonly<Record<string, string>> = {
  extract: 'take the value out of the answer in the script',
  expect: 'call `check` in the script',
  measure: 'call `measure` in the script',
  think: 'call `think` in the script',
  until: 'write a loop in the script',
  retry: 'write a loop in the script',
}

/**
 * @param tasks names of all that can be fired
 * @param stepsOnly of those that code cannot call
 */
export function codeProblems(
  document: RawMap,
  scenario: RawMap,
  index: number,
  tasks: readonly string[],
  stepsOnly: readonly string[],
): Problem[] {
  const code = scenario[CODE_TASK]
  if (code === undefined) return []
  const path = ['scenarios', index]
  const useless = Object.entries(INSTEAD_IN_CODE).flatMap(([key, hint]) =>
    scenario[key] === undefined
      ? []
      : [{ path: formatPath([...path, key]), message: `${key} does not go with a script`, hint }],
  )
  const unknown = (key: string, what: string, known: readonly string[], otherwise: string): Problem[] => {
    const names = isMap(code) ? code[key] : undefined
    return (Array.isArray(names) ? names : []).flatMap((name: unknown, at) => {
      if (typeof name !== 'string' || known.includes(name)) return []
      const near = closest(name, known)
      const hint = near === undefined ? otherwise : `did you mean ${near}?`
      return [{ path: formatPath([...path, CODE_TASK, key, at]), message: `there is no ${what} ${show(name)}`, hint }]
    })
  }
  const sources = placedSources(document).flatMap(({ name, scenario: of }) => ((of ?? index) === index ? [name] : []))
  const uncalled = (isMap(code) && Array.isArray(code.tasks) ? code.tasks : []).flatMap((name: unknown, at) => {
    if (typeof name !== 'string' || !stepsOnly.includes(name)) return []
    const hint = 'write the scenario with `steps`; or import a client from npm in the script'
    return [
      {
        path: formatPath([...path, CODE_TASK, 'tasks', at]),
        message: `${name} is for steps, and scripts cannot call it`,
        hint,
      },
    ]
  })
  return [
    ...useless,
    ...uncalled,
    ...unknown('tasks', 'task', tasks, PLUGIN_HINT),
    ...unknown('sources', 'source of data', sources, 'name it as `data` of the suite does'),
  ]
}

/** Of a step, or a part of a mix, that names a script. */
export function codeAsStep(path: readonly PropertyKey[]): Problem {
  const hint = 'give it a scenario of its own, and make the other requests in it; it may export `setup` and `teardown`'
  return { path: formatPath(path), message: 'a script takes whole iterations, and cannot be one step', hint }
}

/** Of an entry whose task nobody has. */
export function unknownTask(name: string, path: readonly PropertyKey[]): Remark {
  return {
    path: formatPath([...path, name]),
    message: `there is no task ${show(name)}`,
    hint: PLUGIN_HINT,
    isWhole: true,
  }
}
