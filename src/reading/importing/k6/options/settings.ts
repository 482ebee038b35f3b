/** The options of k6 that are neither load nor thresholds. */

import type { Written } from '../../common/importer.ts'
import type { Remarks } from '../../common/remarks.ts'
import { durationOf, validName } from '../code/names.ts'
import { type Fields, fieldsOf, isSimple, NotPlain, notPlain, settled, type Value } from '../code/values.ts'

export interface Settings {
  /** Keys of the suite. */
  readonly suite: Written
  redirects: number
  userAgent?: string
  keepsCookies?: boolean
  /** `setup` and `teardown`, where they are not to be called. */
  readonly skipped: string[]
  pacing?: string
  tags?: Written
}

const READ_ELSEWHERE = ['vus', 'duration', 'iterations', 'stages', 'scenarios', 'thresholds', 'rps', 'executionSegment']

const WAYS: ReadonlyMap<string, string> = new Map([
  ['hosts', 'write the address in the URL, and the name in a header `host`'],
  ['tlsAuth', 'client certificates are `auth: { mtls }`'],
  ['summaryTrendStats', 'reports have their own percentiles'],
  ['blockHostnames', 'nodes take --allow-target'],
  ['blacklistIPs', 'nodes take --allow-target'],
])

/** Tells what `read` cannot know, in place of throwing. */
export function attempt<T>(remarks: Remarks, place: string, read: () => T, then = ''): T | undefined {
  try {
    return read()
  } catch (error) {
    if (!(error instanceof NotPlain)) throw error
    return void remarks.leftOut(place, `${error.message} cannot be read without running the script${then}`)
  }
}

export function tagsOf(value: Value): Written {
  const tags = [...fieldsOf(value)].map(([key, given]) => {
    const tag = settled(given)
    return isSimple(tag) && /^[a-z][\w-]*$/i.test(key) ? [key, validName(`${tag}`)] : notPlain('a tag')
  })
  return Object.fromEntries(tags)
}

export function countOf(given: Value): number {
  const value = settled(given)
  return isSimple(value) && /^\d{1,12}$/.test(`${value}`) ? Number(value) : notPlain('a number')
}

const isOn = (value: Value): boolean => (typeof value === 'boolean' ? value : notPlain('the value'))

export function readSettings(options: Fields, remarks: Remarks): Settings {
  const settings: Settings = { suite: {}, redirects: 10, skipped: [] }
  const { suite } = settings
  const take = (key: string, value: Value): boolean => {
    if (key === 'insecureSkipTLSVerify') suite.tls = isOn(value) ? { insecure: true } : undefined
    else if (key === 'noConnectionReuse') suite.connections = isOn(value) ? 'perRequest' : suite.connections
    else if (key === 'noVUConnectionReuse') suite.connections ??= isOn(value) ? 'perIteration' : undefined
    else if (key === 'maxRedirects') settings.redirects = Math.min(countOf(value), 20)
    else if (key === 'noCookiesReset') settings.keepsCookies = isOn(value)
    else if (key === 'userAgent') settings.userAgent = typeof value === 'string' ? value : notPlain('the text')
    else if (key === 'minIterationDuration') settings.pacing = durationOf(value)
    else if (key === 'setupTimeout' || key === 'teardownTimeout') suite[key] = durationOf(value)
    else if (key === 'noSetup' || key === 'noTeardown')
      settings.skipped.push(isOn(value) ? key.slice(2).toLowerCase() : '')
    else if (key === 'tags') settings.tags = tagsOf(value)
    // Bodies are kept only where something looks at them.
    else return key === 'discardResponseBodies'
    return true
  }
  for (const [key, value] of options) {
    if (READ_ELSEWHERE.includes(key)) continue
    const isTaken = attempt(remarks, `options.${key}`, () => take(key, value))
    if (isTaken) remarks.carried()
    else if (isTaken === false) remarks.leftOut(`options.${key}`, WAYS.get(key) ?? 'there is no such setting here')
  }
  return settings
}
