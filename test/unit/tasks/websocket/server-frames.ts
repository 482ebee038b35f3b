/** Frames as a server writes them, and servers that write what they are told. */

import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'

export function serverFrame(first: number, payload: Uint8Array | string = ''): Buffer {
  const octets = Buffer.from(payload)
  const { length } = octets
  const size =
    length < 126
      ? [length]
      : length < 65_536
        ? [126, length >> 8, length]
        : [127, 0, 0, 0, 0, length >> 24, length >> 16, length >> 8, length]
  return Buffer.concat([Buffer.from([first, ...size]), octets])
}

export interface RawServer {
  readonly port: number
  /** So far. */
  readonly sockets: readonly Socket[]
  close(): Promise<void>
}

/** @param answer told of the first that comes on each connection */
export async function rawServer(answer: (socket: Socket, request: string) => void): Promise<RawServer> {
  const sockets: Socket[] = []
  const server = createServer({ noDelay: true }, (socket) => {
    sockets.push(socket)
    socket.on('error', () => {}).once('data', (request: Buffer) => answer(socket, request.toString('latin1')))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    port: (server.address() as AddressInfo).port,
    sockets,
    async close() {
      for (const socket of sockets) socket.destroy()
      await once(server.close(), 'close')
    },
  }
}
