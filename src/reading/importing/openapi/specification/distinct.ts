/** Further values that a schema allows, for lists whose items have to differ. */

import { isMap, listOf, type RawMap } from '../../../../suite/notation/raw.ts'

const DAY_MS = 86_400_000

/** What a value needs of the schemas around it. */
export interface Schemas<Schema> {
  /** That of a field, or without a name that of the items. */
  readonly inner: (schema: Schema, field?: string) => Schema
  /** What its `enum` allows, as it is sent. */
  readonly choices: (schema: Schema) => readonly unknown[]
}

/** Another value for each `nth` from 1 on; `first` itself where the schema allows no more. */
export function nthAfter<Schema extends RawMap>(
  first: unknown,
  nth: number,
  schema: Schema,
  schemas: Schemas<Schema>,
): unknown {
  if (schema.const !== undefined) return first
  if (listOf(schema.enum).length > 0)
    return schemas.choices(schema).filter((one) => one !== null && one !== first)[nth - 1] ?? first
  if (typeof first === 'boolean') return nth === 1 ? !first : first
  if (typeof first === 'number') return nthNumber(first, nth, schema)
  if (typeof first === 'string') return nthText(first, nth, schema)
  if (Array.isArray(first)) return first.map((one) => nthAfter(one, nth, schemas.inner(schema), schemas))
  if (!isMap(first)) return first
  // One field is enough, and the others stay as their examples have them.
  for (const [name, one] of Object.entries(first)) {
    const other = nthAfter(one, nth, schemas.inner(schema, name), schemas)
    if (JSON.stringify(other) !== JSON.stringify(one)) return { ...first, [name]: other }
  }
  return first
}

function nthNumber(first: number, nth: number, schema: RawMap): number {
  const { minimum, maximum, exclusiveMinimum, exclusiveMaximum, multipleOf } = schema
  const [above, below] = [
    exclusiveMinimum === true ? minimum : exclusiveMinimum,
    exclusiveMaximum === true ? maximum : exclusiveMaximum,
  ].map((bound) => (typeof bound === 'number' ? bound : Number.NaN))
  const isOutside = (one: number) => one < Number(minimum) || one > Number(maximum) || one <= above! || one >= below!
  const step = Number(multipleOf) || 1
  const steps = Array.from({ length: nth }, (_, index) => (index + 1) * step)
  const near = [...steps.map((by) => first + by), ...steps.map((by) => first - by)]
  return near.filter((one) => !isOutside(one))[nth - 1] ?? first
}

function nthText(first: string, nth: number, { format, maxLength }: RawMap): string {
  if ((format === 'date' || format === 'date-time') && Date.parse(first.slice(0, 10)))
    return new Date(Date.parse(first.slice(0, 10)) + nth * DAY_MS).toISOString().slice(0, 10) + first.slice(10)
  if (format === 'uuid' || format === 'ipv6')
    return first.replace(/[\da-f]{2}$/i, (end) => (Number.parseInt(end, 16) ^ nth).toString(16).padStart(2, '0'))
  if (format === 'ipv4') return first.replace(/\d+$/, (end) => String(Number(end) ^ nth))
  if (format === 'email') return first.replace('@', `${nth + 1}@`)
  if (/^ur[il]$/.test(String(format))) return `${first.replace(/\/$/, '')}/${nth + 1}`
  if (/^(time|byte|duration)$/.test(String(format))) return first
  const ending = String(nth + 1)
  const room = Number(maxLength ?? Number.POSITIVE_INFINITY) - ending.length
  return room >= 0 ? first.slice(0, room) + ending : first
}
