/** What steering needs of each second of its scenario, from the windows of all nodes. */

import { type RunMs, WINDOW_MS } from '../../../base/clock.ts'
import type { Suite } from '../../../suite/contents/spec.ts'
import type { SteeringCondition } from '../../documents/steering-document.ts'
import { iterationSteps } from '../../tallies/iterations.ts'
import { hasBound, type PlannedThreshold, plannedThresholds, sourceOf } from '../../thresholds/threshold-plan.ts'
import { ThresholdCounters, ThresholdTallies } from '../../thresholds/threshold-tallies.ts'
import { Histogram } from '../../windows/histogram.ts'
import { microsToMs } from '../../windows/rounding.ts'
import { type Counts, ended, type WindowBatch } from '../../windows/window.ts'
import { type Steered, thresholdOf } from '../written/conditions.ts'

/** What one condition is about. */
export interface Reading {
  /** Null where its values cannot be held against it. */
  readonly planned: PlannedThreshold | null
  readonly counters: ThresholdCounters
  readonly histogram: Histogram
}

/** Of the nodes, and of requests beside their counts. */
interface Strain {
  /** Of the worst node, in thousandths: see `GeneratorSecond`. */
  busy: number
  starved: number
  /** Failures for lack of files, ports or memory. */
  exhausted: number
  inFlight: number
}

/** Its histograms are valid until the next one is read. */
export interface SteeredSecond extends Readonly<Strain> {
  readonly at: RunMs
  /** Arrivals. */
  readonly planned: number
  readonly iterations: Counts
  readonly requests: Counts
  /** How long nearly all iterations took that ended in it, in milliseconds: so long does a new rate take to show. */
  readonly lagMs: number
  readonly lateness: Histogram
  readonly readings: readonly Reading[]
}

const NO_STRAIN: Readonly<Strain> = { busy: 0, starved: 0, exhausted: 0, inFlight: 0 }

/** Read whatever the conditions are: iterations with their times, and requests with their lateness. */
const ALWAYS: readonly SteeringCondition[] = ['iteration_duration', 'lateness'].map((metric) => ({
  text: metric,
  metric,
  expression: 'max>=0',
}))

export class SteeredSeconds {
  readonly #index: number
  readonly #iterationStep: number
  readonly #planned: readonly PlannedThreshold[]
  readonly #histograms: readonly Histogram[]
  readonly #tallies: ThresholdTallies
  readonly #strains = new Map<number, Strain>()

  constructor(suite: Suite, { index, scenario }: Steered, conditions: readonly SteeringCondition[]) {
    const thresholds = [...ALWAYS, ...conditions].map((condition) => thresholdOf(condition, scenario.name))
    this.#index = index
    this.#iterationStep = iterationSteps(suite)[index]!
    this.#planned = plannedThresholds({ ...suite, thresholds }).map(bySecond)
    this.#histograms = thresholds.map(() => Histogram.forTotals())
    this.#tallies = new ThresholdTallies(suite, this.#planned, () => false)
  }

  /** Once each, in any order, before its second is read. */
  add(node: string, batch: WindowBatch): void {
    const own = batch.windows.filter(({ scenario }) => scenario === this.#index)
    const strain = this.#strains.get(batch.sequence) ?? { ...NO_STRAIN }
    this.#tallies.add(node, batch)
    this.#strains.set(batch.sequence, strain)
    if (own.length === 0) return
    strain.busy = Math.max(strain.busy, batch.generator?.busy ?? 0)
    strain.starved = Math.max(strain.starved, batch.generator?.starved ?? 0)
    for (const { step, errors, inFlight } of own) {
      if (step === this.#iterationStep) continue
      strain.exhausted += errors.exhausted ?? 0
      strain.inFlight += inFlight
    }
  }

  /** Reads a second, and forgets it. @param planned its arrivals */
  read(sequence: number, planned: number): SteeredSecond {
    const counters = new Map<string, ThresholdCounters>()
    for (const histogram of this.#histograms) histogram.reset()
    this.#tallies.closeSecond(sequence, (source, figures) => {
      counters.set(source, figures.counters)
      for (const [at, one] of this.#planned.entries()) {
        if (one.source === source && figures.histogram !== null) this.#histograms[at]!.add(figures.histogram)
      }
    })
    const [iterations, requests, ...readings] = this.#planned.map((one, at): Reading => {
      const settled = this.#tallies.given(one).settle(one)
      return {
        planned: typeof settled === 'string' || !hasBound(settled) ? null : settled,
        counters: counters.get(one.source) ?? new ThresholdCounters(),
        histogram: this.#histograms[at]!,
      }
    })
    const strain = this.#strains.get(sequence) ?? NO_STRAIN
    this.#strains.delete(sequence)
    return {
      ...strain,
      at: sequence * WINDOW_MS,
      planned,
      iterations: iterations!.counters.counts,
      requests: requests!.counters.counts,
      lagMs: microsToMs(iterations!.histogram.percentile(99)),
      lateness: requests!.histogram,
      readings,
    }
  }
}

/** Tallies keep seconds apart for thresholds with `for`. */
function bySecond(planned: PlannedThreshold): PlannedThreshold {
  const lasting = { ...planned, expression: { ...planned.expression, forSeconds: 1 } }
  return { ...lasting, source: sourceOf(lasting) }
}

/**
 * Whether what waited is being worked off: more answers come than requests go, and more is left than a good rate has in flight.
 *
 * @param lagMs how long requests took at that
 */
export function isDraining({ requests, inFlight }: SteeredSecond, lagMs: number): boolean {
  const isBunched =
    lagMs >= WINDOW_MS &&
    inFlight <= (requests.sent * lagMs) / WINDOW_MS &&
    ended(requests) <= requests.sent * (1 + lagMs / WINDOW_MS)
  return ended(requests) > 1.1 * requests.sent + 2 && !isBunched
}

/**
 * Whether far more is in flight than this rate explains: requests of an earlier one that get no answer. When their time is
 * over they would count as failures of a later rate, and as answers that hide what that loses.
 *
 * @param lagMs how long requests took at a good rate
 */
export function hasLeftovers(second: SteeredSecond, lagMs: number): boolean {
  const { requests, inFlight } = second
  // What is answered well after a long time was slow, and not lost.
  const usual = (requests.sent * Math.max(lagMs, requests.failed === 0 ? second.lagMs : 0)) / WINDOW_MS
  return inFlight > usual + 3 * Math.sqrt(usual) + 3 + requests.sent / 5
}
