/** A broker that does what a single real one cannot be made to: it takes messages, and tests say how it answers. */

import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import * as library from '@platformatic/kafka'
import { OctetReader, OctetWriter } from '../../../../src/tasks/kafka/firing/wire/octets.ts'

export const API = { produce: 0, metadata: 3, versions: 18 }

export class PlayedBroker {
  /** Ports, by partition; undefined for no leader. Itself, for one partition, unless set. */
  leaders: readonly (number | undefined)[] | undefined
  /** Of what is produced. */
  code = 0
  connections = 0
  /** `partition:value` of each message, by request. */
  readonly requests: string[][] = []
  /** Sends an answer, or does something else. */
  answer: (socket: Socket, frame: Buffer, api: number) => unknown = (socket, frame) => socket.write(frame)
  readonly #sockets = new Set<Socket>()
  readonly #server = createServer((socket) => {
    this.connections++
    this.#sockets.add(socket)
    let rest = Buffer.alloc(0)
    socket.on('error', () => {})
    socket.on('data', (chunk: Buffer) => {
      rest = Buffer.concat([rest, chunk])
      while (rest.length >= 4 && rest.length >= 4 + rest.readUInt32BE()) {
        this.#asked(socket, new OctetReader(rest.subarray(4)))
        rest = rest.subarray(4 + rest.readUInt32BE())
      }
    })
  })

  async start(): Promise<this> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening')
    return this
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port
  }

  #asked(socket: Socket, request: OctetReader): void {
    const [api, , correlation] = [request.int16(), request.int16(), request.int32(), request.string()]
    const answer = new OctetWriter().int32(0).int32(correlation)
    if (api === API.versions) answer.int16(0).int32(2).int16(0).int16(3).int16(9).int16(1).int16(4).int16(12).int32(0)
    else if (api === API.metadata) this.#describe(answer)
    else this.#take(request, answer)
    answer.written.writeInt32BE(answer.written.length - 4)
    this.answer(socket, answer.written, api)
  }

  #describe(answer: OctetWriter): void {
    const leaders = this.leaders ?? [this.port]
    const ports = new Set(leaders.filter((port) => port !== undefined))
    answer.int32(0).int32(ports.size)
    for (const port of ports) answer.int32(port).string('127.0.0.1').int32(port).int16(-1)
    answer.int16(-1).int32(-1).int32(1).int16(0).string('orders').int8(0).int32(leaders.length)
    for (const [partition, port = -1] of leaders.entries()) {
      answer
        .int16(port === -1 ? 5 : 0)
        .int32(partition)
        .int32(port)
        .int32(0)
        .int32(0)
    }
  }

  #take(request: OctetReader, answer: OctetWriter): void {
    request.skip(12)
    const [topic, count] = [request.string(), request.int32()]
    answer.int32(1).string(topic).int32(count)
    const batches = request.list(() => {
      const partition = request.int32()
      const { records } = library.readRecordsBatch(library.Reader.from(request.bytes(request.int32())!))
      answer
        .int32(partition)
        .int16(this.code)
        .int64(2 ** 40)
        .int64(-1)
        .int64(0)
      return records.map(({ value }) => `${partition}:${value}`)
    }, count)
    this.requests.push(batches.flat())
    answer.int32(0)
  }

  async close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy()
    await once(this.#server.close(), 'close')
  }
}
