/** What the shape of the `redis` task cannot say. Takes raw input, and skips what the shape has refused. */

import type { Remark } from '../../../base/errors.ts'
import { isMap, type RawMap } from '../../../suite/notation/raw.ts'
import { formatPath } from '../../../suite/notation/show.ts'
import { endpointProblems } from '../../common/language/endpoint.ts'
import { readAddress } from '../../common/language/endpoint-url.ts'
import type { RulesAround } from '../../language.ts'
import { REDIS } from './redis-schema.ts'
import { readWords, whyNoCommand } from './words.ts'

export const FORMS = ['command', 'pipeline', 'transaction'] as const
export const SUBSCRIPTIONS = ['subscribe', 'psubscribe', 'ssubscribe'] as const

/** Undefined where the URL has more than a number behind its host. */
export function databaseOf(url: string): number | undefined {
  const [, number] = /^[^/]*\/\/[^/]*\/(\d{0,6})$/.exec(url) ?? []
  return number === undefined ? undefined : Number(number)
}

/** Each with its place in the task. */
export function writtenCommands(raw: RawMap): (readonly [written: unknown, path: readonly PropertyKey[]])[] {
  return FORMS.flatMap((key): ReturnType<typeof writtenCommands> => {
    const value = raw[key]
    if (key === 'command') return value === undefined ? [] : [[value, [key]] as const]
    return Array.isArray(value) ? value.map((one: unknown, index) => [one, [key, index]] as const) : []
  })
}

export function redisProblems(raw: unknown, around: RulesAround): Remark[] {
  if (!isMap(raw)) return []
  const problems = endpointProblems(raw, around, REDIS)
  const add = (path: readonly PropertyKey[], message: string, hint: string): void => {
    problems.push({ path: formatPath([...around.path, ...path]), message, hint })
  }
  const address = typeof raw.url === 'string' ? readAddress(raw.url, undefined, REDIS) : undefined
  const database = address?.ok ? databaseOf(address.value.url) : 0
  if (database === undefined)
    add(['url'], 'behind the host stands the number of a database, or nothing', `write it like ${REDIS.example}`)
  else if (database > 0 && raw.cluster === true) add(['url'], 'a cluster has database 0 only', 'take the number out')
  const given: string[] = [...FORMS, ...SUBSCRIPTIONS].filter((key) => raw[key] !== undefined)
  if (raw.receive !== undefined && !SUBSCRIPTIONS.some((key) => given.includes(key))) given.push('receive')
  if (given.length === 0)
    add([], 'nothing says what to do', 'give `command`, `pipeline`, `transaction`, `subscribe` or `receive`')
  if (given.length > 1) add([], `\`${given[0]}\` and \`${given[1]}\` are given together`, 'make a step of each')
  for (const [written, path] of writtenCommands(raw)) {
    if (typeof written !== 'string' && !Array.isArray(written)) continue
    const words = readWords(written)
    if (!words.ok) {
      add(path, words.message, words.hint)
      continue
    }
    const [name] = words.value
    const isTwice = path[0] === 'transaction' && /^(multi|exec|discard|watch)$/.test(name)
    const hint = isTwice
      ? '`transaction` sends MULTI and EXEC itself; WATCH is a step before it'
      : whyNoCommand(words.value)
    if (hint !== undefined) add(path, `${name.toUpperCase()} cannot be sent here`, hint)
    if (name === 'auth') add(path, 'AUTH would have a credential in the suite', 'give `auth`, with a reference')
    const empty = words.value.indexOf(null)
    if (empty >= 0) add([...path, empty], 'an argument is empty', 'write "" for an empty text')
  }
  return problems
}
