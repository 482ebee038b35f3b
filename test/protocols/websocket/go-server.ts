/** The server in `server`: coder/websocket and net/http. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { freePort, goProgram, type Servers } from '../support/servers.ts'

export type Counts = Readonly<
  Record<'accepted' | 'open' | 'received' | 'closedWell' | 'streams' | 'streaming' | 'events', number>
>

export interface GoServer {
  readonly url: string
  readonly secureUrl: string
  /** Its certificate. */
  readonly authority: string
  counts(): Promise<Counts>
  /** Waits for as long as the test may take. */
  until(holds: (counts: Counts) => boolean): Promise<Counts>
}

export function buildServer(): string {
  return goProgram('websocket-server', join(import.meta.dirname, 'server'))
}

export async function startServer(servers: Servers): Promise<GoServer> {
  const program = buildServer()
  const [port, securePort] = await Promise.all([freePort(), freePort()])
  const { cert, key } = servers.certificate('server')
  await servers.start(program, [`127.0.0.1:${port}`, `127.0.0.1:${securePort}`, cert, key], port)
  const url = `http://127.0.0.1:${port}`
  const counts = async () => (await (await fetch(`${url}/counts`)).json()) as Counts
  const until: GoServer['until'] = async (holds) => {
    for (; ; await sleep(20)) {
      const now = await counts()
      if (holds(now)) return now
    }
  }
  return { url, secureUrl: `https://localhost:${securePort}`, authority: readFileSync(cert, 'utf8'), counts, until }
}
