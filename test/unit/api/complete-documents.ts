/**
 * Documents of the API with every field there may be. A field that is added to a document's type has to be added here, or
 * this does not compile; the published schemas are then held against it.
 */

import type { Identity, Login } from '../../../src/api/access/roles.ts'
import type { DraftFacts, RunSuiteDocument } from '../../../src/api/ports/draft-port.ts'
import type { SuitesDocument } from '../../../src/api/ports/history-port.ts'
import type {
  HistogramsDocument,
  NodesDocument,
  ReadinessDocument,
  RunDocument,
  ScaledDocument,
  ScaleRequest,
  TaskDocument,
  ValidationDocument,
} from '../../../src/api/ports/node-port.ts'
import type { SchemaName } from '../../../src/api/schemas/parts/schema-names.ts'
import type { Problem } from '../../../src/base/errors.ts'
import type { LiveTotals } from '../../../src/metrics/documents/live-document.ts'
import type { OverviewDocument } from '../../../src/metrics/documents/overview-document.ts'
import type { Report, RunEvent, Totals } from '../../../src/metrics/documents/report-document.ts'
import { COMPARISON, type Complete, LATENCY, SERIES, SPAN } from './complete-figures.ts'

const MEASURES: Complete<NonNullable<Report['measures']>> = [
  {
    name: 'queue',
    unit: 'kB',
    count: 97,
    faults: { missing: 1 },
    min: 1,
    mean: 2.5,
    stddev: 0.5,
    p50: 2,
    p75: 3,
    p90: 4,
    p95: 5,
    p99: 6,
    p99_9: 7,
    max: 8,
  },
]

const TOTALS: Complete<Totals> = {
  scheduled: 100,
  sent: 98,
  unsent: 1,
  retries: 1,
  dropped: 2,
  succeeded: 97,
  failed: 1,
  unaccounted: 0,
  rate: 49,
  bytesSent: 1000,
  bytesReceived: 2000,
  latency: LATENCY,
  ok: { latency: LATENCY },
  succeededLatency: LATENCY,
  timings: { connect: LATENCY, tls: LATENCY, firstByte: LATENCY, receive: LATENCY },
  parts: { requests: 1, lookup: LATENCY, connecting: LATENCY, tls: LATENCY, waiting: LATENCY, receiving: LATENCY },
  serviceTime: LATENCY,
  lateness: LATENCY,
  errors: { tls: 1 },
  causes: { 'tls CERT_HAS_EXPIRED': 1 },
  statuses: { 200: 97 },
  checks: { passed: 1, failed: 2 },
}

const EVENT: Complete<RunEvent> = {
  at: 1,
  kind: 'threshold-crossed',
  node: 'alpha',
  bootId: 'boot-alpha',
  threshold: { index: 0, observed: 2 },
  message: 'a threshold was crossed',
}

const CHORE: Complete<Report['setup']> & object = { node: 'alpha', ok: false, durationMs: 12, error: 'it failed' }

const LIVE: Complete<LiveTotals> = {
  runId: 'r00000000-aaaaaaaaaa',
  status: 'running',
  at: 1000,
  durationMs: 2000,
  nodes: ['alpha'],
  totals: TOTALS,
  measures: MEASURES,
  scenarios: [
    {
      name: 'browse',
      startMs: 0,
      durationMs: 2000,
      warmupMs: 0,
      rate: 49,
      inFlight: 3,
      errorsPerSecond: 1,
      p50: 2,
      p99: 6,
      sent: 98,
      failed: 1,
      dropped: 2,
      iterations: { rate: 10, inFlight: 2, sent: 20, failed: 1, dropped: 0 },
      steps: [{ name: 'home', group: 'entry', sent: 98, failed: 1 }],
    },
  ],
}

const RUN: Complete<RunDocument> = {
  outputs: [
    {
      name: 'otlp',
      to: 'http://collector:4318',
      seconds: 3,
      done: false,
      node: 'a',
      problem: 'status 503',
      refused: 'too old',
      link: 'http://grafana',
    },
  ],
  runId: 'r00000000-aaaaaaaaaa',
  suite: 'shop',
  status: 'stopped',
  createdAt: '2030-01-01T00:00:00.000Z',
  startedAt: '2030-01-01T00:00:01.000Z',
  durationMs: 2000,
  degraded: true,
  submittedTo: 'alpha',
  reason: 'stopped by a user',
  shares: [{ node: 'alpha', bootId: 'boot-alpha', fraction: 1 }],
  complete: true,
  thresholdsOk: false,
  pinned: true,
  archived: true,
  baseline: true,
  tags: { version: '1.4.2' },
  note: 'with the new cache',
  figures: {
    sent: 98,
    succeeded: 97,
    failed: 1,
    dropped: 2,
    rate: 49,
    p50: 2,
    p95: 5,
    p99: 6,
    thresholds: 1,
    crossed: 1,
    saturated: true,
    limit: { rate: 426, atLeast: true },
  },
  live: LIVE,
}

const TRACED = {
  traceId: '4bf92f3577b34da6a3ce929d0e0e4736',
  spanId: '00f067aa0ba902b7',
  scenario: 'browse',
  step: 'home',
  node: 'alpha',
  at: 12.5,
  latency: 812.25,
  status: 503,
  error: 'http_5xx',
  sampled: true,
} as const

const CONDITION = {
  text: 'p(95)<200ms',
  metric: 'duration',
  expression: 'p(95)<200ms',
  unit: 'ms',
  implied: true,
} as const

const REPORT: Complete<Report> = {
  tags: { version: '1.4.2' },
  span: { from: 0, to: 1000 },
  runId: 'r00000000-aaaaaaaaaa',
  suite: 'shop',
  status: 'stopped',
  startedAt: '2030-01-01T00:00:00.000Z',
  durationMs: 2000,
  degraded: true,
  complete: true,
  coverage: {
    windowsExpected: 2,
    windowsReceived: 2,
    nodes: [
      {
        node: 'alpha',
        bootId: 'boot-alpha',
        windows: 2,
        requests: 98,
        firstAt: 0,
        lastAt: 1990,
        lost: false,
        pacing: 'mixed',
      },
    ],
  },
  generatorSaturated: [
    {
      node: 'alpha',
      bootId: 'boot-alpha',
      reason: 'event-loop',
      observed: 100,
      unit: '%',
      bound: 90,
      seconds: 2,
      hint: 'add nodes',
    },
  ],
  setup: CHORE,
  teardown: CHORE,
  totals: TOTALS,
  measures: MEASURES,
  scenarios: [
    {
      name: 'browse',
      driver: 'wire',
      insecure: true,
      totals: TOTALS,
      warmup: { sent: 0, succeeded: 0, failed: 0, dropped: 0 },
      iterations: TOTALS,
      script: 'browse.ts',
      checks: [{ name: 'logged in', passed: 1, failed: 2 }],
      stalled: { seconds: 4, keptBack: 590 },
      groups: [{ name: 'entry', count: 20, unfinished: 1, duration: LATENCY, active: LATENCY }],
      steps: [
        {
          name: 'home',
          group: 'entry',
          tags: { kind: 'page' },
          redirectsOf: 'front',
          totals: TOTALS,
          checks: [{ name: 'status is 200', passed: 1, failed: 2 }],
        },
      ],
    },
  ],
  thresholds: [
    {
      metric: 'duration',
      expression: 'p(99)>1s for 2s',
      ok: false,
      noData: true,
      baseline: { runId: RUN.runId, value: 1, bound: 1.1 },
      observed: 6,
      unit: 'ms',
      longest: { from: 0, seconds: 2 },
      broke: { at: 1000, rate: 5, users: 5 },
      stoppedRun: { at: 2000, observed: 6 },
      message: 'it could not be judged',
    },
  ],
  limit: {
    holds: { rate: 100, low: 98, high: 102, seconds: 20 },
    broke: { rate: 102, threshold: CONDITION.text, observed: 420, before: 80 },
    ...({ by: 'generator', outcome: 'found', scenario: 'browse', conditions: [CONDITION] } as const),
    trials: [
      {
        at: 0,
        seconds: 3,
        rate: 102,
        broke: CONDITION.text,
        sure: true,
        observed: [420],
        generator: 'cpu',
        room: false,
      },
    ],
  },
  hold: {
    scenario: 'browse',
    conditions: [{ ...CONDITION, observed: 199 }],
    reachedAt: 1000,
    rate: { mean: 100, min: 90, max: 110, last: 101 },
    seconds: { below: 1, at: 2, above: 3 },
    bounded: { most: 1, least: 2, generator: 3 },
    course: [{ at: 0, rate: 10 }],
  },
  standsOut: {
    resolutionMs: 1000,
    omitted: 1,
    shifts: [
      {
        ...{ kind: 'more-failures', at: 0, reachedAt: 1000, until: 2000, stepCount: 1, steadyCount: 1 },
        steps: [{ scenario: 'shop', step: 'pay', before: 0, after: 0.5, error: 'http_5xx' }],
        steady: [{ scenario: 'shop', step: 'cart' }],
        message: '"pay" fails more often (0% → 50%, mostly http_5xx); "cart" does not',
        meanwhile: [{ at: 0, kind: 'load', message: 'the load went from 10.0/s to 20.0/s' }],
      },
    ],
  },
  traces: { sampled: 2, leftOut: 1, slowest: [TRACED], slowestSampled: [TRACED], failed: [TRACED] },
  events: [EVENT],
  timeline: [
    {
      at: 0,
      scheduled: 50,
      sent: 49,
      succeeded: 49,
      failed: 0,
      dropped: 1,
      rate: 49,
      p50: 2,
      p99: 6,
      latenessP50: 0,
      latenessP99: 1,
    },
  ],
  digest: 'd'.repeat(64),
}

const NODES: Complete<NodesDocument> = {
  self: 'alpha',
  selfBootId: 'boot-alpha',
  coordinator: 'alpha',
  term: 1,
  warnings: ['the clock of beta is 61 min ahead of this one'],
  nodes: [
    {
      name: 'alpha',
      bootId: 'boot-alpha',
      coordinator: true,
      state: 'alive',
      capacity: 2,
      version: '1.0.0',
      http: 'http://127.0.0.1:7900',
      priority: 0,
      load: {
        inFlight: 0,
        cpu: 0.1,
        headroom: 0.9,
        latenessMs: 0,
        memoryBytes: 90_000_000,
        pacing: { setting: 'auto', mode: 'eco' },
      },
      runs: 1,
      over: 'beta',
      abilities: ['scripts'],
    },
  ],
}

const PROBLEM: Complete<Problem> = {
  path: 'scenarios[0]',
  message: 'is wrong',
  hint: 'make it right',
  line: 4,
  column: 3,
}

const VALIDATION: Complete<ValidationDocument & DraftFacts> = {
  files: ['users.csv'],
  plot: {
    durationMs: 1000,
    stepMs: 1000,
    series: [
      {
        scenario: 'browse',
        unit: 'rate',
        startMs: 0,
        warmupMs: 0,
        durationMs: 1000,
        peak: 5,
        points: [{ at: 0, mean: 5, peak: 5 }],
      },
    ],
  },
  valid: true,
  warnings: [{ path: 'scenarios[0].http', message: 'seldom meant', hint: 'write another', line: 5, column: 5 }],
  errors: [PROBLEM],
  summary: {
    name: 'shop',
    durationMs: 2000,
    scenarios: [
      {
        name: 'browse',
        model: 'open',
        startMs: 0,
        durationMs: 2000,
        planned: 100,
        users: 10,
        peakRate: 50,
        steered: 'find',
        steps: 3,
      },
    ],
  },
  preflight: {
    level: 'WARN',
    tookMs: 12,
    crowded: true,
    nodes: ['alpha'],
    findings: [{ check: 'tcp', level: 'WARN', node: 'alpha', path: 'scenarios[0]', seen: 'slow', hint: 'wait' }],
  },
}

const TASK: Complete<TaskDocument> = {
  name: 'http',
  title: 'HTTP request',
  description: 'Sends one request.',
  category: 'http',
  version: '1.0.0',
  source: 'built in',
  parameters: { type: 'object' },
}

const SCALE: Complete<ScaleRequest> = { scenario: 'browse', rate: '800/s', users: 3 }
const SCALED: Complete<ScaledDocument> = {
  runId: 'r00000000-aaaaaaaaaa',
  scenario: 'browse',
  rate: 800,
  users: 3,
  at: 1234,
}
const READINESS: Complete<ReadinessDocument> = { ready: false, reasons: ['it starts'], warnings: ['it is alone'] }

/** Schemas that have no document here: plain values, what wraps one of the others, and suites, which are checked elsewhere. */
type WithoutDocument =
  | 'RunId'
  | 'RunStatus'
  | 'Error'
  | 'Suite'
  | 'SuiteForm'
  | 'Accepted'
  | 'Stopping'
  | 'Runs'
  | 'Tasks'
  | 'Health'

const { timeline: _timeline, digest: _digest, ...HEAD } = REPORT

const OVERVIEW: Complete<OverviewDocument> = {
  verdict: { colour: 'red', headline: 'The run failed.', reasons: [{ colour: 'red', text: 'The setup failed.' }] },
  report: HEAD,
  lines: [{ index: 0, chart: 'latency', value: 200, scenario: 'browse', step: 'front' }],
  loads: [{ scenario: 'browse', model: 'open', value: 50, changeable: true }],
  plannedMs: 2000,
  final: false,
}

const HISTOGRAMS: Complete<HistogramsDocument> = {
  runId: RUN.runId,
  from: 0,
  latency: ['HISTFAAA'],
  next: 60,
}

const CALLER = { name: 'ada', role: 'run', via: 'oidc', expiresAt: '2030-01-01T00:00:00.000Z' } as const

/** By the name of the schema. */
export const COMPLETE_DOCUMENTS = {
  Problem: PROBLEM,
  Validation: VALIDATION,
  RunSuite: {
    runId: 'r00000000-aaaaaaaaaa' as RunSuiteDocument['runId'],
    text: 'name: shop',
    format: 'yaml',
    files: [{ name: 'users.csv', bytes: 9 }],
  } satisfies Complete<RunSuiteDocument>,
  Run: RUN,
  Note: { note: RUN.note },
  Suites: {
    suites: [{ name: 'shop', runs: 1, baseline: RUN.runId, tags: ['version=1.4.2'] }],
  } satisfies Complete<SuitesDocument>,
  Span: SPAN,
  Series: SERIES,
  Comparison: COMPARISON,
  Totals: TOTALS,
  Latency: LATENCY,
  LiveTotals: LIVE,
  RunEvent: EVENT,
  Report: REPORT,
  Overview: OVERVIEW,
  Histograms: HISTOGRAMS,
  Nodes: NODES,
  Task: TASK,
  Scale: SCALE,
  Scaled: SCALED,
  Readiness: READINESS,
  Password: { username: 'ada', password: 'open sesame' },
  Login: { ...CALLER, token: 'a.b.c' } satisfies Required<Login>,
  Identity: { ...CALLER, subject: '7' } satisfies Required<Identity>,
} satisfies Readonly<Record<Exclude<SchemaName, WithoutDocument>, object>>
