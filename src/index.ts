/**
 * Vajra Mesh as a library: start nodes in a process of one's own, submit suites, read reports.
 *
 * @example
 * ```ts
 * import { createNode, nodeOptions } from 'vajra-mesh'
 *
 * const node = await createNode(nodeOptions({ configDir: '' }))
 * const { runId } = await node.port.submit({ format: 'yaml', text: suite })
 * node.port.subscribe(runId, async ({ type }) => {
 *   if (type !== 'end') return
 *   console.log((await node.port.report(runId))?.totals)
 *   await node.close()
 * })
 * ```
 */

export type { AccountsOptions } from './api/access/accounts.ts'
export type { TlsOptions } from './api/access/certificate.ts'
export type { AccessOptions } from './api/access/gate.ts'
export type { OidcOptions } from './api/access/provider.ts'
export type { Identity, Login, Role } from './api/access/roles.ts'
export type {
  NodeDocument,
  NodePort,
  NodesDocument,
  ReadinessDocument,
  RunDocument,
  RunStreamItem,
  SuiteSource,
  TaskDocument,
  ValidationDocument,
} from './api/ports/node-port.ts'
export { type ApiOptions, type RunningApi, startApi } from './api/server.ts'
export type { NamedTask } from './base/abilities.ts'
export { ERROR_KINDS, type ErrorCode, EXIT, type Problem, VajraError } from './base/errors.ts'
export type { BootId, RunId } from './base/ids.ts'
export type { Log, LogLevel } from './base/log.ts'
export type { ComparisonDocument, Difference } from './metrics/documents/comparison-document.ts'
export type { LiveIterations, LiveScenario, LiveStep, LiveTotals } from './metrics/documents/live-document.ts'
export type { OverviewDocument, Verdict } from './metrics/documents/overview-document.ts'
export type {
  Coverage,
  GroupReport,
  LatencySummary,
  MeasureReport,
  NodeCoverage,
  Report,
  RunEvent,
  RunStatus,
  ScenarioReport,
  StepReport,
  ThresholdResult,
  TimelinePoint,
  Totals,
} from './metrics/documents/report-document.ts'
export type { SeriesDocument, SpanDocument } from './metrics/documents/span-document.ts'
export type { HoldReport, LimitReport, LimitTrial } from './metrics/documents/steering-document.ts'
export { createNode } from './node/create-node.ts'
export { type NodeOptions, nodeOptions } from './node/options.ts'
export { findPlugins } from './node/plugins/find-plugins.ts'
export type { RunningNode } from './node/running-node.ts'
export { bundleScript } from './reading/scripts/bundle-script.ts'
export type { SuiteText } from './reading/suites/document.ts'
export { suiteJsonSchema } from './reading/suites/json-schema.ts'
export { type ParsedSuite, type ParseSuiteOptions, parseSuite } from './reading/suites/parse.ts'
export type { TaskShape } from './reading/suites/shape.ts'
export type {
  ClosedLoad,
  Load,
  OnNodeLoss,
  OpenLoad,
  RateSegment,
  Scenario,
  ShareStrategy,
  Suite,
  TaskSpec,
  Threshold,
} from './suite/contents/spec.ts'
export type { Plugin } from './tasks/plugin.ts'
