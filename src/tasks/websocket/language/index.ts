/** The `websocket` task as suites, reports and `vajra tasks` know it. */

import { isMap } from '../../../suite/notation/raw.ts'
import { wordsFor } from '../../../suite/notation/suggest.ts'
import { PLAIN, type PlacedText, textsOfJson } from '../../../suite/templates/placed-text.ts'
import { buildEndpoint, DEFAULT_TIMEOUT_MS, endpointLanguage } from '../../common/language/endpoint.ts'
import { buildReceiving, textsOfReceive } from '../../common/language/receive.ts'
import { buildHeaders, pathOf, textsOfRequest, textsOfUrl } from '../../common/language/web-request.ts'
import type { BuildAround, TaskLanguage } from '../../language.ts'
import type { WebSocketParameters } from './parameters.ts'
import { problems, rawStep } from './rules.ts'
import { longForm, mapSchema, RULES, schema, type Written } from './shape.ts'
import { explain } from './words.ts'

const NOWHERE = { url: '', origin: '', host: '', port: 0, secure: false }

export const language = {
  ...endpointLanguage,
  title: 'WebSocket',
  description: 'Opens a WebSocket, sends on it, waits for a message that fits, and closes it: in one step, or in many.',
  category: 'network',
  schema,
  form: mapSchema,
  metrics: { time_to_answer: 'ms', messages: 'count', messages_dropped: 'count' },
  listens: ({ waitMs, count, send, binary }) => waitMs > 0 || (count > 0 && (send ?? binary) === undefined),
  answers: ['json', 'regex', 'body', 'status', 'header', 'cookie'],
  templates: { keys: ['connect', 'url', 'headers', 'protocols', 'send', 'binary', 'receive'], textsOf },
  otherWords: wordsFor('ws wss webSocket websockets', 'websocket'),
  problems,
  filesOf(raw, path) {
    const { binary } = rawStep(raw)
    const file = isMap(binary) ? binary.file : undefined
    const sent = typeof file === 'string' ? [{ file, path: [...path, 'binary', 'file'] }] : []
    return [...sent, ...endpointLanguage.filesOf(raw, path)]
  },
  build,
  nameOf(written) {
    const step = typeof written === 'string' ? longForm(written) : written
    const { connect, url, send, binary, receive, count, ping, wait, close, connection } = step
    const done = Object.entries({ connect, send: send ?? binary, receive: receive ?? count, ping, wait, close })
    const address = connect ?? url
    const what = done.find(([, given]) => given !== undefined)?.[0]
    return ['WS', what, address === undefined ? connection : pathOf(address)].filter(Boolean).join(' ')
  },
  targetsOf: (parameters) => (parameters.uses === 'earlier' ? [] : endpointLanguage.targetsOf(parameters)),
  explain,
} satisfies TaskLanguage<Written, WebSocketParameters>

function textsOf(raw: unknown, path: readonly PropertyKey[]): PlacedText[] {
  if (!isMap(raw)) return [textsOfUrl(raw, path)]
  const { send, protocols } = raw
  const { base64, hex } = isMap(raw.binary) ? raw.binary : ({} as Record<string, unknown>)
  const plain = (value: unknown, ...keys: PropertyKey[]): PlacedText => ({
    value,
    path: [...path, ...keys],
    place: PLAIN,
  })
  return [
    ...['connect', 'url'].map((key) => textsOfUrl(raw[key], [...path, key])),
    ...textsOfRequest(raw, path),
    ...(Array.isArray(protocols) ? protocols.map((one, index) => plain(one, 'protocols', index)) : []),
    ...(typeof send === 'string' ? [plain(send, 'send')] : textsOfJson(send, [...path, 'send'])),
    plain(base64, 'binary', 'base64'),
    plain(hex, 'binary', 'hex'),
    ...textsOfReceive(raw.receive, [...path, 'receive']),
    ...['connection', 'close'].map((key) => ({ value: raw[key], path: [...path, key], place: null })),
  ]
}

function build(written: Written, around: BuildAround): WebSocketParameters {
  const step = typeof written === 'string' ? longForm(written) : written
  const { connect, url = connect, send, binary, receive, close, wait = 0, timeout = DEFAULT_TIMEOUT_MS } = step
  const { count = receive === undefined ? 0 : 1 } = step
  const { code = 1000, reason = '' } = typeof close === 'object' ? close : { code: close === true ? undefined : close }
  const uses = connect === undefined ? 'kept' : 'opens'
  return {
    ...(url === undefined ? NOWHERE : buildEndpoint({ ...step, url }, around, RULES)),
    timeoutMs: timeout + wait,
    headers: buildHeaders(step.headers),
    uses: url === undefined ? 'earlier' : uses,
    connection: step.connection ?? '',
    protocols: step.protocols ?? [],
    compression: step.compression === true,
    ...(send !== undefined && { send }),
    ...(binary !== undefined && { binary: binary as NonNullable<WebSocketParameters['binary']> }),
    ...(count > 0 && buildReceiving(receive)),
    count,
    ping: step.ping === true,
    waitMs: wait,
    ...(close !== undefined && { close: { code, reason } }),
  }
}
