/** The body of a request, under the key that a suite has for its kind. */

import { isMap } from '../../../suite/notation/raw.ts'
import { keepsDigits, keepsOrder } from '../common/as-sent.ts'
import type { ImportContext, Written } from '../common/importer.ts'
import { isSecret, replaceFields } from '../common/secrets.ts'
import type { Body, Field } from './collection.ts'
import { CLOSE, MARK, mark, OPEN, type Scope, type Values } from './values.ts'

export interface Writing {
  readonly values: Values
  readonly scope: Scope
  readonly context: ImportContext
  readonly files: Map<string, string>
}

/** Longer ones go into files, to leave room in the suite. */
const LONGEST_INLINE = 4096
const DEEPEST_JSON = 12

/** A text, a comment, a value outside of texts, or a number. */
const JSON_TOKEN = /"(?:[^"\\]|\\.)*"?|\/\/[^\n]*|\/\*[\s\S]*?(?:\*\/|$)|\uFDD0[^\uFDD1]*\uFDD1|-?\d[\d.eE+-]*/g

/** @param type that of the request's header, where it has one; empty where it is to have none */
export function writeBody(body: Body, type: string | undefined, writing: Writing): { keys: Written; type?: string } {
  const { values, scope } = writing
  switch (body.kind) {
    case 'file': {
      const file = fileOf(body.path, writing)
      return { keys: file === undefined ? {} : { body: { file } } }
    }
    case 'text': {
      // A variable that stands in a comment alone is not asked for.
      const text = /json/i.test(type || body.type) ? withoutComments(body.text, /\{\{[^{}]*\}\}/g) : body.text
      return writeText(values.fill(text, scope), body.type, type, writing)
    }
    case 'graphql': {
      // Values are put into the query before it becomes a text of JSON.
      const quoted = (text: string) => JSON.stringify(values.fill(text, scope))
      const members = [
        `"query":${quoted(body.query)}`,
        ...(body.operation ? [`"operationName":${quoted(body.operation)}`] : []),
        ...(body.variables.trim() ? [`"variables":${values.fill(body.variables, scope)}`] : []),
      ]
      return writeText(`{${members.join(',')}\n}`, 'application/json', type, writing)
    }
    default: {
      const parts = body.fields.flatMap((field) => partOf(field, writing))
      if (parts.length === 0) return { keys: {} }
      if (body.kind === 'form' || keepsOrder(parts.map(([name]) => name)))
        return { keys: { [body.kind]: byName(parts) } }
      return { keys: { multipart: parts.map(([name, part]) => ({ name, ...(isMap(part) ? part : { value: part }) })) } }
    }
  }
}

/** @param own the type that the client takes the text for */
function writeText(
  filled: string,
  own: string,
  type: string | undefined,
  { values, files }: Writing,
): { keys: Written; type?: string } {
  const isJson = /json/i.test(type || own)
  const plain = isJson ? withoutComments(filled) : filled
  // In the text, so that JSON with a slip in it, XML and forms that were typed have no secrets either.
  const marked = replaceFields(plain, (value, name) => hidden(name, value, values)).replaceAll(
    /("([\w.-]{1,64})"\s{0,9}:\s{0,9})(\d+|\uFDD0[^\uFDD1]*\uFDD1)(?=\s*[,}])/g,
    (_, before: string, name: string, value: string) => before + hidden(name, value, values),
  )
  if (marked === '') return { keys: {} }
  const json = isJson && type !== '' ? readJson(marked, values) : undefined
  if (marked.length > LONGEST_INLINE && !marked.includes(OPEN) && files.size < 50) {
    const file = `body-${files.size + 1}.${isJson ? 'json' : 'txt'}`
    files.set(file, json === undefined ? marked : JSON.stringify(json))
    return { keys: { body: { file } }, type: own }
  }
  if (json === undefined) return { keys: { body: values.template(marked) }, type: own }
  return { keys: { json: templates(json, values) }, ...(own !== 'application/json' && { type: own }) }
}

/** One value for a name that comes once, else a list. */
export function byName(entries: readonly (readonly [string, unknown])[]): Written {
  const groups = [...Map.groupBy(entries, ([name]) => name)]
  return Object.fromEntries(
    groups.map(([name, all]) => [name, all.length === 1 ? all[0]?.[1] : all.map(([, one]) => one)]),
  )
}

/** Names are no templates: one that is not always the same cannot be written. */
export function nameOf(text: string, { values, scope }: Writing): string | undefined {
  const name = values.literal(values.fill(text, scope))
  if (name.includes(OPEN)) scope.differences.add(`${text} is left out: a name cannot be a value here`)
  return name === '' || name.includes(OPEN) ? undefined : name
}

function partOf(field: Field, writing: Writing): (readonly [string, unknown])[] {
  const { values, scope } = writing
  const name = nameOf(field.name, writing)
  if (name === undefined) return []
  const type = field.type ? { type: field.type } : undefined
  if (field.isFile) {
    const file = fileOf(field.value, writing)
    return file === undefined
      ? []
      : [
          [
            name,
            { file, ...(field.filename && { filename: values.template(values.fill(field.filename, scope)) }), ...type },
          ],
        ]
  }
  const value = values.template(hidden(name, values.fill(field.value, scope), values))
  return [[name, type === undefined ? value : { value, ...type }]]
}

/** Only what lies with the collection is named: a file of somebody else's is not to have others of this machine sent. */
function fileOf(path: string, { context, scope, files }: Writing): string | undefined {
  const name = path.split(/[\\/]/).at(-1) ?? ''
  const isBelow = !/^[\\/~]|^\w:|(^|[\\/])\.\.([\\/]|$)/.test(path)
  const found = (isBelow ? [path, name] : [name]).find((one) => one !== '' && context.beside(one) !== undefined)
  if (found !== undefined) return context.pathOf(found)
  if (name === '') {
    scope.differences.add('no file was chosen for an upload: it is left out')
    return undefined
  }
  const standIn = `stand-in-${name.replaceAll(/[^\w.-]+/g, '-').slice(-60)}`
  files.set(standIn, 'Put the file that is to be sent in the place of this one.\n')
  scope.differences.add(`${name} does not lie with the collection: put it in the place of ${standIn}`)
  return standIn
}

function hidden(name: string, marked: string, values: Values): string {
  const literal = values.literal(marked)
  return !literal.includes(OPEN) && isSecret(name, literal) ? mark(`env.${values.secret(name, literal)}`) : marked
}

/** As Postman sends it. In what is no JSON even then, two slashes may be those of a URL. */
function withoutComments(marked: string, value = MARK): string {
  const plain = marked.replaceAll(JSON_TOKEN, (token) => (token.startsWith('/') ? '' : token))
  try {
    JSON.parse(plain.replaceAll(value, '1'))
    return plain
  } catch {
    return marked
  }
}

/** Undefined where `json` would send something else than the text says. */
function readJson(marked: string, values: Values): object | undefined {
  let isExact = true
  try {
    const text = marked.replaceAll(JSON_TOKEN, (token) => {
      if (!token.startsWith(OPEN)) {
        isExact &&= token.startsWith('"') || keepsDigits(token)
        return token
      }
      // A value that is known and no JSON would end the run before its start.
      if (values.literal(token) !== token) JSON.parse(values.literal(token))
      return `"${OPEN}json:${token.slice(1, -1)}${CLOSE}"`
    })
    const json: unknown = JSON.parse(text)
    return isExact && typeof json === 'object' && json !== null && fits(json, 0) ? json : undefined
  } catch {
    return undefined
  }
}

function fits(json: unknown, depth: number): boolean {
  if (typeof json !== 'object' || json === null) return true
  const isPlain = (key: string): boolean => key.search(MARK) < 0 && !/\{\{|^<<$|^__proto__$/.test(key)
  return depth < DEEPEST_JSON && Object.entries(json).every(([key, value]) => isPlain(key) && fits(value, depth + 1))
}

function templates(json: unknown, values: Values): unknown {
  if (typeof json === 'string') return values.template(json)
  if (Array.isArray(json)) return json.map((item) => templates(item, values))
  if (!isMap(json)) return json
  return Object.fromEntries(Object.entries(json).map(([key, value]) => [key, templates(value, values)]))
}
