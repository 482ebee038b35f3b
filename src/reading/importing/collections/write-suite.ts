/** A collection as a suite: one scenario that takes its requests in order, as the clients' runners do. */

import { LIMITS } from '../../../base/limits.ts'
import { isMap } from '../../../suite/notation/raw.ts'
import type { Draft, ImportContext, Written } from '../common/importer.ts'
import { firstLoad } from '../common/remarks.ts'
import type { Check } from './assertions.ts'
import { type Collection, type Folder, type Request, refusal, type Script } from './collection.ts'
import { writeRequest } from './requests.ts'
import { readScript, type Said } from './scripts.ts'
import { askedAs, mark, type Scope, Values } from './values.ts'

/** Folders below this are taken into the one above. */
const DEEPEST_GROUP = 4

export function writeSuite(collection: Collection, context: ImportContext): Draft {
  const { remarks } = context
  const journey = new Journey(collection, context)
  const steps = journey.steps(collection, 0)
  if (steps.length === 0) {
    const [first] = remarks.leftOuts
    const hint =
      first === undefined
        ? 'export a collection that has some'
        : `the first that is left out is ${first.place}: ${first.text}`
    throw refusal('the collection has no request that can be carried over', hint)
  }
  journey.settleCredentials()
  // Runners go on after a request that has failed.
  for (const step of steps) step.continueOnError = true
  const { variables, env, references } = journey.values.declared()
  const name = collection.name || 'collection'
  const suite = {
    name,
    ...(journey.target !== undefined && { target: journey.target }),
    ...(env.length > 0 && { env }),
    ...(Object.keys(variables).length > 0 && { variables }),
    scenarios: [{ name, load: firstLoad(remarks), ...(!journey.hasJar && { cookies: false }), steps }],
  }
  if (env.length > 0)
    remarks.comment(suite, 'secrets, and what the files have no value for: set them where the nodes run', 'env')
  if (references.length > 0)
    remarks.comment(suite, `credentials: set ${references.join(', ')} where the nodes run`, 'scenarios')
  return { suite, files: journey.files }
}

function requestsOf(folder: Folder): Request[] {
  return folder.items.flatMap((item) => ('items' in item ? requestsOf(item) : [item]))
}

class Journey {
  readonly values: Values
  readonly files = new Map<string, string>()
  /** Cookies are kept for all requests or for none: for none, where no request sends what another has kept. */
  readonly hasJar: boolean
  readonly #context: ImportContext
  readonly #pieces: Collection['pieces']
  readonly #byId: ReadonlyMap<string, Request>
  /** Undefined for one that is begun, or left out. */
  readonly #steps = new Map<Request, Written | undefined>()
  readonly #scripts = new Map<Script, readonly Said[]>()
  /** A folder's script goes with each of its requests, and is one part all the same. */
  readonly #counted = new Set<Said>()
  /** What requests send as credentials, of the values of answers. */
  readonly #credentials = new Set<string>()
  readonly #askedHosts = new Set<string>()
  #written = 0
  /** The first address that only the environment knows. */
  target: string | undefined

  constructor(collection: Collection, context: ImportContext) {
    this.values = new Values(collection.pieces)
    this.#context = context
    this.#pieces = collection.pieces
    const requests = requestsOf(collection)
    this.hasJar = requests.some(({ cookies }) => cookies.sends) && requests.some(({ cookies }) => cookies.keeps)
    this.#byId = new Map(requests.map((request) => [request.id, request]))
  }

  steps(folder: Folder, depth: number): Written[] {
    const list: Written[] = []
    for (const item of folder.items) {
      if (!('items' in item)) this.#add(item, list)
      else {
        const steps = this.steps(item, depth + 1)
        if (depth >= DEEPEST_GROUP) list.push(...steps)
        else if (steps.length > 0) list.push({ group: item.name || 'folder', continueOnError: undefined, steps })
      }
    }
    return list
  }

  /** A credential has no default: where it was set under a condition, an answer without it fails. */
  settleCredentials(): void {
    for (const extract of [...this.#steps.values()].map((step) => step?.extract as Written | undefined)) {
      for (const name of this.#credentials) if (isMap(extract?.[name])) extract[name] = extract[name].from
    }
  }

  /** A request whose answer this one needs is put before it. */
  #add(request: Request, list: Written[], isNeeded = false): void {
    if (this.#steps.has(request)) return
    this.#steps.set(request, undefined)
    const { remarks } = this.#context
    if (this.#written >= LIMITS.steps) {
      remarks.leftOut(request.place, `a request past the ${LIMITS.steps} steps of a scenario: export its folder alone`)
      return
    }
    this.#written++
    const scope: Scope = {
      variables: request.variables,
      differences: new Set(request.differences),
      credentials: new Set(),
      answer: ({ request: id, from, name }) => {
        const source = this.#byId.get(id)
        if (source !== undefined) this.#add(source, list, true)
        const step = source && this.#steps.get(source)
        if (step === undefined) return undefined
        const own = this.values.extraction(name, `${id} ${from}`)
        if (!(isMap(step.extract) && Object.hasOwn(step.extract, own))) remarks.carried()
        step.extract = { ...(step.extract as Written), [own]: from }
        return own
      },
    }
    if (this.hasJar && !request.cookies.sends) scope.differences.add('it sent no cookies, and here it does')
    if (this.hasJar && !request.cookies.keeps)
      scope.differences.add('the cookies of its answer were not kept, and here they are')
    const step: Written = { name: request.name || undefined }
    this.#follow(request, 'before', step, scope)
    const http = writeRequest(request, { values: this.values, scope, context: this.#context, files: this.files })
    if (typeof http === 'string') {
      this.#written--
      remarks.leftOut(request.place, request.scripts.length > 0 ? `${http}; with it its scripts` : http)
      return
    }
    step.http = http
    for (const name of scope.credentials) this.#credentials.add(name)
    this.#noteHost(String(http.url), scope)
    this.#follow(request, 'after', step, scope)
    if (isNeeded) remarks.comment(step, 'moved here: a later step needs its answer')
    if (scope.differences.size === 0) remarks.carried()
    else remarks.look(step, [...scope.differences].join('; '))
    this.#steps.set(request, step)
    list.push(step)
  }

  /** A host that has no value is told at the first request to it, not at each. */
  #noteHost(url: string, { differences }: Scope): void {
    const [template, name] = /^\{\{env\.(\w+)\}\}/.exec(url) ?? []
    this.target ??= template
    const asked = [...differences].find((one) => one.endsWith(askedAs(name ?? '')))
    if (asked !== undefined && this.#askedHosts.has(asked)) differences.delete(asked)
    if (asked !== undefined) this.#askedHosts.add(asked)
  }

  #follow(request: Request, when: Script['when'], step: Written, scope: Scope): void {
    for (const script of request.scripts.filter((one) => one.when === when)) {
      const all = this.#scripts.get(script) ?? readScript(script)
      this.#scripts.set(script, all)
      // A folder's script that takes a token where an answer has one is not for the requests that send it.
      const isForOthers = (said: Said) =>
        script.place !== request.place &&
        said.kind === 'extract' &&
        said.differs !== undefined &&
        scope.credentials.has(this.values.extraction(said.name))
      for (const said of all) if (!isForOthers(said)) this.#count(said, this.#take(said, step, scope), script, step)
    }
  }

  /** @returns why it is left out, where it is */
  #take(said: Said, step: Written, scope: Scope): string | undefined {
    const { values } = this
    if (said.kind === 'unread') {
      for (const name of said.sets) values.set(name, null)
      return said.what
    }
    if (said.kind === 'set') {
      // Clients fill in the variables that a value names.
      const pieces = said.pieces.flatMap((piece) => (typeof piece === 'string' ? this.#pieces(piece) : piece))
      values.set(said.name, values.join(pieces, scope))
    } else if (said.kind === 'extract') {
      if (Object.keys(step.extract ?? {}).length >= LIMITS.extractions) return 'a value more than a step may extract'
      const own = values.extraction(said.name)
      if (values.wanted.delete(said.name))
        this.#context.remarks.comment(
          step,
          `requests before this need ${said.name}, which this gives: move it before them, and write {{${own}}} there`,
        )
      const from = said.differs === undefined ? said.from : { from: said.from, default: '' }
      step.extract = { ...(step.extract as Written), [own]: from }
      values.set(said.name, values.join([said.prefix], scope) + mark(own))
    } else {
      const expect = (step.expect ?? []) as Written[]
      if (expect.length + said.checks.length > LIMITS.expectations) return 'a check more than a step may have'
      const name = said.name
        ?.replaceAll(/[{}\s]+/g, ' ')
        .trim()
        .slice(0, LIMITS.checkNameLength)
      step.expect = [
        ...expect,
        ...said.checks.map((check) => ({ ...(name && { name }), ...this.#check(check, scope) })),
      ]
    }
    return undefined
  }

  #check(check: Check, scope: Scope): Written {
    if ('value' in check) return { [check.key]: check.value }
    const { key, name, operator, operand } = check
    const value = typeof operand === 'object' ? this.values.template(this.values.join(operand, scope)) : operand
    const test = operator === (name === undefined ? 'contains' : 'equals') ? value : { [operator]: value }
    return { [key]: name === undefined ? test : { [name]: test } }
  }

  #count(said: Said, leftOut: string | undefined, script: Script, step: Written): void {
    if (this.#counted.has(said)) return
    this.#counted.add(said)
    const { remarks } = this.#context
    const place = `${script.place}, script ${script.when} the request, line ${said.line}`
    if (leftOut !== undefined) remarks.leftOut(place, leftOut)
    else if (said.kind !== 'unread' && said.differs !== undefined) remarks.look(step, said.differs)
    else remarks.carried()
  }
}
