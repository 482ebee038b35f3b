/** JSON Schemas of runs: one, all, as they go on, and what is asked of them. */

import { RUN_ID_PATTERN } from '../../base/ids.ts'
import {
  bootId,
  count,
  flag,
  instant,
  list,
  milliseconds,
  number,
  object,
  orNull,
  ref,
  runTime,
  type Schema,
  text,
} from './parts/schema-parts.ts'
import { Measures } from './report-schemas.ts'

export const RunId: Schema = { type: 'string', pattern: RUN_ID_PATTERN.source }

export const RunStatus: Schema = {
  type: 'string',
  enum: ['created', 'distributing', 'running', 'stopping', 'completed', 'failed', 'stopped'],
  description: 'states only move forward; the last three are final',
}

const KeyFigures = object(
  {
    sent: count,
    succeeded: count,
    failed: count,
    dropped: count,
    rate: { ...number, description: 'requests sent per second' },
    p50: milliseconds,
    p95: milliseconds,
    p99: milliseconds,
    thresholds: { ...count, description: 'how many the run was held to' },
    crossed: { ...count, description: 'how many of them it has crossed' },
    saturated: { ...flag, description: 'a node could not generate its load' },
    limit: {
      ...object({
        rate: { ...orNull(number), description: 'iterations a second that hold; null where none was found' },
        atLeast: { ...flag, description: 'the limit of the target is higher' },
      }),
      description: 'of a load with `find`',
    },
  },
  ['limit'],
)

const Output = object(
  {
    name: text,
    to: { ...text, description: 'its address, without credentials' },
    seconds: { ...count, description: 'how many it has' },
    done: { ...flag, description: 'it has all of them, and the end' },
    node: { ...text, description: 'that has sent last' },
    problem: { ...text, description: 'why it takes nothing now' },
    refused: { ...text, description: 'why it will never have all' },
    link: { ...text, description: 'where people can look at the results' },
  },
  ['node', 'problem', 'refused', 'link'],
)

export const Run = object(
  {
    runId: ref('RunId'),
    suite: text,
    status: ref('RunStatus'),
    createdAt: instant,
    startedAt: orNull(instant),
    durationMs: milliseconds,
    degraded: flag,
    submittedTo: text,
    reason: orNull(text),
    shares: list(object({ node: text, bootId, fraction: { type: 'number', minimum: 0, maximum: 1 } })),
    complete: orNull(flag),
    thresholdsOk: orNull(flag),
    pinned: { type: 'boolean', const: true, description: 'kept for good; missing where it is not' },
    archived: { type: 'boolean', const: true, description: 'in the shared store alone; missing where it is not' },
    baseline: { type: 'boolean', const: true, description: 'the baseline of its suite; missing where it is not' },
    tags: { type: 'object', additionalProperties: text, description: 'missing where it was given none' },
    note: { ...text, description: 'what somebody has written about it' },
    figures: { ...KeyFigures, description: 'of its report; missing until that is made' },
    live: ref('LiveTotals'),
    outputs: { ...list(Output), description: 'only where one run is asked for; missing where it has none' },
  },
  ['pinned', 'archived', 'baseline', 'tags', 'note', 'figures', 'live', 'outputs'],
)

export const Runs = object(
  {
    runs: list(ref('Run')),
    next: { ...ref('RunId'), description: 'there are older ones: give it as `before` for them' },
  },
  ['next'],
)

export const LiveTotals = object(
  {
    runId: ref('RunId'),
    status: ref('RunStatus'),
    at: runTime,
    durationMs: milliseconds,
    nodes: list(text),
    totals: ref('Totals'),
    measures: Measures,
    scenarios: list(
      object(
        {
          name: text,
          startMs: runTime,
          durationMs: milliseconds,
          warmupMs: milliseconds,
          rate: number,
          inFlight: count,
          errorsPerSecond: number,
          p50: milliseconds,
          p99: milliseconds,
          sent: count,
          failed: count,
          dropped: count,
          iterations: object({ rate: number, inFlight: count, sent: count, failed: count, dropped: count }),
          steps: list(object({ name: text, group: text, sent: count, failed: count }, ['group'])),
        },
        ['iterations', 'steps'],
      ),
    ),
  },
  ['measures'],
)

export const Accepted = object({ runId: ref('RunId') })

export const Stopping = object({ runId: ref('RunId'), status: ref('RunStatus') })

export const Scale: Schema = object(
  {
    scenario: { type: 'string', description: 'may be left out of a run with one scenario' },
    rate: { type: 'string', description: 'as in suites: 800/s' },
    users: count,
  },
  ['scenario', 'rate', 'users'],
)

export const Scaled: Schema = object({ runId: ref('RunId'), scenario: text, rate: number, users: count, at: runTime }, [
  'rate',
  'users',
])

export const Histograms = object({
  runId: ref('RunId'),
  from: { ...count, description: 'the second of the run with which `latency` begins' },
  latency: {
    ...list(orNull(text)),
    description:
      'for each second the latencies in microseconds, as HdrHistogram encodes them (V2, compressed, base64); null where no request ended',
  },
  next: { ...orNull(count), description: 'what to ask for next; null at the end' },
})
