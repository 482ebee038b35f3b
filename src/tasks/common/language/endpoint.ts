/**
 * Where a task of a protocol connects to, and as whom: `url`, `auth`, `tls` and `timeout`, as suites write them, their rules,
 * and what they become.
 */

import * as z from 'zod'
import type { Remark } from '../../../base/errors.ts'
import { LIMITS } from '../../../base/limits.ts'
import { authorisedProblems, authProblems, nearestAuth, SCHEMES } from '../../../suite/contents/auth-rules.ts'
import { authSchema, NO_AUTH, type ShapedAuth } from '../../../suite/contents/auth-shape.ts'
import { type Auth, buildAuth } from '../../../suite/contents/auth-spec.ts'
import { authorityFiles, connectionProblems } from '../../../suite/contents/connection-rules.ts'
import { connectionKeys, type ShapedConnection } from '../../../suite/contents/connection-shape.ts'
import { buildConnection, type Connection } from '../../../suite/contents/connection-spec.ts'
import { durationLeaf } from '../../../suite/notation/leaves.ts'
import { isMap, type RawMap } from '../../../suite/notation/raw.ts'
import { isCredentialHeader } from '../../../suite/notation/references.ts'
import { formatPath, oneOf } from '../../../suite/notation/show.ts'
import { referencesIn } from '../../../suite/templates/template.ts'
import type { BuildAround, RulesAround, TaskLanguage } from '../../language.ts'
import type { Endpoint } from './endpoint-spec.ts'
import { type Addressing, readAddress } from './endpoint-url.ts'

export const DEFAULT_TIMEOUT_MS = 30_000

export interface EndpointRules extends Addressing {
  /** Keys of `auth` that it can send. `mtls` goes with all. */
  readonly auth: readonly string[]
  /** Settings of connections that it follows, beside `tls`. */
  readonly follows?: readonly ('proxy' | 'socket')[]
}

/** For the shape of a task. */
export function endpointKeys({ example }: EndpointRules, about: string) {
  return {
    url: z.string().meta({ title: 'URL', description: about, examples: [example] }),
    auth: authSchema('this step'),
    tls: connectionKeys('this step').tls,
    timeout: durationLeaf({
      ...{
        title: 'Timeout',
        description: 'Time from the send to the end of the step. So long it may also wait for a connection.',
        default: '30s',
      },
      ...{ least: 1, most: LIMITS.timeoutMs },
    }).optional(),
  }
}

export interface WrittenEndpoint extends ShapedConnection {
  readonly url: string
  readonly auth?: ShapedAuth
  readonly timeout?: number | undefined
}

/** Takes raw input, and skips what the shape has refused. */
export function endpointProblems(raw: RawMap, around: RulesAround, rules: EndpointRules): Remark[] {
  const { path, target } = around
  const problems: Remark[] = [...authProblems(raw.auth, [...path, 'auth']), ...connectionProblems({ raw, path })]
  const add = (key: string, message: string, hint: string, isWarning = false): void => {
    const at = formatPath(raw[key] === undefined ? path : [...path, key])
    problems.push({ path: at, message, hint, ...(isWarning && { isWarning }) })
  }
  if (typeof raw.url !== 'string' || (target === null && rules.relative !== undefined)) return problems
  const address = readAddress(raw.url, target ?? undefined, rules)
  if (!address.ok) add('url', address.message, address.hint)
  const auth = nearestAuth({ raw: raw.auth, path: [...path, 'auth'] }, ...around.auth)
  problems.push(...authorisedProblems(auth, { headers: raw.headers, url: undefined, path }))
  const given = isMap(auth?.raw) ? Object.keys(auth.raw) : []
  const other = `give this step an \`auth\` of its own, or \`auth: ${NO_AUTH}\``
  for (const scheme of given.filter((key) => SCHEMES.some((one) => one === key) && !rules.auth.includes(key))) {
    const takes = oneOf([...rules.auth, 'mtls'].map((key) => `\`${key}\``))
    add('auth', `${formatPath(auth!.path)} gives \`${scheme}\`, and this task takes ${takes}`, other)
  }
  if (address.ok && !address.value.secure) {
    const write = `write ${Object.keys(rules.schemes).find((scheme) => rules.schemes[scheme]!.secure)}://`
    if (given.includes('mtls')) {
      add('auth', `${formatPath(auth!.path)} gives a certificate, which only TLS can show`, `${write}, or ${other}`)
    }
    if (raw.tls !== undefined) {
      add('tls', 'no TLS is spoken with this URL', `${write}, or remove \`tls\``, true)
    }
  }
  return problems
}

/** Only for input that its shape and its rules have passed. */
export function buildEndpoint(written: WrittenEndpoint, around: BuildAround, rules: EndpointRules): Endpoint {
  const { path, target, connections = [] } = around
  const address = readAddress(written.url, target, rules)
  if (!address.ok) throw new Error(address.message)
  const auth: Auth | undefined = buildAuth({ shaped: written.auth, path: [...path, 'auth'] }, ...around.auth)
  const { tls, proxy, socket }: Connection = buildConnection({ shaped: written, path }, ...connections)
  const { follows = [] } = rules
  return {
    ...address.value,
    timeoutMs: written.timeout ?? DEFAULT_TIMEOUT_MS,
    ...(auth && { auth }),
    ...(tls && address.value.secure && { tls }),
    ...(proxy && follows.includes('proxy') && { proxy }),
    ...(socket !== undefined && follows.includes('socket') && { socket }),
  }
}

type WithHeaders = Endpoint & { readonly headers?: Readonly<Record<string, string>> }

/** What the languages of all such tasks say alike. */
export const endpointLanguage = {
  takesAuth: true,
  givesWay: true,
  filesOf: (raw, path) => (isMap(raw) ? authorityFiles(raw, path) : []),
  targetsOf: ({ origin, auth, proxy, socket }) => [
    socket === undefined ? origin : `unix:${socket}`,
    ...(auth?.sent?.scheme === 'oauth2' ? [auth.sent.tokenUrl] : []),
    ...(proxy ? [proxy.url] : []),
  ],
  connectingFilesOf: ({ tls }) => (typeof tls?.ca === 'object' ? [tls.ca.file] : []),
  isInsecure: ({ tls }) => tls?.insecure === true,
  credentialsOf(parameters) {
    const { auth, tls, proxy, headers = {} } = parameters
    const carrying = Object.entries(headers).filter(([name]) => isCredentialHeader(name))
    const all = [auth, tls?.ca, proxy?.password, ...carrying, ...referencesIn(parameters)]
    return all.some((one) => one !== undefined) ? all : undefined
  },
} satisfies Partial<TaskLanguage<unknown, WithHeaders>>
