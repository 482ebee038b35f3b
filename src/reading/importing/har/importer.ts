/** Recordings of browsers and proxies (HAR) as one journey. */

import { VajraError } from '../../../base/errors.ts'
import { LIMITS } from '../../../base/limits.ts'
import { isMap, listOf, mapOf, type RawMap } from '../../../suite/notation/raw.ts'
import { isCredentialHeader } from '../../../suite/notation/references.ts'
import type { Draft, ForeignFile, ImportContext, Importer, Written } from '../common/importer.ts'
import { firstLoad, type Remarks } from '../common/remarks.ts'
import { envOf, headerOf, type Pair, RequestWriter, ROOM, uploadDoubts } from '../recorded/writer.ts'
import { chooseVisits, lastOf, type Visit } from './choose.ts'
import { Correlation } from './correlate.ts'
import { type Entry, entriesOf, textOf } from './entries.ts'
import { givenBy } from './given.ts'

export const importer: Importer = {
  name: 'har',
  title: 'HAR recording',
  recognises: ({ data }) => isMap(data) && Array.isArray(mapOf(data.log).entries),
  read,
}

/** Shorter gaps are the browser's own. */
const LEAST_THINK_MS = 500
const LONG_THINK_MS = 60_000

/** What the jar and the connection set, what was for a proxy, and what asks about a cache that load has not. */
const NOT_SENT = /^(:.*|cookie|if-none-match|if-modified-since|proxy-connection|proxy-authorization|te)$/
/** The same in every visit, whatever answers say. */
const CONSTANT = /^(accept.*|user-agent|sec-.*|content-.*|host|origin|cache-control|priority)$/

interface Taken {
  readonly visit: Visit
  readonly step: Written
}

function read(file: ForeignFile, context: ImportContext): Draft {
  const { remarks } = context
  const log = mapOf(mapOf(file.data).log)
  const entries = entriesOf(log)
  const visits = chooseVisits(entries, context)
  const writer = new RequestWriter()
  const taken = takeVisits(visits, writer, remarks)
  if (taken.length === 0) {
    const [first] = remarks.leftOuts
    const message = first ? `${first.place}, for one, is ${first.text}` : 'there are no entries'
    throw new VajraError('SUITE_INVALID', 'the recording has no request that could be a step', {
      hint: 'record again with the cache turned off, and save all of it as HAR',
      problems: [{ path: 'log.entries', message }],
    })
  }
  addThinking(taken, remarks)
  tellOfCookies(taken, entries, remarks)
  if (writer.secrets.size > 0) tellOfLostLogin(entries, remarks)
  const steps = grouped(taken, log)
  const scenario = { name: 'visit', load: firstLoad(remarks), cookies: 'iteration', steps }
  return { suite: { env: envOf(steps), scenarios: [scenario] }, files: writer.files, secrets: writer.secrets }
}

/** As many as a scenario has room for: static files give way to the others. */
function takeVisits(visits: readonly Visit[], writer: RequestWriter, remarks: Remarks): Taken[] {
  const correlation = new Correlation()
  const taken: Taken[] = []
  let forStatic = LIMITS.steps - visits.filter(({ isStatic }) => !isStatic).length
  let room = ROOM
  for (const visit of visits) {
    const requests = [visit.first, ...visit.hops]
    if (taken.length === LIMITS.steps || room < 0 || (visit.isStatic && forStatic-- <= 0)) {
      const text = `a request beyond the ${LIMITS.steps} steps and 128 KiB that a journey may have: record it in parts`
      for (const { number } of requests) remarks.leftOut(`entry ${number}`, text)
      continue
    }
    const { step, doubts } = stepOf(visit, writer, correlation)
    const size = JSON.stringify(step).length
    if (size > ROOM / 2) {
      const text = 'a request that is too large for a suite, and has values in it that a file cannot have'
      for (const { number } of requests) remarks.leftOut(`entry ${number}`, text)
      continue
    }
    room -= size
    if (doubts.length > 0) remarks.look(step, doubts.join('; '))
    remarks.carried(requests.length - Math.min(1, doubts.length))
    correlation.learn(step, givenBy(visit))
    taken.push({ visit, step })
  }
  return taken
}

function stepOf(visit: Visit, writer: RequestWriter, correlation: Correlation): { step: Written; doubts: string[] } {
  const { first, hops } = visit
  correlation.hasGuessed = false
  const url = correlation.address(first.url)
  const isPacked = /gzip|deflate|br|zstd/.test(headerOf(first.headers, 'content-encoding') ?? '')
  const isUnpacked = isPacked && first.body !== undefined && !('bytes' in first.body) && !first.lacksBody
  const headers = first.headers
    .filter(([name, value]) => !NOT_SENT.test(name) && !(name === 'host' && value.startsWith(first.url.hostname)))
    .filter(([name]) => !(isUnpacked && name === 'content-encoding'))
    .map(([name, value]): Pair => {
      if (CONSTANT.test(name)) return [name, value]
      const [, scheme = '', rest = value] = /^(Bearer |Token )(.+)$/i.exec(value) ?? []
      return [name, scheme + (isCredentialHeader(name) ? correlation.whole(rest, name) : correlation.fill(rest, name))]
    })
  const { http, doubts } = writer.write({ method: first.method, url, headers, body: first.body }, correlation.fill)
  if (hops.length > 0) http.redirects = hops.length
  const hosts = new Set(hops.map((hop) => hop.url.origin).filter((origin) => origin !== first.url.origin))
  if (hosts.size > 0) http.hosts = [...hosts]
  const { status } = lastOf(visit)
  doubts.push(...uploadDoubts(first.body))
  if (first.lacksBody)
    doubts.push('the recording does not have the body as it was sent: give it as `body: { file: … }`')
  if (isUnpacked) doubts.push('the recording has the body unpacked, and so it is sent: without `content-encoding`')
  if (correlation.hasGuessed) doubts.push('a short id is taken from an earlier answer, because their names agree')
  if (status === 304) doubts.push('the browser had it already (304): here all of it is asked for')
  if (status >= 400) doubts.push(`it was answered with ${status} in the recording, so that is expected`)
  const operation = mapOf(http.json).operationName
  const step = {
    ...(typeof operation === 'string' && operation !== '' && { name: operation }),
    http,
    ...(status > 0 && { expect: { status: status === 304 ? 200 : status } }),
  }
  return { step, doubts }
}

/** From when all that went before was answered to the next request. */
function addThinking(taken: readonly Taken[], remarks: Remarks): void {
  let end = 0
  for (const [index, { visit, step }] of taken.entries()) {
    end = Math.max(end, lastOf(visit).end)
    const gap = (taken[index + 1]?.visit.first.start ?? 0) - end
    if (gap < LEAST_THINK_MS || visit.first.start === 0) continue
    step.think = `${Math.round(Math.min(gap, LIMITS.timeoutMs) / 100) / 10}s`
    if (gap > LONG_THINK_MS) remarks.look(step, 'a long pause: is it what users do?', 'think')
    else remarks.carried()
  }
}

/** Cookies from before the recording, or of scripts, are in no jar. */
function tellOfCookies(taken: readonly Taken[], entries: readonly Entry[], remarks: Remarks): void {
  const nameOf = (cookie: string) => cookie.split('=')[0]!.trim()
  const setAt = new Map<string, number>()
  for (const { answerHeaders, start } of entries) {
    for (const [name, value] of answerHeaders) {
      if (name === 'set-cookie' && !setAt.has(nameOf(value))) setAt.set(nameOf(value), start)
    }
  }
  const lacking = new Set<string>()
  let place = ''
  for (const { visit } of taken) {
    const { headers, start, number, answerHeaders } = visit.first
    const sent = headers.flatMap(([name, value]) => (name === 'cookie' ? value.split(';') : []))
    const renewed = nameOf(headerOf(answerHeaders, 'set-cookie') ?? '')
    for (const name of sent.filter((cookie) => cookie.includes('=')).map(nameOf)) {
      if ((setAt.get(name) ?? Infinity) <= start || name === renewed) continue
      lacking.add(name.slice(0, 40))
      place ||= `entry ${number}`
    }
  }
  if (lacking.size === 0) return
  const names = [...lacking].slice(0, 8).join(', ') + (lacking.size > 8 ? ', …' : '')
  remarks.leftOut(place, `cookies that no answer had set (${names}): if one is a session, record its login too`)
}

/** A password that is posted leads to a cookie or a token, unless the browser has taken those out of the recording. */
function tellOfLostLogin(entries: readonly Entry[], remarks: Remarks): void {
  const login = entries.find(({ body }) => body !== undefined && 'text' in body && /passw/i.test(body.text))
  const hasAny = entries.some(({ headers, answerHeaders }) =>
    [...headers, ...answerHeaders].some(([name]) => name === 'set-cookie' || isCredentialHeader(name)),
  )
  if (login === undefined || login === entries.at(-1) || hasAny) return
  const text =
    'what its login led to: no request has a cookie or `authorization`. In Chrome export "with sensitive data"'
  remarks.leftOut(`entry ${login.number}`, text)
}

/** What follows each other and has the same key. */
function runsOf<T>(items: readonly T[], keyOf: (item: T) => unknown): T[][] {
  const runs: T[][] = []
  for (const item of items) {
    const run = runs.at(-1)
    if (run !== undefined && keyOf(run[0]!) === keyOf(item)) run.push(item)
    else runs.push([item])
  }
  return runs
}

function grouped(taken: readonly Taken[], log: RawMap): Written[] {
  const titles = new Map(listOf(log.pages).map((page) => [textOf(mapOf(page).id), textOf(mapOf(page).title)]))
  const pages = runsOf(taken, ({ visit }) => visit.first.page)
  return pages.flatMap((page) => {
    let count = 0
    const steps = runsOf(page, ({ visit }) => visit.isStatic).flatMap((run) => {
      const own = run.map(({ step }) => step)
      if (!run[0]!.visit.isStatic) return own
      return { group: ++count === 1 ? 'static files' : `static files ${count}`, continueOnError: true, steps: own }
    })
    const { first } = page[0]!.visit
    if (pages.length === 1 || first.page === '') return steps
    // Chrome has the URL for a title, which may have tokens in it.
    const title = titles.get(first.page) ?? ''
    const words = first.url.pathname.split('/').filter((segment) => /^[a-z_.-]{1,24}$/i.test(segment))
    return { group: title === '' || title.includes('://') ? words.join(' ') || 'home' : title, steps }
  })
}
