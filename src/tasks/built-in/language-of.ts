/** Which of the names in suites are those of tasks that come with the program. */

import type { TaskSpec } from '../../suite/contents/task-spec.ts'
import type { TaskLanguage } from '../language.ts'
import { builtinLanguages } from './languages.ts'

/** Undefined for a task of users' own. */
export function builtinLanguageOf({ type, isOwn }: TaskSpec): TaskLanguage | undefined {
  return isOwn ? undefined : builtinLanguages.get(type)
}

/** Whether no task of users' own can have the name. */
export function isKeptName(name: string): boolean {
  return builtinLanguages.has(name) && builtinLanguages.get(name)!.givesWay !== true
}
