/** A pool whose links end in the test's hands: nothing happens on them unless it says so. */

import type { Link, LinkEvents } from '../../../../src/tasks/common/firing/connecting/link.ts'
import { RequestHead } from '../../../../src/tasks/common/firing/http2/heads.ts'
import { Http2Pool, type PoolOptions } from '../../../../src/tasks/common/firing/http2/pool.ts'
import { Http2Stream } from '../../../../src/tasks/common/firing/http2/stream.ts'
import { type Frame, framesIn, settings } from './frames.ts'

export const HEAD = new RequestHead([':method', 'POST', ':scheme', 'http', ':authority', 'shop', ':path', '/'])

export const turn = (): Promise<void> => new Promise(setImmediate)

export class HeldLink implements Link {
  readonly flushed = true
  readonly events: LinkEvents
  readonly writes: Uint8Array[] = []
  backlog = 0
  isDestroyed = false

  constructor(events: LinkEvents) {
    this.events = events
  }

  /** The server sends, in one read. What was read is overwritten, as by the next one. */
  send(...frames: Uint8Array[]): void {
    const octets = Buffer.concat([...frames, Buffer.alloc(9, 0xee)])
    this.events.data(this, octets, octets.length - 9)
    octets.fill(0xee)
  }

  sent(type: number): Frame[] {
    return framesIn(Buffer.concat(this.writes)).filter((frame) => frame.type === type)
  }

  write(octets: Uint8Array): void {
    this.writes.push(octets)
  }

  handTo(): void {}

  destroy(): void {
    this.isDestroyed = true
  }

  async closed(): Promise<void> {}
}

export class HeldServer {
  readonly links: HeldLink[] = []
  readonly pool: Http2Pool
  /** What listeners were told, each as `TAG WHAT`. */
  readonly told: string[] = []
  #streams = 0

  constructor(options: PoolOptions = {}) {
    const open = (events: LinkEvents): Link => this.links[this.links.push(new HeldLink(events)) - 1]!
    this.pool = new Http2Pool({ origin: 'http://shop', phases: { connectMs: 60_000 } }, open, options)
  }

  /** @param ready sends a request without a body unless given */
  submit(ready = (stream: Http2Stream): void => stream.send(HEAD, true)): Http2Stream {
    const tell = ({ tag }: Http2Stream, what: string) => this.told.push(`${tag} ${what}`)
    const stream = new Http2Stream(
      {
        ready,
        head: (one, { status, fields }) => tell(one, `head ${[status, ...fields]}`),
        data: (one, octets, from, to) => tell(one, `data ${Buffer.from(octets.subarray(from, to))}`),
        ended: (one, trailers) => tell(one, `ended ${trailers?.fields ?? ''}`.trim()),
        failed: (one, kind, cause) => tell(one, `failed ${kind} ${cause}`),
        drained: (one) => tell(one, 'drained'),
      },
      this.#streams++,
    )
    this.pool.submit(stream)
    return stream
  }

  /** Accepts the last connection that is asked for in this turn, and waits until streams are on it. */
  async accept(greeting = settings()): Promise<HeldLink> {
    await turn()
    const link = this.links.at(-1)!
    link.events.ready(link)
    link.send(greeting)
    await turn()
    return link
  }
}
