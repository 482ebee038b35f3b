/** Looks at Redis before a run. */

import { probingOf } from '../../common/probing/probing-of.ts'

export const probing = probingOf(() => import('../firing/redis-protocol.ts'))
