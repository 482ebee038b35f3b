/** Ids that earlier steps have extracted, in the place of those of an example. */

import { isId } from '../journey/mentions.ts'
import type { Body } from '../requests/bodies.ts'
import { Filled, isFields } from '../requests/values.ts'

/**
 * What is filled in already stays: it may be the new name of what the step makes, and later steps delete by that.
 *
 * @param idFor the value for a field, where the journey has one
 */
export function withMentions(value: unknown, kind: Body['kind'], idFor: (field: string) => unknown): unknown {
  if (Array.isArray(value)) return value.map((one) => withMentions(one, kind, idFor))
  if (!isFields(value)) return value
  const fields = Object.entries(value).map(([name, one]) => {
    if (!isId(one)) return [name, kind === 'json' ? withMentions(one, kind, idFor) : one]
    const id = idFor(name) ?? one
    // An example may be all that tells the type.
    return [name, kind === 'json' && typeof one === 'number' && id instanceof Filled ? id.asJson() : id]
  })
  return Object.fromEntries(fields)
}
