/** `receive`: which of the messages that a server sends a step waits for, written as `expect` is. */

import * as z from 'zod'
import type { Remark } from '../../../base/errors.ts'
import { answerTests, readExpectations } from '../../../suite/answers/expectations.ts'
import type { AnswerPart, Test } from '../../../suite/contents/journey-spec.ts'
import { strayKeys } from '../../../suite/notation/issues.ts'
import { isMap } from '../../../suite/notation/raw.ts'
import { formatPath } from '../../../suite/notation/show.ts'
import { PLAIN, type PlacedText } from '../../../suite/templates/placed-text.ts'
import { slotsOf } from '../../../suite/templates/template.ts'

type Path = readonly PropertyKey[]

const MOST_COUNT = 1_000_000_000

/** Among the parameters of a step. All tests have to hold; any message fits where there are none. */
export interface Receiving {
  /** No templates are filled in here. */
  readonly tests: readonly { readonly part: AnswerPart; readonly test: Test }[]
  /** What each of them compares with, where that is a text: templates. */
  readonly compared: readonly string[]
}

/** @param more tests of the task's own */
export function receiveSchema<More extends z.ZodRawShape>(description: string, more: More) {
  const { body, regex, json } = answerTests
  const map = z.strictObject({ body, regex, json, ...more })
  strayKeys.add(map, {
    name: 'receive',
    beside: ['count', 'timeout'],
    synonyms: {
      ...{ text: 'body', contains: 'body', data: 'body', message: 'body', equals: 'body: { equals: … }' },
      ...{ matches: 'regex', pattern: 'regex', jsonPath: 'json', times: 'count' },
    },
  })
  return z
    .union([z.literal(true), z.string().min(1), map])
    .optional()
    .meta({ title: 'Receive', description, examples: [{ json: { '$.id': '{{id}}' } }, 'welcome', true] })
}

export function countSchema(description: string) {
  return z
    .int()
    .min(1)
    .max(MOST_COUNT)
    .optional()
    .meta({ title: 'Count', description, examples: [10] })
}

function read(raw: unknown, path: Path): ReturnType<typeof readExpectations> {
  const { body, regex, json } = isMap(raw)
    ? raw
    : { body: typeof raw === 'string' && raw !== '' ? raw : undefined, regex: undefined, json: undefined }
  if ([body, regex, json].every((one) => one === undefined)) return { expectations: [], problems: [] }
  return readExpectations({ body, regex, json }, path)
}

function comparedBy(test: Test): string | undefined {
  return 'text' in test && test.kind !== 'matches' ? test.text : undefined
}

/** Takes raw input. */
export function receiveProblems(raw: unknown, path: Path): Remark[] {
  const { expectations, problems } = read(raw, path)
  const remarks = [...problems]
  const tell = (message: string, hint: string) =>
    remarks.push({ path: formatPath(path), message, hint, isWarning: true })
  const drawn = expectations
    .flatMap(({ test }) => slotsOf(comparedBy(test) ?? ''))
    .find(({ name }) => /^(uuid$|random\()/.test(name))
  if (drawn !== undefined) {
    const hint = `give it a name, \`variables: { id: "{{${drawn.name}}}" }\`, and write {{id}} in both places`
    tell(`{{${drawn.name}}} is drawn anew wherever it stands, so no message will have it`, hint)
  }
  if (expectations.some(({ part }) => part.kind === 'regex' && slotsOf(part.pattern).length > 0)) {
    tell('no template is filled in in a pattern', 'write the value into `body` or `json`, beside the pattern')
  }
  return remarks
}

export function textsOfReceive(raw: unknown, path: Path): PlacedText[] {
  return read(raw, path).expectations.map(({ test }) => ({ value: comparedBy(test), path, place: PLAIN }))
}

/** Only for input that its shape and its rules have passed. */
export function buildReceiving(written: unknown): Receiving {
  const { expectations } = read(written, [])
  return {
    tests: expectations.map(({ part, test }) => ({ part, test })),
    compared: expectations.map(({ test }) => comparedBy(test) ?? ''),
  }
}
