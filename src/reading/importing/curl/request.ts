/** What curl sends for its options. */

import { LIMITS } from '../../../base/limits.ts'
import { isCredentialHeader } from '../../../suite/notation/references.ts'
import type { ImportContext, Written } from '../common/importer.ts'
import { encoded, hasMarks, templateOf } from '../recorded/marks.ts'
import { type Body, headerOf, type Pair, type Part, partsOf, type Sent, uploadDoubts } from '../recorded/writer.ts'
import { formField } from './form-field.ts'
import { HARMLESS, looksLikeUrl, type Option } from './options.ts'
import type { Input } from './words.ts'

const DATA = ['data', 'data-ascii', 'data-binary', 'data-raw', 'data-urlencode', 'json']
const AS_HEADER = { 'user-agent': 'user-agent', referer: 'referer' }

/** A value that an earlier step has extracted, alone or behind a scheme. */
const OF_ANSWER = /^([A-Za-z][\w-]* )?\uFDD0\w+\uFDD1$/

/** `env:NAME` for a text that is a variable alone, or one behind a scheme. */
const asReference = (text: string): string => text.replace(/^([A-Za-z][\w-]* )?\uFDD0env\.(\w+)\uFDD1$/, '$1env:$2')

/** curl sends the octets that the shell gave it, and a suite one for each character of a header. */
const asOctets = (text: string): string =>
  text.replaceAll(/[^\0-\x7f\uFDD0\uFDD1]+/g, (run) => Buffer.from(run).toString('latin1'))

function cut(text: string, by: string): [string, string | undefined] {
  const at = text.indexOf(by)
  return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + 1)]
}

export class CurlRequest {
  readonly doubts: string[] = []
  readonly #options: readonly Option[]
  readonly #context: ImportContext
  readonly #input: Input | undefined
  readonly #asked = new Set<string>()

  constructor(options: readonly Option[], input: Input | undefined, context: ImportContext) {
    this.#options = options
    this.#input = input
    this.#context = context
  }

  #all(...names: string[]): Option[] {
    for (const name of names) this.#asked.add(name)
    return this.#options.filter(([name]) => names.includes(name))
  }

  #last(...names: string[]): string | undefined {
    return this.#all(...names).at(-1)?.[1]
  }

  #has(...names: string[]): boolean {
    return this.#all(...names).length > 0
  }

  /** One for each URL, with the other keys of its `http`. */
  read(): { sent: Sent[]; settings: Written } {
    const headers = this.#headers()
    const isGet = this.#has('get')
    const uploads = this.#all('upload-file').map(([, path]) => path)
    const data = this.#data(isGet)
    const parts = this.#all('form', 'form-string').map((option) => this.#part(option))
    const implied = (name: string, value: string) => {
      if (headerOf(headers, name) === undefined) headers.push([name, value])
    }
    if (this.#has('json')) for (const name of ['content-type', 'accept']) implied(name, 'application/json')
    if (data && !isGet) implied('content-type', 'application/x-www-form-urlencoded')
    if (this.#has('compressed')) implied('accept-encoding', 'gzip, deflate, br')
    let body: Body | undefined = isGet ? undefined : data
    const written = body && 'text' in body ? partsOf(body.text, headerOf(headers, 'content-type') ?? '') : parts
    if (written?.length) body = { parts: written }
    if (written !== parts) this.doubts.push(...uploadDoubts(body))
    const asked = this.#last('request')?.toUpperCase() ?? (this.#has('head') ? 'HEAD' : undefined)
    const query = this.#all('url-query').map(([, value]) =>
      value.startsWith('+') ? value.slice(1) : this.#urlencoded(value),
    )
    if (isGet && data && 'text' in data) query.unshift(data.text)
    // Each upload goes with one URL, in their order.
    const requests = this.#urls().map((url, index) => {
      const upload = uploads[index]
      const own = upload === undefined ? body : this.#file(upload)
      return {
        method: asked ?? (upload !== undefined ? 'PUT' : own ? 'POST' : 'GET'),
        url: this.#url(url, query.join('&'), upload),
        body: own && 'text' in own && own.text === '' ? undefined : own,
      }
    })
    const settings = this.#settings(headers)
    const others = new Set(
      this.#options.map(([name]) => name).filter((name) => !this.#asked.has(name) && !HARMLESS.has(name)),
    )
    if (others.size > 0) this.doubts.push(`not carried over: ${[...others].map((name) => `--${name}`).join(', ')}`)
    if (headerOf(headers, 'user-agent') === '\0') this.doubts.push('a suite always sends a `user-agent`')
    if (headers.some(([name]) => /^if-(none-match|modified-since)$/.test(name)))
      this.doubts.push('it asks whether something has changed: take the header `if-…` out, or 304s are measured')
    // A header without a value takes away what curl would send.
    const kept = headers.filter(([, value]) => value !== '\0')
    return { sent: requests.map((request) => ({ ...request, headers: kept })), settings }
  }

  /** To curl each stray word is a host. Beside a whole URL it is what a lost quote has left, and nothing to fire at. */
  #urls(): string[] {
    const words = this.#all('url').map(([, word]) => word.replaceAll(/[\u200b-\u200d\u2060\ufeff]/g, ''))
    // So is a variable alone, which has options in it.
    const hasWhole = words.some((word) => word.includes('://'))
    const urls = words.filter((word) => looksLikeUrl(word) && !(hasWhole && /^\uFDD0[^\uFDD1]*\uFDD1$/.test(word)))
    if (urls.length === 0 || urls.length === words.length) return words
    this.doubts.push('words beside the URL are left out: see whether a quote is missing, or a variable has options')
    return urls
  }

  #url(written: string, query: string, upload: string | undefined): string {
    let url = cut(written.trim(), '#')[0].replaceAll(' ', '%20')
    if (!/^([a-z][a-z\d+]*:\/\/|\uFDD0)/i.test(url)) url = `http://${url}`
    if (!this.#has('globoff')) {
      if (/(?<!\\)(\{[^{}]*,[^{}]*\}|\[\w+-\w+(:\d+)?\])/.test(url)) {
        this.doubts.push('curl makes several requests of the list or range in the URL: write a template in its place')
      }
      url = url.replaceAll(/\\([[\]{}])/g, '$1')
    }
    if (/<[\w-]+>|\{[\w-]+\}/.test(url.replace(/\/\/[^/]*/, '')))
      this.doubts.push('the URL seems to have a placeholder: fill it in')
    // The shell encodes nothing: a variable may be several segments, or a whole query.
    url = url.replace(/(?<=^(?:\w+:\/\/)?[^/?:]+(?::[^/?]+)?)[/?].*/s, (rest) =>
      rest.replaceAll('\uFDD0env.', '\uFDD0raw:env.'),
    )
    if (upload !== undefined && /^[^?]*\/$/.test(url)) url += encoded(upload.split(/[\\/]/).at(-1)!)
    return query === '' ? url : `${url}${url.includes('?') ? '&' : '?'}${query.replaceAll(' ', '%20')}`
  }

  #headers(): Pair[] {
    const lines = this.#all('header').flatMap(([, line]) =>
      line.startsWith('@') ? this.#text(line.slice(1)).split(/\r?\n/) : line,
    )
    const headers = lines.flatMap((line): Pair[] => {
      const [name, value] = cut(line, ':')
      if (value !== undefined) return name === '' ? [] : [[name.trim().toLowerCase(), value.trim() || '\0']]
      if (line.endsWith(';')) return [[line.slice(0, -1).toLowerCase(), '']]
      if (line !== '') this.doubts.push('a header without a colon is left out')
      return []
    })
    for (const [option, name] of Object.entries(AS_HEADER)) {
      const value = this.#last(option)?.replace(/;auto$/, '')
      if (value !== undefined && headerOf(headers, name) === undefined) headers.push([name, value || '\0'])
    }
    const range = this.#last('range')
    if (range) headers.push(['range', `bytes=${range}`])
    const bearer = this.#last('oauth2-bearer')
    if (bearer) headers.push(['authorization', `Bearer ${bearer}`])
    const cookies = this.#all('cookie').map(([, value]) => value)
    const isLiteral = (value: string) => value.includes('=') || hasMarks(value)
    if (cookies.some(isLiteral)) headers.push(['cookie', cookies.filter(isLiteral).join('; ')])
    if (!cookies.every(isLiteral))
      this.doubts.push('files of cookies are not read: it has those that earlier steps were given')
    return headers.map(([name, value]) => [
      name,
      isCredentialHeader(name) ? this.#credential(value, name) : asOctets(value),
    ])
  }

  /** A credential is one reference, so that one which is put together needs a variable of its own. */
  #credential(value: string, name: string): string {
    const reference = asReference(value)
    if (!hasMarks(reference) || (name !== 'username' && name !== 'password' && OF_ANSWER.test(value))) return reference
    const variable = name.toUpperCase().replaceAll(/\W/g, '_')
    this.doubts.push(`set ${variable} to the whole value of ${name}`)
    return `env:${variable}`
  }

  #data(isGet: boolean): Body | undefined {
    const all = this.#all(...DATA)
    const [name, value] = all[0] ?? []
    if (name === undefined || value === undefined) return undefined
    const isFile = (option: string, text: string) =>
      text.startsWith('@') && option !== 'data-raw' && option !== 'data-urlencode'
    const isAsItIs = (option: string) => option === 'data-binary' || option === 'json'
    if (all.length === 1 && !isGet && isFile(name, value)) {
      // -d takes the line breaks out of a file, which only to JSON is all the same.
      const file = this.#file(value.slice(1))
      if ('file' in file && (isAsItIs(name) || !this.#hasBreaks(value.slice(1)))) return file
    }
    const pieces = all.map(([option, text]) => {
      if (option === 'data-urlencode') return this.#urlencoded(text)
      if (!isFile(option, text)) return text
      return isAsItIs(option) ? this.#text(text.slice(1)) : this.#text(text.slice(1)).replaceAll(/[\r\n]/g, '')
    })
    return { text: pieces.join(name === 'json' ? '' : '&') }
  }

  #urlencoded(text: string): string {
    const [, name = '', sign, rest = text] = /^([^=]*)(=)(.*)$/s.exec(text) ?? /^([^@]*)(@)(.*)$/s.exec(text) ?? []
    return (name && `${name}=`) + encoded(sign === '@' ? this.#text(rest) : rest)
  }

  #pathOf(path: string): string {
    return path === '-' && this.#input !== undefined && 'path' in this.#input ? this.#input.path : path
  }

  #hasBreaks(path: string): boolean {
    const file = this.#context.beside(this.#pathOf(path))!
    return !file.isBinary && /[\r\n]/.test(file.text) && !/^\s*[{[]/.test(file.text)
  }

  #text(written: string): string {
    const path = this.#pathOf(written)
    const file = path === '-' ? this.#input : this.#context.beside(path)
    if (file !== undefined && 'text' in file && !('isBinary' in file)) return file.text
    this.doubts.push(lacking(path))
    return ''
  }

  #file(written: string): { file: string } | { text: string } {
    const path = this.#pathOf(written)
    if (path === '-' || hasMarks(path) || this.#context.beside(path) === undefined) return { text: this.#text(path) }
    return { file: this.#context.pathOf(path) }
  }

  #part([option, text]: Option): Part {
    const [name, content = ''] = cut(text, '=')
    if (option === 'form-string') return { name, value: content }
    const { sign, word, type, filename, isWhole } = formField(content)
    if (!isWhole)
      this.doubts.push('of a part, what stands behind a semicolon is left out, but for its type and filename')
    if (sign === '<') return { name, value: this.#text(word), type, filename }
    if (sign === '') return { name, value: word, type, filename }
    const file = this.#file(word)
    if ('file' in file) return { name, ...file, type, filename }
    return { name, value: file.text, type, filename: filename ?? word.split(/[\\/]/).at(-1) }
  }

  #settings(headers: Pair[]): Written {
    const seconds = (name: string) => {
      const value = this.#last(name)
      if (Number(value) > 0)
        return `${Math.ceil(Math.min(Number(value) * 1000, LIMITS.timeoutMs))}ms`.replace(/000ms$/, 's')
      if (value !== undefined) this.#asked.delete(name)
      return undefined
    }
    const [total, connect] = [seconds('max-time'), seconds('connect-timeout')]
    const most = Number(this.#last('max-redirs') ?? -1)
    const redirects = Number.isInteger(most) && most >= 0 ? Math.min(most, LIMITS.redirects) : 10
    const proxy = this.#last('proxy')
    const isProxy = proxy !== undefined && /^(http:\/\/)?[\w.-]+:\d+\/?$/.test(proxy)
    if (!isProxy) this.#asked.delete('proxy')
    const socket = this.#last('unix-socket')
    return {
      timeout: connect ? { connect, total } : total,
      redirects: (this.#has('location') && redirects) || undefined,
      auth: this.#auth(headers),
      tls: this.#has('insecure') ? { insecure: true } : undefined,
      proxy: isProxy ? proxy.replace(/^(http:\/\/)?/, 'http://') : undefined,
      socket: socket && templateOf(socket),
      version: this.#has('http2-prior-knowledge') ? 2 : this.#has('http2') ? 'auto' : undefined,
    }
  }

  #auth(headers: Pair[]): Written | undefined {
    const user = this.#last('user')
    if (user === undefined || headerOf(headers, 'authorization') !== undefined) return undefined
    // These never send the password as it is, and so must not the suite.
    if (this.#options.some(([name]) => /^(anyauth|digest|ntlm|negotiate|aws-sigv4)$/.test(name))) {
      this.#asked.delete('user')
      return undefined
    }
    const [name, password] = cut(user, ':')
    if (password === undefined && /^\uFDD0[^\uFDD0]*\uFDD1$/.test(name)) {
      this.doubts.push('a variable has both name and password of -u: set BASIC_CREDENTIALS to it, in base64')
      headers.push(['authorization', 'Basic env:BASIC_CREDENTIALS'])
      return undefined
    }
    if (password === undefined) this.doubts.push('curl would ask for the password: set PASSWORD')
    if (password === '') {
      this.doubts.push('the name of -u is a key: set BASIC_CREDENTIALS to it and a colon, in base64')
      headers.push(['authorization', 'Basic env:BASIC_CREDENTIALS'])
      return undefined
    }
    const username = this.#credential(name, 'username')
    return { basic: { username, password: this.#credential(password ?? 'env:PASSWORD', 'password') } }
  }
}

function lacking(path: string): string {
  const what = path === '-' ? 'standard input' : hasMarks(path) ? 'a file' : `the file ${path.slice(0, 80)}`
  return `${what} could not be read, and nothing is sent in its place: name it with \`file\``
}
