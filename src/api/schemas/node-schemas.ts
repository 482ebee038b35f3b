/** JSON Schemas of what nodes tell of themselves and of each other. */

import { PACING_MODES, PACING_SETTINGS } from '../../base/pacing.ts'
import { bootId, count, flag, list, number, object, orNull, ref, text } from './parts/schema-parts.ts'

export const Nodes = object(
  {
    self: text,
    selfBootId: bootId,
    coordinator: orNull(text),
    term: count,
    nodes: list(
      object(
        {
          name: text,
          bootId,
          coordinator: flag,
          state: { type: 'string', enum: ['alive', 'silent', 'leaving'] },
          capacity: number,
          version: text,
          http: orNull(text),
          priority: number,
          load: object(
            {
              inFlight: count,
              cpu: number,
              headroom: number,
              latenessMs: number,
              memoryBytes: { ...count, description: 'resident memory of the process' },
              pacing: object({
                setting: { type: 'string', enum: PACING_SETTINGS },
                mode: { type: 'string', enum: PACING_MODES, description: 'what runs now; of auto: what it has chosen' },
              }),
            },
            ['memoryBytes'],
          ),
          runs: count,
          abilities: list({
            ...text,
            description: '`scripts` where it runs them, and each of its plugins as NAME@VERSION',
          }),
          over: {
            ...text,
            description: 'the node over which the one that answers reaches it, where the two cannot be connected',
          },
        },
        ['over', 'abilities'],
      ),
    ),
    warnings: list({ ...text, description: 'what the node that answers has warned of in the last hour' }),
  },
  ['warnings'],
)

export const Task = object(
  {
    name: text,
    title: text,
    description: text,
    category: text,
    parameters: { type: 'object', additionalProperties: true, description: "JSON Schema of the task's parameters" },
    version: text,
    source: { ...text, description: 'where it came from: a package or a file' },
  },
  ['version', 'source'],
)

export const Tasks = object({ tasks: list(ref('Task')) })

export const Health = object({ status: { const: 'ok' } })

export const Readiness = object({ ready: flag, reasons: list(text), warnings: list(text) }, ['warnings'])
