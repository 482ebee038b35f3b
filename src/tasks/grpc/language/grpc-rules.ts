/** What the shape of the `grpc` task cannot say. Takes raw input, and skips what the shape has refused. */

import type { Problem, Remark } from '../../../base/errors.ts'
import { LIMITS } from '../../../base/limits.ts'
import { isMap, type RawMap, rawDuration } from '../../../suite/notation/raw.ts'
import {
  isCredentialHeader,
  looksLikeReference,
  parseReference,
  REFERENCE_HINT,
} from '../../../suite/notation/references.ts'
import { RESERVED_HEADERS } from '../../../suite/notation/reserved-headers.ts'
import { formatPath, show, showKey } from '../../../suite/notation/show.ts'
import { parseSize } from '../../../suite/notation/units.ts'
import { isSigned } from '../../../suite/templates/placed-text.ts'
import { isTemplate } from '../../../suite/templates/template.ts'
import { endpointProblems } from '../../common/language/endpoint.ts'
import type { RulesAround } from '../../language.ts'
import { fitsMetadata, readMethod } from './grpc-parameters.ts'
import { ENDPOINT } from './grpc-schema.ts'

type Finding = Omit<Problem, 'path'>

const LARGEST_MESSAGE = 256 * 1024 * 1024
const OWN_METADATA = [...RESERVED_HEADERS, 'content-type', 'te', 'host', 'proxy-connection']
const OWN_KEYS: Readonly<Record<string, string>> = {
  'grpc-timeout': 'write `deadline`',
  'grpc-encoding': 'write `compression`',
  'grpc-accept-encoding': 'remove it: gzip is always taken',
}

export function grpcProblems(raw: unknown, around: RulesAround): Remark[] {
  if (!isMap(raw)) return []
  const { path, target } = around
  const problems: Remark[] = []
  const add = (where: readonly string[], finding: Finding | undefined): void => {
    if (finding !== undefined) problems.push({ path: formatPath([...path, ...where]), ...finding })
  }
  const { url = target === undefined ? undefined : '/', method, metadata, stop } = raw
  if (url === undefined) {
    add([], {
      message: 'there is no server to call',
      hint: `write \`url: ${ENDPOINT.example}\`, or give the suite a \`target\``,
    })
  } else if (typeof url === 'string' && /[?#]|\{\{(?!\s*env\.)/.test(url)) {
    add(['url'], {
      message: 'the URL of a server has no query and no values',
      hint: `write it like ${ENDPOINT.example}`,
    })
  }
  for (const problem of endpointProblems(
    { ...raw, url, headers: metadata, connections: undefined },
    around,
    ENDPOINT,
  )) {
    problems.push({
      ...problem,
      path: problem.path.replace(formatPath([...path, 'headers']), formatPath([...path, 'metadata'])),
    })
  }
  add(['auth'], queryKeyProblem([raw.auth, ...around.auth.map((one) => one.raw)].find((one) => one !== undefined)))
  if (typeof method === 'string' && readMethod(method) === undefined) {
    const hint = 'write package, service and method, as shop.v1.Shop/GetProduct'
    add(['method'], { message: `${show(method)} is not the name of a method`, hint })
  }
  if (raw.message !== undefined && raw.messages !== undefined) {
    add(['messages'], { message: '`message` and `messages` are both given', hint: 'keep one of them' })
  }
  if (raw.importPaths !== undefined && raw.proto === undefined) {
    add(['importPaths'], { message: 'there are no files to look among', hint: 'name them in `proto`, or remove it' })
  }
  if (isMap(stop) && Object.keys(stop).length === 0) {
    add(['stop'], { message: 'nothing says when to stop', hint: 'write { messages: 10 } or { after: 5s }' })
  }
  add(['timeout'], timeoutProblem(raw))
  add(['maxMessageSize'], sizeProblem(raw.maxMessageSize))
  const names = Object.keys(isMap(metadata) ? metadata : {})
  if (names.length > LIMITS.headers) {
    add(['metadata'], {
      message: `${names.length} entries; at most ${LIMITS.headers} are allowed`,
      hint: 'remove some',
    })
  }
  for (const name of names.slice(0, LIMITS.headers)) {
    add(['metadata', name], nameProblem(name, names) ?? valueProblem(name.toLowerCase(), (metadata as RawMap)[name]))
  }
  return problems
}

function queryKeyProblem(auth: unknown): Finding | undefined {
  if (!isMap(auth) || !isMap(auth.apiKey) || auth.apiKey.query === undefined) return undefined
  return {
    message: 'a call has no query to carry the key',
    hint: 'give this step `auth: { apiKey: { header: …, value: … } }`',
  }
}

function timeoutProblem({ timeout, deadline, stop }: RawMap): Finding | undefined {
  const timeoutMs = rawDuration(timeout)
  const [key, other] =
    deadline === undefined ? ['stop.after', isMap(stop) ? stop.after : undefined] : ['deadline', deadline]
  if (timeoutMs === undefined || timeoutMs > (rawDuration(other) ?? 0)) return undefined
  return { message: `${timeout} is over before \`${key}\` is`, hint: 'make it longer, or remove it' }
}

function sizeProblem(size: unknown): Finding | undefined {
  if (typeof size !== 'string' && typeof size !== 'number') return undefined
  const parsed = parseSize(size)
  if (!parsed.ok) return { message: parsed.message, hint: parsed.hint }
  if (parsed.value >= 1 && parsed.value <= LARGEST_MESSAGE) return undefined
  return { message: `${size} is not allowed`, hint: 'allowed are 1B to 256MiB' }
}

function nameProblem(name: string, names: readonly string[]): Finding | undefined {
  const lower = name.toLowerCase()
  if (name === '__proto__' || !/^[\w.-]+$/.test(name)) {
    return {
      message: `${show(name)} is not a name of metadata`,
      hint: 'use letters, digits, dashes, dots and underscores',
    }
  }
  if (OWN_METADATA.includes(lower) || Object.hasOwn(OWN_KEYS, lower)) {
    return { message: 'the call sets this itself', hint: OWN_KEYS[lower] ?? 'remove it' }
  }
  if (names.find((one) => one.toLowerCase() === lower) === name) return undefined
  return { message: `${showKey(name)} is given twice, in different letter case`, hint: 'remove one' }
}

function valueProblem(name: string, value: unknown): Finding | undefined {
  if (typeof value !== 'string') return undefined
  const isReference = parseReference(value) !== undefined
  if (isCredentialHeader(name.replace(/-bin$/, '')) && !isSigned(value)) {
    // Which values may stand in the template is a rule of its place.
    if (isReference || /^([A-Za-z][A-Za-z\d-]{0,30} )?\{\{[^{}]+\}\}$/.test(value)) return undefined
    const message = looksLikeReference(value)
      ? 'the reference to a credential is malformed'
      : 'a literal credential is not allowed'
    return { message, hint: `${REFERENCE_HINT}; or a value that an earlier step extracts, as Bearer {{token}}` }
  }
  if (isReference) {
    const hint = 'only names that carry credentials, such as authorization or x-api-key, take references'
    return { message: `${show(value)} would be sent as it stands, not resolved`, hint }
  }
  if (isTemplate(value) || fitsMetadata(name, value)) return undefined
  if (name.endsWith('-bin')) return { message: `${show(value)} is not base64`, hint: 'write the bytes in base64' }
  const hint = 'use ASCII without blanks at the ends; or base64, under a name that ends in -bin'
  return { message: `${show(value)} has characters that metadata cannot carry`, hint }
}
