/** Runs requests against a pretended server in memory, so that the engine compiles the hot paths before the start. */

import type { Link, LinkEvents } from '../../../common/firing/connecting/link.ts'
import { encodeFields } from '../../../common/firing/hpack/encode-fields.ts'
import { FrameWriter } from '../../../common/firing/http2/frame-writer.ts'
import * as h2 from '../../../common/firing/http2/frames.ts'
import type { LaneSink } from '../../../lane.ts'
import { prepareRequest } from '../request/prepared-request.ts'
import { rehearseLane } from '../request/rehearse-lane.ts'
import { Http2Lane } from './http2-lane.ts'
import { LanePools } from './lane-pools.ts'

const HEAD = encodeFields([':status', '200', 'server', 'rehearsal', 'content-length', '2'])
const BODY = Buffer.from('{}')

/** Answers the preface with settings, and each request with the same. */
class PretendedLink implements Link {
  readonly flushed = true
  readonly #events: LinkEvents
  readonly #writer = new FrameWriter()
  #isGreeted = false

  constructor(events: LinkEvents) {
    this.#events = events
    queueMicrotask(() => events.ready(this))
  }

  write(octets: Uint8Array): void {
    if (this.#isGreeted) this.#answer(octets)
    else this.#writer.frame(h2.SETTINGS, 0, 0)
    this.#isGreeted = true
    const answer = this.#writer.take()
    queueMicrotask(() => this.#events.data(this, answer, answer.length))
  }

  #answer(octets: Uint8Array): void {
    for (let at = 0; at < octets.length; at += h2.FRAME_HEAD_BYTES + (h2.read32(octets, at) >>> 8)) {
      if (octets[at + 3] !== h2.HEADERS) continue
      const id = h2.read31(octets, at + 5)
      this.#writer.headers(0, id, HEAD)
      this.#writer.frame(h2.DATA, h2.END_STREAM, id, BODY)
    }
  }

  handTo(): void {}

  destroy(): void {}

  async closed(): Promise<void> {}
}

/** Takes a few milliseconds. */
export async function rehearse(): Promise<void> {
  const url = 'http://rehearsal.invalid/'
  const request = prepareRequest({ method: 'GET', url, headers: {}, body: undefined, timeoutMs: 1000 })
  const pools = new LanePools(request, (events) => new PretendedLink(events))
  await rehearseLane((sink: LaneSink) => new Http2Lane(request, sink, pools), { rounds: 500, roundsAtATime: 20 })
}
