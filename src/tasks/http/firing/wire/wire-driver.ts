import { linksTo } from '../../../common/firing/connecting/links-to.ts'
import type { HttpDriver } from '../request/driver.ts'
import { LinkGroup } from '../request/link-group.ts'
import { SharedConnections } from '../request/shared-connections.ts'
import { IterationLinks } from './iteration-links.ts'
import { WireLane } from './wire-lane.ts'

const groups = new SharedConnections(() => new LinkGroup())
const ofIterations = new SharedConnections(() => new IterationLinks())

export const wireDriver: HttpDriver = {
  // What cannot be sent has been refused when the request was prepared.
  async prepare() {},
  rehearse: async () => (await import('./rehearsal.ts')).rehearse(),
  open: (request, sink, { warn, step, sharing, timeoutOf }) => {
    const links = linksTo(request)
    const iterationLinks = sharing && ofIterations.of(sharing)
    const group = request.connections === undefined ? sharing && groups.of(sharing) : undefined
    return new WireLane(request, sink, links, { warn, step, group, iterationLinks, timeoutOf })
  },
}
