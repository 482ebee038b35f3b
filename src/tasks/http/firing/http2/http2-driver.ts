import { linksTo } from '../../../common/firing/connecting/links-to.ts'
import type { HttpDriver, OpenOptions } from '../request/driver.ts'
import type { PreparedRequest } from '../request/prepared-request.ts'
import { Http2Lane } from './http2-lane.ts'
import { type Framing, LanePools } from './lane-pools.ts'

/** @param protocols what is offered in TLS */
export function poolsFor(
  request: PreparedRequest,
  { sharing }: Pick<OpenOptions, 'sharing'>,
  protocols: readonly string[] = ['h2'],
  framing?: Framing,
): LanePools {
  const make = () => new LanePools(request, linksTo({ ...request, protocols }), framing)
  return LanePools.shared(sharing, `${protocols} ${framing?.name}`, request, make)
}

export const http2Driver: HttpDriver = {
  // What cannot be sent has been refused when the request was prepared.
  async prepare() {},
  rehearse: async () => (await import('./rehearsal.ts')).rehearse(),
  open: (request, sink, options) => new Http2Lane(request, sink, poolsFor(request, options), options),
}
