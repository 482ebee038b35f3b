import { firingOf } from '../../common/firing/protocol/firing-of.ts'

export const firing = firingOf('websocket', () => import('./protocol.ts'))
