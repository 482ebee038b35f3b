/** The `grpc` task as suites, reports and `vajra tasks` know it. */

import { LIMITS } from '../../../base/limits.ts'
import { isMap } from '../../../suite/notation/raw.ts'
import { isCredentialHeader, looksLikeReference } from '../../../suite/notation/references.ts'
import { parseSize } from '../../../suite/notation/units.ts'
import { isSigned, type PlacedText, textsOfJson } from '../../../suite/templates/placed-text.ts'
import { buildEndpoint, endpointLanguage } from '../../common/language/endpoint.ts'
import type { BuildAround, PlacedFile, TaskLanguage } from '../../language.ts'
import { type GrpcParameters, readMethod } from './grpc-parameters.ts'
import { grpcProblems } from './grpc-rules.ts'
import { ENDPOINT, grpcSchema, type WrittenGrpc } from './grpc-schema.ts'
import { explainCall } from './grpc-words.ts'

type Path = readonly PropertyKey[]

/** As the clients of gRPC have it. */
const USUAL_MESSAGE_BYTES = 4 * 1024 * 1024
const STREAM_KEYS = ['messages', 'repeat', 'pause', 'awaitReply', 'keepOpen'] as const

export const language = {
  ...endpointLanguage,
  title: 'gRPC call',
  description: 'Calls a method of a gRPC server: unary, or with a stream in either direction or both.',
  category: 'network',
  schema: grpcSchema,
  metrics: {
    grpc_first_message: 'ms',
    grpc_between_messages: 'ms',
    grpc_round_trip: 'ms',
    grpc_messages_sent: 'count',
    grpc_messages_received: 'count',
  },
  answers: ['json', 'header', 'regex', 'status', 'body'],
  hasCodes: true,
  templates: { keys: ['message', 'messages', 'metadata'], textsOf },
  problems: grpcProblems,
  filesOf: (raw, path) => [...protoFiles(raw, path), ...endpointLanguage.filesOf(raw, path)],
  connectingFilesOf: (parameters) => [...parameters.protos, ...endpointLanguage.connectingFilesOf(parameters)],
  build,
  nameOf({ method: written }) {
    const { service = '', method = written } = readMethod(written) ?? {}
    return `${service.split('.').at(-1)}/${method}`
  },
  explain: explainCall,
} satisfies TaskLanguage<WrittenGrpc, GrpcParameters>

function textsOf(raw: unknown, path: Path): PlacedText[] {
  if (!isMap(raw)) return []
  const metadata = Object.entries(isMap(raw.metadata) ? raw.metadata : {}).map(([name, value]): PlacedText => {
    const at = [...path, 'metadata', name]
    if (typeof value !== 'string' || looksLikeReference(value)) return { value, path: at, place: null }
    const answersOnly = isCredentialHeader(name.replace(/-bin$/, '')) && !isSigned(value)
    return { value, path: at, place: { forms: ['url'], answersOnly } }
  })
  return [
    ...['message', 'messages'].flatMap((key) => textsOfJson(raw[key], [...path, key])),
    ...metadata,
    ...['auth', 'proto', 'importPaths'].map((key) => ({ value: raw[key], path: [...path, key], place: null })),
  ]
}

function protoFiles(raw: unknown, path: Path): PlacedFile[] {
  const proto = isMap(raw) ? raw.proto : undefined
  return [proto].flat().flatMap((one: unknown, index) => {
    if (!isMap(one) || typeof one.file !== 'string') return []
    return [{ file: one.file, path: [...path, 'proto', ...(Array.isArray(proto) ? [index] : []), 'file'] }]
  })
}

function build(written: WrittenGrpc, around: BuildAround): GrpcParameters {
  const {
    url = '/',
    message = {},
    messages = [message],
    repeat = 1,
    pause = 0,
    stop,
    deadline,
    metadata = {},
  } = written
  const { connections, streams, ...others } = written
  const endpoint = buildEndpoint({ ...others, url }, around, ENDPOINT)
  const size = parseSize(written.maxMessageSize)
  // What a call is meant to take does not use up the time that it may be late by.
  const plannedMs = deadline ?? stop?.after ?? Math.max(0, messages.length * repeat - 1) * pause
  return {
    ...endpoint,
    timeoutMs: written.timeout ?? Math.min(LIMITS.timeoutMs, endpoint.timeoutMs + plannedMs),
    ...readMethod(written.method)!,
    protos: [written.proto ?? []].flat().map(({ file }) => file),
    importPaths: written.importPaths ?? [],
    messages,
    streamKeys: STREAM_KEYS.filter((key) => written[key] !== undefined),
    repeat,
    pauseMs: pause,
    awaitReply: written.awaitReply === true,
    keepOpen: written.keepOpen === true,
    ...(stop && {
      stop: { ...(stop.messages && { messages: stop.messages }), ...(stop.after && { afterMs: stop.after }) },
    }),
    headers: Object.fromEntries(Object.entries(metadata).map(([name, value]) => [name.toLowerCase(), value])),
    ...(deadline !== undefined && { deadlineMs: deadline }),
    pool: { ...(connections && { connections }), ...(streams && { streams }) },
    gzip: written.compression === 'gzip',
    maxMessageBytes: size.ok ? Math.floor(size.value) : USUAL_MESSAGE_BYTES,
  }
}
