/** The way to an endpoint and its credentials, resolved on the node that fires. */

import type { ConnectionOptions } from 'node:tls'
import { at, type CredentialSource, resolveText } from '../../../../credentials/credential-source.ts'
import { referencesIn } from '../../../../suite/templates/template.ts'
import type { FiringContext } from '../../../firing.ts'
import type { Endpoint } from '../../language/endpoint-spec.ts'
import { type Authorised, proxyOf, resolveCredentials } from '../connecting/request-credentials.ts'
import { type Route, serverNameOf, tlsOptions } from '../connecting/route.ts'

export interface Access {
  /** For `linksTo`. */
  readonly route: Route
  /** For clients that speak TLS by themselves; undefined where none is spoken. */
  readonly tls: ConnectionOptions | undefined
  /** Of `auth.basic`. */
  readonly login: { readonly username: string; readonly password: string } | undefined
  /**
   * Headers that are credentials, of `auth` and of references among `headers`, to be laid over the others. Another object
   * once a token was renewed.
   */
  readonly headers: Readonly<Record<string, string>>
  /** Of `auth.apiKey`, where it is a parameter of the query. */
  readonly query: readonly [name: string, value: string] | undefined
}

/** @throws VajraError `TASK_SETUP_FAILED`, naming the place and the reference, never the value */
export async function resolveAccess(
  endpoint: Endpoint & Authorised,
  { credentials, attachments }: Pick<FiringContext, 'attachments'> & { readonly credentials: CredentialSource },
): Promise<Access> {
  const { host, port, secure, auth, tls, proxy, socket, timeoutMs } = endpoint
  let headers: Access['headers'] = {}
  const renewed = (authorization: string): void => {
    headers = { ...headers, authorization }
  }
  const resolved = await resolveCredentials(endpoint, credentials, renewed, attachments)
  headers = { ...resolved.headers, ...headers }
  const authority = `${host.includes(':') ? `[${host}]` : host}:${port}`
  const route: Route = {
    origin: `${secure ? 'https' : 'http'}://${authority}`,
    serverName: tls?.serverName ?? serverNameOf(authority),
    phases: { connectMs: timeoutMs },
    ...(resolved.secureContext && { secureContext: resolved.secureContext }),
    ...(tls?.insecure && { insecure: true }),
    ...(proxy && { proxy: proxyOf(proxy, resolved) }),
    ...(socket !== undefined && { socket }),
  }
  const sent = auth?.sent
  const part = (key: string, text: string) => at(`${auth?.path}.basic.${key}`, resolveText(text, credentials))
  const login =
    sent?.scheme === 'basic'
      ? { username: await part('username', sent.username), password: await part('password', sent.password) }
      : undefined
  return {
    route,
    tls: secure ? { host, ...(route.serverName && { servername: route.serverName }), ...tlsOptions(route) } : undefined,
    login,
    query: resolved.query,
    get headers() {
      return headers
    },
  }
}

/** Resolves all that a step refers to, and tries its log-in at a KDC, before a run. @throws VajraError `TASK_SETUP_FAILED` */
export async function tryAccess(endpoint: Endpoint, credentials: CredentialSource): Promise<void> {
  await resolveAccess(endpoint, { credentials })
  await Promise.all([...referencesIn(endpoint)].map((reference) => credentials.resolve(reference)))
  if (endpoint.auth?.sent?.scheme !== 'kerberos') return
  await (await import('./try-kerberos.ts')).tryKerberos(endpoint.auth, credentials)
}
