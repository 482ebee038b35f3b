/** `capture` as `extract`; `match` and `expect` as checks. */

import { parseJsonPath } from '../../../suite/answers/json-path.ts'
import { parsePattern } from '../../../suite/answers/pattern.ts'
import { mapOf } from '../../../suite/notation/raw.ts'
import type { Written } from '../common/importer.ts'
import type { Remarks } from '../common/remarks.ts'
import { textOf } from '../common/text-of.ts'
import { count, type Fields, listOf, numberOf } from './script.ts'
import { Templates } from './templates.ts'
import type { Scope, Value, Values } from './values.ts'

export interface Reading {
  readonly remarks: Remarks
  readonly values: Values
  readonly scope: Scope
  readonly strictCapture: boolean
  /** Whether the plugin is there, without which Artillery does not look at `expect`. */
  readonly expects: boolean
  /** Whether a request without `expect` has to be answered with 200. */
  readonly expects200: boolean
}

/** Artillery's library is lenient: no `$`, `.[0]`, and names with dashes. */
function jsonPathOf(written: unknown): string | undefined {
  const text = textOf(written).trim()
  const rooted = text.startsWith('$') ? text : `$.${text}`
  const lenient = rooted
    .replace(/^\$\.$/, '$')
    .replace(/(?<!\.)\.\[/g, '[')
    .replace(/\.(\d+)(?=$|[.[])/g, '[$1]')
    .replace(/\.(\w+-[\w-]*)/g, "['$1']")
  // `length` is a property of JavaScript's, which a JSONPath does not find.
  if (text.includes('{{') || text.endsWith('.length')) return undefined
  return (rooted.includes('?') ? [rooted, lenient] : [lenient]).find((path) => parseJsonPath(path).ok)
}

const isPattern = (pattern: string): boolean => !pattern.includes('{{') && parsePattern(pattern).ok

function sourceOf(spec: Fields, doubts: string[]): { from: string; random?: true } | undefined {
  if (spec.json !== undefined) {
    const path = jsonPathOf(spec.json)
    if (spec.multiple === false && /[*?:,]|\.\./.test(path ?? ''))
      doubts.push('this takes one of those that are found, not their list')
    // Of several that are found, Artillery takes any.
    return path === undefined ? undefined : { from: `json:${path}`, ...(/[*?:,]|\.\./.test(path) && { random: true }) }
  }
  if (spec.xpath !== undefined) return { from: `xpath:${textOf(spec.xpath)}` }
  if (spec.header !== undefined) return { from: `header:${textOf(spec.header)}` }
  if (spec.selector !== undefined) {
    const isRandom = spec.index === 'random'
    if (!isRandom && numberOf(spec.index ?? 0) !== 0)
      doubts.push('this takes the first that is found, whatever index said')
    const attribute = spec.attr === undefined ? '' : ` @${textOf(spec.attr)}`
    return { from: `css:${textOf(spec.selector)}${attribute}`, ...(isRandom && { random: true }) }
  }
  if (spec.regexp === undefined) return undefined
  // Without a group Artillery takes all that matches; here it is always the first group.
  const pattern = spec.group ? textOf(spec.regexp) : `(${textOf(spec.regexp)})`
  if (spec.group && numberOf(spec.group) !== 1)
    doubts.push('this takes the first group: write those before yours as (?:…)')
  if (/[ims]/.test(textOf(spec.flags))) doubts.push('the flags of the pattern are not carried over')
  return isPattern(pattern) ? { from: `regex:${pattern}` } : undefined
}

/** Adds `extract` to a step, and its names to the scope. @returns whether a user ends where nothing is found */
export function addCaptures(step: Written, written: unknown, place: string, reading: Reading): boolean {
  const { remarks, values, scope } = reading
  const extract: Written = {}
  let ends = false
  for (const [index, one] of listOf(written).entries()) {
    const spec = mapOf(one)
    const doubts: string[] = []
    const source = typeof spec.as === 'string' ? sourceOf(spec, doubts) : undefined
    if (source === undefined) {
      remarks.leftOut(
        `${place}.capture[${index}]`,
        'has no "as", or a path or pattern that is not read here: write an extract',
      )
      continue
    }
    if (spec.transform !== undefined) doubts.push('its transform is not carried over')
    const isStrict = typeof spec.strict === 'boolean' ? spec.strict : reading.strictCapture
    const take = (as: string, from: string): Value => {
      const slot = values.nameOf(as)
      extract[slot] = isStrict && !source.random ? from : { ...source, from, ...(!isStrict && { default: '' }) }
      const isText = !from.startsWith('json:') || /(token|name|email|uuid|url)$/i.test(as)
      const isPath = /(url|uri|path|link|href|location)$/i.test(as)
      // A second extraction would draw another, or keep its value where a later capture gives a new one.
      if (isText || source.random || values.capturedAgain.has(textOf(spec.as)))
        return { slot, kind: isText ? 'text' : 'unknown', isPath }
      const typed = (): Value => {
        const twin = values.nameOf(`${as}Json`, 'typed')
        extract[twin] = { from, asJson: true, ...(!isStrict && { default: '' }) }
        return { slot: twin, kind: 'json' }
      }
      return { slot, kind: 'unknown', isPath, typed }
    }
    const as = textOf(spec.as)
    // Templates here do not look into values: a part that is named later is extracted too.
    const part = (path: string): Value | undefined => {
      const inner = source.from.startsWith('json:') ? jsonPathOf(source.from.slice(5) + path) : undefined
      if (inner === undefined) return undefined
      const value = take(as + path, `json:${inner}`)
      return source.random ? { ...value, doubt: `each part of ${as} is drawn by itself` } : value
    }
    const value = take(as, source.from)
    scope.set(as, { ...value, part })
    step.extract = extract
    ends ||= isStrict
    count(remarks, extract, doubts, value.slot)
  }
  return ends
}

function matchOf(spec: Fields, templates: Templates): Written | undefined {
  const source = spec.value === undefined ? undefined : sourceOf(spec, templates.doubts)
  const [, kind, path = ''] = /^(json|xpath|header):(.*)$/s.exec(source?.from ?? '') ?? []
  if (kind === undefined) return undefined
  const value = typeof spec.value === 'string' ? templates.text(spec.value) : spec.value
  return typeof value === 'object' ? undefined : { [kind === 'header' ? 'headers' : kind]: { [path]: value } }
}

/** All statuses but these. */
function statusesBut(codes: readonly number[]): (string | number)[] {
  const bounds = [99, ...codes.toSorted((a, b) => a - b), 600]
  return bounds.slice(1).flatMap((next, at) => {
    const from = (bounds[at] as number) + 1
    return from >= next ? [] : [from === next - 1 ? from : `${from}-${next - 1}`]
  })
}

function expectationOf(kind: string, value: unknown, templates: Templates, step: Written): Written | undefined {
  const items = listOf(value)
  switch (kind) {
    case 'statusCode':
    case 'notStatusCode': {
      const codes = items.map((one) => numberOf(one) ?? 0)
      if (codes.length === 0 || codes.some((code) => code < 100 || code > 599)) return undefined
      return { status: kind === 'notStatusCode' ? statusesBut(codes) : codes.length > 1 ? codes : codes[0] }
    }
    case 'contentType':
      return { headers: { 'content-type': value === 'json' ? { contains: 'json' } : templates.text(value) } }
    case 'hasHeader':
      return { headers: { [textOf(value)]: { exists: true } } }
    case 'headerEquals':
      return { headers: { [textOf(items[0])]: templates.text(items[1]) } }
    case 'hasProperty':
    case 'notHasProperty': {
      const path = jsonPathOf(value)
      return path === undefined ? undefined : { json: { [path]: { exists: kind === 'hasProperty' } } }
    }
    case 'matchesRegexp':
      return isPattern(textOf(value)) ? { body: { matches: textOf(value) } } : undefined
    case 'equals':
      return items.length === 2
        ? (equalOf(items, templates, step) ?? equalOf(items.toReversed(), templates, step))
        : undefined
    default:
      return undefined
  }
}

/** Checks are of answers: one of the two has to be what this step has captured. */
function equalOf([one, other]: readonly unknown[], templates: Templates, step: Written): Written | undefined {
  const name = /^\{\{\s*(\S+?)\s*\}\}$/.exec(textOf(one))?.[1]
  const slot = name === undefined ? undefined : templates.named(name)?.slot
  const taken = mapOf(step.extract)[slot ?? '']
  const [, kind, path = ''] = /^(json|header):(.*)$/s.exec(textOf(mapOf(taken).from ?? taken)) ?? []
  if (kind === undefined) return undefined
  return { [kind === 'json' ? kind : 'headers']: { [path]: typeof other === 'number' ? other : templates.text(other) } }
}

/** Adds `expect` to a step. @returns whether a user ends where one does not hold */
export function addChecks(step: Written, request: Fields, place: string, reading: Reading): boolean {
  const { remarks, values, scope } = reading
  const checks: Written[] = []
  const add = (where: string, doubts: string[], make: (templates: Templates) => Written | undefined): boolean => {
    const templates = new Templates(values, scope)
    const check = make(templates)
    if (check === undefined)
      remarks.leftOut(`${place}.${where}`, 'is no check that there is here: write it as an expect')
    else count(remarks, check, [...doubts, ...templates.doubts])
    return check !== undefined && checks.push(check) > 0
  }
  let ends = false
  for (const [index, one] of listOf(request.match).entries()) {
    const spec = mapOf(one)
    if (add(`match[${index}]`, [], (templates) => matchOf(spec, templates))) ends ||= spec.strict !== false
  }
  const doubts = reading.expects ? [] : ['Artillery did not check this, without its plugin expect']
  const own = listOf(request.expect)
  const isUsual = reading.expects200 && own.length === 0 && 'http' in step
  for (const [index, one] of (isUsual ? [{ statusCode: 200 }] : own).entries()) {
    const entries = Object.entries(mapOf(one))
    if (entries.length === 0) add(`expect[${index}]`, [], () => undefined)
    for (const [kind, value] of entries) {
      add(`expect[${index}].${kind}`, doubts, (templates) => expectationOf(kind, value, templates, step))
    }
  }
  if (checks.length > 0) step.expect = checks.length === 1 ? checks[0] : checks
  return ends
}
