/** The credentials of one request, resolved on the node that sends it. */

import type { SecureContext } from 'node:tls'
import { VajraError } from '../../../../base/errors.ts'
import { at, type CredentialSource, resolveText, withScheme } from '../../../../credentials/credential-source.ts'
import type { Auth } from '../../../../suite/contents/auth-spec.ts'
import type { Connection, ProxySettings, TlsSettings } from '../../../../suite/contents/connection-spec.ts'
import type { AttachedFiles } from '../../../../suite/contents/file-spec.ts'
import { parseReference } from '../../../../suite/notation/references.ts'
import { addressOf, type ProxyAddress } from './route.ts'

/** Credentials as they are sent. */
export interface RequestCredentials {
  /** Values of headers that are credentials. */
  readonly headers?: Readonly<Record<string, string>>
  /** Name and value of a query parameter. */
  readonly query?: readonly [name: string, value: string]
  /** What TLS connections are made with, where the client shows a certificate. */
  readonly secureContext?: SecureContext
  /** The same for servers that a redirect leads to, which are shown no certificate. */
  readonly strangersContext?: SecureContext
  /** Header `proxy-authorization`, where the proxy asks for one. */
  readonly proxyAuthorization?: string
}

/** What of a request may refer to credentials. */
export interface Authorised extends Connection {
  readonly auth?: Auth
  readonly headers?: Readonly<Record<string, string>>
}

/**
 * Resolves what `auth` asks for, and the references in header values.
 *
 * @param renewed told of every later value of the header `authorization`
 * @param files those that have come with the run; undefined before one
 *
 * @throws VajraError `TASK_SETUP_FAILED`, naming the place and the reference, never the value
 */
export async function resolveCredentials(
  parameters: Authorised,
  source: CredentialSource,
  renewed: (authorization: string) => void,
  files?: AttachedFiles,
): Promise<RequestCredentials> {
  const { auth, tls, proxy } = parameters
  const [headers, sent, contexts, proxyAuthorization] = await Promise.all([
    resolveHeaders(parameters.headers ?? {}, source),
    resolveSent(auth, source, renewed),
    resolveTls(auth, tls, source, files),
    resolveProxy(proxy, source),
  ])
  return {
    ...sent,
    headers: { ...headers, ...sent.headers },
    ...contexts,
    ...(proxyAuthorization === undefined ? {} : { proxyAuthorization }),
  }
}

async function resolveHeaders(
  given: Readonly<Record<string, string>>,
  source: CredentialSource,
): Promise<Record<string, string>> {
  const references = Object.entries(given).filter(([, value]) => parseReference(value) !== undefined)
  const resolved = await Promise.all(
    references.map(async ([name, value]) => [name, await at(`headers.${name}`, resolveText(value, source))] as const),
  )
  return Object.fromEntries(resolved)
}

async function resolveSent(
  auth: Auth | undefined,
  source: CredentialSource,
  renewed: (authorization: string) => void,
): Promise<RequestCredentials> {
  if (auth === undefined || auth.sent === null) return {}
  const { path, sent } = auth
  const resolve = (key: string, text: string): Promise<string> => at(`${path}.${key}`, resolveText(text, source))
  switch (sent.scheme) {
    case 'basic': {
      const [username, password] = await Promise.all([
        resolve('basic.username', sent.username),
        resolve('basic.password', sent.password),
      ])
      return { headers: { authorization: basic(`${path}.basic`, username, password, source) } }
    }
    case 'bearer':
      return { headers: { authorization: withScheme('Bearer', await resolve('bearer', sent.token), source) } }
    case 'oauth2': {
      const token = await source.token(sent, path, (next) => renewed(`Bearer ${next}`))
      return { headers: { authorization: `Bearer ${token}` } }
    }
    // Its tokens are made one by one.
    case 'kerberos':
      return {}
    case 'apiKey': {
      const value = await resolve('apiKey.value', sent.value)
      return sent.in === 'query' ? { query: [sent.name, value] } : { headers: { [sent.name]: value } }
    }
  }
}

async function resolveTls(
  auth: Auth | undefined,
  tls: TlsSettings | undefined,
  source: CredentialSource,
  files: AttachedFiles | undefined,
): Promise<Pick<RequestCredentials, 'secureContext' | 'strangersContext'>> {
  const mtls = auth?.mtls ?? null
  if (mtls === null && tls?.ca === undefined) return {}
  const { resolveAuthorities, resolveCertificate } = await import('./client-certificate.ts')
  const ca = tls === undefined ? [] : await resolveAuthorities(tls, source, files)
  const trusting = ca.length === 0 ? null : process.getBuiltinModule('node:tls').createSecureContext({ ca: [...ca] })
  const strangers = trusting === null ? {} : { strangersContext: trusting }
  if (auth === undefined || mtls === null) return trusting === null ? {} : { secureContext: trusting, ...strangers }
  return { secureContext: await resolveCertificate(mtls, auth.path, source, Date.now(), ca), ...strangers }
}

async function resolveProxy(proxy: Connection['proxy'], source: CredentialSource): Promise<string | undefined> {
  if (!proxy || proxy.username === undefined || proxy.password === undefined) return undefined
  const { path } = proxy
  const [username, password] = await Promise.all([
    at(`${path}.username`, resolveText(proxy.username, source)),
    at(`${path}.password`, resolveText(proxy.password, source)),
  ])
  return basic(path, username, password, source)
}

/** RFC 7617: in UTF-8. @param path of user name and password */
function basic(path: string, username: string, password: string, source: CredentialSource): string {
  if (username.includes(':')) {
    const message = `${path}.username: there is a colon in what it refers to, and a user name has none`
    throw new VajraError('TASK_SETUP_FAILED', message, { hint: 'refer to the user name alone' })
  }
  const encoded = Buffer.from(`${username}:${password}`).toString('base64')
  source.hide(encoded)
  return `Basic ${encoded}`
}

export function proxyOf({ url }: ProxySettings, { proxyAuthorization }: RequestCredentials): ProxyAddress {
  return { ...addressOf(url), authorization: proxyAuthorization }
}
