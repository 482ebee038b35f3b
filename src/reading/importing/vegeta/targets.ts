/**
 * Targets as Vegeta's users have them in files. As text: `METHOD URL`, then headers and `@FILE` with the body, each on a
 * line; a URL alone is a GET, and lines with `#` are comments. As JSON: an object on each line, its body in base64.
 */

import type { Problem } from '../../../base/errors.ts'
import { isMap } from '../../../suite/notation/raw.ts'

type Header = readonly [name: string, value: string]

export interface Target {
  readonly method: string
  readonly url: string
  readonly headers: readonly Header[]
  /** File with the body; for Vegeta relative to the working folder. */
  readonly bodyFile?: string
  /** The body itself, in the JSON form. */
  readonly body?: Uint8Array
  readonly line: number
}

export type Mistake = Required<Pick<Problem, 'line' | 'message' | 'hint'>>

/** Go takes blanks in a path. */
const REQUEST = /^(?:([A-Za-z]+)\s+)?([a-z][a-z\d+.-]*:\/\/(?:[^\s/?]*\/[^?]*(?:\?\S*)?|\S+))$/i
const TEXT_HINT = 'write "GET http://…", below it "Name: value" and "@body.json"'
const JSON_HINT = 'write { "method": "POST", "url": "http://…", "header": { "Name": ["value"] }, "body": "BASE64" }'

/** The targets of a text, and every line that is wrong. */
export function parseTargets(text: string): { targets: readonly Target[]; mistakes: readonly Mistake[] } {
  const targets: Target[] = []
  const mistakes: Mistake[] = []
  // The target of the text form that further lines belong to.
  let open: (Omit<Target, 'headers' | 'bodyFile'> & { headers: Header[]; bodyFile?: string }) | undefined
  for (const [index, written] of text.split('\n').entries()) {
    const content = written.trim()
    if (content === '' || content.startsWith('#')) continue
    const line = index + 1
    const [, method = 'GET', url] = REQUEST.exec(content) ?? []
    const [, name, value = ''] = /^([^:\s]+)\s*:(.*)$/.exec(content) ?? []
    if (content.startsWith('{')) {
      const target = jsonTarget(content, line)
      if (typeof target === 'string') mistakes.push({ line, message: target, hint: JSON_HINT })
      else targets.push(target)
    } else if (url !== undefined) {
      open = { method: method.toUpperCase(), url, headers: [], line }
      targets.push(open)
    } else if (open !== undefined && content.startsWith('@')) open.bodyFile = content.slice(1)
    else if (open !== undefined && name !== undefined) open.headers.push([name, value.trim()])
    else {
      const message = open === undefined ? 'is no METHOD URL' : 'is no METHOD URL, no header and no @FILE'
      mistakes.push({ line, message, hint: TEXT_HINT })
    }
  }
  return { targets, mistakes }
}

/** The target, or what is wrong with the line. */
function jsonTarget(content: string, line: number): Target | string {
  let written: Record<string, unknown>
  try {
    written = JSON.parse(content)
  } catch {
    return 'is no JSON object on one line'
  }
  const { method, url, header, body } = written
  if (typeof method !== 'string' || !/^[A-Za-z]+$/.test(method)) return 'has no "method"'
  if (typeof url !== 'string' || REQUEST.exec(url)?.[2] !== url) return 'has no whole "url"'
  const fields = header ?? {}
  if (!isMap(fields)) return 'has a "header" that is no object'
  const headers = Object.entries(fields).flatMap(([name, values]) => [values].flat().map((value) => [name, value]))
  if (!headers.every((one): one is [string, string] => typeof one[1] === 'string'))
    return 'has a header that is no text'
  const bytes = fromBase64(body ?? '')
  if (bytes === undefined) return 'has a "body" that is not in base64'
  return { method: method.toUpperCase(), url, headers, ...(bytes.length > 0 && { body: bytes }), line }
}

function fromBase64(text: unknown): Uint8Array | undefined {
  try {
    return typeof text === 'string' ? Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0)) : undefined
  } catch {
    return undefined
  }
}

/** Fields of one name as one: they mean the same (RFC 9110, section 5.3), but for cookies, which have their own sign. */
export function joinedHeaders(headers: readonly Header[]): Record<string, string> {
  const fields = new Map<string, Header>()
  for (const [name, value] of headers) {
    const key = name.toLowerCase()
    const before = fields.get(key)
    fields.set(key, before ? [before[0], `${before[1]}${key === 'cookie' ? '; ' : ', '}${value}`] : [name, value])
  }
  return Object.fromEntries(fields.values())
}
