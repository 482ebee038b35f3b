/** The schema of a comparison of two runs. */

import { COMPARED_METRICS, DOUBTS } from '../../metrics/documents/comparison-document.ts'
import {
  flag,
  instant,
  list,
  milliseconds,
  number,
  object,
  orNull,
  ref,
  type Schema,
  text,
} from './parts/schema-parts.ts'

const difference = {
  metric: { enum: COMPARED_METRICS, description: 'latencies in milliseconds, `rate` a second, `errors` from 0 to 1' },
  before: number,
  after: number,
  change: { ...number, description: 'after / before - 1; of `errors`, after - before' },
  low: { ...orNull(number), description: 'the least that the change may be; null where the runs do not tell' },
  high: { ...orNull(number), description: 'the most that it may be' },
  verdict: { enum: ['slower', 'faster', 'same'], description: '`slower` is more latency, less rate, more errors' },
  doubt: { enum: DOUBTS, description: 'with `same`: why a difference may well be there' },
}

const run = object({
  runId: ref('RunId'),
  suite: text,
  status: ref('RunStatus'),
  startedAt: orNull(instant),
  durationMs: milliseconds,
  complete: flag,
})

export const Comparison: Schema = object({
  runs: { ...list(run), minItems: 2, maxItems: 2, description: 'before, and after' },
  outcome: { enum: ['slower', 'faster', 'same', 'unclear'] },
  headline: text,
  notes: { ...list(text), description: 'what to know before trusting it' },
  totals: { ...list(object(difference, ['doubt'])), description: 'of all requests together' },
  steps: list(object({ scenario: text, step: text, ...difference }, ['doubt'])),
  unmatched: list(object({ scenario: text, step: text, only: { enum: ['before', 'after'] } })),
})
