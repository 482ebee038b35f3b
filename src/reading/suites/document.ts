/**
 * From text to plain data: size, syntax, depth. What the data means is checked afterwards.
 */

import type { NamedTask } from '../../base/abilities.ts'
import type { Problem } from '../../base/errors.ts'
import { LIMITS } from '../../base/limits.ts'
import type { DataFile } from '../../suite/contents/data-spec.ts'
import type { AttachedFile } from '../../suite/contents/file-spec.ts'
import { formatPath } from '../../suite/notation/show.ts'
import { type ReadText, readJson, withPlainJsonSpaces } from '../text/json-text.ts'
import type { TextRule } from '../text/yaml-data.ts'
import { readYaml } from '../text/yaml-text.ts'
import { withPlaces } from './places.ts'

/** A suite's text and the language it is written in. */
export interface SuiteText {
  readonly text: string
  readonly format: 'yaml' | 'json'
  /** What is known of the contents of its data files; nothing as long as nobody has read them. */
  readonly data?: readonly DataFile[] | undefined
  /** The same of the files that its tasks send. */
  readonly attachments?: readonly AttachedFile[] | undefined
  /** Tasks of users' own that it may name, whether or not their parameters can be checked here. */
  readonly tasks?: readonly NamedTask[] | undefined
}

/** Keys that lead to more of the same: steps in steps, and branches. */
const WITH_STEPS: readonly string[] = ['steps', 'mix']
/** Their keys are names that authors choose. */
const WITH_NAMES: ReadonlyMap<string, string> = new Map([
  ['extract', 'values'],
  ['measure', 'plain'],
])
const WITH_TEXTS: readonly string[] = ['form', 'multipart']
/** What is sent as JSON, and what answers are held against by names of their own. */
const WITH_JSON: readonly string[] = ['json', 'css', 'xpath']

/** What protocols send, by task and key: arguments and parameters as they are typed (`words`), messages as JSON. */
const SENT: ReadonlyMap<string, ReadonlyMap<string, string>> = new Map(
  Object.entries({
    redis: { command: 'words', pipeline: 'words', transaction: 'words' },
    sql: { parameters: 'words', transaction: 'sql' },
    grpc: { message: 'json', messages: 'json' },
    websocket: { send: 'json' },
  }).map(([task, keys]) => [task, new Map(Object.entries(keys))]),
)

/**
 * `01234`, `1.10` and `+47…` are kept as they are typed in variables, in defaults of data and of what is extracted, and in
 * the fields of forms that a task sends. In JSON `1.10` is a number.
 */
const textsOfSuites: TextRule = (place, key) => {
  if (key === 'data' && (place === '' || place === 'steps')) return 'data'
  if (place === 'data') return key === 'default' ? 'texts' : 'data'
  if (place === '')
    return key === 'variables' ? 'texts' : ['scenarios', 'setup', 'teardown'].includes(key) ? 'steps' : 'plain'
  if (place === 'steps' && SENT.has(key)) return key
  const sent = SENT.get(place)?.get(key)
  if (sent !== undefined) return sent
  if (place === 'words') return 'json'
  if (place === 'steps') return WITH_STEPS.includes(key) ? 'steps' : (WITH_NAMES.get(key) ?? 'task')
  if (place === 'values') return 'value'
  if (place === 'value') return key === 'default' ? 'texts' : 'plain'
  return WITH_TEXTS.includes(key) ? 'texts' : WITH_JSON.includes(key) ? 'json' : 'plain'
}

/**
 * Reads a suite's text into maps, lists, strings, finite numbers, booleans and nulls. Whole numbers that are too long for a
 * number are of type `bigint`.
 *
 * @param rule where numbers are texts
 */
export function readDocument(source: SuiteText, rule: TextRule = textsOfSuites): ReadText {
  const bytes = new TextEncoder().encode(source.text).length
  if (bytes > LIMITS.suiteBytes) {
    const message = `the suite has ${bytes} bytes; at most ${LIMITS.suiteBytes} are allowed`
    return { ok: false, problems: [{ path: '', message, hint: 'split it into several suites' }] }
  }
  const read = source.format === 'json' ? readJson(withPlainJsonSpaces(source.text)) : readYaml(source.text, rule)
  if (!read.ok) return read
  const { value } = read
  const problem = unusableData(value)
  return problem === undefined ? { ok: true, value } : { ok: false, problems: withPlaces([problem], source.text) }
}

/**
 * The first thing in the data that later passes could not take: nesting without end, numbers that are not finite, text
 * that UTF-8 cannot carry.
 */
function unusableData(root: unknown): Problem | undefined {
  const rest: { readonly value: unknown; readonly path: readonly PropertyKey[] }[] = [{ value: root, path: [] }]
  for (let item = rest.pop(); item !== undefined; item = rest.pop()) {
    const { value, path } = item
    if (typeof value === 'number' && !Number.isFinite(value)) {
      return { path: formatPath(path), message: `${value} is not a number that can be used`, hint: 'give a number' }
    }
    if (typeof value === 'string' && !value.isWellFormed()) {
      const hint = 'write the whole character, or its whole escape: \\ud83d\\ude42'
      return { path: formatPath(path), message: 'the text has half a character in it', hint }
    }
    if (typeof value !== 'object' || value === null) continue
    if (path.length >= LIMITS.suiteDepth) {
      const hint = `at most ${LIMITS.suiteDepth} lists and maps may be inside each other`
      return { path: formatPath(path), message: 'nested too deeply', hint }
    }
    if (Array.isArray(value)) {
      for (const [index, inner] of value.entries()) rest.push({ value: inner, path: [...path, index] })
    } else {
      for (const [key, inner] of Object.entries(value)) rest.push({ value: inner, path: [...path, key] })
    }
  }
  return undefined
}
