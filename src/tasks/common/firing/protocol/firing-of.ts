/** What fires a protocol. Light: the rest, and the protocol's code, come when it is set up. */

import type { FiringInstance, TaskFiring } from '../../../firing.ts'
import type { Endpoint } from '../../language/endpoint-spec.ts'
import type { LoadProtocol } from './protocol.ts'

export function firingOf<Parameters extends Endpoint>(name: string, load: LoadProtocol<Parameters>): TaskFiring {
  return {
    executor: 'async',
    takesSteps: true,
    create(parameters, context) {
      let step: FiringInstance | undefined
      return {
        async setup() {
          const [{ ProtocolStep }, { protocol }] = await Promise.all([import('./protocol-step.ts'), load()])
          step = new ProtocolStep(name, protocol, parameters as unknown as Parameters, context)
          await step.setup?.()
        },
        openLane: (sink, port) => step!.openLane!(sink, port),
        cleanup: () => step?.cleanup?.(),
      }
    },
    async tryCredentials(parameters, _node, source) {
      await (await import('./access.ts')).tryAccess(parameters as unknown as Parameters, source)
    },
  }
}
