/** The server of grpc-go in `server`, and the files that describe it. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { freePort, goProgram, type Servers } from '../support/servers.ts'

const PROTOS = join(import.meta.dirname, 'protos')
export const SHOP_PROTOS = join(import.meta.dirname, '../../../examples/protocols/grpc')

export const FILES = Object.fromEntries(
  ['lab.proto', 'note.proto'].map((name) => [name, readFileSync(join(PROTOS, name))]),
)

export interface Lab {
  readonly url: string
  readonly port: number
  readonly pid: number
  /** By method: `Unary` calls, of them `Unary ended`, and messages `Unary in` and `Unary out`. */
  counts(): Promise<Readonly<Record<string, number>>>
  stop(): Promise<void>
}

let program: string | undefined

/** @param inside what stands before its command */
export async function startLab(
  servers: Servers,
  flags: readonly string[] = [],
  { port: given = 0, inside = [] as readonly string[] } = {},
): Promise<Lab> {
  program ??= goProgram('grpc-server', join(import.meta.dirname, 'server'))
  const [port, counting] = [given || (await freePort()), await freePort()]
  const [first, ...args] = [
    ...[...inside, program, '-listen', `127.0.0.1:${port}`, '-counts', `127.0.0.1:${counting}`, ...flags],
    ...['-imports', `${PROTOS},${SHOP_PROTOS}`, ...Object.keys(FILES), 'shop/v1/shop.proto'],
  ]
  const child = await servers.start(first!, args, port)
  return {
    url: `${flags.includes('-cert') ? 'grpcs' : 'grpc'}://127.0.0.1:${port}`,
    port,
    pid: child.pid!,
    counts: async () => (await fetch(`http://127.0.0.1:${counting}`)).json() as Promise<Record<string, number>>,
    stop: () => servers.stop(child, 'SIGKILL'),
  }
}
