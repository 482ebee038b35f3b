/** The module that is written beside an imported script. It follows k6's documentation, and has none of its code. */

export const API_MODULE = String.raw`// What tests of k6 call, on the scripts of Vajra Mesh. Written by "vajra import"; yours to change.
import { AsyncLocalStorage } from 'node:async_hooks'
import { randomInt, randomUUID as newId } from 'node:crypto'
import { STATUS_CODES } from 'node:http'
import { env as ofNode } from 'node:process'

const iterations = new AsyncLocalStorage()
const current = () => iterations.getStore()
let test

/** The function of the test that a scenario takes; or its setup or teardown. */
export const adapted = (load, chore) => (context) =>
  iterations.run(context, async () => {
    test ??= load()
    const exported = (await test)[chore ?? context.parameters?.exec ?? 'default']
    // What setup has returned is frozen, and tests may change theirs.
    const result = await exported(structuredClone(context.setup))
    return chore === 'setup' ? result : undefined
  })

export const __ENV = new Proxy({}, {
  get: (own, name) => own[name] ?? current().parameters?.env?.[name] ?? current().env[name] ?? ofNode[name],
})

/** From 1. At a rate there are no users: each iteration is one of its own. */
export const __VU = () => (current().user.id < 0 ? current().user.iteration : current().user.id) + 1
export const __ITER = () => (current().user.id < 0 ? 0 : current().user.iteration)

/** Stands for what k6 has and this module has not; it throws when it is used. */
export function lacking(what) {
  const refuse = () => {
    throw new Error(what + ' is not there outside of k6')
  }
  return new Proxy(function () {}, { get: refuse, apply: refuse, construct: refuse })
}
export const open = lacking('open()')

export const sleep = (seconds) => current().think(Number(seconds) * 1000)
export const group = (_name, body) => body()
export function fail(message) {
  throw new Error(message)
}

const ANSWER = Symbol('answer')

export function check(subject, checks) {
  const names = Object.keys(checks)
  const results = names.map((name) => (typeof checks[name] === 'function' ? checks[name](subject) : checks[name]))
  const count = (all) => all.map((holds, at) => current().check(names[at], !!holds, subject?.[ANSWER])).every(Boolean)
  return results.some((result) => result instanceof Promise) ? Promise.all(results).then(count) : count(results)
}

export const k6 = { check, group, sleep, fail }

/** The methods of a list, for functions that wait: one item after the other. */
export function inTurn(list) {
  const items = [...(list instanceof Map ? list : list.entries())]
  const until = async (take, isEnd) => {
    const results = []
    for (const [key, item] of items) {
      results.push(await take(item, key, list))
      if (isEnd?.(results.at(-1))) break
    }
    return results
  }
  const findIndex = async (take) => (await until(take, Boolean)).findIndex(Boolean)
  return {
    forEach: async (take) => void (await until(take)),
    map: (take) => until(take),
    flatMap: async (take) => (await until(take)).flat(),
    filter: (take) => until(take).then((results) => list.filter((_, at) => results[at])),
    findIndex,
    find: async (take) => list[await findIndex(take)],
    some: async (take) => (await findIndex(take)) >= 0,
    every: async (take) => (await until(take, (holds) => !holds)).every(Boolean),
    async reduce(take, ...first) {
      let sum = first.length > 0 ? first[0] : items.shift()[1]
      for (const [at, item] of items) sum = await take(sum, item, at, list)
      return sum
    },
  }
}

const OWN_HEADERS = /^(connection|content-length|expect|keep-alive|transfer-encoding|upgrade)$/
const FILE = Symbol('file')
let usualStatuses

export const file = (data, filename, type) => ({ [FILE]: true, data, filename, content_type: type })
export const setResponseCallback = (statuses) => void (usualStatuses = statuses)
export const expectedStatuses = (...all) =>
  all.flatMap((one) => (one.min ? Array.from({ length: one.max - one.min + 1 }, (_, at) => one.min + at) : one))
export function url(texts, ...values) {
  const address = String.raw({ raw: texts }, ...values)
  return { name: texts.join(':id'), toString: () => address }
}

/** A field of a form, as Go prints it. */
function printed(value) {
  if (value == null) return '<nil>'
  if (Array.isArray(value)) return '[' + value.map(printed).join(' ') + ']'
  if (value.constructor !== Object) return String(value)
  return 'map[' + Object.keys(value).sort().map((key) => key + ':' + printed(value[key])).join(' ') + ']'
}

function bodyOf(body) {
  if (body?.constructor !== Object) return body === '' || body == null ? {} : { body }
  if (!Object.values(body).some((value) => value?.[FILE])) {
    return { form: Object.fromEntries(Object.entries(body).map(([name, value]) => [name, [value].flat().map(printed)])) }
  }
  const form = new FormData()
  for (const [name, value] of Object.entries(body)) {
    if (value?.[FILE]) form.append(name, new Blob([value.data], { type: value.content_type }), value.filename)
    else form.append(name, printed(value))
  }
  return { body: form }
}

export async function request(method, address, body, given) {
  const { http, parameters = {} } = current()
  const params = given ?? {}
  const headers = parameters.userAgent ? { 'user-agent': parameters.userAgent } : {}
  const bare = String(address).replace(/^(\w+:\/\/)([^/?#]*)@/, (_, scheme, user) => {
    headers.authorization = 'Basic ' + Buffer.from(decodeURIComponent(user.includes(':') ? user : user + ':')).toString('base64')
    return scheme
  })
  for (const [name, value] of Object.entries(params.headers ?? {})) {
    if (!OWN_HEADERS.test(name.toLowerCase())) headers[name.toLowerCase()] = String(value)
  }
  const cookies = Object.entries(params.cookies ?? {}).map(([name, one]) => name + '=' + (one?.value ?? one))
  if (cookies.length > 0) headers.cookie = cookies.join('; ')
  const name = params.tags?.name ?? address.name
  const answer = await http.request(method.toUpperCase(), bare, {
    ...bodyOf(body),
    headers,
    name: name && String(name).replace(/[\s{}"',\\]+/g, ' ').trim().slice(0, 60).trim(),
    timeout: params.timeout ?? '60s',
    redirects: params.redirects ?? parameters.redirects ?? 10,
    status: params.responseCallback ?? usualStatuses ?? undefined,
    // To k6 a status is no reason to give up, in setup either.
    continueOnError: true,
  })
  return responseOf(answer, params, { method, url: String(address), headers, body })
}

function responseOf(answer, { responseType }, sent) {
  const capital = (name) => name.replace(/(^|-)[a-z]/g, (start) => start.toUpperCase())
  return {
    [ANSWER]: answer,
    status: answer.status,
    url: answer.url,
    error: answer.status === 0 ? answer.error : '',
    error_code: answer.status === 0 ? 1000 : answer.status >= 400 ? 1000 + answer.status : 0,
    status_text: answer.status === 0 ? '' : answer.status + ' ' + (STATUS_CODES[answer.status] ?? ''),
    request: sent,
    timings: { duration: answer.durationMs },
    headers: Object.fromEntries(Object.entries(answer.headers).map(([name, value]) => [capital(name), value])),
    get cookies() {
      const set = (answer.headers['set-cookie'] ?? '').matchAll(/(?:^|[,\n]\s*)([^=;,\s]+)=([^;,\n]*)/g)
      return Object.fromEntries([...set].map(([, name, value]) => [name, [{ name, value }]]))
    },
    get body() {
      if (answer.status === 0 || responseType === 'none') return null
      return responseType === 'binary' ? Uint8Array.from(answer.bytes()).buffer : answer.text()
    },
    json: (path) => (path ? select(answer.json(), path.split('.')) : answer.json()),
  }
}

/** Names and numbers between dots; # is the length of a list, or each of its items. */
function select(value, [key, ...rest]) {
  if (key === undefined || value === undefined) return value
  if (/^@|#\(|[*?|]/.test(key)) throw new Error('json(): only names, numbers and # can select, not ' + key)
  if (key !== '#' || !Array.isArray(value)) return select(value?.[key], rest)
  return rest.length === 0 ? value.length : value.map((item) => select(item, rest))
}

/** Six at a time, as k6 sends them to one host. */
export async function batch(requests) {
  const waiting = Object.entries(requests)
  const answers = Array.isArray(requests) ? [] : {}
  const send = async () => {
    while (waiting.length > 0) {
      const [key, one] = waiting.shift()
      const body = /^(GET|HEAD)$/i.test(one.method) ? null : one.body
      const values = Array.isArray(one) ? one : [one.method ?? 'GET', one.url ?? one, body, one.params]
      answers[key] = await request(...values)
    }
  }
  await Promise.all(Array.from({ length: 6 }, send))
  return answers
}

export const asyncRequest = request
export const get = (address, params) => request('GET', address, null, params)
export const head = (address, params) => request('HEAD', address, null, params)
export const post = (...values) => request('POST', ...values)
export const put = (...values) => request('PUT', ...values)
export const patch = (...values) => request('PATCH', ...values)
export const del = (...values) => request('DELETE', ...values)
export const options = (...values) => request('OPTIONS', ...values)

export const http = {
  ...{ get, head, post, put, patch, del, options, request, asyncRequest, batch },
  ...{ url, file, expectedStatuses, setResponseCallback },
}

export class Trend {
  constructor(name, isTime) {
    this.name = name
    this.unit = isTime ? 'ms' : undefined
  }
  add(value) {
    current().measure(this.name, Number(value), this.unit)
  }
}
export class Gauge extends Trend {}
/** Its mean is the rate. */
export class Rate extends Trend {
  add(value) {
    super.add(value ? 1 : 0)
  }
}
/** Its count is the sum, of whole numbers up to 1,000. Others are one value each. */
export class Counter extends Trend {
  add(value) {
    if (!Number.isInteger(Number(value)) || value > 1000) super.add(value)
    else for (let added = 0; added < value; added++) super.add(1)
  }
}
export const metrics = { Counter, Gauge, Rate, Trend }

export const randomIntBetween = (least, most) => least + randomInt(Math.floor(most - least) + 1)
export const randomItem = (list) => list[randomInt(list.length)]
export const randomString = (length, letters = 'abcdefghijklmnopqrstuvwxyz') =>
  Array.from({ length }, () => randomItem(letters)).join('')
export const uuidv4 = () => newId()
export const utils = { randomIntBetween, randomItem, randomString, uuidv4 }
`
