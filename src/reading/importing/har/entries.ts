/** The entries of a recording (HAR 1.2), with what browsers and proxies add to them and leave out. */

import { listOf, mapOf, type RawMap } from '../../../suite/notation/raw.ts'
import { type Body, headerOf, type Pair, type Part, partsOf } from '../recorded/writer.ts'

export interface Entry {
  /** In the file, from 1. */
  readonly number: number
  readonly page: string
  /** In ms since 1970. */
  readonly start: number
  readonly end: number
  readonly method: string
  readonly url: URL | null
  readonly headers: readonly Pair[]
  readonly body: Body | undefined
  /** It had a body, which is not in the file as it was sent. */
  readonly lacksBody: boolean
  /** 0 without an answer. */
  readonly status: number
  readonly answerHeaders: readonly Pair[]
  readonly answerType: string
  readonly answer: () => string
  readonly location: URL | null
  /** What the browser wanted it for, in lower case: `document`, `image`, `xhr`. */
  readonly purpose: string
  readonly isCached: boolean
}

export const textOf = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' ? String(value).toWellFormed() : ''

/** In the order in which they began. */
export function entriesOf(log: RawMap): Entry[] {
  let last = 0
  const entries = listOf(log.entries).map((raw, index) => {
    last = Date.parse(textOf(mapOf(raw).startedDateTime)) || last
    return entryOf(mapOf(raw), index + 1, last)
  })
  return entries.sort((a, b) => a.start - b.start)
}

function entryOf(raw: RawMap, number: number, start: number): Entry {
  const [request, response] = [mapOf(raw.request), mapOf(raw.response)]
  const content = mapOf(response.content)
  const posted = mapOf(request.postData)
  const url = addressOf(textOf(request.url))
  // Some tools have the query in its list alone.
  if (url?.search === '') url.search = formOf(pairsOf(request.queryString))
  const headers = headersOf(request.headers)
  const type = headerOf(headers, 'content-type') ?? textOf(posted.mimeType)
  const body = bodyOf(posted, type, Number(headerOf(headers, 'content-length') ?? textOf(request.bodySize)))
  if (body && type && headerOf(headers, 'content-type') === undefined) headers.push(['content-type', type])
  // Tools that are no browsers may have cookies in their list alone.
  if (headerOf(headers, 'cookie') === undefined)
    for (const [name, value] of pairsOf(request.cookies)) headers.push(['cookie', `${name}=${value}`])
  const answerHeaders = headersOf(response.headers)
  const location = headerOf(answerHeaders, 'location') ?? textOf(response.redirectURL)
  const status = Number(textOf(response.status))
  return {
    number,
    page: textOf(raw.pageref),
    start,
    end: start + Math.max(0, Number(textOf(raw.time)) || 0),
    method: textOf(request.method).toUpperCase(),
    url,
    headers,
    body,
    lacksBody: body ? textOf(posted.text).includes('\uFFFD') : Number(headerOf(headers, 'content-length')) > 0,
    status: Number.isInteger(status) && status >= 100 && status < 600 ? status : 0,
    answerHeaders,
    answerType: (headerOf(answerHeaders, 'content-type') ?? textOf(content.mimeType)).toLowerCase(),
    answer: () => (content.encoding === 'base64' ? fromBase64(textOf(content.text)) : textOf(content.text)),
    location: url && location ? addressOf(location, url.href) : null,
    purpose: (textOf(raw._resourceType) || (headerOf(headers, 'sec-fetch-dest') ?? '')).toLowerCase(),
    isCached:
      Boolean(raw._fromCache) ||
      /cache/i.test(textOf(raw._fetchType)) ||
      // Chrome's own redirect to https, which no server has seen.
      headerOf(answerHeaders, 'non-authoritative-reason') !== undefined,
  }
}

function addressOf(text: string, base?: string): URL | null {
  const url = URL.parse(text, base)
  if (url !== null) url.hash = ''
  return url
}

const pairsOf = (list: unknown): Pair[] =>
  listOf(list).map((each) => [textOf(mapOf(each).name), textOf(mapOf(each).value)])

/** Firefox has several values of a header as lines of one. */
const headersOf = (list: unknown): Pair[] =>
  pairsOf(list).flatMap(([name, value]) => value.split('\n').map((line): Pair => [name.toLowerCase(), line.trim()]))

const formOf = (pairs: readonly Pair[]): string =>
  new URLSearchParams(pairs.map((pair): [string, string] => [...pair])).toString()

/** Some recorders list the fields as they were sent, and others decoded: the length tells, else how they look. */
function recordedForm(pairs: readonly Pair[], length: number): string {
  const asListed = pairs.map((pair) => pair.join('=')).join('&')
  const looksEncoded =
    /%[\da-f]{2}/i.test(asListed) && pairs.flat().every((one) => /^([\w.*~+!'()-]|%[\da-f]{2})*$/i.test(one))
  return (length > 0 ? length === asListed.length && !/[^!-~]/.test(asListed) : looksEncoded) ? asListed : formOf(pairs)
}

/** @param length of what was sent, where that is told */
function bodyOf(posted: RawMap, type: string, length: number): Body | undefined {
  const isEncoded = (posted.encoding ?? posted._encoding) === 'base64'
  const text = isEncoded ? fromBase64(textOf(posted.text)) : textOf(posted.text)
  if (isEncoded && /[\0\uFFFD]/.test(text)) return { bytes: Buffer.from(textOf(posted.text), 'base64') }
  const parts = partsOf(text, type)
  if (parts !== undefined) return { parts }
  if (text !== '') return { text }
  const params = listOf(posted.params).map(mapOf)
  if (params.length === 0) return undefined
  if (!/^multipart/i.test(type)) return { text: recordedForm(pairsOf(params), length) }
  const partOf = (param: RawMap): Part => ({
    name: textOf(param.name),
    value: textOf(param.value),
    filename: textOf(param.fileName) || undefined,
    type: textOf(param.contentType) || undefined,
  })
  return { parts: params.map(partOf) }
}

/** Some tools say base64 of what is none. */
function fromBase64(text: string): string {
  try {
    return new TextDecoder().decode(Uint8Array.from(atob(text), (character) => character.charCodeAt(0)))
  } catch {
    return text
  }
}
