/** The answers of a specification: of each operation the first good one, as its example or a sample of its schema. */

import { sample } from 'openapi-sampler'
import { Remarks } from '../../src/reading/importing/common/remarks.ts'
import {
  answerMedia,
  type Operation,
  readOperations,
} from '../../src/reading/importing/openapi/specification/operations.ts'
import { References } from '../../src/reading/importing/openapi/specification/references.ts'
import { exampleOf } from '../../src/reading/importing/openapi/specification/samples.ts'
import { mapOf, type RawMap } from '../../src/suite/notation/raw.ts'
import { type Answer, closest, MADE_UP, type ReadRecording } from './recording.ts'

export const openapiRecording: ReadRecording = (root) => {
  const references = new References(root, () => undefined)
  const routes = readOperations(references, new Remarks()).map((operation) => ({
    method: operation.method,
    path: operation.path.replace(/[?#].*/, '').replace(/\{[^{}]*\}/g, '*'),
    operation,
  }))
  return {
    answerTo(method, url) {
      const [route] = closest(routes, method, url)
      return route === undefined ? 'unknown' : (answerOf(route.operation, references) ?? 'untold')
    },
  }
}

function answerOf(operation: Operation, references: References): Answer | undefined {
  const [status] = operation.answers.has('201') ? ['201'] : operation.answers.keys()
  if (status === undefined) return undefined
  const body = bodyOf(answerMedia(operation), references)
  if (body === undefined) return undefined
  const named = Object.keys(mapOf(operation.answers.get(status)!.headers))
  return {
    status: Number(status.replace('xx', '00')),
    headers: [['content-type', 'application/json'], ...named.map((name) => [name, `/${MADE_UP}`] as const)],
    body,
  }
}

/** Undefined where the schema has a `$ref` that leads to nothing. */
function bodyOf(media: RawMap, references: References): string | undefined {
  const example = exampleOf(media, references)
  if (example !== undefined) return JSON.stringify(example)
  const options = { quiet: true, skipWriteOnly: true, maxSampleDepth: 6 }
  try {
    // Not by the importer's own sampling, whose mistakes would then be on both sides.
    const value = media.schema && sample(media.schema, options, references.root)
    return JSON.stringify(value) ?? ''
  } catch {
    return undefined
  }
}
