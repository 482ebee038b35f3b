import { webPreflightOf } from '../../common/preflight/web-preflight.ts'
import type { WebSocketParameters } from '../language/parameters.ts'
import { explain } from '../language/words.ts'

export const preflight = webPreflightOf<WebSocketParameters>(explain, /^WS_REFUSED /)
