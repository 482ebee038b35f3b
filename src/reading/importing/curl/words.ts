/** The words of one command, as bash or the cmd of Windows would hand them to a program. Nothing is run. */

import { mark } from '../recorded/marks.ts'

/** A here-document or a here-string, or the file behind `<`. */
export type Input = { readonly text: string } | { readonly path: string }

export interface Command {
  readonly words: string[]
  /** Where the text goes on: at what has ended the command. */
  readonly end: number
  readonly input?: Input | undefined
  readonly doubts: string[]
}

/** What a variable stands for. */
export type Lookup = (name: string, otherwise?: string) => string

export function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at
  return pattern.exec(text)
}

const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
  e: '\x1b',
}

/** The inside of `$'…'`. Firefox writes octets of UTF-8 there, and characters of Latin-1 alike. */
function unescaped(text: string): string {
  return text.replaceAll(
    /((?:\\x[\da-fA-F]{2})+)|\\(?:u|U0000)([\da-fA-F]{4})|\\([0-7]{1,3})|\\(.)/gs,
    (all, octets, unit, octal, one) => {
      if (unit || octal) return String.fromCharCode(unit ? Number.parseInt(unit, 16) : Number.parseInt(octal, 8))
      if (!octets) return ESCAPES[one] ?? (/['"\\?]/.test(one) ? one : all)
      const codes = Uint8Array.from((octets as string).split('\\x').slice(1), (hex) => Number.parseInt(hex, 16))
      const read = new TextDecoder().decode(codes)
      return read.includes('\uFFFD') ? Array.from(codes, (code) => String.fromCharCode(code)).join('') : read
    },
  )
}

const VARIABLE = /\$(?:([A-Za-z_]\w*|\d)|\{(\w+)(?::?[-=]([^}\n]*)|[^}\n]*)\})/y

/** Where the bracket closes that opens at a place; -1 if it does not. */
function closing(text: string, from: number): number {
  for (let at = from, depth = 0; at < text.length; at++) {
    if (text[at] === '(') depth++
    else if (text[at] === ')' && --depth === 0) return at
  }
  return -1
}

/** @returns undefined where a quote is not closed */
export function bashCommand(text: string, from: number, lookup: Lookup): Command | undefined {
  const [words, doubts]: [string[], string[]] = [[], []]
  let word: string | undefined
  let isQuoted = false
  let here: RegExpExecArray | null = null
  let arrow: string | undefined
  let input: Input | undefined
  let at = from
  const add = (piece: string, length: number) => {
    word = (word ?? '') + piece
    at += length
  }
  const next = (length: number) => {
    if (word !== undefined && arrow === undefined) words.push(word)
    else if (word !== undefined) {
      input = arrow === '<' ? { path: word } : { text: `${word}\n` }
      arrow = undefined
    }
    word = undefined
    at += length
  }
  while (at < text.length) {
    const character = text[at]!
    const variable = character === '$' && matchAt(VARIABLE, text, at)
    // Documents have blanks behind the backslash, which no shell would forgive.
    const joint = matchAt(isQuoted ? /\\\n/y : /[\\`][ \t]*\n(?:> )?/y, text, at)
    if (joint) at += joint[0].length
    else if (variable) add(expanded(variable, lookup, doubts), variable[0].length)
    else if (text.startsWith('$(', at) || (character === '`' && isQuoted)) {
      const end = character === '`' ? text.indexOf('`', at + 1) : closing(text, at + 1)
      if (end < 0) return undefined
      add(outputOf(text.slice(at, end), doubts), end + 1 - at)
    } else if (character === '"') {
      isQuoted = !isQuoted
      add('', 1)
    } else if (character === '\\' && (!isQuoted || /[$`"\\]/.test(text[at + 1] ?? ''))) add(text[at + 1] ?? '', 2)
    else if (isQuoted) add(character, 1)
    else if (character === "'" || text.startsWith("$'", at)) {
      const quoted = matchAt(character === '$' ? /\$'([^'\\]*(?:\\.[^'\\]*)*)'/sy : /'([^']*)'/y, text, at)
      if (quoted === null) return undefined
      add(character === '$' ? unescaped(quoted[1]!) : quoted[1]!, quoted[0].length)
    } else if (/[ \t\xa0]/.test(character)) next(1)
    else if (word === undefined && matchAt(ADORNED, text, at)) {
      const [whole, double, single, link] = matchAt(ADORNED, text, at)!
      if (link === undefined) doubts.push('typographic quotes are read as plain ones')
      add(link ?? (double ?? single!).replaceAll(/[“”]/g, '"').replaceAll(/[‘’]/g, "'"), whole.length)
    } else if (character === '\n' && here === null && matchAt(LOST_OPTION, text, at)) {
      doubts.push('lines that begin with an option are taken to go on with the command')
      next(matchAt(LOST_OPTION, text, at)![0].length)
    } else if (text.startsWith('<<', at) && matchAt(HERE, text, at)) {
      here = matchAt(HERE, text, at)
      next(here![0].length)
    } else if (word === undefined && matchAt(ARROW, text, at)) {
      arrow = matchAt(ARROW, text, at)![0]
      at += arrow.length
    } else if (word === undefined && matchAt(REDIRECTION, text, at)) next(matchAt(REDIRECTION, text, at)![0].length)
    // In documents, an ampersand within a URL is meant as a part of it.
    else if (character === '&' && word?.includes('?') && /\w/.test(text[at + 1] ?? '')) add('&', 1)
    else if (/[\n;&|)`]/.test(character) || (character === '#' && word === undefined)) break
    else add(character, 1)
  }
  if (isQuoted) return undefined
  next(0)
  if (here === null) return { words, end: at, input, doubts }
  const rest = matchAt(new RegExp(`[^\\n]*\\n(.*?)^[ \\t]*${here[2]}$`, 'smy'), text, at)
  if (rest === null) return undefined
  const document = here[1] ? rest[1]! : expandedDocument(rest[1]!, lookup, doubts)
  return { words, end: at + rest[0].length, input: { text: document }, doubts }
}

function expanded(
  [whole, bare, braced, otherwise]: readonly (string | undefined)[],
  lookup: Lookup,
  doubts: string[],
): string {
  const name = bare ?? braced!
  if (bare !== undefined || otherwise !== undefined || /^\$\{\w+(\}|:?\?)/.test(whole!)) return lookup(name, otherwise)
  doubts.push(`the shell changes ${name} where it stands: set CHANGED_${name} to what comes of it`)
  return mark(`env.CHANGED_${name}`)
}

function outputOf(command: string, doubts: string[]): string {
  const name = `OUTPUT_OF_${(/[a-z]\w*/i.exec(command)?.[0] ?? 'command').toUpperCase()}`
  doubts.push(`commands are not run: set ${name} to what the one in it prints`)
  return mark(`env.${name}`)
}

const IN_DOCUMENT = new RegExp(`${VARIABLE.source}|\\\\[$\`\\\\\\n]|\\$\\([^)\\n]*\\)+`, 'g')

/** A here-document whose word is in no quotes. */
function expandedDocument(text: string, lookup: Lookup, doubts: string[]): string {
  return text.replaceAll(IN_DOCUMENT, (whole, bare, braced, otherwise) => {
    if (whole.startsWith('\\')) return whole.slice(1).replace('\n', '')
    return whole.startsWith('$(') ? outputOf(whole, doubts) : expanded([whole, bare, braced, otherwise], lookup, doubts)
  })
}

/** A word in the quotes of a word processor, or a URL in the brackets of a chat. */
const ADORNED = /(?:“([^\n]{0,9999}?)”|‘([^\n]{0,9999}?)’|<(https?:\/\/[^\s<>|]+)(?:\|[^\n>]*)?>)(?=\s|$)/y

/** No command begins so: a backslash before it was lost, or has an empty line behind it. */
const LOST_OPTION = /\s{1,200}(?=-[A-Za-z] |--[a-z]{3})/y

/** Not the bracket of a `<placeholder>`. */
const ARROW = /<<<|<(?![<(]|[\w -]*\w>)/y
const HERE = /<<-? ?(['"]?)(\w+)\1/y
const REDIRECTION = /[\d&]?>>?(?:&\d|[ \t]*[^\s;|&)]+)/y

/** First cmd takes its carets out, then the program reads the quotes. */
export function cmdCommand(text: string, from: number, lookup: Lookup): Command | undefined {
  let line = ''
  let isQuoted = false
  let at = from
  for (; at < text.length; at++) {
    const character = text[at]!
    const variable = character === '%' && matchAt(/%(?![\dA-F]{2}%)([A-Za-z_]\w+)%/y, text, at)
    const joint = matchAt(/\^[ \t]*\n(\n?)/y, text, at)
    if (joint) {
      line += joint[1]
      at += joint[0].length - 1
    } else if (character === '^' && (!isQuoted || text[at - 1] === '%' || /\W/.test(text[at + 1] ?? ''))) {
      line += text[++at] ?? ''
    } else if (variable) {
      line += lookup(variable[1]!)
      at += variable[0].length - 1
    } else if (character === '\n' || (!isQuoted && /[&|]/.test(character))) break
    else {
      if (character === '"' && text[at - 1] !== '\\') isQuoted = !isQuoted
      line += character
    }
  }
  // Browsers double every backslash.
  const words = programWords(line, text.slice(from, at).includes('^"'))
  return words && { words, end: at, doubts: [] }
}

function programWords(line: string, isDoubled: boolean): string[] | undefined {
  const words: string[] = []
  let word: string | undefined
  let isQuoted = false
  for (const [piece] of line.matchAll(/\\+"?|""|[^\\]/g)) {
    const backslashes = piece.startsWith('\\') ? piece.replace('"', '').length : 0
    if (!isQuoted && /^\s$/.test(piece)) {
      if (word !== undefined) words.push(word)
      word = undefined
      continue
    }
    word ??= ''
    if (piece === '""') word += isQuoted ? '"' : ''
    else if (piece.endsWith('"')) {
      word += '\\'.repeat(backslashes >> 1) + (backslashes % 2 === 1 ? '"' : '')
      if (backslashes % 2 === 0) isQuoted = !isQuoted
    } else word += backslashes > 0 && isDoubled ? '\\'.repeat(Math.ceil(backslashes / 2)) : piece
  }
  if (isQuoted) return undefined
  // Chrome's "copy all" once had semicolons between them for cmd too.
  return word === undefined || word === ';' ? words : [...words, word]
}
