/** What a route of the API is: how it is called, what it answers, and what its documentation says. */

import type { FastifyReply, FastifyRequest } from 'fastify'
import type { ErrorCode } from '../../base/errors.ts'
import type { Gate } from '../access/gate.ts'
import type { Role } from '../access/roles.ts'
import type { NodePort } from '../ports/node-port.ts'
import type { SchemaName } from '../schemas/parts/schema-names.ts'
import type { Schema } from '../schemas/parts/schema-parts.ts'
import type { EventStreams } from './event-streams.ts'

export interface RouteContext {
  readonly node: NodePort
  readonly gate: Gate
  readonly streams: EventStreams
  /** The OpenAPI document, made once. */
  readonly openapi: unknown
}

export interface Route {
  readonly method: 'GET' | 'POST' | 'DELETE'
  /** In Fastify's syntax: `/v1/runs/:runId`. */
  readonly path: string
  readonly operation: string
  /** The least that a caller must have. */
  readonly role: Role | 'anybody'
  readonly summary: string
  /** The route takes a suite as its body. */
  readonly takesSuite?: true
  /** Parameters of the query, all optional: a JSON Schema for each. */
  readonly query?: Readonly<Record<string, Schema & { readonly description: string }>>
  /** Headers that the route goes by, with what they say. */
  readonly headers?: Readonly<Record<string, string>>
  /** The route takes a JSON object as its body. */
  readonly takes?: SchemaName
  /** Answers by status: a schema of JSON, the media type of anything else, or no body. */
  readonly answers: Readonly<Record<number, { readonly description: string; readonly body?: SchemaName | MediaType }>>
  readonly errors: readonly ErrorCode[]
  /** Whether a POST only has its body looked at: answered, it leaves no audit line. Editors send them as people type. */
  readonly touchesNothing?: (request: FastifyRequest) => boolean
  readonly handle: (context: RouteContext, request: FastifyRequest, reply: FastifyReply) => unknown
}

export type MediaType =
  | 'text/event-stream'
  | 'text/plain'
  | 'text/html'
  | 'application/json'
  | 'application/x-ndjson'
  | 'application/octet-stream'
