/** The parameters of the `grpc` task as suites give them. */

import * as z from 'zod'
import { LIMITS } from '../../../base/limits.ts'
import { issueText, strayKeys } from '../../../suite/notation/issues.ts'
import { durationLeaf } from '../../../suite/notation/leaves.ts'
import { wordsFor } from '../../../suite/notation/suggest.ts'
import { type EndpointRules, endpointKeys } from '../../common/language/endpoint.ts'

export const ENDPOINT: EndpointRules = {
  schemes: { grpc: { port: 50_051 }, grpcs: { port: 443, secure: true } },
  relative: ['grpc', 'grpcs'],
  example: 'grpc://127.0.0.1:50051',
  auth: ['basic', 'bearer', 'apiKey', 'oauth2'],
  follows: ['proxy', 'socket'],
}

const MOST_LISTED = 1000
const MOST_CONNECTIONS = 10_000
const MOST_STREAMS = 100_000
const MOST_MESSAGES = 1_000_000_000

const duration = (title: string, description: string, example: string) =>
  durationLeaf({ title, description, examples: [example], least: 1, most: LIMITS.timeoutMs }).optional()

const flag = (title: string, description: string) => z.boolean().optional().meta({ title, description, default: false })

const NO_FILE = issueText(['files are not written so'], 'write { file: shop.proto }, or a list of those')

const protoFile = z.strictObject(
  {
    file: z
      .string()
      .min(1)
      .meta({ title: 'File', examples: ['shop.proto'] }),
  },
  { error: ({ code }) => (code === 'invalid_type' ? NO_FILE : undefined) },
)

const stopSchema = z.strictObject({
  messages: z.int().min(1).max(MOST_MESSAGES).optional().meta({ title: 'Messages', description: 'That have come.' }),
  after: duration('After', 'From the send.', '10s'),
})
strayKeys.add(stopSchema, {
  synonyms: { ...wordsFor('count times', 'messages'), ...wordsFor('duration for', 'after') },
})

const { url, ...connecting } = endpointKeys(
  ENDPOINT,
  'The server: grpc:// without TLS, grpcs:// with it. Without it, the `target` of the suite.',
)

export const grpcSchema = z.strictObject({
  url: url.optional(),
  method: z.string().meta({
    title: 'Method',
    description: 'With its service and package.',
    examples: ['shop.v1.Shop/GetProduct'],
  }),
  proto: z
    .union([protoFile, z.array(protoFile).min(1)], { error: () => NO_FILE })
    .optional()
    .meta({
      title: 'Proto files',
      description:
        '.proto files beside the suite, with all that they import but the well-known types; or descriptor sets. They travel with the suite. Without any, the server is asked (reflection).',
      examples: [{ file: 'shop.proto' }],
    }),
  importPaths: z
    .array(z.string())
    .max(MOST_LISTED)
    .optional()
    .meta({
      title: 'Import paths',
      description: 'Folders in which imports are looked for first, among the files of `proto`.',
      examples: [['protos']],
    }),
  message: z
    .unknown()
    .optional()
    .meta({
      title: 'Message',
      description:
        'As the JSON mapping of Protocol Buffers has it. Texts may have templates. Without it, an empty one.',
      examples: [{ productId: 17 }],
    }),
  messages: z
    .array(z.unknown())
    .max(MOST_LISTED)
    .optional()
    .meta({ title: 'Messages', description: 'In place of `message`, where the client sends a stream.' }),
  repeat: z
    .int()
    .min(1)
    .max(MOST_MESSAGES)
    .optional()
    .meta({ title: 'Repeat', description: 'How often the messages are sent on the one stream.', default: 1 }),
  pause: duration('Pause', 'Between one message that is sent and the next.', '100ms'),
  awaitReply: flag(
    'Await reply',
    'Of two-way streams: after each message one is waited for, and the time is measured.',
  ),
  keepOpen: flag('Keep open', 'Of two-way streams: the server is not told that the last message has been sent.'),
  stop: stopSchema.optional().meta({
    title: 'Stop',
    description: 'When a stream of the server has been read enough: the call is cancelled, and has succeeded.',
    examples: [{ messages: 10 }, { after: '5s' }],
  }),
  metadata: z
    .record(z.string(), z.string())
    .optional()
    .meta({
      title: 'Metadata',
      description:
        'As headers of requests are written: credentials by reference. Values of names that end in `-bin` are base64.',
      examples: [{ 'x-request-id': '{{uuid}}' }],
    }),
  deadline: duration('Deadline', 'The server is told of it; after it the status is DEADLINE_EXCEEDED.', '500ms'),
  compression: z
    .enum(['none', 'gzip'])
    .optional()
    .meta({ title: 'Compression', description: 'Of what is sent. Answers may always be gzip.', default: 'none' }),
  maxMessageSize: z
    .union([z.string(), z.number()])
    .optional()
    .meta({ title: 'Largest message', description: 'Of one that is received.', default: '4MiB' }),
  connections: z.int().min(1).max(MOST_CONNECTIONS).optional().meta({
    title: 'Connections',
    description: 'Of each load thread, used in turns. Without it another is opened when all are full.',
  }),
  streams: z.int().min(1).max(MOST_STREAMS).optional().meta({
    title: 'Streams',
    description: 'Most calls at once on one connection; fewer where the server says so.',
    default: 100,
  }),
  ...connecting,
})

strayKeys.add(grpcSchema, {
  name: 'grpc',
  beside: ['expect', 'extract', 'measure', 'until', 'retry', 'name'],
  synonyms: {
    ...wordsFor('host address target server endpoint', 'url'),
    ...wordsFor('call rpc service fullMethod', 'method: shop.v1.Shop/GetProduct'),
    ...wordsFor('protos protoFile protoFiles protoset descriptorSet file', 'proto: { file: shop.proto }'),
    ...wordsFor('importPath includeDirs includes', 'importPaths'),
    ...wordsFor('data body json request payload', 'message'),
    ...wordsFor('headers meta', 'metadata'),
    ...wordsFor('streamInterval interval delay', 'pause'),
    ...wordsFor('streamCallCount count times', 'repeat'),
    ...wordsFor('streamCallDuration duration', 'stop: { after: 5s }'),
    ...wordsFor('maxReceiveSize maxRecvMsgSize maxRecvMessageSize', 'maxMessageSize'),
    ...wordsFor('plaintext insecure', 'url: grpc://…'),
    ...wordsFor('gzip enableCompression', 'compression: gzip'),
  },
})

export type WrittenGrpc = z.output<typeof grpcSchema>
