/**
 * Has a proxy connect to a server (RFC 9110, section 9.3.6), so that TLS can be spoken with the server itself. The proxy
 * sees host and port, and its own credentials; the server sees nothing of them.
 */

import type { Socket } from 'node:net'
import { addressOf, type Route } from './route.ts'

/** No proxy has as much to say. */
const MOST_BYTES = 64 * 1024

/** A proxy that does not connect. Its code is `PROXY_` and the status, or `PROXY_ANSWER` for what is no answer. */
export class ProxyRefusal extends Error {
  readonly code: string
  readonly address: string
  readonly port: number

  constructor(status: string, { host, port }: NonNullable<Route['proxy']>) {
    super(`the proxy ${host}:${port} does not connect (${status})`)
    this.code = `PROXY_${status}`
    this.address = host
    this.port = port
  }
}

/**
 * @param socket connected to the proxy, and read by nobody
 * @param done told once: what has come after the answer is the server's, and still to be read
 */
export function openTunnel(
  socket: Socket,
  { origin, proxy }: Pick<Route, 'origin'> & { readonly proxy: NonNullable<Route['proxy']> },
  done: (error: Error | null) => void,
): void {
  const { host, port } = addressOf(origin)
  const authority = `${host.includes(':') ? `[${host}]` : host}:${port}`
  const credentials = proxy.authorization === undefined ? '' : `proxy-authorization: ${proxy.authorization}\r\n`
  let answer = Buffer.alloc(0)
  const end = (error: Error | null): void => {
    socket.off('data', read).off('end', ended).off('close', ended)
    socket.pause()
    done(error)
  }
  const ended = (): void => end(new ProxyRefusal('ANSWER', proxy))
  const read = (octets: Buffer): void => {
    answer = Buffer.concat([answer, octets])
    const length = answer.indexOf('\r\n\r\n')
    if (length < 0) {
      if (answer.length > MOST_BYTES) ended()
      return
    }
    const [, status = 'ANSWER'] = /^HTTP\/1\.[01] (\d{3})(?: |\r)/.exec(answer.toString('latin1', 0, length + 2)) ?? []
    if (!status.startsWith('2')) return end(new ProxyRefusal(status, proxy))
    const rest = answer.subarray(length + 4)
    end(null)
    if (rest.length > 0) socket.unshift(rest)
  }
  socket.on('data', read).on('end', ended).on('close', ended)
  socket.write(`CONNECT ${authority} HTTP/1.1\r\nhost: ${authority}\r\n${credentials}\r\n`)
}
