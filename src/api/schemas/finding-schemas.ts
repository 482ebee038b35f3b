/** JSON Schemas of where a report says to look; they describe `traces-document.ts` and `stands-out-document.ts`. */

import { CIRCUMSTANCE_KINDS, SHIFT_KINDS } from '../../metrics/documents/stands-out-document.ts'
import {
  count,
  flag,
  list,
  milliseconds,
  number,
  object,
  orNull,
  runTime,
  type Schema,
  text,
} from './parts/schema-parts.ts'

const tracedRequests: Schema = list(
  object({
    traceId: text,
    spanId: text,
    scenario: text,
    step: text,
    node: text,
    at: runTime,
    latency: milliseconds,
    status: orNull(count),
    error: orNull(text),
    sampled: { ...flag, description: 'it has asked the target to record it' },
  }),
)

export const Traces: Schema = object({
  sampled: { ...count, description: 'iterations that were sampled' },
  leftOut: { ...count, description: 'those of them whose spans found no room' },
  slowest: tracedRequests,
  slowestSampled: tracedRequests,
  failed: { ...tracedRequests, description: 'the first of each kind, then the first of the others' },
})

const namedStep = { scenario: text, step: text }
const level: Schema = {
  ...number,
  description: 'of latency the geometric mean of successes in milliseconds; of failures their part, from 0 to 1',
}
const error: Schema = { ...text, description: 'the kind of most of its failures, where that is certain' }

const shift: Schema = object(
  {
    kind: { type: 'string', enum: SHIFT_KINDS },
    at: runTime,
    reachedAt: { ...runTime, description: 'where no second can be named: it came about between at and this' },
    until: { ...runTime, description: 'when it was as before again' },
    steps: list(object({ ...namedStep, before: level, after: level, error }, ['error'])),
    stepCount: count,
    steady: { ...list(object(namedStep)), description: 'some steps that are known not to have changed so' },
    steadyCount: count,
    message: text,
    meanwhile: list(object({ at: runTime, kind: { type: 'string', enum: CIRCUMSTANCE_KINDS }, message: text })),
  },
  ['reachedAt', 'until'],
)

export const StandsOut: Schema = {
  ...object({ resolutionMs: milliseconds, shifts: list(shift), omitted: count }),
  description: 'when which steps changed, and what happened then; missing where none did',
}
