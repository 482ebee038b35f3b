/** Insomnia's exports of version 4 and its collections of version 5, with their environments. */

import { isMap, mapOf, type RawMap } from '../../../suite/notation/raw.ts'
import { isCredentialHeader } from '../../../suite/notation/references.ts'
import {
  type Auth,
  checkDepth,
  type Field,
  type Folder,
  mapsOf,
  REDIRECTS,
  type Request,
  refusal,
  type Script,
  type Variable,
  type Variables,
} from '../collections/collection.ts'
import { writeSuite } from '../collections/write-suite.ts'
import type { ImportContext, Importer } from '../common/importer.ts'
import type { Remarks } from '../common/remarks.ts'
import { textOf } from '../common/text-of.ts'
import { readAuth, readBody, readFields, readUrl } from './request.ts'
import { insomniaPieces } from './tags.ts'
import { workspacesOf } from './workspace.ts'

/** What a folder hands on. */
interface Inherited {
  readonly path: readonly string[]
  readonly auth: Auth | undefined
  readonly headers: readonly Field[]
  readonly scripts: readonly Script[]
  readonly variables: readonly Variables[]
}

const DEEPEST_VALUE = 8

/** Of these the nearest counts; the values of other headers are added to those of the folders. */
const SINGLE = /^(content-(type|encoding|location)|host|range|trailer)$/

export const importer: Importer = {
  name: 'insomnia',
  title: 'Insomnia collection',
  recognises: ({ data }) => mapOf(data)._type === 'export' || /^\w+\.insomnia\.rest\//.test(textOf(mapOf(data).type)),
  read(file, context) {
    const { remarks } = context
    const workspaces = workspacesIn(file.data, remarks)
    const filled = workspaces.filter(({ collection }) => mapsOf(collection).length > 0)
    if (filled.length === 0) {
      throw refusal(
        'there are no requests in it',
        'name an export of version 4 or 5 first, and global environments behind it',
      )
    }
    const globals = context.others.flatMap(({ name, data }) => {
      const found = workspacesIn(data, remarks).filter(({ environments }) => isMap(environments))
      if (found.length > 0) return found
      throw refusal(`${name} is no environment of Insomnia`, 'name global environments as they are exported')
    })
    const shared = [...globals, ...workspaces.filter((one) => !filled.includes(one))]
    checkEnvironment([...filled, ...shared], context.environment)
    const sharedVariables = shared.flatMap((one) => environmentsOf(one, context))
    const folders = filled.map((workspace) => {
      const name = textOf(workspace.name)
      if (mapsOf(mapOf(workspace.cookieJar).cookies).length > 0)
        remarks.leftOut(name, 'the cookies in its jar: users begin without any')
      for (const one of mapsOf(workspace.testSuites))
        remarks.leftOut(textOf(one.name), 'a suite of unit tests: use `expect`')
      if (mapsOf(workspace.certificates).length > 0)
        remarks.leftOut(name, 'its certificates: give them as `tls: { ca }`')
      const variables = [...environmentsOf(workspace, context), ...sharedVariables]
      const top = { path: [], auth: undefined, headers: [], scripts: [], variables }
      return { name, items: readItems(workspace.collection, top, remarks) }
    })
    const [only] = folders
    const whole = only !== undefined && folders.length === 1 ? only : { name: 'insomnia', items: folders }
    return writeSuite({ ...whole, pieces: insomniaPieces }, context)
  },
}

function workspacesIn(raw: unknown, remarks: Remarks): RawMap[] {
  const data = mapOf(raw)
  if (data._type !== 'export') return [data]
  if (Number(textOf(data.__export_format)) >= 3) return workspacesOf(mapsOf(data.resources), remarks)
  throw refusal('this export is older than version 3', 'import it into Insomnia, and export it again')
}

/** As Insomnia shows them. */
function sorted(raw: unknown): RawMap[] {
  const key = ({ meta }: RawMap): number => Number(textOf(mapOf(meta).sortKey)) || 0
  return mapsOf(raw).toSorted((a, b) => key(a) - key(b))
}

function checkEnvironment(workspaces: readonly RawMap[], wanted: string | undefined): void {
  const names = workspaces.flatMap(({ environments }) =>
    sorted(mapOf(environments).subEnvironments).map(({ name }) => textOf(name)),
  )
  if (wanted === undefined || names.includes(wanted)) return
  const hint =
    names.length > 0 ? `take one of ${names.join(', ')}` : 'leave it out: the file has only its base environment'
  throw refusal(`there is no environment ${wanted}`, hint)
}

/** Exports do not say which one was in use. Of several none is guessed: the first may be that of production. */
function environmentsOf(workspace: RawMap, { environment: wanted, remarks }: ImportContext): Variables[] {
  const base = mapOf(workspace.environments)
  const all = sorted(base.subEnvironments)
  const chosen = all.find(({ name }) => (wanted === undefined ? all.length === 1 : textOf(name) === wanted))
  if (wanted === undefined && all.length > 1) {
    remarks.leftOut(
      'environments',
      `${all.map(({ name }) => textOf(name)).join(', ')}: take one of them with --environment`,
    )
  }
  return [chosen ?? {}, base].map(({ data, kvPairData }) => variablesOf(data, kvPairData))
}

/** What is nested is named with dots. */
function variablesOf(data: unknown, pairs: unknown): Variables {
  const secrets = mapsOf(pairs).flatMap(({ name, type }) => (type === 'secret' ? [name] : []))
  const variables = new Map<string, Variable>()
  const add = (map: object, path: readonly string[]): void => {
    for (const [key, value] of Object.entries(map)) {
      const name = [...path, key].join('.')
      const secret = secrets.includes(path[0] ?? key) || name.startsWith('__insomnia_vault')
      variables.set(name.replace(/^__insomnia_vault\./, 'vault.'), { value: textOf(value), secret })
      if (typeof value === 'object' && value !== null && path.length < DEEPEST_VALUE) add(value, [...path, key])
    }
  }
  add(mapOf(data), [])
  return variables
}

function readItems(raw: unknown, above: Inherited, remarks: Remarks): (Folder | Request)[] {
  checkDepth(above.path)
  return sorted(raw).flatMap((item, index): (Folder | Request)[] => {
    const name = textOf(item.name)
    const path = [...above.path, name || `item ${index + 1}`]
    const place = path.join(' / ')
    const id = textOf(mapOf(item.meta).id)
    const { preRequest, afterResponse } = mapOf(item.scripts)
    const scripts: Script[] = [
      { when: 'before', code: textOf(preRequest), place },
      { when: 'after', code: textOf(afterResponse), place },
    ]
    const headers = readFields(item.headers)
    const replaced = new Set(
      headers.map((one) => one.name.toLowerCase()).filter((one) => SINGLE.test(one) || isCredentialHeader(one)),
    )
    const own = {
      path,
      auth: readAuth(item.authentication, above.auth),
      headers: [...above.headers.filter((one) => !replaced.has(one.name.toLowerCase())), ...headers],
      scripts: [...above.scripts, ...scripts.filter(({ code }) => code.trim() !== '')],
      variables: [variablesOf(item.environment, item.kvPairData), ...above.variables],
    }
    if (item.children !== undefined || id.startsWith('fld_'))
      return [{ name, items: readItems(item.children, own, remarks) }]
    if (/^(greq|ws-req|socketio-req)_/.test(id) || textOf(item._type).endsWith('_request')) {
      remarks.leftOut(place, 'a request of another protocol than HTTP: write it as docs/protocols.md says')
      return []
    }
    const settings = mapOf(item.settings)
    const { send, store } = mapOf(settings.cookies)
    const body = readBody(item.body)
    const hasOwnAuthorization = own.headers.some((one) => one.name.toLowerCase() === 'authorization')
    const request = {
      ...{ id, name, place, method: textOf(item.method), url: readUrl(item), query: readFields(item.parameters) },
      encodesPlus: settings.encodeUrl !== false,
      body,
      // Files of converters have the kind of a body alone, and mean its header by that.
      isUntyped:
        body?.kind !== 'multipart' && mapsOf(item.headers).some((one) => /^content-type$/i.test(textOf(one.name))),
      auth: hasOwnAuthorization && own.auth?.kind !== 'query' && own.auth?.kind !== 'other' ? undefined : own.auth,
      cookies: { sends: send !== false, keeps: store !== false },
      redirects: settings.followRedirects === 'off' ? 0 : REDIRECTS,
      insecure: false,
      differences: settings.renderRequestBody === false ? ['templates in the body are filled in here'] : [],
    }
    return [{ ...own, ...request }]
  })
}
