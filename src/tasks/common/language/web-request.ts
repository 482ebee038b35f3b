/** What tasks have alike that begin with a request of HTTP/1.1 and then stay: their keys, and words for how that fails. */

import * as z from 'zod'
import type { Remark } from '../../../base/errors.ts'
import { connectionKeys } from '../../../suite/contents/connection-shape.ts'
import { isMap, type RawMap } from '../../../suite/notation/raw.ts'
import { formatPath } from '../../../suite/notation/show.ts'
import type { PlacedText } from '../../../suite/templates/placed-text.ts'
import type { FailureWords, RulesAround } from '../../language.ts'
import type { Endpoint } from './endpoint-spec.ts'
import { headerProblems, textsOfHeaders } from './header-rules.ts'

type Path = readonly PropertyKey[]
export type WrittenHeaders = Readonly<Record<string, string | readonly string[]>>

export interface WebEndpoint extends Endpoint {
  /** By names in lower case. */
  readonly headers: Readonly<Record<string, string>>
}

export const WEB_AUTH = ['basic', 'bearer', 'apiKey', 'oauth2', 'kerberos']

/** Keys of a step that people write into its task. */
export const STEP_KEYS = [
  'name',
  'extract',
  'expect',
  'measure',
  'retry',
  'think',
  'when',
  'repeat',
  'continueOnError',
  'tags',
]

/** For the shape of a task, beside `endpointKeys`. */
export function webKeys() {
  const { proxy, socket } = connectionKeys('this step')
  const headers = z
    .record(z.string(), z.union([z.string(), z.array(z.string()).min(1)]))
    .optional()
    .meta({
      title: 'Headers',
      description:
        'Of the request; a list for several values. Those that carry credentials take a reference, as `env:NAME`, or a value that an earlier step extracts: `Bearer {{token}}`.',
      examples: [{ origin: 'https://shop.example', authorization: 'Bearer {{token}}' }],
    })
  return { headers, proxy, socket }
}

/** @param own headers that the task sets itself, each with what to write in its place */
export function webProblems(
  { headers }: RawMap,
  { path }: RulesAround,
  own: Readonly<Record<string, string>>,
): Remark[] {
  if (!isMap(headers)) return []
  const taken = Object.keys(headers).filter((name) => Object.hasOwn(own, name.toLowerCase()))
  return [
    ...headerProblems(headers, [...path, 'headers']),
    ...taken.map((name) => ({
      path: formatPath([...path, 'headers', name]),
      message: 'the step sets this header itself',
      hint: own[name.toLowerCase()]!,
    })),
  ]
}

export function textsOfUrl(url: unknown, path: Path): PlacedText {
  return { value: url, path, place: { forms: ['raw'], answersOnly: false } }
}

export function textsOfRequest({ headers, auth }: RawMap, path: Path): PlacedText[] {
  return [
    ...textsOfHeaders(headers, [...path, 'headers'], false),
    { value: auth, path: [...path, 'auth'], place: null },
  ]
}

/** Several values as one field, which means the same (RFC 9110, section 5.3). */
export function buildHeaders(written: WrittenHeaders = {}): WebEndpoint['headers'] {
  const fields = Object.entries(written).map(([name, value]) => {
    const lower = name.toLowerCase()
    return [lower, [value].flat().join(lower === 'cookie' ? '; ' : ', ')]
  })
  return Object.fromEntries(fields)
}

/** The path of a URL as it is written, for the name of a step. */
export function pathOf(url: string): string {
  return url
    .replace(/^[a-z][a-z0-9+.-]*:\/\/[^/?#]*/i, '')
    .replace(/[?#].*$/s, '')
    .replace(/^\/?/, '/')
}

const WORDS: Readonly<Record<string, FailureWords>> = {
  WEB_NOT_HTTP: {
    what: 'answers with something that is not HTTP/1.1',
    hint: 'check the port, and whether it speaks TLS: the scheme of the URL says that',
  },
  WEB_NO_ANSWER: {
    what: 'takes connections, and ends them without an answer',
    hint: 'check its log, and whether the port speaks TLS: the scheme of the URL says that',
  },
}

/** Words for a cause that begins with a code of these, or with one that all such tasks have. */
export function explainWeb(cause: string, own: Readonly<Record<string, FailureWords>>): FailureWords | undefined {
  const [code = ''] = cause.split(' ', 1)
  return [own, WORDS].find((words) => Object.hasOwn(words, code))?.[code]
}
