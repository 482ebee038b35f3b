/**
 * What suites can say of a task of users' own. Every node reads a suite to the same result, whether it has the task or not:
 * so all depends on name and version, and the schema only adds problems.
 */

import * as z from 'zod'
import type { NamedTask } from '../../../base/abilities.ts'
import { ANSWER_KINDS } from '../../../suite/answers/answer-part.ts'
import { parseReference } from '../../../suite/notation/references.ts'
import { textsOfJson } from '../../../suite/templates/placed-text.ts'
import type { TaskLanguage, TaskTemplates } from '../../language.ts'
import type { TaskShape } from '../../plugin.ts'
import { parameterProblems } from '../../shape-language.ts'
import { ParameterRules } from './parameter-rules.ts'
import { writtenSchema } from './parameter-schema.ts'

const TEMPLATES: TaskTemplates = {
  keys: [],
  // References are resolved once, before any iteration.
  textsOf: (raw, path) =>
    textsOfJson(raw, path).map((text) => (parseReference(String(text.value)) ? { ...text, place: null } : text)),
}

/** @param shape where the task is at hand */
export function languageOfPlugin(task: NamedTask, shape?: TaskShape): TaskLanguage {
  const { title = task.name, description = '' } = shape ?? {}
  return {
    title,
    description,
    category: 'custom',
    schema: z.unknown().meta({ ...writtenSchema(shape?.parameters ?? {}), title, description }),
    answers: ANSWER_KINDS,
    templates: TEMPLATES,
    problems: (raw, { path }) =>
      parameterProblems(task.name, raw, path, (given) =>
        shape === undefined ? [] : new ParameterRules(shape.parameters).ofWritten(given, path),
      ),
  }
}
