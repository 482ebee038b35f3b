/**
 * The suite's JSON Schema, for editors and for those who write suites by program. Describes what is written (`500/s`),
 * not what it becomes.
 */

import { inputJsonSchema } from '../../suite/notation/input-schema.ts'
import type { Plugin } from '../../tasks/plugin.ts'
import { DEFINITION } from './definitions.ts'
import { suiteShape, type TaskShape, usableTasks } from './shape.ts'

/** JSON Schema (draft 2020-12) of a suite document. */
export function suiteJsonSchema(tasks: readonly TaskShape[] = []): object {
  const languages = usableTasks(tasks.map(withOrigin))
  const protocols = [...languages].flatMap(([name, { givesWay }]) => (givesWay ? [name] : []))
  return withDefinitions(withTasksOnce(inputJsonSchema(suiteShape(languages)), protocols)) as object
}

/** Tasks stand in scenarios, steps and mixes alike: spelled out in each, these would be two thirds of the schema. */
function withTasksOnce(schema: Record<string, unknown>, names: readonly string[]): unknown {
  const tasks: Record<string, unknown> = {}
  const rest: unknown[] = [schema]
  while (rest.length > 0) {
    const part = rest.pop()
    if (typeof part !== 'object' || part === null) continue
    const { properties } = part as { properties?: Record<string, unknown> }
    if (properties?.steps !== undefined) {
      for (const name of names.filter((one) => one in properties)) {
        tasks[name] ??= properties[name]
        properties[name] = { $ref: `#/$defs/${name}` }
      }
    }
    rest.push(...Object.values(part))
  }
  return { ...schema, $defs: { ...(schema.$defs as object), ...tasks } }
}

/** Editors show descriptions, and no keywords of ours. */
function withOrigin(task: TaskShape & Partial<Pick<Plugin, 'category' | 'version' | 'source'>>): TaskShape {
  const { description, category, version, source } = task
  return source === undefined
    ? task
    : { ...task, description: `${description} (${category}; version ${version}, from ${source})` }
}

/** Allows definitions wherever all keys are known. */
function withDefinitions(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(withDefinitions)
  if (typeof schema !== 'object' || schema === null) return schema
  const inner = Object.fromEntries(Object.entries(schema).map(([key, value]) => [key, withDefinitions(value)]))
  const isStrict = inner.additionalProperties === false && inner.properties !== undefined
  return isStrict ? { ...inner, patternProperties: { [`^${DEFINITION}`]: {} } } : inner
}
