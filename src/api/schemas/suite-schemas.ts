/** JSON Schemas of what a suite comes in, and of what is said of one. */

import {
  count,
  flag,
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
import { preflight } from './preflight-schemas.ts'

export const SuiteForm: Schema = {
  type: 'object',
  description:
    'A suite with its files: the part `suite`, and one part for each file, whose name is the path that the suite has for it.',
  properties: { suite: { type: 'string', contentMediaType: 'application/yaml' } },
  required: ['suite'],
  additionalProperties: { type: 'string', contentMediaType: 'application/octet-stream' },
}

export const Suite: Schema = {
  type: 'object',
  // Said, or generated clients take it for an object without any key.
  additionalProperties: true,
  description: 'a suite; its own JSON Schema is published as schema/suite.schema.json of the package vajra-mesh',
}

/** What a scenario amounts to. */
const scenarioSummary: Schema = object(
  {
    name: text,
    model: { type: 'string', enum: ['open', 'closed'] },
    startMs: runTime,
    durationMs: milliseconds,
    planned: orNull(number),
    users: orNull(count),
    peakRate: orNull(number),
    steered: {
      type: 'string',
      enum: ['find', 'hold'],
      description: 'its rate follows what is measured, up to peakRate',
    },
    steps: { ...count, description: 'of a journey or a mix: steps that an iteration may take' },
  },
  ['steered', 'steps'],
)

const plot: Schema = object({
  durationMs: milliseconds,
  stepMs: milliseconds,
  series: list(
    object({
      scenario: { ...orNull(text), description: 'null: all scenarios that have a rate, together' },
      unit: { type: 'string', enum: ['rate', 'users'] },
      startMs: runTime,
      warmupMs: milliseconds,
      durationMs: milliseconds,
      peak: number,
      points: list(object({ at: runTime, mean: number, peak: number })),
    }),
  ),
})

export const RunSuite: Schema = object({
  runId: ref('RunId'),
  text,
  format: { type: 'string', enum: ['yaml', 'json'] },
  files: { ...list(object({ name: text, bytes: count })), description: 'those that this node has' },
})

export const Validation = object(
  {
    valid: flag,
    errors: list(ref('Problem')),
    warnings: { ...list(ref('Problem')), description: 'what is allowed and seldom meant' },
    summary: orNull(object({ name: text, durationMs: milliseconds, scenarios: list(scenarioSummary) })),
    preflight: orNull(preflight),
    plot: { ...plot, description: 'of a valid draft: the planned load over time' },
    files: { ...list(text), description: 'of a valid draft: the files that have to come with it' },
  },
  ['warnings', 'preflight', 'plot', 'files'],
)
