import { preflightOf } from '../../common/preflight/preflight-of.ts'
import type { GrpcParameters } from '../language/grpc-parameters.ts'
import { explainCall } from '../language/grpc-words.ts'

export const preflight = preflightOf<GrpcParameters>(
  explainCall,
  ({ service, method, protos, messages, streamKeys, stop }) => [service, method, protos, messages, streamKeys, stop],
)
