/** One call of `k6/http` as a step. */

import { isCredentialHeader, isSecretName } from '../../../../suite/notation/references.ts'
import type { Written } from '../../common/importer.ts'
import { durationOf, validName } from '../code/names.ts'
import {
  Draw,
  fieldsOf,
  Given,
  isSimple,
  Json,
  Numeric,
  notPlain,
  Part,
  partsOf,
  templateOf,
  type Value,
  Variable,
} from '../code/values.ts'
import type { Slots } from './slots.ts'

const PARAMETERS = ['headers', 'tags', 'timeout', 'redirects', 'responseType']
/** Lists may hold each other many times over. */
const MOST_VALUES = 2000
const DEEPEST = 30

export class Request {
  /** What is not as it was. */
  readonly differences = new Set<string>()
  readonly step: Written
  readonly #slots: Slots
  #values = 0

  constructor(slots: Slots, [method, url, body, given]: readonly Value[], mostRedirects: number, agent: Value) {
    this.#slots = slots
    const parameters = fieldsOf(given)
    for (const key of parameters.keys()) if (!PARAMETERS.includes(key)) notPlain(`the parameter \`${key}\``)
    if (typeof method !== 'string' || !/^(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)$/i.test(method)) notPlain('a method')
    const fields = new Map([...fieldsOf(parameters.get('headers'))].map(([name, value]) => [name.toLowerCase(), value]))
    if (agent !== undefined && !fields.has('user-agent')) fields.set('user-agent', agent)
    const redirects = parameters.get('redirects') ?? mostRedirects
    if (typeof redirects !== 'number') notPlain('a computed number')
    const address = this.#url(url)
    const sent = this.#body(body, fields)
    if (/^(GET|HEAD)$/i.test(method) && Object.keys(sent).length > 0) notPlain('a body in a GET')
    const headers = Object.fromEntries([...fields].map(([name, value]) => [name, this.#header(name, value)]))
    const { name, ...tags } = Object.fromEntries(
      [...fieldsOf(parameters.get('tags'))].map(([key, value]) => [
        key,
        isSimple(value) && /^[a-z][\w-]*$/i.test(key) ? validName(`${value}`) : notPlain('a computed tag'),
      ]),
    )
    this.step = {
      name,
      http: {
        method: method.toUpperCase(),
        url: address,
        headers: fields.size > 0 ? headers : undefined,
        ...sent,
        timeout: parameters.has('timeout') ? durationOf(parameters.get('timeout')) : undefined,
        redirects: redirects || undefined,
      },
      tags: Object.keys(tags).length > 0 ? tags : undefined,
    }
  }

  #text(value: Value): string {
    return templateOf(value, (part) => `{{${this.#name(part)}}}`)
  }

  #name(value: Value): string {
    if (value instanceof Variable && value.fallback !== undefined && isSecretName(value.name)) {
      this.differences.add(`the script's default of ${value.name} is not written here: set the variable`)
    }
    return this.#slots.nameOf(value)
  }

  #url(url: Value): string {
    const template = templateOf(url, (part, before) => {
      const isInPath = /^(https?:\/\/[^/?]+|\{\{[^/?]+)[/?]/.test(before)
      if (!isInPath && !(part instanceof Variable)) notPlain('a computed host')
      // k6 encodes nothing that is put into a URL.
      const isRaw = isInPath && !(part instanceof Draw || part instanceof Given)
      return `{{${isRaw ? 'raw:' : ''}${this.#name(part)}}}`
    })
    if (!/^(https?:\/\/|\{\{)\S+$/.test(template)) notPlain('a URL that is not whole')
    const [origin] = /^(https?:\/\/)?[^/?]*\{\{[^/?]+/.exec(template) ?? []
    this.#slots.target ??= origin
    // It may have a path, which a relative URL would lose.
    if (origin === undefined || /^\{\{[^{}]+}}$/.test(origin)) return template
    if (origin !== this.#slots.target) notPlain('a second host of the environment')
    return template.slice(origin.length).replace(/^(?!\/)/, '/')
  }

  #header(name: string, value: Value): string {
    const parts = partsOf(value)
    const last = parts.at(-1)
    if (!isCredentialHeader(name) || !parts.some((part) => part instanceof Variable)) return this.#text(value)
    const scheme = parts
      .slice(0, -1)
      .map((part) => (isSimple(part) ? part : '?'))
      .join('')
    if (!(last instanceof Variable) || !/^(\w+ )?$/.test(scheme)) return notPlain('a credential that is put together')
    if (last.fallback !== undefined) this.differences.add(`the script's default of ${last.name} is not written here`)
    return `${scheme}env:${last.name}`
  }

  #body(body: Value, headers: Map<string, Value>): Written {
    if (body === undefined || body === null || body === '') return {}
    const type = headers.get('content-type')
    if (body instanceof Map) {
      const field = (key: string, value: Value) => this.#text(this.#hidden(key, value ?? '<nil>'))
      return { form: Object.fromEntries([...body].map(([key, value]) => [key, field(key, value)])) }
    }
    if (!(body instanceof Json)) return { body: this.#text(body) }
    if (type === undefined) this.differences.add('it is sent as application/json; k6 named no type')
    if (type === 'application/json') headers.delete('content-type')
    return { json: this.#json(body.value, 0) ?? notPlain('an empty body') }
  }

  #json(value: Value, depth: number): unknown {
    if (++this.#values > MOST_VALUES || depth > DEEPEST) notPlain('a large body')
    if (Array.isArray(value)) return value.map((item) => this.#json(item ?? null, depth + 1))
    if (value instanceof Map) {
      const entries = [...value].filter(([, item]) => item !== undefined)
      return Object.fromEntries(entries.map(([key, item]) => [key, this.#json(this.#hidden(key, item), depth + 1)]))
    }
    if (isSimple(value) && typeof value !== 'string') return value
    // In k6 the default would be a number, and what the environment gives a text or a number.
    if (value instanceof Numeric || (value instanceof Variable && typeof value.fallback === 'number'))
      notPlain('a number of the environment')
    if (value instanceof Part && value.from.startsWith('json:')) return `{{json:${this.#slots.nameOf(value, true)}}}`
    const keepsType =
      value instanceof Part ? /^(status|duration)/.test(value.from) : value instanceof Draw || value instanceof Given
    return keepsType ? `{{json:${this.#name(value)}}}` : this.#text(value)
  }

  #hidden(key: string, value: Value): Value {
    if (typeof value !== 'string' || value === '' || !/pass(word|wd)|secret|token$|api_?key/i.test(key)) return value
    const name = this.#slots.secret(key, value)
    this.differences.add(`${key} was written in the script: set ${name} in the environment of the nodes`)
    return new Variable(name)
  }
}
