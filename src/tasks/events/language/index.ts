/** The `events` task as suites, reports and `vajra tasks` know it. */

import type { Remark } from '../../../base/errors.ts'
import { isMap } from '../../../suite/notation/raw.ts'
import { formatPath, show } from '../../../suite/notation/show.ts'
import { wordsFor } from '../../../suite/notation/suggest.ts'
import { PLAIN, type PlacedText, textsOfJson } from '../../../suite/templates/placed-text.ts'
import { buildEndpoint, endpointLanguage, endpointProblems } from '../../common/language/endpoint.ts'
import { buildReceiving, receiveProblems, textsOfReceive } from '../../common/language/receive.ts'
import { buildHeaders, pathOf, textsOfRequest, textsOfUrl, webProblems } from '../../common/language/web-request.ts'
import type { BuildAround, RulesAround, TaskLanguage } from '../../language.ts'
import type { EventsParameters } from './parameters.ts'
import { mapSchema, RULES, schema, type Written } from './shape.ts'
import { explain } from './words.ts'

const OWN_HEADERS = {
  'last-event-id': 'write `lastEventId`',
  'accept-encoding': 'remove it: events are read as they are',
}

export const language = {
  ...endpointLanguage,
  title: 'Server-sent events',
  description: 'Reads a stream of server-sent events, and measures the time to the first and between them.',
  category: 'network',
  schema,
  form: mapSchema,
  metrics: { time_to_first_event: 'ms', time_between_events: 'ms', events: 'count', reconnects: 'count' },
  listens: () => true,
  answers: ['json', 'regex', 'body', 'status', 'header', 'cookie'],
  templates: { keys: ['url', 'headers', 'json', 'body', 'receive', 'lastEventId'], textsOf },
  otherWords: wordsFor('sse eventSource eventsource', 'events'),
  problems,
  build,
  nameOf: (written) => `SSE ${pathOf(typeof written === 'string' ? written : written.url)}`,
  explain,
} satisfies TaskLanguage<Written, EventsParameters>

function textsOf(raw: unknown, path: readonly PropertyKey[]): PlacedText[] {
  if (!isMap(raw)) return [textsOfUrl(raw, path)]
  const { url, json, receive } = raw
  return [
    textsOfUrl(url, [...path, 'url']),
    ...textsOfRequest(raw, path),
    ...textsOfJson(json, [...path, 'json']),
    ...['body', 'lastEventId'].map((key) => ({ value: raw[key], path: [...path, key], place: PLAIN })),
    ...textsOfReceive(receive, [...path, 'receive']),
    { value: isMap(receive) ? receive.event : undefined, path: [...path, 'receive', 'event'], place: PLAIN },
  ]
}

/** Takes raw input, and skips what the shape has refused. */
function problems(raw: unknown, around: RulesAround): Remark[] {
  const { path } = around
  const step = isMap(raw) ? raw : { url: raw }
  const found = [
    ...endpointProblems(step, around, RULES),
    ...webProblems(step, around, OWN_HEADERS),
    ...receiveProblems(step.receive, [...path, 'receive']),
  ]
  const add = (key: string, message: string, hint: string) =>
    found.push({ path: formatPath([...path, key]), message, hint })
  const { url, method, json, body, reconnect } = step
  const hasBody = json !== undefined || body !== undefined
  if (typeof url === 'string' && /^(GET|POST) /i.test(url)) {
    add('url', `${show(url)} begins with a method`, 'write { url: …, method: POST }')
  }
  if (json !== undefined && body !== undefined) add('body', '`json` and `body` are both given', 'keep one of them')
  if (method === 'GET' && hasBody) add('method', 'a GET has no body', 'remove `method`, or the body')
  if (reconnect && (hasBody || method === 'POST')) {
    add('reconnect', 'a POST would be sent twice', 'remove it; a later step can resume the stream with `lastEventId`')
  }
  return isMap(raw) ? found : found.map((one) => ({ ...one, path: formatPath(path) }))
}

function build(written: Written, around: BuildAround): EventsParameters {
  const step = typeof written === 'string' ? { url: written } : written
  const { json, body, receive, duration = 0, lastEventId = '', reconnect = 0 } = step
  const { count = receive === undefined ? 0 : 1, method = json === undefined && body === undefined ? 'GET' : 'POST' } =
    step
  const endpoint = buildEndpoint(step, around, RULES)
  return {
    ...endpoint,
    timeoutMs: endpoint.timeoutMs + duration,
    method,
    headers: { ...(json !== undefined && { 'content-type': 'application/json' }), ...buildHeaders(step.headers) },
    ...(json !== undefined && { json }),
    ...(body !== undefined && { body }),
    ...buildReceiving(receive),
    ...(typeof receive === 'object' && receive.event !== undefined && { event: receive.event }),
    count,
    durationMs: duration,
    lastEventId: String(lastEventId),
    reconnect,
  }
}
