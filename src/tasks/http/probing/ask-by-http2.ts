/** Sends the requests of a pre-flight over HTTP/2, with the frames that a run has. */

import { isRedirect } from '../../../suite/answers/redirects.ts'
import { linksTo } from '../../common/firing/connecting/links-to.ts'
import { Http2Pool } from '../../common/firing/http2/pool.ts'
import { Http2Stream } from '../../common/firing/http2/stream.ts'
import type { Failed } from '../../common/preflight/connection-seen.ts'
import { headOf, send } from '../firing/http2/sent-request.ts'
import type { PreparedRequest } from '../firing/request/prepared-request.ts'
import type { AnswerSeen } from '../preflight/observed.ts'
import { asProbe, placeOf } from './probe-words.ts'

export function poolTo(request: PreparedRequest): Http2Pool {
  // The time of all checks bounds it.
  const route = { ...request, protocols: ['h2'], phases: { connectMs: 2000 } }
  return new Http2Pool(route, linksTo(route))
}

/** Never rejects, and never ends where the pool is closed first. */
export function askByHttp2(pool: Http2Pool, request: PreparedRequest): Promise<AnswerSeen | Failed> {
  const { method, path, headers, body } = request.options
  let begin = performance.now()
  let leadsTo: string | undefined
  return new Promise((resolve) => {
    const stream = new Http2Stream({
      ready() {
        begin = performance.now()
        send(stream, headOf(request, { path, headers: headers.map(asProbe), body }, false), body)
      },
      head(_, { status, fields }) {
        const location = fields.find((_value, at) => at % 2 === 1 && fields[at - 1] === 'location')
        if (isRedirect(status)) leadsTo = placeOf(location, request.origin + path)
      },
      data() {},
      ended({ status }) {
        resolve({ status, ms: performance.now() - begin, closes: false, version: 2, ...(leadsTo && { leadsTo }) })
      },
      failed: (_, kind, cause) =>
        resolve({
          ok: false,
          ms: performance.now() - begin,
          code: cause ?? (kind.endsWith('timeout') ? 'TIMEOUT' : kind),
        }),
    })
    stream.isBodiless = method === 'HEAD'
    pool.submit(stream)
  })
}
