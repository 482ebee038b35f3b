import type { CredentialSource } from '../../../../credentials/credential-source.ts'
import type { Auth } from '../../../../suite/contents/auth-spec.ts'
import { KerberosError } from '../kerberos/kerberos-error.ts'
import { inSetup, type Kerberos, kerberosOf } from '../kerberos/kerberos-of.ts'
import { Surroundings } from '../surroundings.ts'

/** By so much a try ends before the checks that it is part of, in milliseconds. */
const TELL_MS = 100

/**
 * Logs in for a moment, before a run.
 *
 * @throws VajraError `TASK_SETUP_FAILED`
 */
export async function tryKerberos<T>(
  auth: Auth,
  credentials: CredentialSource,
  use?: (kerberos: Kerberos) => Promise<T>,
): Promise<T | undefined> {
  const tried = async (): Promise<T | undefined> => {
    const surroundings = new Surroundings('kerberos', credentials)
    // One that fails is not left, and so is not tried again for another step.
    const kerberos = await kerberosOf(auth, { ...surroundings.offers(), credentials })
    try {
      return kerberos && (await use?.(kerberos))
    } finally {
      await surroundings.leave()
    }
  }
  const { answerBy } = credentials
  return inSetup(auth, answerBy === undefined ? tried() : until(answerBy - TELL_MS, tried()))
}

/** A KDC that is silent is named, and does not look like any credential that is late. */
function until<T>(endsAt: number, promise: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const late = (): void => reject(new KerberosError('KRB_NO_KDC', 'within the time of the checks'))
    const timer = setTimeout(late, Math.max(0, endsAt - performance.now()))
    promise.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}
