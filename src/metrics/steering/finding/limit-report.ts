/** What the trials of a search come to. */

import type { LimitReport } from '../../documents/steering-document.ts'
import { brokenAtAnyRate } from './background.ts'
import { bracketOf } from './bracket.ts'
import type { Trial } from './trial.ts'

export function limitReport(
  trials: readonly Trial[],
  about: Pick<LimitReport, 'outcome' | 'scenario' | 'conditions'>,
): LimitReport {
  const always = about.outcome === 'nothing' ? brokenAtAnyRate(trials) : null
  const { held, broke } = always === null ? bracketOf(trials) : { held: [], broke: always.toReversed() }
  const [low] = held
  const surely = broke.find(({ sure }) => sure)
  const high = surely ?? broke[0]
  const placeOf = (trial: Trial) => about.conditions.findIndex(({ text }) => text === trial.broke)
  // A condition of the suite says more than that answers fell behind, even of a higher rate.
  const named = broke.find((one) => one.sure && placeOf(one) >= 0 && !one.generator === !high?.generator) ?? high
  return {
    holds:
      low === undefined
        ? null
        : {
            rate: low.rate,
            low: held.find(({ sure }) => sure)?.rate ?? 0,
            high: surely?.rate ?? null,
            seconds: low.seconds,
          },
    broke:
      named === undefined
        ? null
        : {
            rate: named.rate,
            threshold: named.broke!,
            observed: named.observed[placeOf(named)] ?? null,
            before: low?.observed[placeOf(named)] ?? null,
          },
    by: high === undefined ? null : high.generator === undefined ? 'target' : 'generator',
    ...about,
    trials: trials.map(({ kind: _, done: __, isNear: ___, shares: ____, ...trial }) => trial),
  }
}
