/** The values that an answer gave, each with the way to take it out again. */

import { Parser } from 'htmlparser2'
import { LIMITS } from '../../../base/limits.ts'
import { isMap } from '../../../suite/notation/raw.ts'
import { decoded } from '../recorded/marks.ts'
import { lastOf, type Visit } from './choose.ts'

export interface Given {
  readonly value: string
  /** What the answer calls it: `id`, `csrf-token`. */
  readonly key: string
  /** What it is of: `orders`. */
  readonly owner: string
  readonly extract: string | { readonly from: string; readonly regex: string }
  /** It is taken out percent-encoded, and so fits URLs only. */
  readonly isEncoded?: boolean
}

/** Headers that are about the answer itself, whose values come back by chance or by the cache. */
const PLAIN_HEADER =
  /^(:|content-|access-control-|accept-|(set-cookie|date|expires|last-modified|server|via|vary|age)$)/

export function* givenBy(visit: Visit): Generator<Given> {
  const last = lastOf(visit)
  const owner = last.url.pathname.split('/').findLast((segment) => /^[a-z_-]+$/i.test(segment)) ?? ''
  // Runs look at no more than that.
  const text = visit.isStatic ? '' : last.answer()
  if (text.length <= LIMITS.answerBytes) {
    if (/^\s*[{[]/.test(text)) yield* inJson(parsed(text), '$', '', owner, 0)
    else if (/html|xml/.test(last.answerType)) yield* inMarkup(text, last.answerType.includes('html'))
  }
  for (const [name, value] of last.answerHeaders) {
    if (name === 'set-cookie') {
      const [, key, content] = /^([\w.-]+)=([^;]+)/.exec(value) ?? []
      if (key && content) yield { value: content, key, owner: '', extract: `cookie:${key}` }
    } else if (name === 'location') yield* inAddress(value, 'header:location')
    else if (!PLAIN_HEADER.test(name) && /^[\w-]+$/.test(name)) {
      const [, token] = /^Bearer (\S+)$/.exec(value) ?? []
      const from = `header:${name}`
      yield { value: token ?? value, key: name, owner: '', extract: token ? { from, regex: 'Bearer (\\S+)' } : from }
    }
  }
  if (visit.hops.length > 0) yield* inAddress(last.url.href, 'url')
}

/** Ids may be longer than numbers are. */
const withDigits = (_: string, value: unknown, read?: { source?: string }): unknown =>
  typeof value === 'number' && !Number.isSafeInteger(value) && /^\d+$/.test(read?.source ?? '') ? read?.source : value

function parsed(text: string): unknown {
  try {
    return JSON.parse(text, /\d{16}/.test(text) ? withDigits : undefined)
  } catch {
    return undefined
  }
}

function* inJson(value: unknown, path: string, key: string, owner: string, depth: number): Generator<Given> {
  if (depth > LIMITS.suiteDepth) return
  if (typeof value === 'string' || Number.isSafeInteger(value)) {
    const extract = `json:${path}`
    yield { value: String(value), key, owner, extract }
    if (/^(https?:\/)?\//.test(String(value))) yield* inAddress(String(value), extract)
  } else if (Array.isArray(value)) {
    for (const [index, item] of value.entries()) yield* inJson(item, `${path}[${index}]`, key, owner, depth + 1)
  } else if (isMap(value)) {
    const inner = /^(|data|items?|results?|content|records|rows|list|nodes?|edges)$/.test(key) ? owner : key
    for (const [name, item] of Object.entries(value)) {
      const step = /^[A-Za-z_]\w*$/.test(name) ? `.${name}` : `[${JSON.stringify(name)}]`
      yield* inJson(item, path + step, name, inner, depth + 1)
    }
  }
}

/** Segments behind a word, and values of the query. */
function* inAddress(address: string, from: string): Generator<Given> {
  const [path = '', query = ''] = address.replace(/^https?:\/\/[^/]*/, '').split(/[?#]/)
  const segments = path.split('/')
  for (const [index, value] of segments.entries()) {
    const owner = segments[index - 1] ?? ''
    if (!/^[\w-]{1,64}$/.test(owner) || !/\d/.test(value) || /^v\d+$|[%.]/.test(value) || isToken(owner)) continue
    if (segments.indexOf(owner) !== index - 1) continue
    yield { value, key: 'id', owner, extract: { from, regex: `/${owner}/([^/?#]+)` } }
  }
  for (const pair of query.split('&')) {
    const [, key, raw] = /^([\w-]{1,64})=(.+)$/.exec(pair) ?? []
    if (key === undefined || raw === undefined) continue
    const value = decoded(raw.replaceAll('+', ' ')) ?? raw
    yield { value, key, owner: '', extract: { from, regex: `[?&]${key}=([^&#]+)` }, isEncoded: value !== raw }
  }
}

/** Hidden fields, meta tags, where forms go, and tokens that scripts are given; of XML the texts of elements. */
function inMarkup(text: string, isHtml: boolean): Given[] {
  const found: Given[] = []
  const seen = new Set<string>()
  // A selector or a pattern finds the first of its kind only.
  const isFirst = (what: string) => !seen.has(what) && Boolean(seen.add(what))
  let open = ''
  let content = ''
  const onopentag = (tag: string, attributes: Record<string, string>) => {
    open = tag.replace(/^.*:/, '')
    content = ''
    const { name = '', type = '', action } = attributes
    if (tag === 'form' && action && isFirst('form')) found.push(...inAddress(action, 'css:form[action] @action'))
    const attribute = tag === 'meta' ? 'content' : 'value'
    if ((tag !== 'meta' && tag !== 'input') || !/^[\w.:$[\]-]{1,100}$/.test(name)) return
    const extract = `css:${tag}[name="${name}"] @${attribute}`
    if (!isFirst(extract) || (tag === 'input' && type.toLowerCase() !== 'hidden')) return
    found.push({ value: attributes[attribute] ?? '', key: name, owner: '', extract })
  }
  const onclosetag = () => {
    if (!isHtml && /^\w+$/.test(open) && isFirst(open)) {
      found.push({ value: content.trim(), key: open, owner: '', extract: `css:${open}` })
    }
    open = ''
  }
  const ontext = (piece: string) => {
    content += piece
  }
  new Parser({ onopentag, onclosetag, ontext }, { xmlMode: !isHtml }).end(text)
  for (const [, key = '', between = '', value = ''] of text.matchAll(ASSIGNED)) {
    if (!/token|csrf|xsrf|nonce|session/i.test(key) || !isFirst(key + between)) continue
    found.push({ value, key, owner: '', extract: `regex:\\b${key}${between}([^"']+)` })
  }
  return found
}

const ASSIGNED = /\b(\w{4,40})(["']? ?[:=] ?["'])([\w.+/=-]{8,2000})(?=["'])/g

/** Whether a value looks made by a machine, so that it hardly comes twice by chance. */
export function isToken(value: string): boolean {
  if (value.length < 8 || value.length > LIMITS.extractedLength || !/^[\w.~+/=:|!*$%"-]+$/.test(value)) return false
  // Dates, versions, addresses and names of files.
  if (/^\d{4}-\d\d-\d\d(T|$)|^v?\d+([.:]\d+)+$|^https?:|^\/[a-z]+\/|\.[a-z]{2,4}$/.test(value)) return false
  // Times since 1970, and round numbers.
  if (/^\d+$/.test(value)) return !/^1\d{9}(\d{3})?$|0000$/.test(value)
  const turns = value.slice(0, 200).match(/\d[a-z]|[a-z]\d/gi)?.length ?? 0
  const humps = value.slice(0, 200).match(/[a-z][A-Z]/g)?.length ?? 0
  return turns >= 3 || /\d{5}/.test(value) || (value.length >= 16 && humps >= 5)
}
