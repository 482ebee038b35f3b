/** Each server is logged in at before a run. */

import { preflightOf } from '../../common/preflight/preflight-of.ts'
import type { RedisParameters } from '../language/redis-parameters.ts'
import { explainRedis } from '../language/redis-words.ts'

export const preflight = preflightOf<RedisParameters>(explainRedis, ({ database, cluster }) => [database, cluster])
