/** Made-up runs of three steps, and what stands out in them. */

import { type MadeUp, type MadeUpRun, madeUpRun, NOISES, reportOf } from '../../../../bench/changes/made-up.ts'
import type { Shift } from '../../../../src/metrics/documents/stands-out-document.ts'

export function run(given: Partial<MadeUp> = {}): MadeUpRun {
  return madeUpRun({
    seed: 1,
    seconds: 90,
    steps: ['cart', 'pay', 'mail'],
    rate: 20,
    noise: NOISES.lognormal,
    ...given,
  })
}

/** What happens to `pay` alone. */
export function ofPay(course: (second: number) => number, otherwise = 1): NonNullable<MadeUp['factor']> {
  return (step, second) => (step === 'pay' ? course(second) : otherwise)
}

export function shiftsOf(made: MadeUpRun): readonly Shift[] {
  return reportOf(made).standsOut?.shifts ?? []
}

/** As `slower pay 40-60`; a passage is `40~60`. */
export function told(made: MadeUpRun): string[] {
  const time = (sign: string, at: number | undefined) => (at === undefined ? '' : `${sign}${at / 1000}`)
  return shiftsOf(made).map(
    ({ kind, steps, at, reachedAt, until }) =>
      `${kind} ${steps.map(({ step }) => step).sort()}${time(' ', at)}${time('~', reachedAt)}${time('-', until)}`,
  )
}
