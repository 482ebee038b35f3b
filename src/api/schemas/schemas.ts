/**
 * JSON Schemas (2020-12) of the documents the API takes and gives, by name. They describe `node-port.ts` and
 * `report-document.ts` for the outside; a test holds the two against each other.
 */

import { Identity, Login, Password } from './access-schemas.ts'
import { Comparison } from './comparison-schemas.ts'
import { ErrorDocument, Problem } from './error-schemas.ts'
import { Note, Suites } from './history-schemas.ts'
import { Health, Nodes, Readiness, Task, Tasks } from './node-schemas.ts'
import { Overview } from './overview-schemas.ts'
import type { SchemaName } from './parts/schema-names.ts'
import type { Schema } from './parts/schema-parts.ts'
import { Latency, Report, RunEvent, Totals } from './report-schemas.ts'
import {
  Accepted,
  Histograms,
  LiveTotals,
  Run,
  RunId,
  RunStatus,
  Runs,
  Scale,
  Scaled,
  Stopping,
} from './run-schemas.ts'
import { Series, Span } from './span-schemas.ts'
import { RunSuite, Suite, SuiteForm, Validation } from './suite-schemas.ts'

/** Everything under `components.schemas` of the published document. */
export const SCHEMAS: Readonly<Record<SchemaName, Schema>> = {
  RunId,
  RunStatus,
  Problem,
  Error: ErrorDocument,
  Suite,
  SuiteForm,
  RunSuite,
  Comparison,
  Validation,
  Accepted,
  Stopping,
  Scale,
  Scaled,
  Run,
  Runs,
  Note,
  Suites,
  Latency,
  Totals,
  LiveTotals,
  RunEvent,
  Report,
  Overview,
  Histograms,
  Span,
  Series,
  Nodes,
  Task,
  Tasks,
  Health,
  Readiness,
  Password,
  Login,
  Identity,
}
