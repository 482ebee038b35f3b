/** gRPC as a protocol: its steps, its look at a server before a run, and what `vajra try` shows. */

import { exactJson } from '../../../suite/notation/exact-json.ts'
import { STATUS_CODES } from '../../../suite/notation/status-codes.ts'
import { isTemplate } from '../../../suite/templates/template.ts'
import { Failure } from '../../common/firing/protocol/failures.ts'
import type { Protocol, ProtocolContext } from '../../common/firing/protocol/protocol.ts'
import { failure, success, type TaskResult } from '../../sdk-task.ts'
import type { GrpcParameters } from '../language/grpc-parameters.ts'
import { askingOf } from './calls/asking.ts'
import { Channel } from './calls/channel.ts'
import { OK, UNIMPLEMENTED } from './calls/statuses.ts'
import { GrpcStep, reflect, withoutTemplates } from './grpc-step.ts'
import { loadLibrary } from './schemas/library.ts'
import { kindOf, methodOf } from './schemas/method.ts'
import { ownType } from './schemas/own-types.ts'
import { compileFiles } from './schemas/proto-files.ts'

export const protocol: Protocol<GrpcParameters> = {
  create: (parameters, context, varying) => new GrpcStep(parameters, context, varying),
  probe,
  isLiteral: ([key]) => key !== 'messages' && key !== 'headers',
  shown: ({ url, service, method, headers, messages, streamKeys }) => ({
    method: 'CALL',
    url: `${url.replace(/\/$/, '')}/${service}/${method}`,
    headers: Object.entries(headers).flat(),
    body: Buffer.from(exactJson(streamKeys.includes('messages') ? messages : messages[0])),
  }),
}

/** The method itself is not called: it may change something. */
async function probe(parameters: GrpcParameters, context: ProtocolContext): Promise<TaskResult> {
  const library = await loadLibrary()
  const channel = await Channel.open(parameters, context)
  const metadata = withoutTemplates(parameters.headers)
  const name = `${parameters.service}/${parameters.method}`
  if (parameters.protos.length === 0) {
    try {
      const root = await reflect(library, channel, parameters, metadata, context.signal)
      return success(`has ${name}, ${kindOf(methodOf(library, root, parameters, true))}`)
    } catch (thrown) {
      const isRefused = thrown instanceof Failure && thrown.kind.startsWith('grpc_')
      if (!isRefused || !Object.values(parameters.headers).some(isTemplate)) throw thrown
      return success('speaks gRPC, and will be asked for its types with the metadata of the first call')
    }
  }
  const method = methodOf(library, compileFiles(library, parameters, context.attachments), parameters, true)
  const ask = askingOf(channel, metadata, context.signal)
  const { status, kind, cause, headers } = await ask(
    'grpc.health.v1.Health/Check',
    new Uint8Array(),
    ownType(library, 'Anything'),
  )
  if (headers === null && status < 0) return failure(cause, kind)
  // A proxy may pass on the one service alone, and a server may guard the health check in another way.
  const health = status === OK || status === UNIMPLEMENTED ? '' : ` (its health check says ${STATUS_CODES[status]})`
  const speaks = cause === '' ? `speaks gRPC${health}` : 'speaks HTTP/2, though no gRPC at its health check'
  return success(`${speaks}; ${name} is ${kindOf(method)}`)
}
