/** A call that has ended, as what is counted and what `extract` and `expect` look at. */

import { STATUS_CODES } from '../../../../suite/notation/status-codes.ts'
import type { ResponseHead } from '../../../common/firing/http2/heads.ts'
import type { TaskResult } from '../../../sdk.ts'
import { explainCall } from '../../language/grpc-words.ts'
import type { Method } from '../schemas/method.ts'
import { ownType } from '../schemas/own-types.ts'
import { anyJson, jsonOf } from '../schemas/to-json.ts'
import { type Call, fieldOf } from './call.ts'
import { kindOfStatus, OK, readMessage } from './statuses.ts'

/** What the server says of a status has values in it, and would be another cause each time. */
const CAUSES = STATUS_CODES.map((name) => (explainCall(`GRPC_${name}`) === undefined ? '' : `GRPC_${name}`))

/** Never throws. */
export function resultOf(call: Call, method: Method, wantsData: boolean): TaskResult {
  const { status, kind, cause } = call
  const { bytesSent, bytesReceived } = call.stream
  if (status < 0) return { ok: false, kind, error: cause, bytesSent, bytesReceived }
  let data: unknown
  try {
    data = wantsData ? dataOf(call, method) : undefined
  } catch {
    return { ok: false, kind: 'protocol', error: 'GRPC_UNREADABLE as JSON', bytesSent, bytesReceived }
  }
  const answer = { status, headers: headersOf(call.headers, call.trailers), data }
  if (status === OK) return { ok: true, data: answer, bytesSent, bytesReceived }
  return { ok: false, kind: kindOfStatus(status), error: cause || CAUSES[status]!, answer, bytesSent, bytesReceived }
}

type Headers = Record<string, string | string[]>

let latest: readonly [head: ResponseHead | null, trailers: ResponseHead | null, headers: Headers] = [null, null, {}]

/** Headers and trailers together. Most calls have those of the call before. */
function headersOf(head: ResponseHead | null, trailers: ResponseHead | null): Headers {
  if (latest[0] === head && latest[1] === trailers) return latest[2]
  const named = new Map<string, string[]>()
  const fields = [...(head?.fields ?? []), ...(trailers?.fields ?? [])]
  for (let at = 0; at < fields.length; at += 2) {
    const [name, value] = [fields[at]!, fields[at + 1]!]
    if (name === 'grpc-message' && value === '') continue
    if (!named.has(name)) named.set(name, [])
    named.get(name)!.push(name === 'grpc-message' ? readMessage(value) : value)
  }
  latest = [
    head,
    trailers,
    Object.fromEntries([...named].map(([name, all]) => [name, all.length === 1 ? all[0]! : all])),
  ]
  return latest[2]
}

function dataOf(call: Call, method: Method): unknown {
  const json = (message: object): unknown => jsonOf(method.library, method.response, message)
  const error = call.status === OK ? undefined : { error: errorOf(call, method) }
  if (!method.receivesStream) return error ?? json(call.last!)
  return {
    count: call.received,
    messages: call.messages.map(json),
    ...(call.last && { last: json(call.last) }),
    ...error,
  }
}

function errorOf({ status, headers, trailers }: Call, method: Method): unknown {
  const ending = trailers ?? headers
  const message = readMessage(fieldOf(ending, 'grpc-message') ?? '')
  const details = detailsOf(fieldOf(ending, 'grpc-status-details-bin') ?? '', method)
  return { code: status, status: STATUS_CODES[status], message, details }
}

/** Of a `google.rpc.Status` in base64. Details that cannot be read leave the status what it is. */
function detailsOf(text: string, { library, response }: Method): unknown[] {
  try {
    const decoded = ownType(library, 'Status').decode(Buffer.from(text, 'base64'))
    const { details } = decoded as unknown as { details: { url: string; value: Uint8Array }[] }
    return details.map(({ url, value }) => anyJson(library, response, url, value))
  } catch {
    return []
  }
}
