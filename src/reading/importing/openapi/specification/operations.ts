/** The operations of a specification, in one form for OpenAPI 3 and Swagger 2. */

import { isMap, listOf, mapOf, type RawMap } from '../../../../suite/notation/raw.ts'
import type { Remarks } from '../../common/remarks.ts'
import { type References, textOf } from './references.ts'

export interface Parameter {
  readonly name: string
  readonly in: string
  readonly isRequired: boolean
  readonly style: string
  readonly explodes: boolean
  /** It is sent as JSON, whatever its style. */
  readonly isJson: boolean
  /** With `schema`, `example` and `examples`. */
  readonly media: RawMap
}

export interface Operation {
  readonly method: string
  readonly path: string
  /** For people: `GET /things/{id}`. */
  readonly place: string
  readonly id: string
  readonly parameters: readonly Parameter[]
  /** By media type. */
  readonly bodies: RawMap
  /** Answers that are no errors, by status. */
  readonly answers: ReadonlyMap<string, RawMap>
  readonly servers: readonly unknown[]
  readonly raw: RawMap
}

const METHODS = ['get', 'head', 'options', 'post', 'put', 'patch', 'delete']
const COLLECTIONS = new Map([
  ['ssv', 'spaceDelimited'],
  ['pipes', 'pipeDelimited'],
  ['tsv', 'tabDelimited'],
])

export const isJsonType = (type: string): boolean => /^[^;]*[/+]json\s*(;|$)/i.test(type)

export function readOperations(references: References, remarks: Remarks): Operation[] {
  const { root } = references
  const operations: Operation[] = []
  for (const [path, written] of Object.entries(references.follow(root.paths))) {
    if (path.startsWith('x-')) continue
    const item = { ...references.follow(written), ...mapOf(written) }
    for (const method of [...METHODS, 'trace', 'query']) {
      if (!isMap(item[method])) continue
      const place = `${method.toUpperCase()} ${path}`
      if (METHODS.includes(method)) operations.push(readOperation(method, path, item, references))
      else remarks.leftOut(place, 'suites do not have this method')
      if (isMap(item[method].callbacks)) remarks.leftOut(place, 'its callbacks: the server makes those requests')
    }
    for (const method of Object.keys(mapOf(item.additionalOperations)))
      remarks.leftOut(`${method} ${path}`, 'suites do not have this method')
  }
  for (const name of Object.keys(mapOf(root.webhooks))) {
    remarks.leftOut(`webhooks.${name}`, 'a webhook: the server makes that request')
  }
  return operations
}

function readOperation(method: string, path: string, item: RawMap, references: References): Operation {
  const raw = references.follow(item[method])
  const all = [...listOf(item.parameters), ...listOf(raw.parameters)].map((one) => references.follow(one))
  // Templates of the path that nobody has described are parameters all the same.
  const implied = [...path.matchAll(/\{([^{}]+)\}/g)].map(([, name]): RawMap => ({ name, in: 'path' }))
  const used = all.filter((one) => one.in !== 'path' || path.includes(`{${textOf(one.name)}}`))
  const given = [
    ...new Map([...implied, ...used].map((one) => [`${textOf(one.in)} ${textOf(one.name)}`, one])).values(),
  ]
  const isSwagger = references.root.swagger !== undefined
  const answers = Object.entries(mapOf(raw.responses)).filter(([status]) => /^[23](\d\d|xx)$/i.test(status))
  return {
    method: method.toUpperCase(),
    path: path.startsWith('/') ? path : `/${path}`,
    place: `${method.toUpperCase()} ${path}`,
    id: textOf(raw.operationId),
    parameters: given
      .filter(
        (one) =>
          textOf(one.name) !== '' && ['path', 'query', 'querystring', 'header', 'cookie'].includes(textOf(one.in)),
      )
      .map(isSwagger ? swaggerParameter : parameter),
    bodies: isSwagger
      ? swaggerBodies(given, listOf(raw.consumes ?? references.root.consumes).map(textOf))
      : mapOf(references.follow(raw.requestBody).content),
    answers: new Map(answers.map(([status, answer]) => [status.toLowerCase(), references.follow(answer)])),
    servers: listOf(raw.servers ?? item.servers),
    raw,
  }
}

function parameter(raw: RawMap): Parameter {
  const style = textOf(raw.style) || (/^(query|querystring|cookie)$/.test(textOf(raw.in)) ? 'form' : 'simple')
  const [type = '', content] = Object.entries(mapOf(raw.content))[0] ?? []
  return {
    name: textOf(raw.name),
    in: textOf(raw.in),
    isRequired: raw.required === true || raw.in === 'path',
    style,
    explodes: typeof raw.explode === 'boolean' ? raw.explode : style === 'form',
    isJson: isJsonType(type),
    media: { ...raw, ...mapOf(content) },
  }
}

function swaggerParameter(raw: RawMap): Parameter {
  const media = { schema: raw.schema ?? raw, example: raw['x-example'] ?? raw.example }
  return { ...parameter({ ...raw, ...swaggerStyle(raw) }), media }
}

function swaggerStyle({ collectionFormat }: RawMap): RawMap {
  return { style: COLLECTIONS.get(textOf(collectionFormat)), explode: collectionFormat === 'multi' }
}

function swaggerBodies(parameters: readonly RawMap[], consumes: readonly string[]): RawMap {
  const body = parameters.find((one) => one.in === 'body')
  if (body !== undefined) {
    const types = consumes.length > 0 ? consumes : ['application/json']
    return Object.fromEntries(types.map((type) => [type, { schema: body.schema, example: body['x-example'] }]))
  }
  const fields = parameters.filter((one) => one.in === 'formData')
  if (fields.length === 0) return {}
  const byName = (made: (field: RawMap) => RawMap) =>
    Object.fromEntries(fields.map((one) => [textOf(one.name), made(one)]))
  const schema = {
    type: 'object',
    required: fields.filter((one) => one.required === true).map((one) => one.name),
    properties: byName((one) => ({ ...one, example: one['x-example'] ?? one.example })),
  }
  const form = 'application/x-www-form-urlencoded'
  const isMultipart =
    fields.some((one) => one.type === 'file') || (consumes.includes('multipart/form-data') && !consumes.includes(form))
  return { [isMultipart ? 'multipart/form-data' : form]: { schema, encoding: byName(swaggerStyle) } }
}

/** What is told of the JSON of the first good answer: `schema`, `example`, `examples`. */
export function answerMedia({ answers }: Operation): RawMap {
  const answer = answers.get('201') ?? [...answers.values()][0] ?? {}
  const json = (byType: unknown) =>
    Object.entries(mapOf(byType)).find(([type]) => isJsonType(type) || type === '*/*')?.[1]
  return isMap(answer.content) ? mapOf(json(answer.content)) : { schema: answer.schema, example: json(answer.examples) }
}
