/** JSON Schemas of what is measured; they describe `report-document.ts`. */

import { PACING_MODES } from '../../base/pacing.ts'
import { DRIVER_NAMES } from '../../metrics/documents/report-document.ts'
import { StandsOut, Traces } from './finding-schemas.ts'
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
import { Hold, Limit } from './steering-schemas.ts'

const tags: Schema = { type: 'object', additionalProperties: text }

const generatorSaturated: Schema = {
  ...list(
    object({
      node: text,
      bootId,
      reason: { type: 'string', enum: ['lateness', 'event-loop', 'cpu'] },
      observed: number,
      unit: { type: 'string', enum: ['ms', '%'] },
      bound: number,
      seconds: orNull(count),
      hint: text,
    }),
  ),
  description: 'nodes that could not generate their load; empty when all could',
}

/** Of an event: the place of a threshold in its suite, and what was observed. */
const crossedThreshold: Schema = object({ index: count, observed: orNull(number) })

export const RunEvent: Schema = object(
  { at: runTime, kind: text, node: text, bootId, threshold: crossedThreshold, message: text },
  ['node', 'bootId', 'threshold'],
)

const thresholdResults: Schema = list(
  object(
    {
      metric: text,
      expression: text,
      ok: { ...flag, description: 'whether it holds' },
      noData: { const: true, description: 'nothing was measured that it is about: neither kept nor crossed' },
      observed: { ...orNull(number), description: 'null when there was nothing to measure' },
      unit: { ...text, description: 'what `observed` is in, of a metric that the suite measures' },
      baseline: {
        ...object({ runId: ref('RunId'), value: number, bound: number }),
        description: 'the run that it was held against, what that had, and the bound that this gave',
      },
      longest: {
        ...orNull(object({ from: runTime, seconds: count })),
        description: 'with `for`: the longest stretch in which it was at fault',
      },
      broke: {
        ...object({ at: runTime, rate: number, users: count }, ['rate', 'users']),
        description: 'a load that climbs, or was changed, first broke it then, for three seconds in a row',
      },
      stoppedRun: {
        ...object({ at: runTime, observed: orNull(number) }),
        description: 'when it stopped the run, and what had been observed by then',
      },
      message: { ...text, description: 'why it could not be judged' },
    },
    ['noData', 'unit', 'baseline', 'longest', 'broke', 'stoppedRun', 'message'],
  ),
)

const checkTotals: Schema = object({ passed: count, failed: count })
/** By expectation. */
const checks: Schema = list(object({ name: text, passed: count, failed: count }))

const figures = {
  min: number,
  mean: number,
  stddev: number,
  p50: number,
  p75: number,
  p90: number,
  p95: number,
  p99: number,
  p99_9: number,
  max: number,
}

export const Latency: Schema = object({ unit: { const: 'ms' }, ...figures })

export const Measures: Schema = {
  ...list(
    object(
      {
        name: text,
        unit: { ...orNull(text), description: 'what the figures are in; null for numbers without a unit' },
        count: { ...count, description: 'how many values there were' },
        faults: {
          type: 'object',
          additionalProperties: count,
          description: 'answers that gave no value, by reason',
        },
        ...figures,
      },
      ['faults'],
    ),
  ),
  description: 'what the suite measures in answers, and what code does; only where there is any',
}

const groups: Schema = {
  ...list(
    object(
      {
        name: text,
        count: { ...count, description: 'how often it was taken to its end' },
        unfinished: { ...count, description: 'how often an iteration ended in it' },
        duration: { ...ref('Latency'), description: 'from its first request to its last answer, think time included' },
        active: { ...ref('Latency'), description: 'the same without the think time, where there is any' },
      },
      ['active'],
    ),
  ),
  description: 'how long iterations took for groups of steps',
}

const choreReport: Schema = {
  ...object({ node: text, ok: flag, durationMs: milliseconds, error: orNull(text) }),
  description: 'how what one node ran for all went; only where the suite has it',
}

export const Totals = object(
  {
    scheduled: count,
    sent: count,
    unsent: { ...count, description: 'failures that never left' },
    retries: { ...count, description: 'requests that took a step again: until something held, or after a failure' },
    dropped: count,
    succeeded: count,
    failed: count,
    unaccounted: count,
    rate: { type: 'number', description: 'requests per second' },
    bytesSent: count,
    bytesReceived: count,
    latency: { ...ref('Latency'), description: 'from the planned start' },
    ok: { ...object({ latency: ref('Latency') }), description: 'of successes alone' },
    succeededLatency: { ...ref('Latency'), description: 'the same as `ok.latency`, only where some failed' },
    serviceTime: { ...ref('Latency'), description: 'from the actual send' },
    timings: {
      ...object({ connect: ref('Latency'), tls: ref('Latency'), firstByte: ref('Latency'), receive: ref('Latency') }),
      description: 'of the requests that a connection was opened for',
    },
    parts: {
      ...object({
        requests: count,
        lookup: ref('Latency'),
        connecting: ref('Latency'),
        tls: ref('Latency'),
        waiting: ref('Latency'),
        receiving: ref('Latency'),
      }),
      description: 'parts of the requests that a connection was opened for',
    },
    lateness: { ...ref('Latency'), description: 'from the planned start to the actual send' },
    errors: { type: 'object', additionalProperties: count },
    causes: {
      type: 'object',
      additionalProperties: count,
      description: 'what is known of failures beyond their kind: kind, blank, cause',
    },
    statuses: { type: 'object', additionalProperties: count, description: 'answers by status' },
    checks: checkTotals,
  },
  ['unsent', 'retries', 'ok', 'succeededLatency', 'timings', 'parts', 'causes', 'statuses', 'checks'],
)

const redirectsOf = { ...text, description: 'the step whose redirects these requests were' }
const step = object({ name: text, group: text, tags, redirectsOf, totals: ref('Totals'), checks }, [
  'group',
  'tags',
  'redirectsOf',
  'checks',
])

const head = {
  runId: ref('RunId'),
  suite: text,
  tags: { ...tags, description: 'what the run was tagged with when it was started' },
  status: ref('RunStatus'),
  startedAt: orNull(instant),
  durationMs: milliseconds,
  span: { ...object({ from: runTime, to: runTime }), description: 'only in the report of a part of a run' },
  degraded: flag,
  complete: flag,
  coverage: object({
    windowsExpected: count,
    windowsReceived: count,
    nodes: list(
      object({
        node: text,
        bootId,
        windows: count,
        requests: count,
        firstAt: orNull(runTime),
        lastAt: orNull(runTime),
        lost: flag,
        pacing: orNull({
          type: 'string',
          enum: [...PACING_MODES, 'mixed'],
          description: 'how it waited for arrivals',
        }),
      }),
    ),
  }),
  generatorSaturated,
  setup: choreReport,
  teardown: choreReport,
  totals: ref('Totals'),
  measures: Measures,
  scenarios: list(
    object(
      {
        name: text,
        script: { ...text, description: 'the file whose code took its iterations; its steps are the calls of that' },
        driver: orNull({ type: 'string', enum: DRIVER_NAMES, description: 'what sent its HTTP requests' }),
        insecure: { type: 'boolean', description: 'certificates of its servers were not checked' },
        totals: ref('Totals'),
        warmup: object({ sent: count, succeeded: count, failed: count, dropped: count }),
        iterations: {
          ...ref('Totals'),
          description: 'of journeys, mixes and scripts: iterations in place of requests',
        },
        stalled: {
          ...object({ seconds: count, keptBack: count }),
          description: 'users waited for a target that did not answer, and sent next to nothing meanwhile',
        },
        groups,
        checks: { ...checks, description: 'all that its code has named, in a step or in none' },
        steps: list(step),
      },
      ['script', 'insecure', 'iterations', 'stalled', 'groups', 'checks'],
    ),
  ),
  thresholds: thresholdResults,
  limit: Limit,
  hold: Hold,
  traces: Traces,
  events: list(ref('RunEvent')),
  standsOut: StandsOut,
}

const OPTIONAL = ['tags', 'span', 'setup', 'teardown', 'measures', 'limit', 'hold', 'traces', 'standsOut']

export const ReportHead = object(head, OPTIONAL)

export const Report = object(
  {
    ...head,
    timeline: list(
      object({
        at: runTime,
        scheduled: count,
        sent: count,
        succeeded: count,
        failed: count,
        dropped: count,
        rate: number,
        p50: milliseconds,
        p99: milliseconds,
        latenessP50: milliseconds,
        latenessP99: milliseconds,
      }),
    ),
    digest: { type: 'string', description: 'equal on every node that holds the whole run' },
  },
  OPTIONAL,
)
