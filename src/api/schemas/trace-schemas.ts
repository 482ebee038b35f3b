/** JSON Schemas of the ids that a report has; they describe `traces-document.ts`. */

import { count, flag, list, milliseconds, object, orNull, runTime, type Schema, text } from './parts/schema-parts.ts'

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
