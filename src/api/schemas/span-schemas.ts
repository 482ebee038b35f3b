/** Schemas of `span-document.ts`. */

import { count, list, milliseconds, number, object, orNull, runTime, type Schema, text } from './parts/schema-parts.ts'
import { Totals } from './report-schemas.ts'

const FIELDS = [
  'scheduled',
  'sent',
  'unsent',
  'dropped',
  'succeeded',
  'failed',
  'rate',
  'latency',
  'errors',
  'statuses',
]

const totals = object(
  Object.fromEntries(FIELDS.map((name) => [name, (Totals.properties as Record<string, Schema>)[name]!])),
  ['unsent', 'statuses'],
)

export const Span = object({
  from: runTime,
  to: runTime,
  totals,
  scenarios: list(object({ name: text, totals, steps: list(object({ name: text, totals })) })),
  nodes: list(object({ node: text, sent: count, rate: number, latenessP99: milliseconds })),
})

const counts = list(count)
const named: Schema = { type: 'object', additionalProperties: counts }
const curve = { ...list(orNull(milliseconds)), description: 'null where no request has ended' }

export const Series = object(
  {
    edges: { ...list(runTime), description: 'point i lasts from edges[i] to edges[i + 1]; counts are of all of it' },
    planned: { ...counts, description: 'with what lost nodes were to send' },
    scheduled: counts,
    sent: counts,
    dropped: counts,
    late: { ...counts, description: 'sent more than `lateMs` after their time' },
    lateMs: milliseconds,
    warmup: { ...counts, description: 'sent in a warm-up, and part of no other count' },
    succeeded: counts,
    failed: counts,
    statuses: named,
    errors: named,
    p50: curve,
    p95: curve,
    p99: curve,
    inFlight: { ...list(number), description: 'mean over the seconds of a point' },
    users: { ...list(number), description: 'mean by the plan; only where a load of users is selected' },
    distribution: {
      ...object({ bounds: list(milliseconds), counts }),
      description: 'counts[i] latencies lie from bounds[i] to below bounds[i + 1]',
    },
    heat: { ...list(counts), description: 'of each point: an index of `distribution`, then its counts from there on' },
  },
  ['users'],
)
