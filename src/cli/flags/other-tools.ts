/**
 * What users of hey, wrk, ab, Vegeta, k6 and curl type out of habit: letters that mean two things, told apart by their
 * value, and flags that have another name here.
 */

import { Mistake } from './flag.ts'
import type { FlagName } from './flag-table.ts'

/** Names that a command takes. */
type Known = Pick<ReadonlySet<string>, 'has'>

/**
 * One letter for two flags. The second is meant only by what the first could never take, so that a slip of the pen in a
 * duration is never sent as a body.
 */
const SHARED_LETTERS: Readonly<Record<string, { readonly flag: FlagName; readonly meant: RegExp }>> = {
  '-d': { flag: 'body', meant: /^[@{["]|=/ },
  '-u': { flag: 'user', meant: /:/ },
}

/** The flag that a letter stands for with this value. */
export function flagMeant(rawName: string, value: string, own: FlagName, allowed: Known): FlagName {
  const shared = SHARED_LETTERS[rawName]
  return shared !== undefined && allowed.has(shared.flag) && shared.meant.test(value) ? shared.flag : own
}

/** What curl takes for cookies: `sid=abc; theme=dark`. One pair with an ampersand in it is a form. */
const COOKIES = /^[\w.-]+=[^\s;&]*;?$|^[\w.-]+=[^\s;]*(?:; *[\w.-]+=[^\s;]*)+;?$/

/**
 * What to tell of `-b sid=abc`, which is the body here and the cookie in curl. The value is not repeated: it may be a
 * credential.
 */
export function cookieNote(rawName: string, value: string): string | undefined {
  if (rawName !== '-b' || !COOKIES.test(value)) return undefined
  return "-b is short for --body: its value is sent as the body, by POST. For a cookie write -H 'cookie: env:NAME', with the cookie in the variable NAME"
}

/** What `-v` asks other tools for. */
export const VERBOSE = '`vajra try SUITE` shows each request and its answer'

type Names = readonly (readonly [what: string, flag: FlagName])[]

const DURATION: Names = [['how long to fire', 'duration']]
const RATE: Names = [['a rate', 'rate']]
const BODY: Names = [['a body', 'body']]
const HEADER: Names = [['a header', 'header']]
const REQUESTS: Names = [['a number of requests', 'requests']]
const TIMEOUT: Names = [['the time-out of a request', 'timeout']]
const USER: Names = [['basic authentication', 'user']]
const THREADS: Names = [['threads', 'workers']]

/** By their flags, what ours are called. */
const OURS: Readonly<Record<string, Names>> = {
  '-t': [...THREADS, ...DURATION, ...TIMEOUT],
  '-z': DURATION,
  '--timelimit': DURATION,
  '-R': RATE,
  '--rps': RATE,
  '--qps': RATE,
  '-i': REQUESTS,
  '--iterations': REQUESTS,
  '-m': [['the method', 'method'], ...TIMEOUT],
  '--request': [['the method', 'method']],
  '--max-time': TIMEOUT,
  '-D': BODY,
  '-p': BODY,
  '--data-raw': BODY,
  '--data-binary': BODY,
  '--data-ascii': BODY,
  '-a': USER,
  '-A': [...HEADER, ...USER],
  '-T': HEADER,
  '-C': HEADER,
  '--cookie': HEADER,
  '--user-agent': HEADER,
  '--threads': THREADS,
  '--cpus': THREADS,
  '--output': [['a file for the report', 'out']],
  '--insecure-skip-tls-verify': [['any certificate', 'insecure']],
  '-J': [['a value in the suite', 'env']],
}

const NEW_CONNECTIONS = 'a suite opens new ones with `connections: perRequest`'
const REDIRECTS = 'redirects are followed where a suite says `redirects: 5`'
const COMPRESSION = "nothing is compressed, unless it is asked for: --header 'accept-encoding: gzip'"
const HTTP_2 = 'HTTP/2 is spoken by `vajra quick --http2`, and where a request of a suite says `version: 2`'
const PROXY = 'a suite names one with `proxy: http://HOST:PORT`'

/** By their names, what has no flag here, or needs none. */
const WITHOUT_FLAG: Readonly<Record<string, string>> = {
  'disable-keepalive': NEW_CONNECTIONS,
  'no-keepalive': NEW_CONNECTIONS,
  keepalive: `connections are kept alive; ${NEW_CONNECTIONS}`,
  'disable-redirects': REDIRECTS,
  redirects: REDIRECTS,
  location: REDIRECTS,
  L: REDIRECTS,
  'disable-compression': COMPRESSION,
  compressed: COMPRESSION,
  h2: HTTP_2,
  h2c: HTTP_2,
  http2: HTTP_2,
  'http2-prior-knowledge': HTTP_2,
  'http1.1': 'requests are HTTP/1.1 without a flag',
  proxy: PROXY,
  x: PROXY,
  verbose: VERBOSE,
  'http-debug': VERBOSE,
}

const VERIFIED =
  'the suite says which certificates will do: `tls: { insecure: true }` for any, `tls: { ca: { file: ca.pem } }` for those of an authority of your own'

const NUMBER = '`load: { users: 50, iterations: 1000 }`'
const STAGES = '`load: { stages: [{ duration: 10s, users: 50 }] }`'

/** By their names, what `vajra quick` and other tools take as a flag, and a suite says itself. */
const IN_SUITE: Readonly<Record<string, string>> = {
  requests: NUMBER,
  n: NUMBER,
  iterations: NUMBER,
  i: NUMBER,
  stages: STAGES,
  stage: STAGES,
  s: STAGES,
  threshold: '`thresholds: { duration: ["p(95)<200ms"] }`',
  header: '`http: { url: /products, headers: { accept: text/html } }`',
  H: '`http: { url: /products, headers: { accept: text/html } }`',
  timeout: '`http: { url: /products, timeout: 5s }`',
  warmup: '`load: { rate: 500/s, duration: 30s, warmup: 5s }`',
  'think-time': '`load: { users: 50, duration: 30s, thinkTime: 1s }`',
}

/** What people say to `vajra limit`. */
const OF_SEARCH: readonly (readonly [RegExp, string])[] = [
  [/^(d|duration)$/, '--within for how long the search may take, --for for how long a rate must hold'],
  [/^(r|rate|start|start-rate|min)$/, '--from for the first rate'],
  [/^(max|max-rate|to)$/, '--most for the highest rate'],
  [/^thresholds?$/, '--until for what a rate must keep'],
]

/** What to use in place of a flag that there is not; undefined where no other tool has it, or this command no such flag. */
export function oursFor(rawName: string, allowed: Known): string | undefined {
  const word = rawName.replace(/^--?/, '')
  const ofSearch = allowed.has('until') && OF_SEARCH.find(([pattern]) => pattern.test(word))
  if (ofSearch) return ofSearch[1]
  // Commands that take a suite take values for it, and not what it has itself.
  if (allowed.has('env') && !allowed.has('requests') && Object.hasOwn(IN_SUITE, word))
    return `the suite says it: ${IN_SUITE[word]}`
  if (!allowed.has('workers')) return undefined
  if (rawName === '-k') return `${VERIFIED}. Connections are kept alive without a flag`
  if (/^--insecure(-skip-tls-verify)?$/.test(rawName) && !allowed.has('insecure')) return VERIFIED
  if (Object.hasOwn(WITHOUT_FLAG, word)) return WITHOUT_FLAG[word]
  const names = Object.hasOwn(OURS, rawName) ? OURS[rawName]! : []
  const known = names.filter(([, flag]) => allowed.has(flag))
  if (known.length === 0) return undefined
  return known.map(([what, flag]) => `--${flag} for ${what}`).join(', ')
}

/**
 * `-rate=50`, as programs in Go take it: here it would be read as `-r ate=50`, and `-disable-keepalive` as the duration
 * `isable-keepalive`.
 */
export function withOneDash(word: string, allowed: Known): Mistake | undefined {
  const [, name, value = ''] = /^-([a-z][a-z\d-]+)(=.*)?$/s.exec(word) ?? []
  if (name === undefined) return undefined
  if (!allowed.has(name)) {
    const ours = oursFor(`--${name}`, allowed)
    return ours === undefined ? undefined : new Mistake(`there is no flag -${name}`, ours)
  }
  return new Mistake(`there is no flag -${name}`, `write it with two dashes: --${name}${value === '' ? '' : '=…'}`)
}

/** `-q 50`, as hey has it for a rate: ours takes no value, and what follows would be a URL. */
export function valueOfSwitch(rawName: string, next: string | undefined, allowed: Known): Mistake | undefined {
  if (rawName !== '-q' || !allowed.has('rate') || !/^\d+(\.\d+)?$/.test(next ?? '')) return undefined
  return new Mistake('flag -q shows no progress, and takes no value', `write --rate ${next} for a rate`)
}
