/** Insomnia's templates: `{{ _.name }}`, and tags such as `{% uuid 'v4' %}`. */

import { parseAnswerPart } from '../../../suite/answers/answer-part.ts'
import { cut, entryOf, type Piece } from '../collections/collection.ts'
import { madeUp } from '../collections/made-up.ts'

const TIMES = {
  '': 'now.iso',
  'iso-8601': 'now.iso',
  millis: 'now',
  ms: 'now',
  unix: 'now.seconds',
  seconds: 'now.seconds',
  s: 'now.seconds',
}

/** What stands between `{% raw %}` and `{% endraw %}` is sent as it is. */
export function insomniaPieces(text: string): readonly Piece[] {
  const parts = text.split(/\{% ?(?:end)?raw ?%\}/)
  return parts.flatMap((part, index) => (index % 2 === 1 ? part : templatePieces(part)))
}

/** Comments of Nunjucks, as `{# … #}`, are not sent. */
function templatePieces(text: string): readonly Piece[] {
  return cut(text.replaceAll(/\{#.{0,2000}?#\}/gs, ''), /(\{\{[^{}\n]{1,200}\}\}|\{%[^\n]{1,2000}?%\})/, (found) => {
    const inner = found.slice(2, -2).trim()
    return found.startsWith('{%') ? tag(inner) : variable(inner)
  })
}

function variable(inner: string): Piece {
  const name = inner.replaceAll(/\[\\?['"]?([^\]'"\\]*)\\?['"]?\]/g, '.$1').replace(/^_\./, '')
  if (!/[|(]/.test(name)) return { kind: 'variable', name }
  return {
    kind: 'unknown',
    name: /[\w.-]*/.exec(name)?.[0] ?? '',
    why: 'filters and calls of Nunjucks are not carried over',
  }
}

function tag(inner: string): Piece | readonly Piece[] {
  const name = /^\w*/.exec(inner)?.[0] ?? ''
  const given = [...inner.matchAll(/'((?:[^'\\]|\\.)*)'|\\?"([^"\\]*)\\?"/g)].map(([, single, double]) =>
    decoded(single ?? double ?? ''),
  )
  const [first = '', second = '', third = ''] = given
  const time = entryOf(TIMES, first.toLowerCase())
  if (name === 'uuid')
    return { kind: 'made', expression: 'uuid', ...(/1/.test(first) && { differs: 'the UUID is not of version 1' }) }
  if (name === 'timestamp') return { kind: 'made', expression: 'now' }
  if (name === 'now' && time !== undefined) return { kind: 'made', expression: time }
  if (name === 'faker') return madeUp(first)
  if (name === 'prompt') return { kind: 'unknown', name: first, why: 'Insomnia asked for a value' }
  const answer = name === 'response' ? answerOf(first, second, third) : undefined
  return answer ?? { kind: 'unknown', name, why: `the tag ${name} is not carried over` }
}

function answerOf(field: string, request: string, filter: string): Piece | undefined {
  const path = filter.trim()
  const ofBody = path.startsWith('/')
    ? `xpath:${path}`
    : `json:${path.startsWith('$') ? path : `$.${path}`}`.replaceAll(/(?<!\.)\.\[/g, '[')
  const from = entryOf({ body: ofBody, header: `header:${path}`, raw: 'body', url: 'url' }, field)
  if (from === undefined || !parseAnswerPart(from).ok) return undefined
  return { kind: 'answer', request, from, name: from.match(/[A-Za-z_][\w-]*/g)?.at(-1) ?? 'value' }
}

/** Arguments with signs in them are kept as `b64::…::46b`. */
function decoded(argument: string): string {
  const [, encoded] = /^b64::(.*)::46b$/.exec(argument) ?? []
  return encoded === undefined ? argument.replaceAll(/\\(.)/g, '$1') : Buffer.from(encoded, 'base64').toString()
}
