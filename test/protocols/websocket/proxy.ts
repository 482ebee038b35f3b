/** A proxy that wants `alice:secret`, and leads to ports of the loopback interface. */

import { once } from 'node:events'
import { createServer, request } from 'node:http'
import { type AddressInfo, connect } from 'node:net'
import { pipeline } from 'node:stream'

const WANTED = `Basic ${btoa('alice:secret')}`

export async function startProxy(): Promise<{ readonly url: string; readonly asked: string[]; close(): void }> {
  const asked: string[] = []
  const server = createServer(({ method, url = '', headers }, answer) => {
    asked.push(`${method} ${url}`)
    if (headers['proxy-authorization'] !== WANTED) return void answer.writeHead(407).end()
    const { port, pathname, search } = new URL(url)
    request({ host: '127.0.0.1', port, path: pathname + search, agent: false }, (from) => {
      pipeline(from, answer.writeHead(from.statusCode!, from.headers), () => {})
    }).end()
  })
  server.on('connect', ({ url = '', headers }, client) => {
    asked.push(`CONNECT ${url}`)
    if (headers['proxy-authorization'] !== WANTED)
      return void client.on('error', () => {}).end('HTTP/1.1 407 No\r\n\r\n')
    client.write('HTTP/1.1 200 OK\r\n\r\n')
    pipeline(client, connect(Number(url.split(':')[1]), '127.0.0.1'), client, () => {})
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    asked,
    close: () => server.close().closeAllConnections(),
  }
}
