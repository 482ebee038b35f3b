/** Rows of MySQL, as `mysql2` has read them, as JSON. */

/** What is used of a column's definition. */
export interface Field {
  readonly name: string
  readonly columnType: number
  /** Of MariaDB, whose JSON is a kind of text. */
  readonly extendedFormat?: string
}

const [FLOAT, LONGLONG, JSON_TYPE] = [4, 8, 245]

export function rowOf(values: readonly unknown[], fields: readonly Field[]): string {
  return `{${fields.map((field, index) => `${JSON.stringify(field.name)}:${jsonOf(values[index], field)}`).join()}}`
}

function jsonOf(value: unknown, { columnType, extendedFormat }: Field): string {
  // As PostgreSQL writes bytes.
  if (Buffer.isBuffer(value)) return `"\\\\x${value.toString('hex')}"`
  if (typeof value === 'number' && columnType === FLOAT) return JSON.stringify(shortest(value))
  if (typeof value === 'string') {
    if (columnType === LONGLONG) return String(BigInt(value))
    if ((columnType === JSON_TYPE || extendedFormat === 'json') && isJson(value)) return value
  }
  return JSON.stringify(value ?? null)
}

/** 1.1 of 32 bits, and not 1.100000023841858. */
function shortest(value: number): number {
  for (let digits = 6; digits <= 9; digits++) {
    const short = Number(value.toPrecision(digits))
    if (Math.fround(short) === value) return short
  }
  return value
}

/** MariaDB can be told not to check. */
function isJson(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}
