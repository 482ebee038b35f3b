/** Rows of PostgreSQL, which come as texts, as JSON. */

import { garbled } from '../sessions/channel.ts'

export interface Column {
  /** Its name as JSON, with the colon. */
  readonly key: string
  readonly json: (text: string) => string
}

const NUMBER = /^-?(0|[1-9]\d*)(\.\d+)?(e[-+]?\d+)?$/i

const asText = (text: string): string => JSON.stringify(text)
/** NaN and Infinity are no numbers in JSON. */
const asNumber = (text: string): string => (NUMBER.test(text) ? text : asText(text))

/** By the OID of the type. `numeric` is a text, as all others are: a reader of JSON would round it. */
const TYPES = new Map<number, Column['json']>([
  [16, (text) => String(text === 't')],
  // int8, int2, int4, oid, float4, float8
  ...[20, 21, 23, 26, 700, 701].map((oid) => [oid, asNumber] as const),
  // json, jsonb
  ...[114, 3802].map((oid) => [oid, String] as const),
])

/** Of RowDescription. @throws where it is none */
export function columnsOf(body: Buffer): Column[] {
  const columns: Column[] = []
  for (let left = body.readUInt16BE(0), at = 2; left > 0; left--) {
    const end = body.indexOf(0, at)
    if (end < 0) throw garbled()
    const json = TYPES.get(body.readUInt32BE(end + 7)) ?? asText
    columns.push({ key: `${asText(body.toString('utf8', at, end))}:`, json })
    at = end + 19
  }
  return columns
}

/** Of DataRow. @throws where it does not fit the columns */
export function rowOf(body: Buffer, columns: readonly Column[]): string {
  if (body.readUInt16BE(0) !== columns.length) throw garbled()
  let row = ''
  let at = 2
  for (const { key, json } of columns) {
    const length = body.readInt32BE(at)
    const end = at + 4 + Math.max(0, length)
    if (end > body.length) throw garbled()
    row += `${row === '' ? '' : ','}${key}${length < 0 ? 'null' : json(body.toString('utf8', at + 4, end))}`
    at = end
  }
  return `{${row}}`
}
