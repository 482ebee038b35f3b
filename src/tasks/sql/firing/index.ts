import { firingOf } from '../../common/firing/protocol/firing-of.ts'

export const firing = firingOf('sql', () => import('./sql-protocol.ts'))
