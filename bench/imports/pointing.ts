/** An imported suite, with all its addresses led to one server. */

import { parse } from 'yaml'
import type { Written } from '../../src/reading/importing/common/importer.ts'
import { mapOf, partsOf, requestsOf } from '../../src/reading/importing/finishing/parts.ts'
import type { Imported } from '../../src/reading/importing/import-suite.ts'
import { SWITCH } from '../../src/reading/importing/openapi/steps/steps.ts'
import { MADE_UP } from './recording.ts'
import { TOKEN_PATH } from './replay-server.ts'

const ORIGINS = /https?:\/\/[\w.:[\]-]+/g
const ADDRESS = /^((?:[A-Z]+ )?)https?:\/\/[^/?#]+/
/** For variables that cannot be any word. */
const BY_ENDING = Object.entries({ METHOD: 'GET', TIMEOUT: '5000' })

export interface Pointed {
  /** As JSON. */
  readonly suite: string
  readonly files: ReadonlyMap<string, string | Uint8Array>
  /** All that the suite asks of its environment. */
  readonly env: Readonly<Record<string, string>>
}

/** @param isThere whether a file that the suite names is on the disk */
export function pointedAt(origin: string, imported: Imported, isThere: (path: string) => boolean): Pointed {
  const { text, files, variables, credentials } = imported
  const suite = parse(text, { merge: true, maxAliasCount: -1 })
  const everywhere = (code: string) => code.replace(ORIGINS, origin)
  const addressed = new Set<string>()
  const point = (address: unknown): string => {
    const [, variable] = /^(?:[A-Z]+ )?\{\{env\.(\w+)\}\}/.exec(String(address)) ?? []
    if (variable !== undefined) addressed.add(variable)
    return String(address).replace(ADDRESS, `$1${origin}`)
  }

  // Code is allowed the target alone, and so it needs one.
  suite.target = point(suite.target ?? origin)
  for (const part of partsOf(suite)) {
    const http = mapOf(part.http)
    if (http !== undefined) Object.assign(http, { url: point(http.url), hosts: undefined })
    else if (part.http !== undefined) part.http = point(part.http)
    if (part.script !== undefined) part.script = JSON.parse(everywhere(JSON.stringify(part.script)))
    for (const holder of [part, http]) {
      const oauth2 = mapOf(mapOf(holder?.auth)?.oauth2)
      if (oauth2 !== undefined) oauth2.tokenUrl = origin + TOKEN_PATH
    }
    // A failure is not to hide the steps behind it.
    if (Array.isArray(part.steps)) for (const step of part.steps) step.continueOnError = true
  }
  // Nothing here can be harmed, so what is held back is taken too.
  suite.env &&= suite.env.map((entry: string) => (entry === `${SWITCH}=no` ? `${SWITCH}=yes` : everywhere(entry)))

  const standIns = standInsFor(suite, (path) => files.has(path) || isThere(path))
  const valueFor = (name: string) =>
    addressed.has(name) || name.endsWith('URL')
      ? origin
      : (BY_ENDING.find(([end]) => name.endsWith(end))?.[1] ?? MADE_UP)
  return {
    suite: JSON.stringify(suite),
    files: new Map(
      [...files, ...standIns].map(([name, one]) => [name, name.endsWith('.js') ? everywhere(String(one)) : one]),
    ),
    env: Object.fromEntries([...variables, ...credentials.keys()].map((name) => [name, valueFor(name)])),
  }
}

/** Bodies and rows that a file names and that did not come with it. The suite is changed to name these. */
function standInsFor(suite: Written, isThere: (path: string) => boolean): Map<string, string> {
  const standIns = new Map<string, string>()
  const standIn = (holder: Written, name: string, content: string) => {
    Object.assign(holder, { file: name, path: undefined })
    standIns.set(name, content)
  }
  for (const body of requestsOf(suite).map((request) => mapOf(request.body))) {
    if (body !== undefined && !isThere(String(body.file))) standIn(body, 'stand-in.json', '{}')
  }
  for (const [name, source] of Object.entries(mapOf(suite.data) ?? {}) as [string, Written][]) {
    const { file, path, columns, delimiter = ',' } = source
    if (Array.isArray(columns) && !isThere(String(file ?? path)))
      standIn(source, `stand-in-${name}.csv`, columns.map(() => MADE_UP).join(String(delimiter)))
  }
  return standIns
}
