/** From `auth.kerberos` of a suite to a client that has logged in. */

import { VajraError } from '../../../../base/errors.ts'
import { at, type CredentialSource, resolveText } from '../../../../credentials/credential-source.ts'
import type { Auth } from '../../../../suite/contents/auth-spec.ts'
import type { KerberosClient, TaskSurroundings } from '../../../sdk.ts'
import { KerberosError } from './kerberos-error.ts'

export interface Kerberos {
  readonly client: KerberosClient
  /** What `negotiate` and `begin` are given. @param usual the task's name of its services: `HTTP`, `postgres`, `kafka` */
  serviceOf(usual: string, host: string): string
}

type Context = Pick<TaskSurroundings, 'kerberos'> & { readonly credentials: CredentialSource }

/**
 * Undefined for any other `auth`.
 *
 * @throws VajraError `TASK_SETUP_FAILED`, with the place and a hint
 */
export async function kerberosOf(auth: Auth | undefined, context: Context): Promise<Kerberos | undefined> {
  if (auth?.sent?.scheme !== 'kerberos') return undefined
  const { service } = auth.sent
  const resolve = (key: string, text: string | undefined) =>
    text === undefined ? undefined : at(`${auth.path}.kerberos.${key}`, resolveText(text, context.credentials))
  const principal = await resolve('principal', auth.sent.principal)
  const password = await resolve('password', auth.sent.password)
  const keytab = (await resolve('keytab', auth.sent.keytab))?.replace(/^file:/i, '')
  const cache = await resolve('cache', auth.sent.cache)
  // It may be the keys themselves, which no message is to show.
  if (keytab?.startsWith('/') === false) {
    throw new VajraError('TASK_SETUP_FAILED', `${auth.path}.kerberos.keytab: what it refers to is no whole path`, {
      hint: 'put the keytab into a file on the node, and its path into the variable',
    })
  }
  const client = await inSetup(auth, context.kerberos({ principal, keytab, password, cache }))
  return { client, serviceOf: (usual, host) => serviceName(service ?? usual, host) }
}

function serviceName(name: string, host: string): string {
  return /[@/]/.test(name) ? name : `${name}@${host.replace(/^\[|\]$|\.$/g, '')}`
}

/** What Kerberos fails with, as a failure of the set-up. */
export async function inSetup<T>(auth: Auth, promise: Promise<T>): Promise<T> {
  try {
    return await promise
  } catch (cause) {
    if (!(cause instanceof KerberosError)) throw cause
    throw new VajraError('TASK_SETUP_FAILED', `${auth.path}.kerberos: ${cause.seen}`, { hint: cause.hint, cause })
  }
}
