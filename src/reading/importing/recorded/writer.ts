/** Requests as they were sent, by a browser or by curl, in the words of a suite. */

import { LIMITS } from '../../../base/limits.ts'
import { isMap } from '../../../suite/notation/raw.ts'
import { isCredentialHeader } from '../../../suite/notation/references.ts'
import { percentDecoded } from '../../../suite/notation/url.ts'
import { keepsDigits, keepsOrder, ownHeaderDoubts } from '../common/as-sent.ts'
import type { Written } from '../common/importer.ts'
import { isSecret, isSecretParameter, replaceFields, replaceParameters } from '../common/secrets.ts'
import { decoded, encoded, hasMarks, mark, templateOf } from './marks.ts'

export type Pair = readonly [name: string, value: string]

export interface Part {
  readonly name: string
  readonly value?: string | undefined
  readonly file?: string | undefined
  readonly filename?: string | undefined
  readonly type?: string | undefined
}

export type Body =
  | { readonly text: string }
  | { readonly file: string }
  | { readonly bytes: Uint8Array }
  | { readonly parts: readonly Part[] }

/** Its texts may have marks, and its headers have names in lower case. */
export interface Sent {
  readonly method: string
  readonly url: string
  readonly headers: readonly Pair[]
  readonly body?: Body | undefined
}

/** Marks what is not to stay literal in the value of a field; in a whole body the field has no name. */
export type Fill = (value: string, field: string) => string

export const METHODS: readonly string[] = ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS']

/** Bodies that are longer go into files. */
const LONGEST_BODY = 4096
/** Of JSON that is written as YAML, within the depth that a suite may have. */
const DEEPEST = 16
/** What steps may take of a suite as JSON: YAML indents them, and has comments. */
export const ROOM = LIMITS.suiteBytes * 0.6

export const headerOf = (headers: readonly Pair[], name: string): string | undefined =>
  headers.find(([each]) => each === name)?.[1]

export class RequestWriter {
  readonly files = new Map<string, string | Uint8Array>()
  /** Variables that stand for secrets, by their values. */
  readonly #secrets = new Map<string, string>()
  #doubts: string[] = []

  /** @returns with `doubts`, what does not mean exactly the same */
  write(sent: Sent, fill: Fill = (value) => value): { http: Written; doubts: string[] } {
    this.#doubts = []
    const headers = new Map<string, string[]>()
    for (const [name, value] of sent.headers) {
      if (/^:?[!#$%&'*+.^_`|~\w-]+$/.test(name) && /^[\t\x20-\x7e\x80-\xff\uFDD0\uFDD1]*$/.test(value)) {
        headers.set(name, [...(headers.get(name) ?? []), templateOf(this.#header(name, value))])
        this.#doubts.push(...ownHeaderDoubts(name, value))
      } else this.#doubts.push('a header with characters that headers cannot carry is left out')
    }
    const isBare = sent.method === 'GET' || sent.method === 'HEAD'
    if (isBare && sent.body) this.#doubts.push(`its body is left out: a ${sent.method} request has none here`)
    const type = headerOf(sent.headers, 'content-type') ?? ''
    const body = isBare || sent.body === undefined ? {} : this.#body(sent.body, type, fill)
    const isImplied = 'json' in body ? type === 'application/json' : 'form' in body && !type.includes(';')
    if (isImplied || 'multipart' in body) headers.delete('content-type')
    if ('multipart' in body && /^multipart\/(?!form-data)/i.test(type))
      headers.set('content-type', [templateOf(type.replace(/;\s*boundary=[^;]*/i, ''))])
    const written = [...headers].map(([name, values]) => [name, values.length === 1 ? values[0] : values])
    const http = {
      method: sent.method,
      url: templateOf(this.#address(sent.url)),
      ...(written.length > 0 && { headers: Object.fromEntries(written) }),
      ...body,
    }
    return { http, doubts: [...new Set(this.#doubts)] }
  }

  #header(name: string, value: string): string {
    if (name === 'referer') return this.#address(value, 'url:')
    return !isCredentialHeader(name) && isSecretParameter(name, value) ? this.#secret(value, name) : value
  }

  /** A variable holds the value itself, which the suite encodes again. */
  #address(url: string, form = ''): string {
    const hidden = (written: string, name: string) => {
      const value = decoded(written.replaceAll('+', ' ')) ?? written
      return !hasMarks(value) && isSecretParameter(name, value)
        ? this.#secret(value, percentDecoded(name), form)
        : written
    }
    return replaceParameters(url, hidden).replaceAll(/(?<=\/)eyJ[\w.-]+/g, (segment) => this.#hidden(segment, ''))
  }

  #body(body: Body, type: string, fill: Fill): Written {
    if ('file' in body) return { body }
    if ('bytes' in body) return { body: { file: this.#file(body.bytes, 'bin') } }
    if ('parts' in body) {
      const parts = body.parts.filter(({ filename }) => filename !== '')
      if (parts.length < body.parts.length) this.#doubts.push('an upload for which no file was chosen is left out')
      return parts.length === 0 ? {} : { multipart: parts.map((part) => this.#part(part, fill)) }
    }
    // Browsers and shells write each octet of what is no text as a character.
    if (/[^\t-\r -\uffff]/.test(body.text) && /[\x80-\xff]/.test(body.text) && !/[\u0100-\uffff]/.test(body.text)) {
      this.#doubts.push('the body is no text: each of its characters is taken for one octet')
      return this.#body({ bytes: Buffer.from(body.text, 'latin1') }, type, fill)
    }
    let isFilled = hasMarks(body.text)
    const field: Fill = (value, name) => {
      const filled = this.#hidden(fill(value, name), name)
      isFilled ||= filled !== value
      return filled
    }
    const written = (/json/i.test(type) && jsonOf(body.text, field)) ||
      (/x-www-form-urlencoded/i.test(type) && formOf(body.text, field)) || {
        body: templateOf(field(replaceFields(body.text, field), '')),
      }
    if (isFilled || body.text.length <= LONGEST_BODY) return written
    return { body: { file: this.#file(body.text, 'json' in written ? 'json' : 'txt') } }
  }

  #part({ value, ...part }: Part, fill: Fill): Written {
    const named = { ...part, ...(part.filename !== undefined && { filename: templateOf(part.filename) }) }
    if (value === undefined) return named
    const filled = this.#hidden(fill(value, part.name), part.name)
    if (filled.length <= LONGEST_BODY || hasMarks(filled) || !part.filename)
      return { ...named, value: templateOf(filled) }
    return { ...named, file: this.#file(value, 'txt') }
  }

  #file(content: string | Uint8Array, ending: string): string {
    const name = `body-${this.files.size + 1}.${ending}`
    this.files.set(name, content)
    return name
  }

  /** By the names of their variables. */
  get secrets(): ReadonlyMap<string, string> {
    return new Map([...this.#secrets].map(([value, name]) => [name, value]))
  }

  #hidden(value: string, field: string): string {
    if (isSecret(field, value)) return this.#secret(value, field)
    // A text may have fields of its own, as a query of GraphQL has.
    return replaceFields(value, (inner, name) => (isSecret(name, inner) ? this.#secret(inner, name) : inner))
  }

  #secret(value: string, field: string, form = ''): string {
    if (hasMarks(value)) return value
    let name = this.#secrets.get(value)
    if (name === undefined) {
      const words = field.replaceAll(/([a-z])([A-Z])/g, '$1_$2').match(/[a-z]\w*/gi) ?? ['token']
      // The shell has PWD already.
      const stem = words.join('_').toUpperCase().slice(-40).replace(/^PWD$/, 'PASSWORD')
      const taken = new Set(this.#secrets.values())
      name = stem
      for (let count = 2; taken.has(name); count++) name = `${stem}_${count}`
      this.#secrets.set(value, name)
    }
    this.#doubts.push(`a secret is not written here: set ${name} in the environment of the nodes`)
    return mark(`${form}env.${name}`)
  }
}

/** The variables of the environment that steps name. */
export function envOf(steps: unknown): string[] | undefined {
  const names = [...JSON.stringify(steps).matchAll(/(?<!\\)\{\{(?:\w+:)?env\.(\w+)\}\}/g)].map((match) => match[1]!)
  return names.length > 0 ? [...new Set(names)] : undefined
}

/** Undefined for what would not be sent the same: long numbers lose digits. */
function jsonOf(text: string, fill: Fill): Written | undefined {
  let data: unknown
  try {
    data = JSON.parse(text)
  } catch {
    return undefined
  }
  if (typeof data !== 'object' || data === null || /"__proto__"|"<<"/.test(text)) return undefined
  const numbers = text.replaceAll(/"[^"\\]*(?:\\.[^"\\]*)*"/g, '').match(/-?\d[\d.eE+-]*/g) ?? []
  if (!numbers.every(keepsDigits)) return undefined
  if (!isShallow(data, DEEPEST)) return undefined
  const walk = (value: unknown, key: string): unknown => {
    if (typeof value === 'string') return templateOf(fill(value, key))
    if (typeof value === 'number') {
      const filled = templateOf(fill(String(value), key))
      return /^\{\{[\w.-]+\}\}$/.test(filled) ? filled.replace('{{', '{{json:') : value
    }
    if (Array.isArray(value)) return value.map((item) => walk(item, key))
    if (!isMap(value)) return value
    return Object.fromEntries(Object.entries(value).map(([name, item]) => [templateOf(name), walk(item, name)]))
  }
  return { json: walk(data, '') }
}

function isShallow(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return true
  return depth > 0 && Object.values(value).every((item) => isShallow(item, depth - 1))
}

function formOf(text: string, fill: Fill): Written | undefined {
  // curl calls everything a form that is not said to be something else.
  if (/^\s*[{[<]/.test(text)) return undefined
  const pairs: Pair[] = []
  for (const pair of text.split('&')) {
    const at = pair.indexOf('=')
    const [name, value] = [pair.slice(0, at), pair.slice(at + 1)].map((part) => decoded(part.replaceAll('+', ' ')))
    if (at < 1 || !name || value === undefined || name === '__proto__' || /\{\{|\uFDD0/.test(name)) return undefined
    pairs.push([name, value])
  }
  // A signature may be of the order, and to Rails and PHP it says which fields belong to one item of a list.
  if (!keepsOrder(pairs.map(([name]) => name))) {
    const written = pairs.map(([name, value]) => `${encoded(name)}=${encoded(fill(value, name), 'url:')}`)
    return { body: templateOf(written.join('&')) }
  }
  const fields = [...Map.groupBy(pairs, ([name]) => name)].map(([name, all]) => {
    const values = all.map(([, value]) => templateOf(fill(value, name)))
    return [name, values.length === 1 ? values[0] : values]
  })
  return { form: Object.fromEntries(fields) }
}

/** The parts of a body of `multipart/form-data`; undefined where it has none. */
export function partsOf(text: string, type: string): Part[] | undefined {
  const [, boundary] = /^multipart\/form-data.*boundary="?([^";]+)/i.exec(type) ?? []
  if (boundary === undefined) return undefined
  const parts: Part[] = []
  for (const piece of text.split(`--${boundary}`).slice(1, -1)) {
    const gap = /\r?\n\r?\n/.exec(piece)
    const head = piece.slice(0, gap?.index ?? 0)
    const [, name] = /\bname="([^"]+)"/.exec(head) ?? []
    if (gap === null || name === undefined) return undefined
    const value = piece.slice(gap.index + gap[0].length).replace(/\r?\n$/, '')
    const filename = /\bfilename="([^"]*)"/.exec(head)?.[1]
    parts.push({ name, value, filename, type: /^content-type: *(.+)/im.exec(head)?.[1] })
  }
  return parts.length > 0 ? parts : undefined
}

/** Browsers record that a file was sent, and seldom what was in it. */
export function uploadDoubts(body: Body | undefined): string[] {
  const isUpload = body && 'parts' in body && body.parts.some(({ filename, value }) => filename && value !== undefined)
  return isUpload ? ['browsers do not record uploads faithfully: give the part a `file` in place of its `value`'] : []
}
