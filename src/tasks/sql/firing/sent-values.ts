/** Parameters with their templates filled in, as they go to a database. */

import { exactJson } from '../../../suite/notation/exact-json.ts'
import { Failure } from '../../common/firing/protocol/failures.ts'
import type { Dialect, Statement, ValueForm } from '../language/sql-parameters.ts'
import { isBytes } from '../language/statement-rules.ts'

/** Null, bytes and texts; for MySQL numbers and booleans too. @throws Failure */
export function sentValues({ values, forms }: Statement, dialect: Dialect): unknown[] {
  return values.map((value, index) => sentValue(value, forms[index]!, dialect))
}

function sentValue(value: unknown, form: ValueForm, dialect: Dialect): unknown {
  if (form === 'json') return exactJson(value)
  if (value === null) return null
  if (form !== 'plain') {
    if (!isBytes(value, form)) throw new Failure('invalid_parameters', `a parameter is no ${form}`)
    return Buffer.from(form === 'hex' ? value.replace(/^[\\0]x/i, '') : value, form)
  }
  if (typeof value !== 'object') return dialect === 'postgres' ? String(value) : value
  return dialect === 'postgres' && Array.isArray(value) ? arrayText(value) : exactJson(value)
}

/** As PostgreSQL reads arrays. */
function arrayText(value: unknown): string {
  if (value === null) return 'NULL'
  if (Array.isArray(value)) return `{${value.map(arrayText).join()}}`
  const text = typeof value === 'object' ? exactJson(value) : String(value)
  return `"${text.replaceAll(/["\\]/g, '\\$&')}"`
}
