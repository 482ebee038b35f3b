/** Tasks of which no more is known than their shape: their parameters go to them as they are written. */

import * as z from 'zod'
import { messageOf, type Problem } from '../base/errors.ts'
import { check } from '../suite/notation/issues.ts'
import { isMap } from '../suite/notation/raw.ts'
import { formatPath, show } from '../suite/notation/show.ts'
import type { TaskLanguage } from './language.ts'
import type { TaskShape } from './plugin.ts'

interface ShapeLanguage extends TaskLanguage {
  readonly shape: TaskShape
}

/** Makes a language of a shape. */
export function languageOfShape(shape: TaskShape): TaskLanguage {
  const { name, parameters, title, description } = shape
  const about = { ...(title === undefined ? {} : { title }), ...(description === undefined ? {} : { description }) }
  const language: ShapeLanguage = {
    title: title ?? name,
    description: description ?? '',
    category: 'custom',
    schema: z.unknown().meta({ ...parameters, ...about }),
    problems: (raw, { path }) => shapeProblems(shape, raw, path),
    shape,
  }
  return language
}

/** Whether no more than the shape of a task is known. */
export function isShapeOnly(language: TaskLanguage): boolean {
  return 'shape' in language
}

function shapeProblems(
  { name, parameters }: TaskShape,
  raw: unknown,
  path: readonly PropertyKey[],
): readonly Problem[] {
  return parameterProblems(name, raw, path, () => {
    const checked = check(z.fromJSONSchema({ type: 'object', ...parameters }), raw, path)
    return checked.ok ? [] : checked.problems
  })
}

/** @param bySchema holds parameters that are a map against a schema of the task's author; throws where that is none */
export function parameterProblems(
  name: string,
  raw: unknown,
  path: readonly PropertyKey[],
  bySchema: (parameters: Readonly<Record<string, unknown>>) => readonly Problem[],
): readonly Problem[] {
  if (!isMap(raw)) {
    const message = `expected a map of parameters, got ${show(raw)}`
    return [{ path: formatPath(path), message, hint: `write \`${name}: {}\` for none` }]
  }
  try {
    return bySchema(raw)
  } catch (thrown) {
    const message = `the parameters cannot be checked: the schema of task ${name} is not usable`
    return [{ path: formatPath(path), message, hint: `its author should mend it: ${messageOf(thrown)}` }]
  }
}
