/** JSON Schemas of what a report says of `find` and `hold`; they describe `steering-document.ts`. */

import { GENERATOR_SIGNS, LIMIT_OUTCOMES } from '../../metrics/documents/steering-document.ts'
import { count, flag, list, number, object, orNull, runTime, type Schema, text } from './parts/schema-parts.ts'

const rate: Schema = { ...number, description: 'arrivals per second' }
const condition = {
  text,
  metric: text,
  expression: text,
  unit: text,
  implied: { ...flag, description: 'nobody has written it' },
}

const trial: Schema = object(
  {
    at: runTime,
    seconds: count,
    rate,
    broke: orNull({ ...text, description: 'a condition, "answers keep up" or "the rate is sent"' }),
    sure: { ...flag, description: 'the noise of its seconds does not explain the outcome, at 95 %' },
    observed: list(orNull(number)),
    generator: { type: 'string', enum: GENERATOR_SIGNS, description: 'why it was the nodes that broke it' },
    room: { ...flag, description: 'no node was saturated' },
  },
  ['generator'],
)

export const Limit: Schema = object({
  holds: orNull(object({ rate, low: rate, high: orNull(rate), seconds: count })),
  broke: orNull(object({ rate, threshold: text, observed: orNull(number), before: orNull(number) })),
  by: orNull({ type: 'string', enum: ['target', 'generator'] }),
  outcome: { type: 'string', enum: LIMIT_OUTCOMES },
  scenario: text,
  conditions: list(object(condition, ['unit', 'implied'])),
  trials: list(trial),
})

export const Hold: Schema = object({
  scenario: text,
  conditions: list(object({ ...condition, observed: orNull(number) }, ['unit', 'implied'])),
  reachedAt: orNull(runTime),
  rate: orNull(object({ mean: rate, min: rate, max: rate, last: rate })),
  seconds: object({ below: count, at: count, above: count }),
  bounded: object({ most: count, least: count, generator: count }),
  course: list(object({ at: runTime, rate })),
})
