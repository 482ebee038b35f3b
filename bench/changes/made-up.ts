/** Runs that never took place: windows drawn from a seed, and the report that the product makes of them. */

import { type Random, seededRandom } from '../../src/base/random.ts'
import type { Report, ReportHeader } from '../../src/metrics/documents/report-document.ts'
import { buildReport } from '../../src/metrics/report/build-report.ts'
import { Histogram } from '../../src/metrics/windows/histogram.ts'
import type { Window, WindowBatch } from '../../src/metrics/windows/window.ts'
import type { Suite } from '../../src/suite/contents/spec.ts'
import {
  batch,
  counts,
  header,
  journey,
  openLoad,
  participant,
  scenario,
  suite,
  window,
} from '../../test/unit/metrics/fixtures.ts'
import { normal, wander } from './noise.ts'

/** Makes the latency of a request in a second, in milliseconds, for one step. */
export type Noise = (random: Random, seconds: number) => (second: number) => number

const scatter = (random: Random, deviation = 0.35) => 40 * Math.exp(deviation * normal(random))

const wandering =
  (deviation: number, correlation: number, own?: number): Noise =>
  (random, seconds) => {
    const factors = wander(random, seconds, deviation, correlation)
    return (second) => factors[second]! * scatter(random, own)
  }

export const NOISES = {
  lognormal: (random) => () => scatter(random),
  'heavy tails': (random) => () => scatter(random, 0.2) * (random() < 0.05 ? (1 - random()) ** -1.5 * 2 : 1),
  'two modes': (random) => () => scatter(random, 0.2) * (random() < 0.2 ? 3 : 1),
  'correlated seconds': wandering(0.1, 0.7, 0.2),
  'slow wander': wandering(0.08, 0.97),
  'wide wander': wandering(0.25, 0.95, 0.2),
  spikes: (random, seconds) => {
    const isSpike = Array.from({ length: seconds }, () => random() < 0.03)
    return (second) => scatter(random) * (isSpike[second] ? 20 : 1)
  },
  'cold start': (random) => (second) => scatter(random) * (1 + 5 * Math.exp(-second / 3)),
} satisfies Record<string, Noise>

export interface MadeUp {
  readonly seed: number
  readonly seconds: number
  /** Names of the steps. */
  readonly steps: readonly string[]
  /** Requests of each step in a second; below 1 the chance of one. */
  readonly rate: number
  readonly noise: Noise
  readonly nodes?: readonly string[]
  /** What latencies are multiplied by, and the chance to fail. */
  readonly factor?: (step: string, second: number) => number
  readonly failing?: (step: string, second: number) => number
}

export interface MadeUpRun {
  readonly header: ReportHeader
  readonly suite: Suite
  readonly batches: readonly WindowBatch[]
}

const [all, failed] = [Histogram.forSecond(), Histogram.forSecond()]

export function madeUpRun(plan: MadeUp): MadeUpRun {
  const { seconds, steps, rate, nodes = ['a'] } = plan
  const random = seededRandom(plan.seed)
  const noises = steps.map(() => plan.noise(random, seconds))
  const windowOf = (name: string, step: number, second: number): Window => {
    all.reset()
    failed.reset()
    for (let left = Math.floor(rate / nodes.length + random()); left > 0; left--) {
      const micros = 1000 * noises[step]!(second) * (plan.factor?.(name, second) ?? 1)
      const fails = random() < (plan.failing?.(name, second) ?? 0)
      all.record(fails ? 500 : micros)
      if (fails) failed.record(500)
    }
    const [latency, ofFailures] = [all.encode(), failed.encode()]
    return window({
      ...{ step, latency, serviceTime: latency },
      counts: counts({ sent: all.count, succeeded: all.count - failed.count, failed: failed.count }),
      ...(failed.count > 0 && {
        failures: { latency: ofFailures, serviceTime: ofFailures },
        errors: { http_5xx: failed.count },
      }),
    })
  }
  const batches = Array.from({ length: seconds }, (_, second) =>
    nodes.map((node) => batch(node, second, ...steps.map((name, step) => windowOf(name, step, second)))),
  )
  return {
    header: header(
      nodes.map((node) => participant(node, { lastSequence: seconds - 1 })),
      { durationMs: 1000 * seconds },
    ),
    suite: suite([journey(scenario('shop', openLoad(rate, seconds)), ...steps.map((name) => ({ name })))]),
    batches: batches.flat(),
  }
}

export function reportOf({ header, suite, batches }: MadeUpRun): Report {
  return buildReport(header, suite, 1, batches)
}
