/** The API's OpenAPI 3.1 document, made from the route table. */

import { ERROR_KINDS, type ErrorCode } from '../base/errors.ts'
import { FORM_MEDIA_TYPE, SUITE_MEDIA_TYPES } from './bodies/suite-body.ts'
import type { MediaType, Route } from './routes/route.ts'
import { ROUTES } from './routes/routes.ts'
import type { SchemaName } from './schemas/parts/schema-names.ts'
import { ref, type Schema } from './schemas/parts/schema-parts.ts'
import { SCHEMAS } from './schemas/schemas.ts'

const JSON_TYPE = 'application/json'

/** Errors any route behind the access check may answer. */
const COMMON_ERRORS: readonly ErrorCode[] = ['UNAUTHORIZED', 'FORBIDDEN', 'INTERNAL']

/** @param version version of the program */
export function openapiDocument(version: string): Schema {
  const paths: Record<string, Record<string, Schema>> = {}
  for (const route of ROUTES) {
    const path = route.path.replaceAll(/:(\w+)/g, '{$1}')
    const methods = paths[path] ?? {}
    methods[route.method.toLowerCase()] = operation(route)
    paths[path] = methods
  }
  return {
    openapi: '3.1.0',
    info: {
      title: 'Vajra Mesh',
      version,
      description: 'Every node of a mesh serves this API; any of them takes a suite and answers for the whole mesh.',
      license: { name: 'Apache-2.0', identifier: 'Apache-2.0' },
    },
    servers: [{ url: '/' }],
    security: [{}, { token: [] }],
    paths,
    components: {
      securitySchemes: {
        token: {
          type: 'http',
          scheme: 'bearer',
          description: 'A login, a named token, a token of the OIDC provider, or that of --http-token.',
        },
      },
      schemas: SCHEMAS,
    },
  }
}

function operation(route: Route): Schema {
  return {
    operationId: route.operation,
    summary: route.summary,
    ...parameters(route),
    ...(route.takesSuite && {
      requestBody: {
        required: true,
        content: {
          // First, as generated clients send what comes first.
          [JSON_TYPE]: { schema: ref('Suite') },
          ...Object.fromEntries(SUITE_MEDIA_TYPES.map((type) => [type, { schema: ref('Suite') }])),
          [FORM_MEDIA_TYPE]: { schema: ref('SuiteForm') },
        },
      },
    }),
    ...(route.takes && {
      requestBody: { required: true, content: { 'application/json': { schema: ref(route.takes) } } },
    }),
    ...(route.role === 'anybody'
      ? { security: route.path === '/readyz' ? [{}, { token: [] }] : [{}] }
      : { description: `Needs the role ${route.role}, where the node asks for tokens.` }),
    'x-role': route.role,
    responses: { ...answers(route), ...errorAnswers(route) },
  }
}

function parameters({ path, query = {}, headers = {} }: Route): { readonly parameters?: readonly Schema[] } {
  const all = [
    ...(path.includes(':runId') ? [{ name: 'runId', in: 'path', required: true, schema: ref('RunId') }] : []),
    ...Object.entries(query).map(([name, { description, ...schema }]) => ({ name, in: 'query', description, schema })),
    ...Object.entries(headers).map(([name, description]) => ({
      name,
      in: 'header',
      description,
      schema: { type: 'string' },
    })),
  ]
  return all.length === 0 ? {} : { parameters: all }
}

function answers(route: Route): Record<string, Schema> {
  return Object.fromEntries(
    Object.entries(route.answers).map(([status, { description, body }]) => [
      status,
      { description, ...(body !== undefined && { content: content(body) }) },
    ]),
  )
}

function content(body: SchemaName | MediaType): Schema {
  if (body === JSON_TYPE) return { [JSON_TYPE]: { schema: { type: 'object', additionalProperties: true } } }
  if (body === 'application/octet-stream') return { [body]: {} }
  if (body === 'text/plain' || body === 'text/html' || body === 'text/event-stream' || body === 'application/x-ndjson')
    return { [body]: { schema: { type: 'string' } } }
  return { 'application/json': { schema: ref(body) } }
}

function errorAnswers(route: Route): Record<string, Schema> {
  const codes = route.path === '/healthz' ? [] : [...route.errors, ...COMMON_ERRORS]
  const byStatus = Map.groupBy(codes, (code) => ERROR_KINDS[code].httpStatus)
  return Object.fromEntries(
    [...byStatus]
      .filter(([status]) => !(status in route.answers))
      .map(([status, ofStatus]) => [
        status,
        {
          description: ofStatus.map((code) => `${code}: ${ERROR_KINDS[code].meaning}`).join('; '),
          content: { 'application/json': { schema: ref('Error') } },
        },
      ]),
  )
}
