/** Commands as people write them: one text as for redis-cli, or a list. */

import type { Parsed } from '../../../suite/notation/units.ts'
import type { RedisParameters, Words } from './redis-parameters.ts'

/** In quotes from end to end; or up to the next space, which those within a template are not. */
const WORD = /\s*(?:"((?:[^"\\]|\\.)*)"(?=\s|$)|'((?:\\'|[^'])*)'(?=\s|$)|((?:\{\{[^{}]*\}\}|\S)+))/sy

/** Within double quotes. `\{{` is left to the templates, which would take `\\{{` for it too. */
const ESCAPE = /(?:\\x[\da-fA-F]{2})+|\\(?:\\?\{\{|.)/gs
const ESCAPED: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  b: '\b',
  a: '\x07',
  '"': '"',
  '\\': '\\',
  '{{': '\\{{',
}

const LIST_HINT = 'write a list, with a text for each argument: [SET, greeting, "hello, world"]'

/** Texts are taken apart before their templates are filled in: a value is one argument, whatever is in it. */
export function readWords(written: unknown): Parsed<Words> {
  const words = typeof written === 'string' ? split(written) : Array.isArray(written) ? written : []
  if (!Array.isArray(words)) return { ok: false, ...words }
  const [name, ...rest] = words
  if (typeof name !== 'string' || !/^[a-z_][\w.-]*$/i.test(name)) {
    const message = 'a command begins with its name, which is one word and no template'
    return { ok: false, message, hint: 'write it like `GET user:{{id}}`, or [GET, "user:{{id}}"]' }
  }
  return { ok: true, value: [name.toLowerCase(), ...rest] }
}

function split(text: string): string[] | { readonly message: string; readonly hint: string } {
  const words: string[] = []
  WORD.lastIndex = 0
  for (let found = WORD.exec(text); found !== null; found = WORD.exec(text)) {
    const [all, double, single, bare] = found
    if (words.length > 0 && /^\s*\n/.test(all)) {
      return { message: 'a command is one line', hint: 'list several under `pipeline`; write a long one as a list' }
    }
    const message = bare === undefined ? undefined : whyNoWord(bare)
    if (message !== undefined) return { message, hint: LIST_HINT }
    const word = double === undefined ? (single?.replaceAll("\\'", "'") ?? bare) : unescaped(double)
    if (word === undefined) {
      const hint = String.raw`there are \n, \r, \t, \", \\ and \x41 of UTF-8; single quotes and lists keep backslashes`
      return { message: 'a backslash in double quotes cannot be read', hint }
    }
    words.push(word)
  }
  return words
}

/** What was meant to be one argument with the words that follow it. */
function whyNoWord(bare: string): string | undefined {
  if (/^["']/.test(bare)) return 'a quote is not closed at the end of its word'
  if (/^[“„‘]/.test(bare)) return 'typographic quotes hold no words together'
  const isOpen = /^[[{]+"/.test(bare) && bare.split(/[[{]/).length > bare.split(/[\]}]/).length
  return isOpen ? 'JSON with spaces in it would be sent as several arguments' : undefined
}

function unescaped(text: string): string | undefined {
  let isRead = true
  const word = text.replace(ESCAPE, (one) => {
    const meant = one.length > 2 && one[1] === 'x' ? textOfEscapes(one) : ESCAPED[one.slice(1)]
    isRead &&= meant !== undefined
    return meant ?? ''
  })
  return isRead ? word : undefined
}

function textOfEscapes(escapes: string): string | undefined {
  try {
    return decodeURIComponent(escapes.replaceAll('\\x', '%'))
  } catch {
    return undefined
  }
}

const names = (text: string): ReadonlySet<string> => new Set(text.split(' '))

const BLOCKING = names('blpop brpop brpoplpush blmove blmpop bzpopmin bzpopmax bzmpop')
/** `WAIT` is about the writes of its own connection. */
const CHANGING = names('multi exec discard watch unwatch select auth reset quit readonly readwrite asking wait waitaof')
const CHANGING_CLIENT = names('setname setinfo tracking caching no-evict no-touch')

/** Commands whose answers are not one for each, and what to write in their place. */
const NOT_COMMANDS: readonly (readonly [RegExp, string])[] = [
  [/^[ps]?subscribe$/, 'write `subscribe: CHANNEL` in place of `command`'],
  [/^[ps]?unsubscribe$/, 'leave it out: a subscription ends with its iteration'],
  [/^(monitor|p?sync|hello|client reply)$/, 'leave it out: each command is to have one answer, in RESP2'],
]

/** Undefined for a command that can be sent. */
export function whyNoCommand([name, first]: Words): string | undefined {
  const whole = name === 'client' ? `client ${String(first).toLowerCase()}` : name
  return NOT_COMMANDS.find(([pattern]) => pattern.test(whole))?.[1]
}

export function effectOf(commands: readonly Words[]): RedisParameters['effect'] {
  const lower = (word: unknown): string => String(word).toLowerCase()
  const changes = ([name, first]: Words) =>
    CHANGING.has(name) || (name === 'client' && CHANGING_CLIENT.has(lower(first)))
  if (commands.some(changes)) return 'changes'
  const blocks = ([name, ...rest]: Words) =>
    BLOCKING.has(name) || (name.startsWith('xread') && rest.map(lower).includes('block'))
  return commands.some(blocks) ? 'blocks' : null
}
