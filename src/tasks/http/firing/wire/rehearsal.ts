/**
 * Runs requests against a pretended server in memory, before the start: the engine compiles the hot paths then, and not
 * while the first requests of a run are being measured. Nothing leaves the thread.
 */

import type { Link, LinkEvents } from '../../../common/firing/connecting/link.ts'
import type { LaneSink } from '../../../lane.ts'
import { prepareRequest } from '../request/prepared-request.ts'
import { rehearseLane } from '../request/rehearse-lane.ts'
import { WireLane } from './wire-lane.ts'

const ANSWER = Buffer.from(
  'HTTP/1.1 200 OK\r\nserver: rehearsal\r\ndate: Thu, 01 Jan 1970 00:00:00 GMT\r\ncontent-type: application/json\r\n' +
    'connection: keep-alive\r\nkeep-alive: timeout=5\r\ncontent-length: 2\r\n\r\n{}',
)
const CHUNKED = Buffer.from('HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n')

/** Answers whatever is written to it. */
class PretendedLink implements Link {
  readonly flushed = true
  #events: LinkEvents
  #answered = 0

  constructor(events: LinkEvents) {
    this.#events = events
    queueMicrotask(() => events.ready(this))
  }

  write(): void {
    const answer = this.#answered++ % 4 === 0 ? CHUNKED : ANSWER
    queueMicrotask(() => this.#events.data(this, answer, answer.length))
  }

  handTo(events: LinkEvents): void {
    this.#events = events
  }

  destroy(): void {}

  async closed(): Promise<void> {}
}

/** Takes a few milliseconds. */
export async function rehearse(): Promise<void> {
  const parameters = { method: 'GET', url: 'http://rehearsal.invalid/', headers: {}, body: undefined, timeoutMs: 1000 }
  const open = (sink: LaneSink) => new WireLane(prepareRequest(parameters), sink, (events) => new PretendedLink(events))
  await rehearseLane(open, { rounds: 500, roundsAtATime: 20 })
}
