import { probingOf } from '../../common/probing/probing-of.ts'

export const probing = probingOf(() => import('../firing/protocol.ts'))
