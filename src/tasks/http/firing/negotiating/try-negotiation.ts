import type { CredentialSource } from '../../../../credentials/credential-source.ts'
import type { HttpRequestParameters } from '../request/prepared-request.ts'
import { tokenFor } from './http-service.ts'

/**
 * Before a run: the header for one request, by a log-in that is over then. None for another `auth` than Kerberos.
 *
 * @throws VajraError `TASK_SETUP_FAILED`
 */
export async function tryNegotiation(
  parameters: HttpRequestParameters,
  credentials: CredentialSource,
): Promise<{ readonly authorization?: string }> {
  if (parameters.auth?.sent?.scheme !== 'kerberos') return {}
  const { tryKerberos } = await import('../../../common/firing/protocol/try-kerberos.ts')
  const token = await tryKerberos(parameters.auth, credentials, (kerberos) => tokenFor(kerberos, parameters))
  return token === undefined ? {} : { authorization: `Negotiate ${token}` }
}
