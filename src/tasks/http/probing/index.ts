/** Looks at HTTP targets before a run. */

import { Deadline } from '../../../system/deadline.ts'
import { resolveCredentials } from '../../common/firing/connecting/request-credentials.ts'
import type { TaskProbing } from '../../preflight.ts'
import { tryNegotiation } from '../firing/negotiating/try-negotiation.ts'
import { type PreparedRequest, prepareRequest, valuesOfNode } from '../firing/request/prepared-request.ts'
import type { ProbeRequest, ProbeTarget, TargetSeen } from '../preflight/observed.ts'
import { probeTarget } from './probe-target.ts'

export const probing: TaskProbing<ProbeTarget, TargetSeen> = {
  look(target, { node, repeats, endsAt, credentials, attachments }) {
    const prepare = async ({ parameters }: ProbeRequest): Promise<PreparedRequest | null> => {
      try {
        const resolved = await resolveCredentials(parameters, credentials, () => {}, attachments)
        const headers = { ...resolved.headers, ...(await tryNegotiation(parameters, credentials)) }
        return prepareRequest(parameters, valuesOfNode(node), { ...resolved, headers })
      } catch {
        // Told with the credentials.
        return null
      }
    }
    return probeTarget(target, { repeats, deadline: new Deadline(endsAt), prepare })
  },
}
