/** Statements and their parameters, as they are written. */

import type { Problem, Remark } from '../../../base/errors.ts'
import { isMap } from '../../../suite/notation/raw.ts'
import { formatPath } from '../../../suite/notation/show.ts'
import { PLAIN, type PlacedText, textsOfJson } from '../../../suite/templates/placed-text.ts'
import { isTemplate } from '../../../suite/templates/template.ts'
import type { TaskTemplates } from '../../language.ts'
import { type Dialect, type ValueForm, WRAPPERS } from './sql-parameters.ts'
import { codeOf, controlsTransaction, hidesClause, isSeveral, placeholdersOf, templateIn } from './statement-text.ts'

type Path = readonly PropertyKey[]

export interface PlacedStatement {
  readonly query: unknown
  readonly parameters: unknown
  /** Of the map that has them, or of the text that stands for one. */
  readonly path: Path
  readonly queryPath: Path
}

/** @param raw a step of `sql`, of any shape */
export function placedStatements(raw: unknown, path: Path): PlacedStatement[] {
  const placed = (one: unknown, at: Path): PlacedStatement =>
    isMap(one)
      ? { query: one.query, parameters: one.parameters, path: at, queryPath: [...at, 'query'] }
      : { query: one, parameters: undefined, path: at, queryPath: at }
  if (!isMap(raw)) return []
  if (!Array.isArray(raw.transaction)) return [placed(raw, path)]
  return raw.transaction.map((one, index) => placed(one, [...path, 'transaction', index]))
}

/** Undefined for a map that is no wrapper. */
export function unwrapped(value: unknown): { readonly form: ValueForm; readonly value: unknown } | undefined {
  if (!isMap(value)) return { form: 'plain', value }
  const form = WRAPPERS.find((one) => Object.keys(value).join() === one)
  return form && { form, value: value[form] }
}

const BYTES = { hex: /^(?:\\x|0x)?[\da-f]*$/i, base64: /^[\w+/-]*={0,2}$/ }

export function isBytes(text: unknown, form: keyof typeof BYTES): text is string {
  return typeof text === 'string' && BYTES[form].test(text) && (form !== 'hex' || text.length % 2 === 0)
}

export const sqlTemplates: TaskTemplates = {
  keys: ['parameters'],
  textsOf(raw, path) {
    if (!isMap(raw)) return []
    const texts: PlacedText[] = [
      { value: raw.url, path: [...path, 'url'], place: PLAIN },
      ...['user', 'tls'].map((key) => ({ value: raw[key], path: [...path, key], place: null })),
    ]
    const inValues = ({ parameters, path: at }: PlacedStatement) => textsOfJson(parameters, [...at, 'parameters'])
    return [...texts, ...placedStatements(raw, path).flatMap(inValues)]
  },
}

/** @param dialect undefined where the URL does not tell it */
export function statementProblems(statement: PlacedStatement, dialect: Dialect | undefined): Remark[] {
  const { query, parameters = [], path, queryPath } = statement
  if (typeof query !== 'string' || !Array.isArray(parameters)) return []
  const problems = parameters.flatMap((value, index) => valueProblems(value, [...path, 'parameters', index]))
  const fault = textFault(query, parameters.length, dialect)
  return fault === undefined ? problems : [{ path: formatPath(queryPath), ...fault }, ...problems]
}

function valueProblems(written: unknown, at: Path): Problem[] {
  const path = formatPath(at)
  const { form, value } = unwrapped(written) ?? {}
  if (form === undefined) {
    const hint = 'write { json: { … } }, { hex: … } or { base64: … }; a template needs quotes around it: "{{name}}"'
    return [{ path, message: 'a map is no parameter by itself', hint }]
  }
  if (form === 'plain' || form === 'json' || isBytes(value, form)) return []
  if (typeof value === 'string' && isTemplate(value)) return []
  return [{ path, message: `this is no ${form}`, hint: `write it in quotes, as "${form === 'hex' ? '00ff' : 'AP8='}"` }]
}

const FOLDED = 'a comment goes to the end of its line, and YAML joins lines unless they stand under `query: |`'

function textFault(text: string, given: number, dialect: Dialect | undefined): Omit<Remark, 'path'> | undefined {
  const template = templateIn(text)
  if (template !== undefined) {
    const place = dialect === 'mysql' ? '?' : `$${given + 1}`
    return {
      message: `${template} stands in the text of a statement, and values are never put into SQL`,
      hint: `write ${place} in its place, without quotes, and \`parameters: [${given > 0 ? '…, ' : ''}"${template}"]\`; \\{{ is two braces that are no template`,
    }
  }
  if (text.includes('\0')) return { message: 'the statement has a NUL in it', hint: 'send such a value as a parameter' }
  if (dialect === undefined) return undefined
  const code = codeOf(text, dialect)
  if (/^[\s;]*$/.test(code)) return { message: 'the statement is empty, or all of it is a comment', hint: FOLDED }
  if (controlsTransaction(code)) {
    const hint = 'list the statements under `transaction`, which begins and ends it; `commit: false` rolls it back'
    return { message: 'a statement cannot begin or end a transaction: its connection goes on to others', hint }
  }
  if (isSeveral(code)) {
    return { message: 'these are several statements', hint: 'list them under `transaction`, or give each a step' }
  }
  const taken = placeholdersOf(code, dialect)
  if (hidesClause(text, dialect)) {
    return {
      message: 'a part of the statement seems to be in a comment',
      hint: FOLDED,
      ...(taken === given && { isWarning: true }),
    }
  }
  if (taken === given) return undefined
  const marks = dialect === 'mysql' ? 'MySQL marks each with ?' : 'PostgreSQL marks them $1, $2, …'
  return {
    message: `the statement takes ${taken} parameter${taken === 1 ? '' : 's'}, and \`parameters\` has ${given}`,
    hint: `${marks} outside of quotes, and \`parameters\` lists their values in order`,
  }
}
