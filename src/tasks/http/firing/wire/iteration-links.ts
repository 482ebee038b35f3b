/**
 * Links of iterations between their requests, where each iteration has its own. One belongs to a ticket until the
 * iteration is over, whichever step of it comes next.
 *
 * A port whose connection was ended from here is taken for a minute (`TIME_WAIT`), and there are some 28,000 for each
 * address. So after a number of them a minute connections are reset, which frees theirs at once.
 */

import { type Link, type LinkEvents, NOBODY } from '../../../common/firing/connecting/link.ts'
import type { LentLink } from '../request/link-group.ts'

/** Links that all threads of a node may end politely in a minute, to one place: less than half of the ports. */
const POLITE_ENDS = 12_000
const MINUTE_MS = 60_000

export class IterationLinks implements LinkEvents {
  /** By ticket. No map: one that is filled and emptied with each request makes new tables without end. */
  readonly #held: (LentLink | undefined)[] = []
  readonly #politeEnds: number
  #minuteAt = -Infinity
  #ended = 0

  /** @param politeEnds most links that are ended politely in a minute */
  constructor(politeEnds = POLITE_ENDS / process.getBuiltinModule('node:os').availableParallelism()) {
    this.#politeEnds = politeEnds
  }

  /** The link of an iteration; null where it has none, or none that can be used. */
  take(ticket: number, now: number): LentLink | null {
    const lent = this.#held[ticket]
    if (lent === undefined) return null
    this.#held[ticket] = undefined
    if (now < lent.staleAt) return lent
    lent.link.destroy()
    return null
  }

  keep(ticket: number, lent: LentLink): void {
    lent.link.handTo(this)
    this.#held[ticket] = lent
  }

  /** An iteration is over. */
  end(ticket: number, now: number): void {
    const link = this.#held[ticket]?.link
    if (link === undefined) return
    this.#held[ticket] = undefined
    this.close(link, now)
  }

  /** Ends a link that is idle. */
  close(link: Link, now: number): void {
    link.handTo(NOBODY)
    if (now - this.#minuteAt >= MINUTE_MS) {
      this.#minuteAt = now
      this.#ended = 0
    }
    if (++this.#ended > this.#politeEnds && link.reset !== undefined) link.reset()
    else link.destroy()
  }

  /** Ends all. */
  async clear(): Promise<void> {
    const links = this.#held.splice(0).flatMap((lent) => lent?.link ?? [])
    await Promise.all(
      links.map((link) => {
        link.destroy()
        return link.closed()
      }),
    )
  }

  /** Whatever comes while nobody has asked for anything, the link is of no use any more. */
  #forget(link: Link): void {
    const ticket = this.#held.findIndex((lent) => lent?.link === link)
    if (ticket < 0) return
    this.#held[ticket] = undefined
    link.destroy()
  }

  data(link: Link): void {
    this.#forget(link)
  }

  ended(link: Link): void {
    this.#forget(link)
  }

  failed(link: Link): void {
    this.#forget(link)
  }

  connected(): void {}

  ready(): void {}
}
