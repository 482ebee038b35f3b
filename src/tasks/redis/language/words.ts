/** Commands as people write them: one text as for redis-cli, or a list. */

import type { Parsed } from '../../../suite/notation/units.ts'
import type { RedisParameters, Words } from './redis-parameters.ts'

/** In quotes from end to end; or up to the next space, which those within a template are not. */
const WORD = /\s*(?:"([^"]*)"(?=\s|$)|'([^']*)'(?=\s|$)|((?:\{\{[^{}]*\}\}|\S)+))/y

const LIST_HINT = 'write a list, with a text for each argument: [SET, greeting, "hello, world"]'

/** Texts are taken apart before their templates are filled in: a value is one argument, whatever is in it. */
export function readWords(written: unknown): Parsed<Words> {
  const words = typeof written === 'string' ? split(written) : Array.isArray(written) ? written : []
  if (words === undefined)
    return { ok: false, message: 'a quote is not closed at the end of its word', hint: LIST_HINT }
  const [name, ...rest] = words
  if (typeof name !== 'string' || !/^[a-z_][\w.-]*$/i.test(name)) {
    const message = 'a command begins with its name, which is one word and no template'
    return { ok: false, message, hint: 'write it like `GET user:{{id}}`, or [GET, "user:{{id}}"]' }
  }
  return { ok: true, value: [name.toLowerCase(), ...rest] }
}

function split(text: string): string[] | undefined {
  const words: string[] = []
  WORD.lastIndex = 0
  for (let found = WORD.exec(text); found !== null; found = WORD.exec(text)) {
    const [, double, single, bare] = found
    if (bare !== undefined && /^["']/.test(bare)) return undefined
    words.push(double ?? single ?? bare!)
  }
  return words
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
