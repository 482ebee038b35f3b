import { webPreflightOf } from '../../common/preflight/web-preflight.ts'
import type { EventsParameters } from '../language/parameters.ts'
import { explain } from '../language/words.ts'

export const preflight = webPreflightOf<EventsParameters>(explain, /^SSE_(STATUS|TYPE)/)
