/** The `redis` task as load threads fire it. */

import { firingOf } from '../../common/firing/protocol/firing-of.ts'

export const firing = firingOf('redis', () => import('./redis-protocol.ts'))
