/**
 * A thread that answers `/SEED/STEP/SECOND` as late as a service might, and half as late again from that second on, counted
 * from the first request with that seed; 0 for never. It posts its URL.
 */

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { parentPort } from 'node:worker_threads'
import { mix32, seededRandom } from '../../src/base/random.ts'
import { normal, wander } from './noise.ts'
import { SECONDS, SLOWER, STEPS } from './verdicts.ts'

/** Medians of the steps, in milliseconds: far above the few that a busy machine adds to the target's own. */
const DELAYS = [40, 45, 50, 60, 70, 80, 100, 120, 150, 200]

/** Each run has a service of its own. It gives the delay of a step's answer, and the second. */
function service(seed: number): (step: number) => [delayMs: number, second: number] {
  const random = seededRandom(mix32(seed))
  const length = SECONDS + 10
  const shared = wander(random, length, 0.04, 0.9)
  const own = STEPS.map(() => wander(random, length, 0.04, 0.7))
  const pauses = Array.from({ length }, () => random() < 0.02)
  const start = performance.now()
  return (step) => {
    const ms = performance.now() - start
    const second = Math.min(length - 1, Math.floor(ms / 1000))
    const cold = 1 + 2 * Math.exp(-ms / 2000)
    const slow = random() < 0.01 ? 10 : 1
    const paused = pauses[second] ? Math.max(0, 400 - (ms % 1000)) : 0
    const usual = DELAYS[step]! * shared[second]! * own[step]![second]! * Math.exp(0.3 * normal(random))
    return [usual * cold * slow + paused, second]
  }
}

const services = new Map<number, ReturnType<typeof service>>()
const server = createServer(({ url = '' }, response) => {
  const [, seed = 0, step = 0, from = 0] = url.split('/').map(Number)
  if (seed === 0) return void response.end('ok')
  if (!services.has(seed)) services.set(seed, service(seed))
  const [delayMs, second] = services.get(seed)!(step)
  setTimeout(() => response.end('ok'), delayMs * (from > 0 && second >= from ? SLOWER : 1))
})
await once(server.listen(0, '127.0.0.1'), 'listening')
parentPort?.postMessage(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
