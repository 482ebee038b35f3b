/** Vegeta's targets, taken in turns: a mix with equal weights, or rows of data where a mix has no room for them. */

import { VajraError } from '../../../base/errors.ts'
import { LIMITS } from '../../../base/limits.ts'
import { escapeTemplate } from '../../../suite/templates/template.ts'
import type { Draft, ForeignFile, ImportContext, Importer, Written } from '../common/importer.ts'
import { joinedHeaders, parseTargets, type Target } from './targets.ts'

/** Vegeta's default of `-redirects`. */
const REDIRECTS = 10
/** Bytes of a body within the suite: as many such as a mix has parts still fit. */
const LARGEST_TEXT = 512
const MOST_TOLD = 20
const BARE = 'the body of a GET or HEAD, which have none here'

type Files = Map<string, string | Uint8Array>

export const importer: Importer = {
  name: 'vegeta',
  title: 'Vegeta targets',
  recognises({ text }) {
    const first = /^[ \t\uFEFF]*([^#\s].*)$/m.exec(text)?.[1]?.trim() ?? ''
    return /^([A-Z]+\s+)?https?:\/\/\S|^\{/.test(first) && parseTargets(first).targets.length === 1
  },
  read,
}

function read(file: ForeignFile, context: ImportContext): Draft {
  const targets = targetsOf(file)
  const files: Files = new Map()
  const data: Written = {}
  const parts =
    targets.length > LIMITS.steps
      ? partsOfRows(targets, context, files, data)
      : targets.map((target) => ({ weight: 1, http: httpOf(target, context, files) }))
  const load = { users: 1, iterations: targets.length }
  const advice = 'for -rate=50 -duration=30s write { rate: 50/s, duration: 30s }'
  context.remarks.comment(load, `the file has no load: this sends as many requests as it has targets; ${advice}`)
  // Vegeta keeps no cookies.
  const scenario = {
    name: 'targets',
    load,
    cookies: false,
    ...(parts.length > 1 ? { mix: parts } : { http: parts[0]?.http }),
  }
  return { suite: { ...(Object.keys(data).length > 0 && { data }), scenarios: [scenario] }, files }
}

function targetsOf({ name, text }: ForeignFile): readonly Target[] {
  const { targets, mistakes } = parseTargets(text)
  if (targets.length > 0 && mistakes.length === 0) return targets.map(asSent)
  const what = mistakes.length > 0 ? 'has lines that are no targets of Vegeta' : 'has no targets'
  throw new VajraError('SUITE_INVALID', `${name || 'the input'} ${what}`, {
    hint: 'write a line "GET http://…" for each',
    problems: mistakes.slice(0, MOST_TOLD).map((mistake) => ({ path: `line ${mistake.line}`, column: 1, ...mistake })),
  })
}

/** Go's client encodes what a URL cannot have, sends no fragment, and asks for gzip by itself. */
function asSent(target: Target): Target {
  const url = target.url
    .replace(/#.*/s, '')
    .replace(
      /^(\w+:\/\/[^/?]*)(.*)$/s,
      (_, origin: string, rest: string) =>
        origin + rest.replace(/[^!-~]+/g, (signs) => encodeURIComponent(signs.toWellFormed())),
    )
  const isSaid = target.method === 'HEAD' || target.headers.some(([name]) => /^(accept-encoding|range)$/i.test(name))
  return { ...target, url, headers: isSaid ? target.headers : [...target.headers, ['Accept-Encoding', 'gzip']] }
}

/** @param count how many targets it stands for */
function httpOf(target: Target, context: ImportContext, files: Files, count = 1): Written {
  const { method, url, headers, body, bodyFile, line } = target
  const http: Written = { method, url: escapeTemplate(url) }
  if (headers.length > 0) http.headers = joinedHeaders(headers.map(([name, value]) => [name, escapeTemplate(value)]))
  let doubt: string | undefined
  if (/^(GET|HEAD)$/.test(method) && (bodyFile ?? body) !== undefined) {
    context.remarks.leftOut(`line ${line}`, BARE)
  } else if (bodyFile !== undefined) {
    const found = whereIs(bodyFile, context)
    http.body = { file: context.pathOf(found ?? (/^([a-z]:)?[\\/]/i.test(bodyFile) ? lastPart(bodyFile) : bodyFile)) }
    if (found === undefined) doubt = 'this file was not found, or is no text: see that it is there'
  } else if (body !== undefined) {
    const text = body.length > LARGEST_TEXT ? undefined : textOf(body)
    if (text === undefined) files.set(`body-${line}.bin`, body)
    http.body = text === undefined ? { file: `body-${line}.bin` } : escapeTemplate(text)
  }
  if (typeof http.body === 'object' && !headers.some(([name]) => /^content-type$/i.test(name))) {
    doubt ??= "Vegeta sent no content-type; here the file's ending gives one"
  }
  http.redirects = REDIRECTS
  if (/^https:/i.test(url)) http.version = 'auto'
  if (doubt !== undefined) context.remarks.look(http, doubt, 'body')
  context.remarks.carried(doubt === undefined ? count : count - 1)
  return http
}

const lastPart = (path: string): string => path.split(/[\\/]/).at(-1) ?? path

/** The folder that Vegeta was run in is not known: mostly that of the targets, or the one above. */
function whereIs(path: string, context: ImportContext): string | undefined {
  const slashed = path.replaceAll('\\', '/')
  return [path, slashed, `../${slashed}`, lastPart(path)].find((one) => context.beside(one) !== undefined)
}

function textOf(bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch {
    return undefined
  }
}

/** Targets that differ in nothing but their path and the text of their body are rows of one part. */
function partsOfRows(targets: readonly Target[], context: ImportContext, files: Files, data: Written): Written[] {
  const originOf = (url: string) => /^[^/]*\/\/[^/?#]*/.exec(url)?.[0] ?? url
  const kinds = Map.groupBy(targets, ({ method, url, headers, bodyFile, body, line }) =>
    JSON.stringify([method, originOf(url), headers, bodyFile, body && (textOf(body) === undefined ? line : 'text')]),
  )
  if (kinds.size > LIMITS.steps) {
    const message = `the targets are of ${kinds.size} kinds, by method, host, headers and file; a mix has at most ${LIMITS.steps}`
    throw new VajraError('SUITE_INVALID', message, {
      hint: 'import fewer, and take what differs from a source of data',
    })
  }
  const scale = Math.min(1, LIMITS.mixWeight / Math.max(...[...kinds.values()].map(({ length }) => length)))
  return [...kinds.values()].map((alike, index) => {
    const first = alike[0] as Target
    const weight = Math.max(1, Math.round(alike.length * scale))
    if (alike.length === 1) return { weight, http: httpOf(first, context, files) }
    const name = kinds.size === 1 ? 'targets' : `targets${index + 1}`
    const origin = originOf(first.url)
    const rows = alike.map(({ url, body }) => ({
      path: url.slice(origin.length).replace(/^\//, ''),
      body: body && textOf(body),
    }))
    // Not `targets.ndjson`: the file that is imported may be called so.
    files.set(`${name}-rows.ndjson`, rows.map((row) => `${JSON.stringify(row)}\n`).join(''))
    const source = { file: `${name}-rows.ndjson`, ...(kinds.size > 1 && { order: 'random' }) }
    data[name] = source
    const { body, ...bare } = first
    const http = httpOf(bare, context, files, kinds.size > 1 ? 1 : alike.length)
    http.url = `${origin}/{{raw:${name}.path}}`
    if (body !== undefined && /^(GET|HEAD)$/.test(first.method)) {
      context.remarks.leftOut(`line ${first.line} and those like it`, BARE)
    } else if (body !== undefined) http.body = `{{${name}.body}}`
    if (kinds.size > 1) {
      context.remarks.comment(source, 'too many targets for a mix: those that are alike are drawn, not taken in turns')
      context.remarks.changed += alike.length - 1
    }
    return { weight, http }
  })
}
