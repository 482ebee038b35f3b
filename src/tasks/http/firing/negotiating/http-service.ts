/** Which service the server of a request is to a KDC. */

import { NO_TARGET } from '../../../calls.ts'
import type { Kerberos } from '../../../common/firing/kerberos/kerberos-of.ts'
import type { HttpRequestParameters } from '../request/prepared-request.ts'

/** A server goes by the name that it is asked for. @param host as the header has it */
export function serviceAt(kerberos: Kerberos, host: string): string {
  return kerberos.serviceOf('HTTP', URL.parse(`http://${host}`)?.hostname ?? host)
}

/** Undefined where it is not known before the run. */
function hostOf({ url, headers }: HttpRequestParameters): string | undefined {
  const given = Object.entries(headers).find(([name]) => name.toLowerCase() === 'host')?.[1]
  const host = given ?? /^https?:\/\/([^/?#]+)/i.exec(url)?.[1]
  return url === NO_TARGET || host?.includes('{{') ? undefined : host
}

/** Undefined where the host is not known before the run. */
export async function tokenFor(kerberos: Kerberos, parameters: HttpRequestParameters): Promise<string | undefined> {
  const host = hostOf(parameters)
  return host === undefined ? undefined : kerberos.client.negotiate(serviceAt(kerberos, host))
}
