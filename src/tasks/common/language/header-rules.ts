/** Headers as suites write them: what their shape cannot say, and where they take templates. Takes raw input. */

import type { Problem } from '../../../base/errors.ts'
import { LIMITS } from '../../../base/limits.ts'
import { isMap } from '../../../suite/notation/raw.ts'
import {
  isCredentialHeader,
  looksLikeReference,
  parseReference,
  REFERENCE_HINT,
} from '../../../suite/notation/references.ts'
import { RESERVED_HEADERS } from '../../../suite/notation/reserved-headers.ts'
import { formatPath, oneOf, show, showKey } from '../../../suite/notation/show.ts'
import { isSigned, type PlacedText } from '../../../suite/templates/placed-text.ts'
import { isTemplate, parseTemplate } from '../../../suite/templates/template.ts'

type Path = readonly PropertyKey[]

export function headerProblems(headers: Readonly<Record<string, unknown>>, path: Path): Problem[] {
  const names = Object.keys(headers)
  const problems: Problem[] = []
  if (names.length > LIMITS.headers) {
    const message = `${names.length} headers; at most ${LIMITS.headers} are allowed`
    problems.push({ path: formatPath(path), message, hint: 'remove some' })
  }
  const seen = new Set<string>()
  for (const name of names.slice(0, LIMITS.headers)) {
    const values = Array.isArray(headers[name]) ? headers[name] : [headers[name]]
    const problem = nameProblem(name, seen) ?? severalProblem(name, values)
    seen.add(name.toLowerCase())
    const found = problem === undefined ? values.map((value) => valueProblem(name, value)) : [problem]
    for (const one of found) if (one !== undefined) problems.push({ path: formatPath([...path, name]), ...one })
  }
  return problems
}

function nameProblem(name: string, seen: ReadonlySet<string>): Omit<Problem, 'path'> | undefined {
  // `__proto__` is made of the right characters, but is lost wherever maps are copied.
  if (name === '__proto__' || !/^[!#$%&'*+.^_`|~0-9A-Za-z-]+$/.test(name)) {
    const hint = name.includes(':') ? 'write a space after the colon' : 'use letters, digits and dashes'
    return { message: `${show(name)} is not a header name`, hint }
  }
  if (RESERVED_HEADERS.includes(name.toLowerCase())) {
    const instead = name.toLowerCase() === 'connection' ? '; `connections: perRequest` has it closed each time' : ''
    const hint = `remove it: ${oneOf(RESERVED_HEADERS)} cannot be set${instead}`
    return { message: 'the connection sets this header itself', hint }
  }
  if (!seen.has(name.toLowerCase())) return undefined
  return { message: `${showKey(name)} is given twice, in different letter case`, hint: 'remove one' }
}

/** References are resolved as whole values. */
function severalProblem(name: string, values: readonly unknown[]): Omit<Problem, 'path'> | undefined {
  if (values.length < 2 || !values.some((value) => typeof value === 'string' && looksLikeReference(value)))
    return undefined
  return { message: `${showKey(name)} has several values, and a reference among them`, hint: 'give one value' }
}

const ANSWER_HINT =
  'a credential is a reference (`Bearer env:NAME`), or a value that an earlier step extracts (`Bearer {{token}}`), and nothing else'

function valueProblem(name: string, value: unknown): Omit<Problem, 'path'> | undefined {
  if (typeof value !== 'string') return undefined
  if (isCredentialHeader(name) && !isSigned(value)) {
    if (parseReference(value) !== undefined || isAnswerCredential(name, value)) return undefined
    const what = looksLikeReference(value)
      ? 'the reference to a credential is malformed'
      : 'a literal credential is not allowed'
    return { message: what, hint: isTemplate(value) ? ANSWER_HINT : REFERENCE_HINT }
  }
  if (parseReference(value) !== undefined) {
    const hint = 'only headers that carry credentials, such as authorization, cookie or x-api-key, take references'
    return { message: `${show(value)} would be sent as it stands, not resolved`, hint }
  }
  if (/^[\t\x20-\x7e\x80-\xff]*$/.test(value)) return undefined
  return { message: `${show(value)} has characters that a header cannot carry`, hint: 'use Latin-1 characters' }
}

/** Whether the value of a header that carries credentials is made of values of answers, with nothing of its own. */
function isAnswerCredential(name: string, value: string): boolean {
  const parsed = parseTemplate(value)
  if (!parsed.ok || parsed.parts.every((part) => typeof part === 'string')) return false
  const literals = parsed.parts.map((part) => (typeof part === 'string' ? part : '{}')).join('')
  if (name.toLowerCase() === 'cookie') return /^[\w!#$%&'*+.^`|~-]+=\{\}(; ?[\w!#$%&'*+.^`|~-]+=\{\})*$/.test(literals)
  return /^([A-Za-z][A-Za-z0-9-]{0,30} )?\{\}$/.test(literals)
}

/** @param seesBody whether values may be made of the body of the request */
export function textsOfHeaders(headers: unknown, path: Path, seesBody: boolean): PlacedText[] {
  return Object.entries(isMap(headers) ? headers : {}).flatMap(([name, value]) =>
    textsOfHeader(name, value, [...path, name], seesBody),
  )
}

function textsOfHeader(name: string, value: unknown, path: Path, seesBody: boolean): PlacedText[] {
  if (Array.isArray(value)) return value.flatMap((one, index) => textsOfHeader(name, one, [...path, index], seesBody))
  const literal = { value, path, place: null }
  // Which of the hosts at an address is meant is as literal as the address.
  const own = name.toLowerCase() === 'host' ? [literal] : []
  if (typeof value !== 'string') return own
  if (looksLikeReference(value)) return [...own, literal]
  const answersOnly = isCredentialHeader(name) && !isSigned(value)
  return [...own, { value, path, place: { forms: ['url'], answersOnly, seesBody } }]
}
