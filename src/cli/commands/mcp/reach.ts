/** What a suite reaches for: targets, code, receivers, and the files, variables and secrets of a machine. */

import { realpathSync, statSync } from 'node:fs'
import { isAbsolute, relative, resolve, sep } from 'node:path'
import type { Problem } from '../../../base/errors.ts'
import { targetProblems } from '../../../node/firing/allow-target.ts'
import type { Auth } from '../../../suite/contents/auth-spec.ts'
import type { Suite } from '../../../suite/contents/spec.ts'
import { parseReference } from '../../../suite/notation/references.ts'
import { formatPath } from '../../../suite/notation/show.ts'
import { referencesIn } from '../../../suite/templates/template.ts'
import { type Allowance, byFlag } from './allowance.ts'

const BY_HAND = 'the user can run such a suite with vajra run'

/** Requests a second of the ceiling that allow one token of OAuth 2. */
const RATE_OF_A_TOKEN = 10

/** What keeps the files of a suite from being read, even to check it. Nothing outside the folder is looked at. */
export function fileProblems({ data = [], attachments = [], scenarios }: Suite, { folder }: Allowance): Problem[] {
  const code = scenarios.map((scenario) => scenario.code)
  return [...data, ...attachments].flatMap(({ key, file, onNodes, path: place }) => {
    const path = formatPath(place)
    if (code.includes(key)) return [{ path, message: 'scripts are not run for assistants', hint: BY_HAND }]
    if (onNodes) return [{ path, message: 'files that lie on nodes are not read', hint: 'name it as `file`' }]
    if (folder === undefined) {
      const hint = `put the values into \`variables\` or the request; or ${byFlag('--allow-files DIR')}`
      return [{ path, message: 'no files may be read', hint }]
    }
    if (isFileIn(folder, resolve(folder, file))) return []
    return [
      { path, message: `${file} is no file in ${folder}`, hint: 'paths are relative to that folder, and stay in it' },
    ]
  })
}

function isFileIn(folder: string, path: string): boolean {
  const isWithin = (one: string) => {
    const way = relative(folder, one)
    return way.split(sep)[0] !== '..' && !isAbsolute(way)
  }
  try {
    // A link in the folder may lead out of it.
    return isWithin(path) && isWithin(realpathSync(path)) && statSync(path).isFile()
  } catch {
    return false
  }
}

/** All else that keeps it from being fired, whatever its load. @param document as it was written, for places */
export function reachProblems(suite: Suite, document: unknown, allowance: Allowance): Problem[] {
  const outputs = { path: 'outputs', message: 'results are sent nowhere', hint: 'leave them out, and read the report' }
  return [
    ...refusedTargets(suite, allowance),
    ...taskProblems(suite),
    ...tokenProblems(suite, allowance),
    ...(suite.outputs === undefined ? [] : [outputs]),
    ...referenceProblems(suite, document, allowance),
  ]
}

function refusedTargets(suite: Suite, { targets }: Allowance): Problem[] {
  if (targets.length === 0) {
    return [{ path: 'target', message: 'no target is allowed', hint: byFlag('--allow-target HOST:PORT') }]
  }
  const hint = `allowed are ${targets.join(', ')}; ${byFlag('--allow-target for it too')}`
  return targetProblems(suite, targets).map((problem) => ({ ...problem, hint }))
}

/** A step of another protocol may send any number of messages: no ceiling of requests would hold. */
function taskProblems({ setup, scenarios, teardown }: Suite): Problem[] {
  const parts = [
    ['setup', setup] as const,
    ...scenarios.map((scenario, index) => [`scenarios[${index}]`, scenario] as const),
    ['teardown', teardown] as const,
  ]
  return parts.flatMap(([path, part]) => {
    const messages = (part?.steps ?? []).flatMap(({ task: { type, isOwn, parameters } }) => {
      if (type !== 'http' || isOwn) return [`only http is fired for assistants, and this is ${type}`]
      const isKerberos = (parameters.auth as Auth | undefined)?.sent?.scheme === 'kerberos'
      return isKerberos ? ["kerberos would use the machine's own tickets and keys"] : []
    })
    return [...new Set(messages)].map((message) => ({ path, message, hint: BY_HAND }))
  })
}

/** Tokens are asked for all at once before the start, and again whenever they expire: beside the load that is reckoned. */
function tokenProblems({ setup, scenarios, teardown }: Suite, { rate }: Allowance): Problem[] {
  const steps = [setup, ...scenarios, teardown].flatMap((part) => part?.steps ?? [])
  const sent = steps.map(({ task }) => (task.parameters.auth as Auth | undefined)?.sent)
  const tokens = new Set(sent.filter((one) => one?.scheme === 'oauth2').map((one) => JSON.stringify(one))).size
  const most = Math.ceil(rate / RATE_OF_A_TOKEN)
  if (tokens <= most) return []
  const message = `${tokens} tokens of oauth2 are above the ceiling of ${most}`
  const hint = `let steps share one \`auth\`; or ${byFlag(`--max-rate ${tokens * RATE_OF_A_TOKEN}/s`)}`
  return [{ path: 'scenarios', message, hint }]
}

type Found = readonly [reference: string, path: readonly PropertyKey[]]

/** Every text is looked at, wherever it stands: a new key that takes references needs no word here. */
function* referencesOf(value: unknown, path: readonly PropertyKey[] = []): Generator<Found> {
  if (typeof value === 'string') {
    for (const text of [value, ...referencesIn(value)]) {
      const reference = parseReference(text)
      if (reference !== undefined) yield [`${reference.kind}:${reference.name}`, path]
    }
  } else if (typeof value === 'object' && value !== null) {
    for (const [key, inner] of Object.entries(value)) {
      const place = [...path, Array.isArray(value) ? Number(key) : key]
      yield* referencesOf(key, place)
      yield* referencesOf(inner, place)
    }
  }
}

function referenceProblems(suite: Suite, document: unknown, { references }: Allowance): Problem[] {
  const variables = (suite.env ?? []).map((name): Found => [`env:${name}`, ['env']])
  // What is fired decides; what was written knows the place, and so comes last.
  const fired = [...referencesOf(suite)].map(([reference]): Found => [reference, []])
  return [...new Map([...fired, ...variables, ...referencesOf(document)])]
    .filter(([reference]) => !references.includes(reference))
    .map(([reference, path]) => ({
      path: formatPath(path),
      message: `${reference} may not be read`,
      hint: byFlag(`--allow-reference ${reference}`),
    }))
}
