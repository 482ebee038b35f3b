/** Postman's collections of version 2.0 and 2.1, with environments and globals. */

import { LIMITS } from '../../../base/limits.ts'
import { isMap, mapOf, type RawMap } from '../../../suite/notation/raw.ts'
import {
  type Auth,
  checkDepth,
  enabled,
  type Folder,
  mapsOf,
  REDIRECTS,
  type Request,
  refusal,
  type Script,
  type Variables,
} from '../collections/collection.ts'
import { postmanPieces } from '../collections/script-values.ts'
import { writeSuite } from '../collections/write-suite.ts'
import type { ForeignFile, ImportContext, Importer } from '../common/importer.ts'
import { textOf } from '../common/text-of.ts'
import { readAuth, readBody, readHeaders, readUrl } from './request.ts'

/** What a folder hands on. */
interface Inherited {
  readonly path: readonly string[]
  readonly auth: Auth | undefined
  readonly behaviour: RawMap
  readonly scripts: readonly Script[]
  /** The outermost first: Postman's runner knows only those of the collection, and none of folders. */
  readonly variables: readonly Variables[]
  readonly environment: Variables
  readonly globals: readonly Variables[]
}

/** Settings that change nothing, or are carried over. */
const SETTINGS = [
  'followRedirects',
  'maxRedirects',
  'strictSSL',
  'disableBodyPruning',
  'disabledSystemHeaders',
  'disableCookies',
]

/** Of the headers that Postman adds unless they are turned off, those that a suite cannot do without. */
const ALWAYS_SENT = ['user-agent', 'host', 'content-length']

export const importer: Importer = {
  name: 'postman',
  title: 'Postman collection',
  recognises(file) {
    const data = contentOf(file)
    return (isMap(data.info) && Array.isArray(data.item)) || isFirstVersion(data) || isEnvironment(data)
  },
  read(file, context) {
    const data = contentOf(file)
    if (isFirstVersion(data)) {
      const hint = 'export it from Postman as Collection v2.1, or convert it with postman-collection-transformer'
      throw refusal('this is a collection of version 1', hint)
    }
    if (!Array.isArray(data.item)) {
      const message = isEnvironment(data)
        ? 'this is an environment, which has no requests'
        : 'there is no list of requests'
      throw refusal(message, 'name a collection of version 2.0 or 2.1 first, and its environment behind it')
    }
    const { environment, globals } = readOthers(context)
    const name = textOf(mapOf(data.info).name)
    const top = { path: [], auth: undefined, behaviour: {}, scripts: [], variables: [], environment, globals }
    const items = readItems(data, handedOn(data, top, name || 'collection'))
    return writeSuite({ name, items, pieces: postmanPieces }, context)
  },
}

/** Postman's API wraps what its program exports. */
function contentOf({ data }: ForeignFile): RawMap {
  return [mapOf(data).collection, mapOf(data).environment, data].find(isMap) ?? {}
}

/** For it to be put behind the collection, in whatever order they are named. */
export const isEnvironmentFile = (file: ForeignFile): boolean => isEnvironment(contentOf(file))

function isFirstVersion(data: RawMap): boolean {
  return (
    Array.isArray(data.requests) &&
    (Array.isArray(data.order) || mapsOf(data.requests).some((one) => 'collectionId' in one))
  )
}

function isEnvironment(data: RawMap): boolean {
  return (
    Array.isArray(data.values) && ('_postman_variable_scope' in data || mapsOf(data.values).some((one) => 'key' in one))
  )
}

function readOthers({ others, environment: wanted, remarks }: ImportContext): {
  environment: Variables
  globals: Variables[]
} {
  for (const other of others) {
    if (Array.isArray(contentOf(other).values)) continue
    throw refusal(`${other.name} is no environment of Postman`, 'name environments and globals as they are exported')
  }
  const all = others.map(contentOf)
  const globals = all.filter((one) => one._postman_variable_scope === 'globals')
  const environments = all.filter((one) => !globals.includes(one))
  const chosen = environments.find((one) => wanted === undefined || one.name === wanted)
  if (wanted !== undefined && chosen === undefined) {
    const names = environments.map((one) => textOf(one.name)).join(', ')
    throw refusal(
      `there is no environment ${wanted}`,
      names ? `take one of ${names}` : 'name its file behind the collection',
    )
  }
  for (const one of environments) {
    if (one !== chosen && wanted === undefined)
      remarks.leftOut(textOf(one.name), 'a further environment: take it with --environment')
  }
  return { environment: variablesOf(chosen?.values), globals: globals.map((one) => variablesOf(one.values)) }
}

function variablesOf(raw: unknown): Variables {
  return new Map(
    enabled(raw).map((one) => [textOf(one.key ?? one.id), { value: textOf(one.value), secret: one.type === 'secret' }]),
  )
}

function handedOn(item: RawMap, above: Inherited, place: string): Inherited {
  const scripts = enabled(item.event).flatMap(({ listen, script }): Script[] => {
    const code = [isMap(script) ? script.exec : script].flat().map(textOf).join('\n')
    return code.trim() === '' ? [] : [{ when: listen === 'prerequest' ? 'before' : 'after', code, place }]
  })
  return {
    ...above,
    auth: readAuth(mapOf(item.request).auth ?? item.auth, above.auth),
    behaviour: { ...above.behaviour, ...mapOf(item.protocolProfileBehavior) },
    scripts: [...above.scripts, ...scripts],
    variables: [...above.variables, variablesOf(item.variable)],
  }
}

function readItems(folder: RawMap, above: Inherited): (Folder | Request)[] {
  checkDepth(above.path)
  return mapsOf(folder.item).map((item, index) => {
    const name = textOf(item.name)
    const path = [...above.path, name || `item ${index + 1}`]
    const own = { ...handedOn(item, above, path.join(' / ')), path }
    return Array.isArray(item.item) ? { name, items: readItems(item, own) } : readRequest(name, item.request, own)
  })
}

function readRequest(
  name: string,
  raw: unknown,
  { path, auth, behaviour, scripts, variables, environment, globals }: Inherited,
): Request {
  const request = isMap(raw) ? raw : { url: raw }
  const method = textOf(request.method)
  const isPruned = /^(GET|HEAD|)$/i.test(method) && behaviour.disableBodyPruning !== true
  const most = Number.isInteger(behaviour.maxRedirects) ? Number(behaviour.maxRedirects) : REDIRECTS
  const settings = [
    ...Object.keys(behaviour).filter((key) => behaviour[key] && !SETTINGS.includes(key)),
    ...['proxy', 'certificate'].filter((key) => request[key]),
  ]
  const turnedOff = mapOf(behaviour.disabledSystemHeaders)
  const isUntyped = Boolean(turnedOff['content-type'])
  const body = isPruned ? undefined : readBody(request.body)
  // Postman puts right the type of a form, unless its own is turned off.
  const headers = readHeaders(request.header).filter(
    (one) =>
      isUntyped || body?.kind !== 'form' || !/^content-type$/i.test(one.name) || /urlencoded|\{\{/i.test(one.value),
  )
  const unwanted = ALWAYS_SENT.filter((key) => turnedOff[key] && !headers.some((one) => one.name.toLowerCase() === key))
  return {
    id: path.join(' / '),
    name,
    place: path.join(' / '),
    method,
    url: withoutParameter(readUrl(request.url), auth),
    query: [],
    headers,
    body,
    isUntyped,
    auth,
    cookies: { sends: !behaviour.disableCookies, keeps: !behaviour.disableCookies },
    redirects: behaviour.followRedirects === false ? 0 : Math.min(most, LIMITS.redirects),
    insecure: behaviour.strictSSL === false,
    variables: [environment, ...variables.slice(0, 1), ...globals, ...variables.slice(1).reverse()],
    scripts,
    differences: [
      ...settings.map((key) => `the setting ${key} is not carried over`),
      ...unwanted.map((key) => `the header ${key} was turned off, and is sent here`),
    ],
  }
}

/** A key in the query takes the place of parameters of its name. */
function withoutParameter(url: string, auth: Auth | undefined): string {
  const [address = '', query] = url.split(/\?(.*)/s)
  if (auth?.kind !== 'query' || auth.value === '' || query === undefined) return url
  const kept = query.split('&').filter((pair) => pair.split('=')[0] !== auth.name)
  return kept.length === 0 ? address : `${address}?${kept.join('&')}`
}
