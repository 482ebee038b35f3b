/**
 * What a client sends, on its way to the protocol's SDK. That passes over a line which it cannot read, so the client would
 * wait for ever; JSON-RPC 2.0 (section 5.1) wants it answered.
 */

import { Transform } from 'node:stream'
import {
  isJSONRPCNotification,
  isJSONRPCRequest,
  isJSONRPCResponse,
  type JSONRPCErrorResponse,
  STDIO_DEFAULT_MAX_BUFFER_SIZE,
} from '@modelcontextprotocol/server'
import { isMap } from '../../../suite/notation/raw.ts'

const NOT_JSON = { code: -32700, message: 'Parse error: send one JSON message on each line' }
const NO_REQUEST = { code: -32600, message: 'Invalid Request: this is no message of JSON-RPC 2.0' }
const BATCH = { code: -32600, message: 'Invalid Request: batches are not taken; send one message on each line' }

type Refuse = (response: JSONRPCErrorResponse) => void

/** Lets the lines through that are messages. It fails with one that is longer than the SDK would take. */
export function screening(refuse: Refuse): Transform {
  // It drops a byte order mark, which programs on Windows may begin with.
  const decoder = new TextDecoder()
  let begun = ''
  return new Transform({
    transform(chunk: Buffer, _, done) {
      const [first, ...others] = decoder.decode(chunk, { stream: true }).split('\n')
      const lines = [begun + first, ...others]
      begun = lines.pop() ?? ''
      for (const line of lines.filter((one) => one.trim() !== '')) {
        const passed = screened(line, refuse)
        if (passed !== undefined) this.push(`${passed}\n`)
      }
      done(begun.length > STDIO_DEFAULT_MAX_BUFFER_SIZE ? new Error('a line on stdin is too long for a message') : null)
    },
  })
}

function screened(line: string, refuse: Refuse): string | undefined {
  let message: unknown
  try {
    message = withoutNulls(JSON.parse(line))
    if (isJSONRPCRequest(message) || isJSONRPCNotification(message) || isJSONRPCResponse(message))
      return JSON.stringify(message)
  } catch {
    return void refuse({ jsonrpc: '2.0', error: NOT_JSON })
  }
  for (const one of Array.isArray(message) ? message : [message]) {
    // Only who asks is answered.
    const id = isMap(one) && 'method' in one ? one.id : undefined
    if (typeof id === 'string' || typeof id === 'number')
      refuse({ jsonrpc: '2.0', id, error: Array.isArray(message) ? BATCH : NO_REQUEST })
  }
  return undefined
}

/** Models and clients write `null` for what they leave out, in `params` and in the `arguments` of a tool. */
function withoutNulls(message: unknown): unknown {
  if (!isMap(message) || !('method' in message)) return message
  const given = (map: object) => Object.fromEntries(Object.entries(map).filter(([, value]) => value !== null))
  const { params, ...rest } = message
  if (!isMap(params)) return params === null ? rest : message
  return {
    ...rest,
    params: given(isMap(params.arguments) ? { ...params, arguments: given(params.arguments) } : params),
  }
}
