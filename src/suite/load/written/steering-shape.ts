/** `find` and `hold` as authors write them. What their conditions mean is in `src/metrics/steering/written/conditions.ts`. */

import * as z from 'zod'
import { LIMITS } from '../../../base/limits.ts'
import type { Finding, Holding } from '../../contents/spec.ts'
import { issueText, strayKeys } from '../../notation/issues.ts'
import { durationLeaf, rateLeaf } from '../../notation/leaves.ts'
import { wordsFor } from '../../notation/suggest.ts'

const FROM = 10
const LEAST = 1
const FOR_MS = 20_000
const PRECISION = 0.025

/** Seconds tell nothing of rates below this. */
const LOWEST = 0.1

const rates = {
  from: rateLeaf({
    title: 'First rate',
    description: 'Rate of the whole mesh with which it begins.',
    examples: ['100/s'],
    default: `${FROM}/s`,
    least: LOWEST,
    most: LIMITS.rate,
  }).optional(),
  least: rateLeaf({
    title: 'Lowest rate',
    description: 'It never goes below this.',
    examples: ['1/s'],
    default: `${LEAST}/s`,
    least: LOWEST,
    most: LIMITS.rate,
  }).optional(),
  most: rateLeaf({
    title: 'Highest rate',
    description: 'It never goes above this. Without it, up to what the target or the nodes can do.',
    examples: ['5000/s'],
    least: LOWEST,
    most: LIMITS.rate,
  }).optional(),
}

const PERCENT = /^(\d+(?:\.\d+)?) ?%$/

const precision = z
  .unknown()
  .transform((input, context): number => {
    const percent = Number(PERCENT.exec(String(input))?.[1])
    if (percent >= 1 && percent <= 50) return percent / 100
    context.addIssue({ code: 'custom', message: issueText(['not a percentage from 1% to 50%'], 'for example 5%') })
    return z.NEVER
  })
  .meta({
    title: 'Precision',
    description: 'The search closes in until a rate that broke is at most so much above the one that holds.',
    type: 'string',
    pattern: PERCENT.source,
    examples: ['5%'],
    default: `${PRECISION * 100}%`,
  })

const condition = z.string().meta({
  title: 'Condition',
  description:
    'What must hold: a time as p(95)<200ms, a share as failed<1%, or a threshold with its metric: "duration{step:pay}: p(99)<1s".',
  examples: ['p(95)<200ms', 'failed<1%'],
})

/** YAML makes a map of a condition that has its metric before it, unless that is quoted. */
const unquoted = z
  .record(z.string(), condition)
  .meta({ title: 'Condition by its metric', examples: [{ duration: 'p(99)<1s' }] })

export const findSchema = z
  .strictObject({
    until: z
      .union([
        z
          .array(z.union([condition, unquoted]))
          .min(1)
          .max(LIMITS.steeringConditions),
        condition,
      ])
      .meta({
        title: 'Until',
        description: 'The rate is raised until one of these breaks.',
        examples: [['p(95)<200ms']],
      }),
    ...rates,
    for: durationLeaf({
      title: 'Time of the proof',
      description: 'For how long the rate that is found must have held.',
      examples: ['1m'],
      default: `${FOR_MS / 1000}s`,
      least: 5000,
      most: 3_600_000,
    }).optional(),
    precision: precision.optional(),
  })
  .meta({
    title: 'Find the limit',
    description: 'Searches for the highest rate that keeps some conditions, and ends the run when it has it.',
    examples: [{ from: '100/s', until: ['p(95)<200ms', 'failed<1%'] }],
  })

strayKeys.add(findSchema, {
  name: 'find',
  beside: ['duration', 'warmup', 'arrivals', 'maxInFlight'],
  synonyms: {
    ...wordsFor('max maxRate to limit ceiling', 'most'),
    ...wordsFor('min minRate', 'least'),
    ...wordsFor('start startRate rate', 'from'),
    ...wordsFor('thresholds threshold while conditions', 'until'),
    ...wordsFor('hold holdFor', 'for'),
  },
})

export const holdSchema = z
  .object(rates)
  .catchall(
    z.union([z.string(), z.number()]).meta({
      title: 'Value',
      description: 'Where a figure is to stay: a time under p(95), avg or med, a share under failed.',
      examples: ['200ms', '1%'],
    }),
  )
  .meta({
    title: 'Hold a value',
    description: 'Follows the target with the rate, so that a latency or a share of failures stays at a value.',
    examples: [{ 'p(95)': '200ms' }, { failed: '1%', from: '100/s', most: '2000/s' }],
  })

export const STEERED_RATES = Object.keys(rates)

type Rates = { readonly [Key in keyof typeof rates]?: number | undefined }

/** What is left out gives way to what is given. */
function buildRates({ from, least, most = LIMITS.rate }: Rates): Pick<Finding, keyof Rates> {
  const first = from ?? Math.min(most, Math.max(FROM, least ?? 0))
  return { from: first, least: least ?? Math.min(LEAST, first), most }
}

export function buildFinding(shaped: z.output<typeof findSchema>): Finding {
  const { until, for: forMs = FOR_MS, precision = PRECISION } = shaped
  const texts = [until]
    .flat()
    .flatMap((one) => (typeof one === 'string' ? one : Object.entries(one).map((pair) => pair.join(': '))))
  return { kind: 'find', ...buildRates(shaped), until: texts, forMs, precision }
}

export function buildHolding(shaped: z.output<typeof holdSchema>): Holding {
  const figures = Object.entries(shaped).filter(([key]) => !STEERED_RATES.includes(key))
  return { kind: 'hold', ...buildRates(shaped), values: figures.map(([figure, value]) => [figure, String(value)]) }
}
