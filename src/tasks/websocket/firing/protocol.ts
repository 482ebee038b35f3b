/** The `websocket` task, as it is fired, looked at before a run, and shown. */

import { isTemplate } from '../../../suite/templates/template.ts'
import type { Protocol, ProtocolContext } from '../../common/firing/protocol/protocol.ts'
import { isKnownAhead, PROBE_HEADERS, probeConnecting, WebClient } from '../../common/firing/web/web-client.ts'
import type { TaskResult } from '../../sdk.ts'
import type { WebSocketParameters } from '../language/parameters.ts'
import { payloadOf } from './messages.ts'
import { Opener, type Opening } from './opener.ts'
import { WebSocketStep } from './step.ts'

export const protocol: Protocol<WebSocketParameters> = {
  create: (parameters, context, varying) => new WebSocketStep(parameters, context, varying),
  probe,
  whenLate: ({ count }) => (count > 0 ? 'WS_NOTHING_FITS' : undefined),
  isLiteral: (path) => path[0] === 'tests' || path.join() === 'binary,file',
  shown(parameters) {
    const { uses, url, connection, headers, send, binary, count, ping, waitMs, close } = parameters
    const done = {
      CONNECT: uses === 'opens',
      SEND: send ?? binary,
      RECEIVE: count,
      PING: ping,
      WAIT: waitMs,
      CLOSE: close,
    }
    const method = Object.entries(done).flatMap(([word, given]) => (given || given === '' ? [word] : []))
    return {
      method: method.join('+'),
      url: url || connection,
      headers: Object.entries(headers).flat(),
      body: send === undefined ? null : payloadOf(parameters)!,
    }
  },
}

/** Opens a connection and closes it; no message is sent. */
async function probe(parameters: WebSocketParameters, context: ProtocolContext): Promise<TaskResult> {
  const { signal } = context
  const client = await WebClient.of(parameters, context, true)
  if (!isKnownAhead(parameters) || parameters.protocols.some(isTemplate)) {
    return probeConnecting(client, signal, 'the request has values of an iteration')
  }
  let onAbort: (() => void) | undefined
  signal.addEventListener('abort', () => onAbort?.(), { once: true })
  const opening: Opening = {
    ...{ parameters, signal, wantsData: false, waiting() {}, sending: () => true, connected() {} },
    onAbort(listener) {
      onAbort = listener
    },
  }
  const opened = await new Opener(client, context).open(opening, undefined, PROBE_HEADERS)
  if ('ok' in opened) return opened
  opened.listen()
  opened.connection.leave()
  const { 'sec-websocket-protocol': chosen, 'sec-websocket-extensions': extensions } = opened.headers ?? {}
  const compression = parameters.compression && (extensions ? 'with compression' : 'without compression')
  const said = [`opens a WebSocket at ${new URL(parameters.url).pathname}`, chosen && `speaks ${chosen}`, compression]
  return { ok: true, data: said.filter(Boolean).join(', ') }
}
