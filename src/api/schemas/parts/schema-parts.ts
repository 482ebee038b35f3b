/** What schemas of the API are made of. */

import type { SchemaName } from './schema-names.ts'

export type Schema = Readonly<Record<string, unknown>>

/** A reference to another schema of the document. */
export function ref(name: SchemaName): Schema {
  return { $ref: `#/components/schemas/${name}` }
}

/** An object whose properties are all required except those named; nothing else may be in it. */
export function object(properties: Readonly<Record<string, Schema>>, optional: readonly string[] = []): Schema {
  const required = Object.keys(properties).filter((name) => !optional.includes(name))
  return { type: 'object', properties, required, additionalProperties: false }
}

export function list(items: Schema): Schema {
  return { type: 'array', items }
}

export function orNull(schema: Schema): Schema {
  return { anyOf: [schema, { type: 'null' }] }
}

export const text: Schema = { type: 'string' }
export const number: Schema = { type: 'number' }
export const count: Schema = { type: 'integer', minimum: 0 }
export const flag: Schema = { type: 'boolean' }
export const milliseconds: Schema = { type: 'number', description: 'milliseconds' }
export const runTime: Schema = { type: 'number', description: 'milliseconds since the start of the run' }
export const instant: Schema = { type: 'string', format: 'date-time' }
export const bootId: Schema = { type: 'string', description: 'one life of a node; fresh at every start' }
