import { firingOf } from '../../common/firing/protocol/firing-of.ts'

export const firing = firingOf('kafka', () => import('./kafka-protocol.ts'))
