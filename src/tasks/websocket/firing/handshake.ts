/** The request that opens a WebSocket, and what its answer has to be like (RFC 6455, section 4.1). */

import { hash, randomBytes } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import { Failure } from '../../common/firing/protocol/failures.ts'
import type { WebRequest } from '../../common/firing/web/wire.ts'
import type { WebSocketParameters } from '../language/parameters.ts'
import { Deflate, OFFER } from './frames/deflate.ts'

const GUID = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11'

type Offers = Pick<WebSocketParameters, 'protocols' | 'compression'>

/** @throws Failure where a value has made of a subprotocol what is none */
export function upgradeOf(request: WebRequest, { protocols, compression }: Offers): WebRequest {
  if (!protocols.every((name) => /^[!#$%&'*+.^_`|~0-9A-Za-z-]+$/.test(name))) {
    throw new Failure('invalid_parameters', 'a subprotocol has characters that it cannot carry')
  }
  // Some servers know these names only as browsers write them.
  const headers = {
    ...request.headers,
    Connection: 'Upgrade',
    Upgrade: 'websocket',
    'Sec-WebSocket-Version': '13',
    'Sec-WebSocket-Key': randomBytes(16).toString('base64'),
    ...(protocols.length > 0 && { 'Sec-WebSocket-Protocol': protocols.join(', ') }),
    ...(compression && { 'Sec-WebSocket-Extensions': OFFER }),
  }
  return { ...request, headers }
}

/** Of an answer with the status 101. @returns how messages are compressed, if they are @throws Failure */
export function agreementOf(
  request: WebRequest,
  { headers }: Pick<IncomingMessage, 'headers'>,
  offers: Offers,
): Deflate | undefined {
  const wrong = (name: string): Failure => new Failure('protocol', `WS_HANDSHAKE ${name}`)
  if (headers.upgrade?.toLowerCase() !== 'websocket') throw wrong('upgrade')
  if (!/(^|,)\s*upgrade\s*(,|$)/i.test(headers.connection ?? '')) throw wrong('connection')
  const accept = hash('sha1', request.headers['Sec-WebSocket-Key'] + GUID, 'base64')
  if (headers['sec-websocket-accept'] !== accept) throw wrong('sec-websocket-accept')
  const chosen = headers['sec-websocket-protocol']
  if (chosen ? !offers.protocols.includes(chosen) : offers.protocols.length > 0) {
    throw new Failure('protocol', 'WS_SUBPROTOCOL')
  }
  const extensions = headers['sec-websocket-extensions']
  if (!extensions) return undefined
  const deflate = offers.compression ? Deflate.agreedBy(extensions) : undefined
  if (deflate === undefined) throw wrong('sec-websocket-extensions')
  return deflate
}
