/** A target with a known limit behind a real server, on a thread of its own: nothing else delays its clock. */

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads'
import { seededRandom } from '../../src/base/random.ts'
import { TARGETS, type TargetName } from './limited-targets.ts'

interface Wanted {
  readonly name: TargetName
  readonly limit: number
  readonly seed: number
}

export interface LimitedServer {
  readonly url: string
  /** Gives it another limit. */
  change(limit: number): void
  /** Requests that came in each second of its life. */
  seconds(): Promise<readonly number[]>
  close(): Promise<unknown>
}

export async function startLimitedServer(wanted: Wanted): Promise<LimitedServer> {
  const worker = new Worker(new URL(import.meta.url), { workerData: { limited: wanted } })
  const [url] = await once(worker, 'message')
  return {
    url,
    change: (limit) => worker.postMessage(limit),
    seconds: async () => {
      worker.postMessage(null)
      return (await once(worker, 'message'))[0]
    },
    close: () => worker.terminate(),
  }
}

async function serve({ name, limit: first, seed }: Wanted): Promise<void> {
  let limit = first
  const answer = TARGETS[name](() => limit, seededRandom(seed))
  const seconds: number[] = []
  const begun = performance.now()
  const server = createServer({ keepAliveTimeout: 600_000 }, (_, response) => {
    const now = performance.now() - begun
    const { afterMs, ok } = answer(now)
    seconds[Math.floor(now / 1000)] = (seconds[Math.floor(now / 1000)] ?? 0) + 1
    setTimeout(() => response.writeHead(ok ? 200 : 503).end(), afterMs)
  })
  await once(server.listen({ port: 0, host: '127.0.0.1', backlog: 4096 }), 'listening')
  parentPort!.postMessage(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
  parentPort!.on('message', (changed: number | null) => {
    if (changed === null) parentPort!.postMessage(Array.from(seconds, (count = 0) => count))
    else limit = changed
  })
}

if (!isMainThread && workerData?.limited !== undefined) await serve(workerData.limited)
