/** JSON Schema of what is said of a run first; it describes `overview-document.ts`. */

import { count, flag, list, milliseconds, number, object, type Schema, text } from './parts/schema-parts.ts'
import { ReportHead } from './report-schemas.ts'

const colour: Schema = { type: 'string', enum: ['green', 'amber', 'red'] }

const line = object(
  {
    index: { ...count, description: "its place in the report's thresholds" },
    chart: { type: 'string', enum: ['latency', 'rate', 'failures'] },
    value: { ...number, description: 'milliseconds, requests a second, or the part that fails from 0 to 1' },
    scenario: text,
    step: text,
  },
  ['scenario', 'step'],
)

const load = object({
  scenario: text,
  model: { type: 'string', enum: ['open', 'closed'] },
  value: { ...number, description: 'arrivals a second, or users' },
  changeable: flag,
})

export const Overview = object({
  verdict: object({ colour, headline: text, reasons: list(object({ colour, text })) }),
  report: ReportHead,
  lines: { ...list(line), description: 'thresholds that a chart can draw' },
  loads: { ...list(load), description: 'as they are now; empty once the run has ended' },
  plannedMs: milliseconds,
  final: { ...flag, description: 'nothing in here will change' },
})
