import { firingOf } from '../../common/firing/protocol/firing-of.ts'

export const firing = firingOf('grpc', () => import('./grpc-protocol.ts'))
