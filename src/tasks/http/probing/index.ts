/** Looks at HTTP targets before a run. */

import { Deadline } from '../../../system/deadline.ts'
import { resolveCredentials } from '../../common/firing/connecting/request-credentials.ts'
import type { TaskProbing } from '../../preflight.ts'
import { type PreparedRequest, prepareRequest, valuesOfNode } from '../firing/request/prepared-request.ts'
import type { ProbeRequest, ProbeTarget, TargetSeen } from '../preflight/observed.ts'
import { probeTarget } from './probe-target.ts'

export const probing: TaskProbing<ProbeTarget, TargetSeen> = {
  look(target, { node, repeats, endsAt, credentials, attachments }) {
    const prepare = async ({ parameters }: ProbeRequest): Promise<PreparedRequest | null> => {
      try {
        return prepareRequest(
          parameters,
          valuesOfNode(node),
          await resolveCredentials(parameters, credentials, () => {}, attachments),
        )
      } catch {
        // Told with the credentials.
        return null
      }
    }
    return probeTarget(target, { repeats, deadline: new Deadline(endsAt), prepare })
  },
}
