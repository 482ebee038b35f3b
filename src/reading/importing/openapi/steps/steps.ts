/** Operations as steps. What would change a thing that the journey has not made is held back. */

import { isCredentialHeader } from '../../../../suite/notation/references.ts'
import type { Written } from '../../common/importer.ts'
import type { Remarks } from '../../common/remarks.ts'
import { isSecret, isSecretParameter, replaceFields } from '../../common/secrets.ts'
import { expressionsIn } from '../journey/expressions.ts'
import { fieldFor } from '../journey/ids.ts'
import type { Stop } from '../journey/journey.ts'
import { isMention, makersOf } from '../journey/mentions.ts'
import { type Body, bodyOf, sent } from '../requests/bodies.ts'
import { headersOf, inHeader, urlOf } from '../requests/requests.ts'
import { type Access, accessOf, scopesOf } from '../requests/security.ts'
import { envName, Filled, isFields, type Value } from '../requests/values.ts'
import type { Operation, Parameter } from '../specification/operations.ts'
import { type References, valueAt } from '../specification/references.ts'
import { type Doubt, exampleOf, type Sample, sampleOf } from '../specification/samples.ts'
import { chooseServer, type Server } from '../specification/servers.ts'
import { withMentions } from './mentioning.ts'
import { renew } from './renewing.ts'
import { extractedBy, Names, type Taken, take } from './taking.ts'

export const SWITCH = 'CHANGE_EXISTING'

const DOUBTS: Readonly<Record<Doubt, string>> = {
  madeUp: 'made up from the schema',
  pattern: 'with a pattern that is not heeded',
  cut: 'cut short, being too large',
  rounded: 'rounded where a number has more than 15 digits',
  alike: 'with items that are alike, though they have to differ',
}
const SECRET = /(passw(or)?d|passphrase|secret|api[-_]?key|(access|refresh|auth)[-_]?token)$|^token$/i

const NO_SAMPLE: Sample = { value: undefined, doubts: new Set() }

export interface Around {
  readonly references: References
  readonly remarks: Remarks
  readonly server: Server
  readonly environment: string | undefined
}

export class StepWriter {
  readonly files = new Map<string, string>()
  readonly variables: Written = {}
  readonly env = new Set<string>()
  readonly accesses = new Map<Written, Access>()
  readonly taken = new Map<Stop, Taken>()
  readonly #around: Around
  readonly #stops: readonly Stop[]
  readonly #scopes: ReadonlyMap<string, Set<string>>
  readonly #names = new Names()

  constructor(stops: readonly Stop[], around: Around) {
    this.#around = around
    this.#stops = stops
    this.#scopes = scopesOf(
      stops.map(({ operation }) => operation),
      around.references.root,
    )
  }

  /** Only after those that it takes values from. */
  write(stop: Stop): Written {
    const { references, remarks, server, environment } = this.#around
    const { operation } = stop
    const notes: string[] = []
    const own =
      operation.servers.length > 0
        ? (chooseServer(operation.servers, environment) ?? chooseServer(operation.servers, undefined)!)
        : server
    const elsewhere = own.origin !== undefined && own.origin !== server.origin ? own.origin : ''
    if (elsewhere) notes.push('goes to a server of its own, whatever --target says')
    const access = accessOf(operation, this.#scopes, references, server.origin)
    for (const name of access.unsent) notes.push(`the security scheme ${name} cannot be sent: give this step an auth`)
    const parameters = this.#parameters(stop, access, notes)
    const headers = { ...headersOf(operation, parameters, references.root.produces, notes), ...access.headers }
    const mentioned: Value[] = []
    const body = this.#mentioning(stop, this.#body(stop, parameters, notes), mentioned, notes)
    const name = operation.id || operation.place.replace(/[{}]/g, (brace) => (brace === '{' ? ':' : ''))
    const sending = {
      references,
      notes,
      files: this.files,
      name: `${name.replace(/\W+/g, '-').slice(0, 48)}-${this.taken.size + 1}`,
    }
    const { keys, type } = body ? sent(body, body.value, sending) : { keys: {}, type: undefined }
    if (type) headers['content-type'] = inHeader(type)
    const url = `${elsewhere}${urlOf(own.base, operation, parameters)}`
    const http = { method: operation.method, url, ...(Object.keys(headers).length > 0 && { headers }), ...keys }

    const held = this.#whyHeld(stop, parameters, elsewhere, body)
    const before = [...stop.sources.values()].map(({ from }) => this.taken.get(from)!)
    const listed = [...before, ...mentioned, ...parameters.values()].findLast((one) => one.listed)?.listed
    // Not the value alone, for which an id of 0 would be none.
    const ifListed = listed && `{{${listed}}} != null`
    const when = held ? `{{env.${SWITCH}}} == yes` : (stop.effect !== 'reads' && this.#ifMade(stop)) || ifListed
    const step: Written = { name, ...(when && { when }), http, ...expectOf(stop) }
    if (stop.effect === 'makes' && !this.#isDeleted(stop))
      notes.unshift('LEAVES BEHIND what it makes, in each iteration: no step deletes it')
    if (held) notes.unshift(held)
    if (operation.raw.deprecated === true) remarks.comment(step, 'deprecated')
    if (notes.length > 0) remarks.look(step, [...new Set(notes)].join('; '))
    else remarks.carried()
    this.accesses.set(step, access)
    this.taken.set(stop, { step, parameters, body: body?.value, isHeld: held !== undefined, listed })
    return step
  }

  #whyHeld(
    { operation, effect, sources }: Stop,
    parameters: ReadonlyMap<Parameter, Value>,
    elsewhere: string,
    body: Body | undefined,
  ): string | undefined {
    const all = [...parameters]
    const isInOwn = all.every(([one, { isOwn }]) => one.in !== 'path' || isOwn)
    if (effect === 'makes' && !isInOwn) return 'HELD BACK: ADDS TO WHAT THE JOURNEY HAS NOT MADE'
    if (effect === 'makes' && Array.isArray(body?.value) && all.every(([one]) => one.in !== 'path'))
      return 'HELD BACK: SENDS A LIST, WHICH MAY OVERWRITE WHAT EXISTS'
    if (effect === 'changes' && !(isInOwn && all.some(([, { isOwn }]) => isOwn))) {
      return `HELD BACK: ${operation.method === 'DELETE' ? 'DELETES' : 'MAY CHANGE'} WHAT THE JOURNEY HAS NOT MADE`
    }
    if (effect !== 'reads' && elsewhere) return 'HELD BACK: WRITES TO ANOTHER SERVER'
    const before = [...sources.values()].find(({ from }) => this.taken.get(from)!.isHeld)
    return before && `held back with ${before.from.operation.place}, which it needs`
  }

  /** A refusal may name a thing that was there before, as a 409 does: nothing is done to that. */
  #ifMade(stop: Stop): string | undefined {
    const [maker] = makersOf(stop)
    if (maker === undefined) return undefined
    const name = extractedBy(this.taken.get(maker)!.step, 'status', () => this.#names.of(maker, 'made'))
    return `{{${name}}} ${maker.operation.answers.has('201') ? '== 201' : '< 300'}`
  }

  #isDeleted(maker: Stop): boolean {
    return this.#stops.some(({ operation, sources }) => {
      const last = operation.parameters.findLast((one) => one.in === 'path')
      const naming = last ? (/\}(\/|\.json)?$/.test(operation.path) ? [sources.get(last)] : []) : [...sources.values()]
      return operation.method === 'DELETE' && naming.some((source) => source?.from === maker)
    })
  }

  #take(stop: Stop, key: Parameter | 'body', notes: string[]): Value | undefined {
    const source = stop.sources.get(key)
    const around = { names: this.#names, references: this.#around.references }
    const value = source && take(source, stop, key, this.taken.get(source.from)!, around)
    if (value?.value === undefined) {
      if (source) notes.push(`${source.from.operation.place} does not send what is to be taken from it`)
      return undefined
    }
    if (value.note) notes.push(value.note)
    return value
  }

  /** Those that are required, linked, or have an example. */
  #parameters(stop: Stop, access: Access, notes: string[]): Map<Parameter, Value> {
    const { references } = this.#around
    const values = new Map<Parameter, Value>()
    const sourced = this.#takenFrom(stop).flatMap(({ gives }) =>
      'link' in gives ? expressionsIn(gives.expression, stop.operation) : [],
    )
    for (const parameter of stop.operation.parameters) {
      if (isSentOtherwise(parameter, access)) continue
      const taken = this.#take(stop, parameter, notes)
      const isNeeded =
        parameter.isRequired || sourced.some((one) => one?.of === 'parameter' && one.parameter === parameter)
      const hasExample = exampleOf(parameter.media, references) !== undefined
      const { value, doubts } = isNeeded || hasExample ? sampleOf(parameter.media, references) : NO_SAMPLE
      // Examples have keys that work, and so those count whose names are less plain.
      const isHidden =
        SECRET.test(parameter.name) ||
        (parameter.in !== 'path' &&
          doubts.size === 0 &&
          typeof value === 'string' &&
          isSecretParameter(parameter.name, value))
      const isReference = parameter.in === 'cookie' || (parameter.in === 'header' && isCredentialHeader(parameter.name))
      const isShown = hasExample && parameter.in === 'query' && stop.effect === 'reads' && !isHidden
      if (taken) values.set(parameter, taken)
      else if (isNeeded && isHidden && !isReference) {
        values.set(parameter, { value: this.#secret(parameter.name, notes), isOwn: false })
      } else if (isNeeded || (isShown && parameter.media.deprecated !== true)) {
        if (doubts.size > 0) notes.push(`${parameter.name} is ${[...doubts].map((doubt) => DOUBTS[doubt]).join(', ')}`)
        values.set(parameter, { value, isOwn: false })
      }
    }
    return values
  }

  #takenFrom(stop: Stop) {
    return this.#stops.flatMap(({ sources }) =>
      [...sources].filter(([, { from }]) => from === stop).map(([key, { gives }]) => ({ key, gives })),
    )
  }

  #secret(field: string, notes: string[]): Filled {
    const name = `API_${envName(field).replace(/^API_/, '')}`
    this.env.add(name)
    notes.push(`set ${name} where the nodes run`)
    return new Filled({ name: `env.${name}` })
  }

  #withoutSecrets(value: unknown, notes: string[]): unknown {
    if (Array.isArray(value)) return value.map((one) => this.#withoutSecrets(one, notes))
    if (typeof value === 'string') return this.#textWithoutSecrets(value, notes)
    if (!isFields(value)) return value
    const fields = Object.entries(value).map(([key, one]) => [
      key,
      typeof one === 'string' && (SECRET.test(key) || (!/^string/.test(one) && isSecret(key, one)))
        ? this.#secret(key, notes)
        : this.#withoutSecrets(one, notes),
    ])
    return Object.fromEntries(fields)
  }

  /** As an example of XML has them. */
  #textWithoutSecrets(text: string, notes: string[]): string | Filled {
    const marked = replaceFields(text, (value, name) => (isSecret(name, value) ? `\uFDD0${name}\uFDD0` : value))
    if (marked === text) return text
    return new Filled(
      ...marked.split('\uFDD0').flatMap((part, index) => (index % 2 ? this.#secret(part, notes).parts : part)),
    )
  }

  /** @param mentioned gets the ids that were filled in */
  #mentioning(stop: Stop, body: Body | undefined, mentioned: Value[], notes: string[]): Body | undefined {
    const fields = [...stop.sources.keys()].filter(isMention)
    if (body === undefined || fields.length === 0) return body
    const value = withMentions(body.value, body.kind, (name) => {
      const field = fields.find((one) => one.name === name)
      const taken = field && this.#take(stop, field, notes)
      if (taken) mentioned.push(taken)
      return taken?.value
    })
    return { ...body, value }
  }

  #body(stop: Stop, parameters: ReadonlyMap<Parameter, Value>, notes: string[]): Body | undefined {
    const body = bodyOf(stop.operation, this.#around.references)
    if (body && ['GET', 'HEAD'].includes(stop.operation.method))
      notes.push(`its body is not sent: a ${stop.operation.method} has none`)
    if (!body || ['GET', 'HEAD'].includes(stop.operation.method)) return undefined
    const linked = this.#take(stop, 'body', notes)?.value
    if (linked !== undefined && !(isFields(linked) && isFields(body.value))) return { ...body, value: linked }
    if (body.doubts.size > 0 && body.kind !== 'file')
      notes.push(`the body is ${[...body.doubts].map((doubt) => DOUBTS[doubt]).join(', ')}`)
    const value = this.#withoutSecrets(body.value, notes)
    if (!isFields(value)) return { ...body, value }
    if (stop.effect === 'makes')
      Object.assign(
        this.variables,
        renew(stop, body.schema, value, {
          takers: this.#takenFrom(stop),
          names: this.#names,
          references: this.#around.references,
          notes,
        }),
      )
    // Some servers go by the id in the body.
    const inPath = [...parameters].filter(([one]) => one.in === 'path')
    for (const [index, [{ name }, given]] of inPath.entries()) {
      const isSelf = index === inPath.length - 1 && stop.operation.path.endsWith('}')
      const field = isSelf
        ? fieldFor(name, Object.keys(value))
        : name !== 'id' && Object.hasOwn(value, name)
          ? name
          : undefined
      if (field !== undefined && given.isOwn) value[field] = given.value
    }
    return { ...body, value: { ...value, ...(linked as object) } }
  }
}

function isSentOtherwise({ name, in: where }: Parameter, { auth, headers }: Access): boolean {
  const key = valueAt(auth, ['apiKey', where === 'query' ? 'query' : 'header'])
  if (where === 'query' || where === 'path') return where === 'query' && key === name
  const header = where === 'cookie' ? 'cookie' : name.toLowerCase()
  if (header === 'authorization' && auth !== 'none' && auth.apiKey === undefined) return true
  return ['accept', 'content-type', 'content-length', 'host', key, ...Object.keys(headers)].includes(header)
}

function expectOf({ operation, effect }: { operation: Operation; effect: Stop['effect'] }): Written {
  // Beside 201, a 200 says that the thing was there before.
  const documented = effect === 'makes' && operation.answers.has('201') ? ['201'] : [...operation.answers.keys()]
  const statuses = documented.map((status) => Number(status) || status)
  return statuses.length === 0 ? {} : { expect: { status: statuses.length === 1 ? statuses[0] : statuses } }
}
