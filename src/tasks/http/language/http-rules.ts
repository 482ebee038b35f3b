/** What the schema of the `http` task cannot say. Takes raw input, and skips what the schema has refused. */

import type { Problem, Remark } from '../../../base/errors.ts'
import { authorisedProblems, authProblems, nearestAuth } from '../../../suite/contents/auth-rules.ts'
import { isMap } from '../../../suite/notation/raw.ts'
import { formatPath, show } from '../../../suite/notation/show.ts'
import { hostProblems } from '../../../suite/notation/url.ts'
import { resolveUrlTemplate } from '../../../suite/templates/url-template.ts'
import { headerProblems } from '../../common/language/header-rules.ts'
import type { RulesAround } from '../../language.ts'
import { bodyProblems } from './bodies/body-rules.ts'
import { connectedProblems, targetOver } from './connected-rules.ts'
import { isIdempotent } from './http-parameters.ts'
import { METHODS } from './http-schema.ts'
import { isLink, linkProblems } from './links.ts'
import { longForm } from './short-form.ts'
import { versionProblems } from './version-rules.ts'

type Path = readonly PropertyKey[]

/** What stands behind a path in the first line of a request, or in logs. */
const BEHIND = new RegExp(`\\s+(?:HTTP/[\\d.]+|${METHODS.join('|')})\\s*$`)

/** Problems of a request, and of the `auth` that holds for it. */
export function httpProblems(raw: unknown, outer: RulesAround): Remark[] {
  const request = isMap(raw) ? raw : {}
  const around = { ...outer, target: targetOver(request, outer) }
  return [
    ...requestProblems(raw, around),
    ...requestAuthProblems(raw, around),
    ...connectedProblems(request, around),
    ...versionProblems(request, around),
  ]
}

function requestAuthProblems(raw: unknown, { target, auth, path }: RulesAround): Problem[] {
  const request = isMap(raw) ? raw : longForm(raw)
  // Whether a link leads to https, only the answer tells that it comes from.
  const isKnown = typeof request.url === 'string' && !isLink(request.url)
  const resolved = isKnown ? resolveUrlTemplate(String(request.url), target ?? undefined) : undefined
  const url = resolved?.ok ? resolved.value : undefined
  const nearest = nearestAuth({ raw: request.auth, path: [...path, 'auth'] }, ...auth)
  return authorisedProblems(nearest, { headers: request.headers, url, path })
}

/** URLs against the target, credentials, methods and bodies. */
function requestProblems(raw: unknown, { target, path }: RulesAround): Remark[] {
  if (typeof raw === 'string') return urlProblems(longForm(raw).url, target, path)
  if (!isMap(raw)) return []
  const { url, headers, auth } = raw
  const problems = typeof url === 'string' ? urlProblems(url, target, [...path, 'url']) : []
  if (isMap(headers)) problems.push(...headerProblems(headers, [...path, 'headers']))
  problems.push(...authProblems(auth, [...path, 'auth']))
  problems.push(
    ...bodyProblems(raw, path),
    ...driverProblems(raw, path),
    ...hostProblems(raw.hosts, [...path, 'hosts']),
  )
  return problems
}

/** What a driver cannot do, or not with every request. */
function driverProblems(raw: Readonly<Record<string, unknown>>, path: Path): Problem[] {
  const { method = 'GET', timeout, driver, pipelining = 1, warmConnections } = raw
  const problems: Problem[] = []
  const add = (key: string, message: string, hint: string) =>
    problems.push({ path: formatPath([...path, key]), message, hint })
  if (driver === 'undici') {
    if (typeof timeout === 'object') {
      const hint = 'remove `driver: undici`, or give one time for the whole, for example `timeout: 5s`'
      add('timeout', 'the driver undici has no times for the parts of a request', hint)
    }
    const hint = 'remove it, or `driver: undici`'
    if (pipelining !== 1) add('pipelining', 'the driver undici sends one request at a time on a connection', hint)
    if (warmConnections !== undefined) add('warmConnections', 'the driver undici opens no connections ahead', hint)
  } else if (pipelining !== 1 && !isIdempotent(String(method))) {
    const message = `${method} requests may not be pipelined`
    add(
      'pipelining',
      message,
      'remove it: only requests that do no harm when sent twice may follow each other unanswered',
    )
  }
  return problems
}

function urlProblems(text: string, target: string | undefined | null, path: Path): Remark[] {
  const { method } = longForm(text)
  if (method !== undefined) {
    const message = `${show(text)} begins with a method`
    return [{ path: formatPath(path), message, hint: `write \`method: ${method}\` beside it` }]
  }
  const [behind] = BEHIND.exec(text) ?? []
  if (behind !== undefined) {
    const message = `${show(text)} ends with ${behind.trim()}, which would be a part of the path`
    return [
      { path: formatPath(path), message, hint: 'the method comes first, and nothing after the URL: POST /orders' },
    ]
  }
  if (isLink(text)) return linkProblems(text, target, path)
  // With a broken target, a relative URL is checked against a stand-in, so that only its own errors are told.
  const resolved = resolveUrlTemplate(text, target === null ? 'http://target.invalid' : target)
  if (!resolved.ok) return [{ path: formatPath(path), message: resolved.message, hint: resolved.hint }]
  if (typeof target !== 'string') return []
  if (beginsWithHost(text, target)) {
    const message = `${show(text)} is a path of the target, and goes to ${show(resolved.value)}`
    return [{ path: formatPath(path), message, hint: `write http://${text} if another host is meant`, isWarning: true }]
  }
  const left = pathLeftOut(text, resolved.value, target)
  if (left === null) return []
  const message = `${show(text)} goes to ${show(resolved.value)}, without the path of the target`
  const hint = `write ${left}/${text.replace(/^\//, '')} if that is meant; a target with a path only gives it to what is relative to it`
  return [{ path: formatPath(path), message, hint, isWarning: true }]
}

/** Whether a relative URL looks like one whose scheme was forgotten. Names of files have dots too. */
function beginsWithHost(text: string, target: string): boolean {
  const [first = ''] = text.split(/[/?#]/, 1)
  return (
    first === new URL(target).hostname ||
    /^(localhost|www\..+|\d+\.\d+\.\d+\.\d+|.+\.(com|org|net|io|dev|app|local|internal|test|example))$/i.test(first)
  )
}

/** The target's own path, where a relative URL does not lead below it; links are resolved so, base URLs seldom meant so. */
function pathLeftOut(text: string, resolved: string, target: string): string | null {
  const own = new URL(target).pathname.replace(/\/$/, '')
  if (own === '' || /^[a-z][a-z0-9+.-]*:/i.test(text) || text.startsWith('//')) return null
  const [path = ''] = resolved.slice(new URL(target).origin.length).split(/[?#]/, 1)
  return path === own || path.startsWith(`${own}/`) ? null : own
}
