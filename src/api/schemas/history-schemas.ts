/** JSON Schemas of notes, and of the list of suites. */

import { NOTE_LENGTH } from '../../metrics/history/run-note.ts'
import { count, list, object, orNull, ref, text } from './parts/schema-parts.ts'

export const Note = object({ note: { ...text, maxLength: NOTE_LENGTH, description: 'empty for none' } })

export const Suites = object({
  suites: list(
    object({
      name: text,
      runs: count,
      baseline: orNull(ref('RunId')),
      tags: { ...list(text), description: 'those of its newest runs, each as NAME=VALUE' },
    }),
  ),
})
