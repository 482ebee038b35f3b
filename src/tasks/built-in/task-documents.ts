/** Tasks as `vajra tasks` and `GET /v1/tasks` tell of them. */

import { inputJsonSchema } from '../../suite/notation/input-schema.ts'
import type { Plugin, TaskShape } from '../plugin.ts'
import { builtinLanguages } from './languages.ts'

interface TaskDocument extends Required<TaskShape> {
  readonly category: string
  readonly version?: string
  readonly source?: string
  readonly executor?: Plugin['executor']
}

let documents: readonly TaskDocument[] | undefined

/** Made when somebody asks: it would take some milliseconds of every node's start. @param version of the program */
export function taskDocuments(version?: string, plugins: readonly Plugin[] = []): readonly TaskDocument[] {
  documents ??= [...builtinLanguages].map(([name, { title, description, category, schema, form = schema }]) =>
    Object.freeze({ name, title, description, category, parameters: Object.freeze(inputJsonSchema(form)) }),
  )
  const builtIn =
    version === undefined ? documents : documents.map((task) => ({ ...task, version, source: 'vajra-mesh' }))
  const kept = builtIn.filter(({ name }) => !plugins.some((plugin) => plugin.name === name))
  return [...kept, ...plugins.map(({ url: _, ...told }) => told)]
}
