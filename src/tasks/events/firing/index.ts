import { firingOf } from '../../common/firing/protocol/firing-of.ts'

export const firing = firingOf('events', () => import('./protocol.ts'))
