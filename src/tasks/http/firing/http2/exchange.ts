/** What a lane knows of the request under one ticket. Used again for the next. */

import type { Http2Stream } from '../../../common/firing/http2/stream.ts'
import { NO_USER, type PartTimes } from '../../../lane.ts'
import { BodyKeeper } from '../request/answer-body.ts'
import type { CameBack } from '../request/step-requests.ts'

export class Exchange implements CameBack {
  readonly ticket: number
  readonly body: BodyKeeper | null
  /** Null while nothing is in flight, or it is held back. */
  stream: Http2Stream | null = null
  /** While it is held back. */
  timer: NodeJS.Timeout | null = null
  user = NO_USER
  /** When it was fired, or let go where it was held back. */
  startedAt = 0
  heldMs = 0
  sentAt = 0
  /** Only of a request that a connection was opened for. */
  firstByteAt = 0
  status = 0
  /** With the trailers behind them, once those have come. */
  headers: readonly string[] = []

  constructor(ticket: number, keepsBody: boolean) {
    this.ticket = ticket
    this.body = keepsBody ? new BodyKeeper() : null
  }

  /** The answer is whole. @returns null where no connection was opened for it */
  timesOf({ connectTimes }: Http2Stream): PartTimes | null {
    if (connectTimes === null) return null
    const { lookup = 0, connecting, tls = 0 } = connectTimes
    const { sentAt, firstByteAt } = this
    return { lookup, connecting, tls, waiting: firstByteAt - sentAt, receiving: performance.now() - firstByteAt }
  }
}
