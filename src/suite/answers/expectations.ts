/** `expect`: what an answer must be like. Each expectation is a check, counted as passed or failed. */

import * as z from 'zod'
import type { Problem, Remark } from '../../base/errors.ts'
import { LIMITS } from '../../base/limits.ts'
import type { AnswerPart, Expectation, Test } from '../contents/journey-spec.ts'
import { issueText, strayKeys } from '../notation/issues.ts'
import { refuseName } from '../notation/name-leaf.ts'
import { isMap, type RawMap } from '../notation/raw.ts'
import { formatPath, show } from '../notation/show.ts'
import { STATUS_CODES, statusCode } from '../notation/status-codes.ts'
import { closest } from '../notation/suggest.ts'
import { formatDuration, parseDuration } from '../notation/units.ts'
import { slotsOf } from '../templates/template.ts'
import { namedPart, parseAnswerPart } from './answer-part.ts'
import { oddTests, readTests, valueTestSchema } from './value-test.ts'

export const STATUS_HINT = 'write 200, "2xx", 200-299, or a list of them'

const status = z.union([z.int().min(0).max(599), z.string()])

const DURATION_HINT = 'write a comparison with a duration, for example "<500ms"'
const notDuration = (given: unknown): string => `${show(given)} is not a condition of a duration`

/** What an answer can be asked, as suites write it. */
export const answerTests = {
  status: z
    .union([status, z.array(status).min(1)], {
      error: ({ input }) => issueText([`${show(input)} is not a status`], STATUS_HINT),
    })
    .meta({
      title: 'Status',
      description:
        'A status, a class of them, or a list. It takes the place of the rule that 400 and more is a failure. Of remote calls: a code, by name or number, where all but OK would be one.',
      examples: [200, '2xx', [200, 201], 'NOT_FOUND'],
    })
    .optional(),
  duration: z
    .string({ error: ({ input }) => issueText([notDuration(input)], DURATION_HINT) })
    .optional()
    .meta({ title: 'Duration', description: 'From the send to the end of the answer.', examples: ['<500ms'] }),
  headers: z
    .record(z.string(), valueTestSchema)
    .optional()
    .meta({ title: 'Headers', examples: [{ 'content-type': { contains: 'json' } }] }),
  cookies: z.record(z.string(), valueTestSchema).optional().meta({ title: 'Cookies that the answer sets' }),
  json: z
    .record(z.string(), valueTestSchema)
    .optional()
    .meta({
      title: 'JSON',
      description: 'Tests by JSONPath, of which the first match counts.',
      examples: [{ '$.total': { above: 0 }, '$.user': '{{user}}' }],
    }),
  css: z
    .record(z.string(), valueTestSchema)
    .optional()
    .meta({
      title: 'CSS selectors',
      description: 'Tests of HTML or XML: of the text of the first element that a selector finds, or of an attribute.',
      examples: [{ h1: 'Welcome', 'a.next @href': { exists: true } }],
    }),
  xpath: z
    .record(z.string(), valueTestSchema)
    .optional()
    .meta({
      title: 'XPath',
      description: 'Tests of HTML or XML: of the text of the first node that an XPath finds, or of what it gives.',
      examples: [{ '//soap:Body//Price': { above: 0 }, 'count(//item)': 3 }],
    }),
  url: valueTestSchema.optional().meta({
    title: 'URL',
    description: 'That was answered, after redirects the last one: a text that it contains, or operators.',
    examples: ['/welcome'],
  }),
  body: valueTestSchema.optional().meta({ title: 'Body', description: 'A text that it contains, or operators.' }),
  regex: z
    .union([z.string(), z.array(z.string()).min(1)])
    .optional()
    .meta({ title: 'Regular expression', description: 'The body has a match.', examples: ['order-\\d+'] }),
} as const

const expectMap = z.strictObject(answerTests)
const namedMap = z.strictObject({
  name: z
    .string()
    .min(1)
    .max(LIMITS.checkNameLength)
    .refine((name) => slotsOf(name).length === 0, refuseName)
    .optional()
    .meta({ title: 'Name', description: 'In the report.' }),
  ...answerTests,
})

/** What other tools call what is asked of answers. */
const ANSWER_WORDS = {
  ...{ statusCode: 'status', code: 'status', responseCode: 'status' },
  ...{ responseTime: 'duration: <500ms', maxResponseTime: 'duration: <500ms', latency: 'duration: <500ms' },
  ...{ time: 'duration: <500ms', contentType: 'headers: { content-type: { contains: json } }' },
  ...{ jsonPath: 'json', hasProperty: 'json', hasHeader: 'headers', cookie: 'cookies' },
  ...{ contains: 'body', text: 'body', substring: 'body', matches: 'regex', matchesRegexp: 'regex', pattern: 'regex' },
}
strayKeys.add(expectMap, { synonyms: ANSWER_WORDS })
strayKeys.add(namedMap, { synonyms: ANSWER_WORDS })

/** What an answer must be like. */
export const expectSchema = z.union([expectMap, z.array(namedMap).min(1)]).meta({
  id: 'expect',
  title: 'Expect',
  description:
    'What the answer must be like: a map, or a list of maps with names of their own. Each check is counted; one that does not hold fails the request as `check:NAME`.',
  examples: [{ status: 200, json: { '$.ok': true }, duration: '<500ms' }],
})

/** Expectations that were read, and what is wrong with the others. */
export interface ReadExpectations {
  readonly expectations: readonly Expectation[]
  readonly problems: readonly Remark[]
}

interface Draft {
  readonly name: string
  readonly part: AnswerPart
  readonly test: Test
}

/** Reads `expect` as it is written; skips what its shape has refused. */
export function readExpectations(raw: unknown, path: readonly PropertyKey[]): ReadExpectations {
  const drafts: Draft[] = []
  const problems: Remark[] = []
  const add = (map: RawMap, at: readonly PropertyKey[]): void => {
    const read = readMap(map, at)
    drafts.push(...withName(read.drafts, map.name))
    problems.push(...read.problems)
    if (read.drafts.length === 0 && read.problems.length === 0 && isEmpty(map)) {
      problems.push({ path: formatPath(at), message: 'nothing is expected', hint: 'for example { status: 200 }' })
    }
  }
  if (isMap(raw)) add(raw, path)
  if (Array.isArray(raw)) for (const [index, map] of raw.entries()) if (isMap(map)) add(map, [...path, index])
  if (drafts.length > LIMITS.expectations) {
    const message = `${drafts.length} checks; at most ${LIMITS.expectations} are allowed`
    problems.push({ path: formatPath(path), message, hint: 'remove some' })
  }
  return { expectations: distinct(drafts), problems }
}

/** Whether there is nothing but a name. What stands there and cannot be read has a problem of its own. */
function isEmpty(map: RawMap): boolean {
  return Object.entries(map).every(
    ([key, value]) => key === 'name' || value === undefined || (isMap(value) && Object.keys(value).length === 0),
  )
}

/** The name that was given; with what is asked behind it where it is of several. */
function withName(drafts: readonly Draft[], name: unknown): readonly Draft[] {
  if (typeof name !== 'string') return drafts
  return drafts.map((draft) => ({ ...draft, name: drafts.length === 1 ? name : `${name}: ${draft.name}` }))
}

/** Names are unique in their step, and no longer than the limit. */
function distinct(drafts: readonly Draft[]): readonly Expectation[] {
  const taken = new Set<string>()
  return drafts.map(({ name, part, test }) => {
    const tidy = name.replaceAll(/\s+/g, ' ').slice(0, LIMITS.checkNameLength)
    let unique = tidy
    for (let copy = 2; taken.has(unique); copy++) unique = `${tidy.slice(0, LIMITS.checkNameLength - 6)} (${copy})`
    taken.add(unique)
    return { name: unique, part, test }
  })
}

/** What is searched for a text that stands alone. */
function isWhole({ kind }: AnswerPart): boolean {
  return kind === 'body' || kind === 'url'
}

function readMap(map: RawMap, path: readonly PropertyKey[]): { drafts: Draft[]; problems: Remark[] } {
  const drafts: Draft[] = []
  const problems: Remark[] = []
  const addTests = (said: string, part: AnswerPart, raw: unknown, at: readonly PropertyKey[]): void => {
    const { tests, problems: wrong } = readTests(raw, at, isWhole(part) ? 'contains' : 'equals')
    problems.push(...wrong)
    for (const { test, words } of tests) {
      drafts.push({ name: `${said} ${words}`, part, test })
      problems.push(...oddTests(part, test, !isMap(raw), at))
    }
  }
  const addNamed = (
    key: 'headers' | 'cookies' | 'json' | 'css' | 'xpath',
    kind: 'header' | 'cookie' | 'json' | 'css' | 'xpath',
  ): void => {
    for (const [name, raw] of Object.entries(isMap(map[key]) ? map[key] : {})) {
      const part = namedPart(kind, name)
      const at = [...path, key, name]
      if (!part.ok) problems.push({ path: formatPath(at), message: part.message, hint: part.hint })
      else addTests(`${kind} ${name}`, part.value, raw, at)
    }
  }
  const addRead = (read: Draft | Problem | undefined): void => {
    if (read === undefined) return
    if ('part' in read) drafts.push(read)
    else problems.push(read)
  }
  if (map.status !== undefined) addRead(readStatus(map.status, [...path, 'status']))
  if (map.duration !== undefined) addRead(readDuration(map.duration, [...path, 'duration']))
  addNamed('headers', 'header')
  addNamed('cookies', 'cookie')
  addNamed('json', 'json')
  addNamed('css', 'css')
  addNamed('xpath', 'xpath')
  for (const kind of ['body', 'url'] as const) {
    if (map[kind] !== undefined) addTests(kind, { kind }, map[kind], [...path, kind])
  }
  for (const raw of [map.regex ?? []].flat()) addRead(readRegex(raw, [...path, 'regex']))
  return { drafts, problems }
}

function readStatus(raw: unknown, path: readonly PropertyKey[]): Draft | Problem | undefined {
  const ranges: (readonly [number, number])[] = []
  for (const one of [raw].flat()) {
    if (typeof one !== 'number' && typeof one !== 'string') return undefined
    const range = statusRange(String(one))
    if (range === undefined) {
      const meant = closest(String(one), STATUS_CODES)
      const other = /^[a-z_]+$/i.test(String(one))
        ? `${STATUS_HINT}; of a remote call a code, as NOT_FOUND`
        : STATUS_HINT
      const hint = meant === undefined ? other : `did you mean ${meant}?`
      return { path: formatPath(path), message: `${show(one)} is not a status`, hint }
    }
    ranges.push(range)
  }
  const name = `status ${[raw].flat().join(' or ')}`
  return { name, part: { kind: 'status' }, test: { kind: 'within', ranges } }
}

/** The statuses that `503`, `5xx`, `500-504` or `NOT_FOUND` means; undefined for what means none. */
export function statusRange(text: string): readonly [number, number] | undefined {
  const code = statusCode(text)
  if (code !== undefined) return [code, code]
  const [, hundred] = /^([1-5])xx$/i.exec(text) ?? []
  if (hundred !== undefined) return [Number(hundred) * 100, Number(hundred) * 100 + 99]
  const [, from, to = from] = /^([1-5]\d\d)(?:\s*-\s*([1-5]\d\d))?$/.exec(text) ?? []
  return from === undefined || Number(to) < Number(from) ? undefined : [Number(from), Number(to)]
}

const COMPARISONS = { '<': 'below', '<=': 'atMost', '>': 'above', '>=': 'atLeast' } as const

function readDuration(raw: unknown, path: readonly PropertyKey[]): Draft | Problem | undefined {
  if (typeof raw !== 'string') return undefined
  const [, operator = '', length = ''] = /^\s*(<=?|>=?)\s*(.*?)\s*$/.exec(raw) ?? []
  const parsed = parseDuration(length)
  if (operator === '' || !parsed.ok) {
    return { path: formatPath(path), message: notDuration(raw), hint: DURATION_HINT }
  }
  const kind = COMPARISONS[operator as keyof typeof COMPARISONS]
  const name = `duration ${operator}${formatDuration(parsed.value)}`
  return { name, part: { kind: 'duration' }, test: { kind, number: parsed.value } }
}

function readRegex(raw: unknown, path: readonly PropertyKey[]): Draft | Problem | undefined {
  if (typeof raw !== 'string') return undefined
  const part = parseAnswerPart(`regex:${raw}`)
  if (!part.ok) return { path: formatPath(path), message: part.message, hint: part.hint }
  return { name: `regex ${raw}`, part: part.value, test: { kind: 'exists' } }
}
