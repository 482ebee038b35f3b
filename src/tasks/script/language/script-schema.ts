/** The parameters of the `script` task as suites give them. */

import * as z from 'zod'
import { LIMITS } from '../../../base/limits.ts'
import { strayKeys } from '../../../suite/notation/issues.ts'

const file = z
  .string()
  .min(1)
  .max(LIMITS.pathLength)
  .meta({
    title: 'File',
    description:
      'TypeScript or JavaScript, relative to the suite. It travels with the suite, with all that it imports.',
    examples: ['checkout.ts'],
  })

export const scriptMapSchema = z
  .strictObject({
    file,
    parameters: z
      .record(z.string(), z.unknown())
      .optional()
      .meta({
        title: 'Parameters',
        description: 'Values that the script is given as they are written. Not for credentials.',
        examples: [{ products: 3 }],
      }),
    // Its rules tell what is no reference, without quoting it.
    secrets: z
      .record(z.string(), (z.unknown() as z.ZodType<string>).meta({ type: 'string' }))
      .optional()
      .meta({
        title: 'Secrets',
        description:
          'References to credentials, resolved on the node that fires, by the names that the script has for them.',
        examples: [{ password: 'env:SHOP_PASSWORD' }],
      }),
    sources: z
      .array(z.string())
      .max(LIMITS.dataSources)
      .optional()
      .meta({
        title: 'Sources of data',
        description:
          'Names of the sources of which each iteration takes a row. Without it, all that the scenario sees.',
        examples: [['users']],
      }),
    tasks: z
      .array(z.string())
      .max(LIMITS.plugins)
      .optional()
      .meta({
        title: 'Tasks',
        description: 'Plugins that the script calls: only nodes that have them fire it.',
        examples: [['line']],
      }),
    httpVersion: z.literal([1.1, 2, 'auto', '1.1', '2']).optional().meta({
      title: 'Version of HTTP',
      description: 'Of the requests that it sends, as `version` of a request in a suite.',
      default: 1.1,
    }),
    hosts: z
      .array(z.string())
      .min(1)
      .max(LIMITS.hosts)
      .optional()
      .meta({
        title: 'Hosts',
        description: 'Hosts beside the target that it sends requests to, with their scheme.',
        examples: [['https://login.example']],
      }),
  })
  .meta({ title: 'Script' })

strayKeys.add(scriptMapSchema, {
  name: 'script',
  beside: ['name', 'load', 'data', 'auth', 'tls', 'cookies', 'tags', 'pacing'],
  synonyms: {
    path: 'file',
    params: 'parameters',
    args: 'parameters',
    plugins: 'tasks',
    version: 'httpVersion',
    http2: 'httpVersion: 2',
  },
})

export const scriptSchema = z.union([file, scriptMapSchema]).meta({
  title: 'Script',
  description:
    'Code that takes each iteration of the scenario. Nodes run it where they were started with --allow-scripts.',
})

export type WrittenScript = z.output<typeof scriptSchema>
