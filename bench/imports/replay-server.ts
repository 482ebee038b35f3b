/** A server on the loopback that answers what a file has recorded, and a plain 200 where it has nothing. */

import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { type Answer, MADE_UP, type Recording } from './recording.ts'

/** Each answer that is of the file has this header. */
export const RECORDED = 'x-recorded'
/** In place of every token server. */
export const TOKEN_PATH = '/.token'

const json = (status: number, value: object): Answer => ({
  status,
  headers: [['content-type', 'application/json']],
  body: JSON.stringify(value),
})
const PLAIN = json(200, {})
const TOKEN = json(200, { access_token: MADE_UP, token_type: 'bearer', expires_in: 3600 })

/** They told of the connection, and of the body as it was sent then. */
const OF_TRANSPORT = /^(content-(length|encoding)|transfer-encoding|connection|keep-alive|upgrade|trailer)$/i

export interface ReplayServer {
  readonly origin: string
  /** Whole requests that came, but for those for tokens. */
  readonly arrived: number
  /** Those of them that the file does not have, as `GET /path`; they were answered 404. */
  readonly unknown: readonly string[]
  close(): void
}

export async function startReplayServer(recording: Recording): Promise<ReplayServer> {
  const seen = { arrived: 0, unknown: [] as string[] }
  const server = createServer({ maxHeaderSize: 256 * 1024 }, (request, response) => {
    request.resume().on('end', () => {
      const url = new URL(`http://replay${request.url}`)
      if (url.pathname === TOKEN_PATH) return send(response, TOKEN)
      seen.arrived++
      const answer = recording.answerTo(request.method!, url)
      if (answer === 'untold') return send(response, PLAIN)
      if (answer !== 'unknown') return send(response.setHeader(RECORDED, 'yes'), answer)
      seen.unknown.push(`${request.method} ${url.pathname}`)
      send(response, json(404, {}))
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  return Object.assign(seen, { origin, close: () => server.close().closeAllConnections() })
}

function send(response: ServerResponse, { status, headers, body }: Answer): void {
  for (const [name, value] of headers) {
    const canBeSent = /^[\w-]+$/.test(name) && !/[^\t -~]/.test(value)
    if (canBeSent && !OF_TRANSPORT.test(name)) response.appendHeader(name, forThisServer(name.toLowerCase(), value))
  }
  response.writeHead(status).end(body)
}

/** Redirects stay here, and cookies hold here and now. */
function forThisServer(name: string, value: string): string {
  if (name === 'location') return value.replace(/^(https?:)?\/\/[^/?]*\/?/, '/')
  return name === 'set-cookie' ? value.replace(/;\s*(secure|(domain|expires)=[^;]*)\s*(?=;|$)/gi, '') : value
}
