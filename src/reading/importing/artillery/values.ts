/** What templates of a script can name, and what the suite needs for it: variables, data and the environment. */

import { BUILTIN_NAMES } from '../../../suite/answers/extractions.ts'
import { isMap, mapOf } from '../../../suite/notation/raw.ts'
import { envName } from '../common/env-name.ts'
import type { ImportContext, Written } from '../common/importer.ts'
import { copiedAsUtf8 } from '../common/remarks.ts'
import { textOf } from '../common/text-of.ts'
import { count, type Fields, listOf, numberOf, tellOthers } from './script.ts'

export interface Value {
  /** What stands between the braces; undefined where the value is known now, and written out. */
  readonly slot?: string
  readonly literal?: unknown
  /** What it is where it stands alone in JSON. Artillery keeps the kinds of values; here all are texts. */
  readonly kind?: 'text' | 'json' | 'unknown'
  /** Whether it is several parts of a URL, and so is not to be encoded. */
  readonly isPath?: boolean
  readonly isNoList?: boolean
  readonly doubt?: string
  /** The same as JSON, of the kind that it has in an answer. */
  readonly typed?: () => Value
  /** A part of it, as `.id` or `[0]`. */
  readonly part?: (path: string) => Value | undefined
}

export type Scope = Map<string, Value>

export const isSecret = (name: string): boolean => /(pass(word|wd)?|pwd|secret|token|api[-_]?key)$/i.test(name)

export function partOf(value: unknown, path: string): unknown {
  const keys = path.match(/[^.[\]'"]+/g) ?? []
  return keys.reduce<unknown>((at, key) => (Object.hasOwn(Object(at), key) ? (at as Fields)[key] : undefined), value)
}

export function literalValue(literal: unknown): Value {
  return {
    literal,
    part: (path) => (partOf(literal, path) === undefined ? undefined : literalValue(partOf(literal, path))),
  }
}

function traitsOf(values: readonly unknown[]): Pick<Value, 'kind' | 'isPath' | 'isNoList'> {
  const texts = values.filter((one) => typeof one === 'string')
  const kind = texts.length === values.length ? 'text' : texts.length === 0 ? 'json' : 'unknown'
  return {
    kind,
    isNoList: !values.some(Array.isArray),
    isPath: texts.some((one) => /[/?&=%]/.test(one)) && !texts.some((one) => /[^!-~]/.test(one)),
  }
}

export class Values {
  readonly variables: Written = {}
  readonly data: Written = {}
  readonly env = new Set<string>()
  readonly files = new Map<string, string>()
  /** What every scenario can name. */
  readonly scope: Scope = new Map()
  /** The names that any request of the script captures. */
  readonly captured = new Set<string>()
  /** Those that one flow captures more than once. */
  readonly capturedAgain = new Set<string>()
  readonly #context: ImportContext
  readonly #names = new Map<string, string>()
  readonly secrets = new Map<string, string>()

  constructor(context: ImportContext) {
    this.#context = context
  }

  /** @param flow as JSON */
  noteCaptures(flow: string): void {
    const seen = new Set<string>()
    for (const [, name = ''] of flow.matchAll(/"as":"([^"]+)"/g)) {
      if (seen.has(name)) this.capturedAgain.add(name)
      seen.add(name)
      this.captured.add(name)
    }
  }

  /** The name in the suite, the same each time. Those of different `sort`s differ. */
  nameOf(written: string, sort = ''): string {
    const known = this.#names.get(`${sort}:${written}`)
    if (known !== undefined) return known
    const base = written
      .replace(/[^\w-]+/g, '_')
      .replace(/^[_-]+|_+$/g, '')
      .replace(/^(?=\d|$)/, 'v')
      .slice(0, 56)
    const taken = new Set([...BUILTIN_NAMES, 'data', 'request', ...this.#names.values()])
    let name = base
    for (let number = 2; taken.has(name); number++) name = `${base}${number}`
    this.#names.set(`${sort}:${written}`, name)
    return name
  }

  fromEnv(name: string, doubt?: string): Value {
    this.env.add(name)
    return { slot: `env.${name}`, kind: 'text', ...(doubt !== undefined && { doubt }) }
  }

  /** A secret does not go into the suite: each different one gets a variable of the environment. */
  secret(field: string, value: string): Value {
    const base = envName(field)
    let name = base
    for (let number = 2; (this.secrets.get(name) ?? value) !== value; number++) name = `${base}_${number}`
    this.secrets.set(name, value)
    return this.fromEnv(name, `a secret is not written into a suite: set ${name}`)
  }

  /** A variable that is filled in once for each iteration. */
  drawn(name: string, template: string): Value {
    const slot = this.nameOf(name, 'drawn')
    this.variables[slot] = template
    return { slot, kind: 'text' }
  }

  /** @param filled gives a text of the config with its templates as they are written here */
  addVariable(written: string, value: unknown, filled: (text: string, doubts: string[]) => string): void {
    const { remarks } = this.#context
    const isText = typeof value === 'string'
    const env = isText ? /^\{\{\s*\$(?:env|processEnvironment)\.(\w+)\s*\}\}$/.exec(value)?.[1] : undefined
    if (env !== undefined || (isText && isSecret(written) && !value.includes('{{'))) {
      this.scope.set(written, env === undefined ? this.secret(written, textOf(value)) : this.fromEnv(env))
      remarks.carried()
      return
    }
    const doubts: string[] = []
    const slot = this.nameOf(written, 'variable')
    const items = Array.isArray(value) && value.length > 0 ? value : [value]
    const [only] = items
    if (items.length > 1 && items.every(isMap)) {
      this.#addRows(written, slot, items)
    } else if (items.length > 1) {
      const list = this.nameOf(`${written}_choices`, 'list')
      this.variables[list] = items
      this.variables[slot] = `{{randomItem(${list})}}`
      if (textOf(items).includes('{{')) doubts.push('templates in the items of a list are not filled in')
      this.scope.set(written, { slot, ...traitsOf(items) })
    } else if (typeof only === 'object' || /^https?:\/\//.test(textOf(only))) {
      // Hosts have to be literal, and a map of `variables` is one of weights.
      this.scope.set(written, literalValue(only))
    } else {
      this.variables[slot] = typeof only === 'string' ? filled(only, doubts) : only
      if (/\{\{\s*\$random/.test(textOf(only)))
        doubts.push('Artillery drew this once for the run; here each iteration does')
      this.scope.set(written, { slot, ...traitsOf(items) })
    }
    count(remarks, this.variables, doubts, slot)
  }

  /** One of several maps is a row of data. */
  #addRows(written: string, source: string, rows: readonly Fields[]): void {
    const file = `${source}-rows.json`
    this.files.set(file, `${JSON.stringify(rows, null, 2)}\n`)
    this.data[source] = { file, order: 'random' }
    const part = (path: string): Value | undefined => {
      const column = path.slice(1)
      const cells = rows.flatMap((row) => (Object.hasOwn(row, column) ? [row[column]] : []))
      return cells.length === 0 ? undefined : { slot: `${source}.${column}`, ...traitsOf(cells) }
    }
    this.scope.set(written, { part })
  }

  addPayload(written: unknown, place: string): void {
    const { remarks, beside, pathOf } = this.#context
    const payload = mapOf(written)
    const fields = listOf(payload.fields).map(textOf)
    const path = typeof payload.path === 'string' ? payload.path.replaceAll('\\', '/') : undefined
    if (path === undefined || path.includes('{{') || fields.length === 0 || payload.loadAll === true) {
      remarks.leftOut(place, 'a source of data needs a literal path and fields, and gives one row at a time')
      return
    }
    const known = ['path', 'fields', 'order', 'skipHeader', 'delimiter', 'cast', 'skipEmptyLines', 'name', 'loadAll']
    tellOthers(remarks, payload, known, place)
    const delimiter = textOf(payload.delimiter || ',')
    const file = beside(path)
    const lines = file?.text
      .replace(/^\uFEFF/, '')
      .split(/\r?\n/, 1000)
      .filter(Boolean)
    const rows = lines?.map((line) => cellsOf(line, delimiter)) ?? []
    const header = payload.skipHeader === true ? (rows.shift() ?? fields) : undefined
    const width = Math.max(fields.length, rows[0]?.length ?? 0)
    const own = Array.from({ length: width }, (_, at) => fields[at]?.replace(/[^\w.-]+/g, '_') ?? `column${at + 1}`)
    const columns = header ?? own
    const name = this.nameOf(path.replace(/^.*[\\/]|\.\w+$/g, ''), place)
    // Suites read UTF-8 alone.
    const copy = file?.isBinary && file.text !== '' ? `${name}-utf8.csv` : undefined
    if (copy !== undefined) this.files.set(copy, file!.text.replace(/^\uFEFF/, ''))
    const source = {
      file: copy ?? pathOf(path),
      format: /\.csv$/i.test(path) ? undefined : 'csv',
      columns: header === undefined ? own.slice(0, rows[0]?.length) : undefined,
      delimiter,
      order: payload.order === 'sequence' ? undefined : 'random',
    }
    this.data[name] = source
    for (const [at, field] of fields.entries()) {
      if (at >= (rows[0]?.length ?? width) || columns[at] === undefined) continue
      // Artillery reads what looks like a number as one.
      const cells = rows.map(({ [at]: cell = '' }) => (payload.cast === false ? cell : castOf(cell)))
      const traits = lines === undefined ? { kind: 'unknown' as const } : traitsOf(cells)
      this.scope.set(field, { slot: `${name}.${columns[at]}`, ...traits })
    }
    const lacking = lines === undefined ? ['this file was not found: put it there, and look at its columns'] : []
    const doubts = copy === undefined ? lacking : [copiedAsUtf8(path)]
    if (!/^(sequence|random|)$/.test(textOf(payload.order)))
      doubts.push('its order is neither `sequence` nor `random`: rows are drawn')
    count(remarks, source, doubts)
  }
}

function castOf(cell: string): unknown {
  return /^-?(0|[1-9]\d*)(\.\d+)?$/.test(cell) ? numberOf(cell.replace('-', '')) : cell
}

function cellsOf(line: string, delimiter: string): string[] {
  const cells = ['']
  for (const [index, piece] of line.trim().split('"').entries()) {
    const [first = '', ...others] = index % 2 === 1 ? [piece] : piece.split(delimiter)
    cells[cells.length - 1] += first
    for (const other of others) cells.push(other)
  }
  return cells
}
