/** Runs of the product against a noisy target, side by side. */

import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { until } from '../../examples/support/asking.ts'
import type { Cluster, ClusterNode } from '../../examples/support/cluster.ts'
import type { Report } from '../../src/metrics/documents/report-document.ts'
import { type Change, changeOf, RATE, SECONDS, STEPS } from './verdicts.ts'

export const RUNS = { unchanged: 50, changed: 20 }
export const SIDE_BY_SIDE = 14

export interface RealRun {
  readonly change: Change | undefined
  readonly report: Report
}

/** @param seed of the target's noise */
export async function realRuns(cluster: Cluster, node: ClusterNode, seed: number): Promise<RealRun[]> {
  // It ends with the process.
  const [target] = await once(new Worker(new URL('./target-main.ts', import.meta.url)), 'message')
  const run = async (number: number, change: Change | undefined): Promise<RealRun> => {
    const steps = STEPS.map((name, step) => ({
      name,
      http: `/${1000 * seed + number + 1}/${step}/${change?.step === name ? change.second : 0}`,
    }))
    const load = { rate: `${RATE}/s`, duration: `${SECONDS}s` }
    const runId = await cluster.submit(node, { name: 'shop', target, scenarios: [{ name: 'shop', load, steps }] })
    await sleep(SECONDS * 1000)
    await until(`the end of ${runId}`, 60_000, async () => (await cluster.run(node, runId)).complete !== null)
    return { change, report: await cluster.report(node, runId) }
  }
  const all = RUNS.unchanged + RUNS.changed
  // Changed ones are spread among the others: what else the machine does then is the same for both.
  const changedBefore = (number: number) => Math.floor((number * RUNS.changed) / all)
  const runs: RealRun[] = []
  // All of a wave begin together. Runs that begin or end take CPU, and those beside them would not be unchanged.
  for (let first = 0; first < all; first += SIDE_BY_SIDE) {
    const wave = Array.from({ length: Math.min(SIDE_BY_SIDE, all - first) }, (_, index) => {
      const trial = changedBefore(first + index)
      return run(first + index, changedBefore(first + index + 1) > trial ? changeOf(trial, SECONDS) : undefined)
    })
    runs.push(...(await Promise.all(wave)))
  }
  return runs
}
