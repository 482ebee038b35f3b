/** Which entries of a recording become steps. */

import { VajraError } from '../../../base/errors.ts'
import { LIMITS } from '../../../base/limits.ts'
import type { ImportContext } from '../common/importer.ts'
import { headerOf, METHODS } from '../recorded/writer.ts'
import type { Entry } from './entries.ts'

export type Request = Entry & { readonly url: URL }

/** A request, with those that redirects led to. */
export interface Visit {
  readonly first: Request
  readonly hops: Request[]
  readonly isStatic: boolean
}

export const lastOf = (visit: Visit): Request => visit.hops.at(-1) ?? visit.first

/** Where each name below is another customer's. */
const SHARED =
  /(^|\.)(amazonaws\.com|amplifyapp\.com|appspot\.com|azure(websites|edge|fd|-api|staticapps)\.net|azure\.com|windows\.net|cloudfront\.net|cloudfunctions\.net|akamai\w*\.net|fastly\.net|firebaseapp\.com|fly\.dev|git(hub|lab)\.io|googleapis\.com|herokuapp\.com|myshopify\.com|(netlify|vercel|web|run|railway|ngrok-free)\.app|(ngrok|nip|sslip)\.io|onrender\.com|(pages|workers)\.dev|supabase\.co|(wordpress|blogspot)\.com)$/

/** The name that one owner has: `shop.co.uk` of `api.shop.co.uk`. */
function siteOf({ hostname }: URL): string {
  if (/^(localhost|127\.[\d.]+|\[::1\])$/.test(hostname)) return 'localhost'
  if (/^[\d.]+$|^\[/.test(hostname) || SHARED.test(hostname)) return hostname
  const isUnderCountry = /\.([a-z]{2}|com|org|net|gov|edu|gob|ltd|plc|nhs|mil|sch|biz|web)\.[a-z]{2}$/.test(hostname)
  return hostname
    .split('.')
    .slice(isUnderCountry ? -3 : -2)
    .join('.')
}

function isStatic({ method, purpose, answerType, url }: Request): boolean {
  if (method !== 'GET' || purpose === 'document') return false
  return (
    /^(image|font|script|style|stylesheet|media|video|audio|manifest)$/.test(purpose) ||
    /^(image|font|audio|video)\/|css|(java|ecma)script|font|wasm/.test(answerType) ||
    /\.(css|m?js|map|png|jpe?g|gif|svg|ico|webp|avif|woff2?|[ot]tf|eot|mp[34]|webm|webmanifest)$/i.test(url.pathname)
  )
}

const isRedirect = ({ status }: Entry): boolean => [301, 302, 303, 307, 308].includes(status)

const cookiesOf = ({ answerHeaders }: Entry): string[] =>
  answerHeaders.flatMap(([name, value]) => (name === 'set-cookie' && /=([^;]*)/.exec(value)?.[1]) || [])

/** The site whose pages were looked at most; without pages, that with the most requests. */
function ownSite(requests: readonly Request[]): string {
  const asked = requests.filter((request) => !isStatic(request) && !isRedirect(request))
  const documents = asked.filter(
    ({ answerType, status }) => answerType.includes('html') && status < 400 && status !== 204,
  )
  // Later documents of a page are its frames, which are often advertisements.
  const pages = [...Map.groupBy(asked, ({ page }) => page).values()].map(([first]) => first!)
  const shown = new Set(documents)
  const voters = [pages.filter((first) => shown.has(first)), asked, requests].find(({ length }) => length > 0) ?? []
  const sites = [...Map.groupBy(voters, ({ url }) => siteOf(url))]
  return sites.sort(([, a], [, b]) => b.length - a.length)[0]?.[0] ?? ''
}

/** Each is one host and none below it, so that a slip opens no stranger's. @throws VajraError OPTION_INVALID */
function namedHosts(names: readonly string[], requests: readonly Request[]): Set<string> {
  const hosts = names.flatMap((name) => {
    const wanted = name.toLowerCase().replace(/^https?:\/\/|\/$/g, '')
    const meant = requests.filter(({ url }) => url.host === wanted || url.hostname === wanted)
    if (meant.length > 0) return meant.map(({ url }) => url.host)
    const all = [...new Set(requests.map(({ url }) => url.host))]
    const hint = `it has ${all.slice(0, 20).join(', ')}${all.length > 20 ? ', …' : ''}`
    throw new VajraError('OPTION_INVALID', `--own-host: the recording has no request to ${name}`, { hint })
  })
  return new Set(hosts)
}

function whyNot(request: Request, site: string, named: ReadonlySet<string>, hasAnswers: boolean): string | undefined {
  const { url, method, status, headers } = request
  if (siteOf(url) !== site && !named.has(url.host))
    return `a request to ${url.host}, which is not of ${site}: if it is yours to load, import with --own-host ${url.host}`
  if (status === 101) return 'a WebSocket: write a `websocket` step for it'
  if (request.answerType.includes('event-stream')) return 'a stream of events: write an `events` step for it'
  if (!METHODS.includes(method)) return 'a request with a method that suites do not have'
  if (request.isCached) return 'a request that the browser answered itself, from its cache'
  if (status === 0 && hasAnswers) return 'a request that got no answer: it was blocked, given up, or has failed'
  if (method === 'OPTIONS' && headerOf(headers, 'access-control-request-method') !== undefined) {
    return 'a preflight, which browsers send by themselves and remember'
  }
  return url.href.length > LIMITS.urlLength ? `a URL of more than ${LIMITS.urlLength} characters` : undefined
}

export function chooseVisits(
  entries: readonly Entry[],
  { remarks, staticFiles, ownHosts = [] }: ImportContext,
): Visit[] {
  const requests = entries.filter((entry): entry is Request => {
    if (/^https?:$/.test(entry.url?.protocol ?? '')) return true
    const isSocket = /^wss?:$/.test(entry.url?.protocol ?? '')
    const text = isSocket ? 'a WebSocket: write a `websocket` step for it' : 'no request to a server over HTTP'
    remarks.leftOut(`entry ${entry.number}`, text)
    return false
  })
  const site = ownSite(requests)
  const named = namedHosts(ownHosts, requests)
  // Tools that write requests alone have no answer to any.
  const hasAnswers = requests.some(({ status }) => status > 0)
  const inHeaders = new Set(
    requests.flatMap(({ headers }) => headers.map(([, value]) => value.replace(/^Bearer /, ''))),
  )
  const visits: Visit[] = []
  const staticOnes: Request[] = []
  const awaited = new Map<string, Visit>()
  for (const request of requests) {
    const key = `${request.method} ${request.url.href}`
    const led = awaited.get(key)
    const isLeft = led === undefined && staticFiles === 'leave' && isStatic(request)
    const why = whyNot(request, site, named, hasAnswers)
    if (why !== undefined) {
      remarks.leftOut(`entry ${request.number}`, why)
      continue
    }
    if (isLeft) {
      staticOnes.push(request)
      continue
    }
    awaited.delete(key)
    const isHop = led !== undefined && request.start - lastOf(led).end < 5000 && led.hops.length < LIMITS.redirects
    const visit = isHop ? led : { first: request, hops: [], isStatic: isStatic(request) }
    if (isHop) visit.hops.push(request)
    else visits.push(visit)
    if (!isRedirect(request) || request.location === null) continue
    // Values are taken from the last answer only, so one whose cookie is copied into a header ends its step.
    if (cookiesOf(request).some((value) => value.length >= 8 && inHeaders.has(value))) continue
    const becomesGet = request.status === 303 || (request.status < 303 && request.method === 'POST')
    awaited.set(`${becomesGet ? 'GET' : request.method} ${request.location.href}`, visit)
  }
  // Last, for they are many, and people read the first.
  for (const { number } of staticOnes) remarks.leftOut(`entry ${number}`, 'a static file: --static group keeps them')
  return visits
}
