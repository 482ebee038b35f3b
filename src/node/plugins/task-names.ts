/** Which names tasks of users' own cannot have. */

import { RESERVED_TASK_NAMES } from '../../reading/suites/shape.ts'
import { isKeptName } from '../../tasks/built-in/language-of.ts'

/** Keys of scenarios that say how to connect, and what every map seems to have. */
const ALSO_RESERVED = ['tls', 'proxy', 'socket', 'connections', 'constructor']

/** Undefined for a name that is free. */
export function whyTaken(name: string): string | undefined {
  if (isKeptName(name)) return `${name} is the name of a task that comes with the program`
  const isKey = RESERVED_TASK_NAMES.includes(name) || ALSO_RESERVED.includes(name)
  return isKey ? `${name} has a meaning of its own in suites` : undefined
}
