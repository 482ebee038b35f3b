/** The answers that are saved in a collection: the first of each request. */

import { textOf } from '../../src/reading/importing/har/entries.ts'
import { listOf, mapOf, type RawMap } from '../../src/suite/notation/raw.ts'
import { type Answer, closest, inTurn, type ReadRecording, type Route } from './recording.ts'

export const postmanRecording: ReadRecording = (collection) => {
  const routes = itemsOf(collection).map((item) => ({ ...routeOf(item), answer: answerOf(item) }))
  const next = inTurn<(typeof routes)[number]>()
  return { answerTo: (method, url) => next(closest(routes, method, url))?.answer ?? 'untold' }
}

const itemsOf = (item: RawMap): RawMap[] =>
  item.item === undefined ? [item] : listOf(item.item).map(mapOf).flatMap(itemsOf)

function routeOf({ request }: RawMap): Route {
  const { method = 'GET', url = request } = mapOf(request)
  const { raw = url, path: parts } = mapOf(url)
  const path = (Array.isArray(parts) ? `/${parts.join('/')}` : textOf(raw))
    .replace(/^(\w+:\/\/)?[^/?]*|[?#].*/g, '')
    .replace(/\{\{[^{}]*\}\}|(?<=\/):\w+/g, '*')
  return { method: textOf(method), path: path || '/' }
}

function answerOf({ response }: RawMap): Answer | undefined {
  const [saved] = listOf(response).map(mapOf)
  if (saved === undefined) return undefined
  const headers = listOf(saved.header).map((one) => [textOf(mapOf(one).key), textOf(mapOf(one).value)] as const)
  return { status: Number(saved.code ?? 200), headers, body: textOf(saved.body) }
}
