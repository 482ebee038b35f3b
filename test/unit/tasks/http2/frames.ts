/** Frames as a server writes them, made without the code that is tested; and a server that sends what a test says. */

import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import * as h2 from '../../../../src/tasks/common/firing/http2/frames.ts'

export interface Frame {
  readonly type: number
  readonly flags: number
  readonly id: number
  readonly payload: Buffer
}

export function frame(type: number, flags: number, id: number, payload: Uint8Array | string = ''): Buffer {
  const head = Buffer.alloc(9)
  head.writeUIntBE(payload.length, 0, 3)
  head.set([type, flags], 3)
  head.writeUInt32BE(id, 5)
  return Buffer.concat([head, Buffer.from(payload)])
}

export function words(...numbers: number[]): Buffer {
  return Buffer.from(numbers.map((number) => number.toString(16).padStart(8, '0')).join(''), 'hex')
}

/** Literals of fewer than 127 octets, not added to the table. */
export function block(...fields: string[]): Buffer {
  const texts = fields.map((text, at) => `${at % 2 === 0 ? '\0' : ''}${String.fromCharCode(text.length)}${text}`)
  return Buffer.from(texts.join(''), 'latin1')
}

export const settings = (...pairs: (readonly [number, number])[]): Buffer =>
  frame(h2.SETTINGS, 0, 0, Buffer.concat(pairs.flatMap(([name, value]) => [Buffer.of(0, name), words(value)])))
export const head = (id: number, ...fields: string[]): Buffer => frame(h2.HEADERS, h2.END_HEADERS, id, block(...fields))
export const lastHead = (id: number, ...fields: string[]): Buffer =>
  frame(h2.HEADERS, h2.END_HEADERS | h2.END_STREAM, id, block(...fields))
export const data = (id: number, text: string): Buffer => frame(h2.DATA, 0, id, text)
export const lastData = (id: number, text: string): Buffer => frame(h2.DATA, h2.END_STREAM, id, text)
export const ok = (id: number): Buffer => lastHead(id, ':status', '200')
export const reset = (id: number, code: number): Buffer => frame(h2.RST_STREAM, 0, id, words(code))
export const goAway = (lastId: number, code = 0): Buffer => frame(h2.GOAWAY, 0, 0, words(lastId, code))
export const widen = (id: number, octets: number): Buffer => frame(h2.WINDOW_UPDATE, 0, id, words(octets))
export const times = (count: number, one: Buffer): Buffer => Buffer.concat(Array(count).fill(one))

/** The whole frames in all that a client has sent. */
export function framesIn(sent: Buffer): Frame[] {
  const frames: Frame[] = []
  for (let at = h2.PREFACE.length; at + 9 <= sent.length; ) {
    const end = at + 9 + sent.readUIntBE(at, 3)
    if (end > sent.length) break
    const payload = sent.subarray(at + 9, end)
    frames.push({ type: sent[at + 3]!, flags: sent[at + 4]!, id: sent.readUInt32BE(at + 5), payload })
    at = end
  }
  return frames
}

/** What is answered to the header of a request. @param connection counts from 0 */
export type Script = (id: number, socket: Socket, connection: number) => readonly Buffer[]

export class ScriptedServer {
  /** What has come on each connection. */
  readonly frames: Frame[][] = []
  readonly #sockets: Socket[] = []
  readonly #server = createServer({ noDelay: true })

  /** @param greeting what it begins with; null to end each connection at once. @returns its URL */
  async start(script: Script, greeting: Buffer | null = settings()): Promise<string> {
    this.#server.on('connection', (socket) => {
      const connection = this.#sockets.push(socket) - 1
      const frames: Frame[] = []
      let sent = Buffer.alloc(0)
      this.frames.push(frames)
      socket.on('error', () => {})
      if (greeting === null) socket.end()
      else socket.write(greeting)
      socket.on('data', (octets: Buffer) => {
        sent = Buffer.concat([sent, octets])
        for (const one of framesIn(sent).slice(frames.length)) {
          frames.push(one)
          if (one.type === h2.SETTINGS && one.flags === 0 && greeting?.length)
            socket.write(frame(h2.SETTINGS, h2.ACK, 0))
          if (one.type === h2.HEADERS) socket.write(Buffer.concat(script(one.id, socket, connection)))
        }
      })
    })
    await once(this.#server.listen(0, '127.0.0.1'), 'listening')
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/`
  }

  /** Requests that have come, by connection. */
  get requests(): number[] {
    return this.frames.map((frames) => frames.filter(({ type }) => type === h2.HEADERS).length)
  }

  close(): void {
    for (const socket of this.#sockets) socket.destroy()
    this.#server.close()
  }
}
