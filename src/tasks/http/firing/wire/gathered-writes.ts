/**
 * Pipelined requests of one turn go in one write: a call of the system and a packet cost many times what a request adds to
 * them. They go as soon as their connection has no room for more, and else once what fired them has returned.
 */

import type { Link } from '../../../common/firing/connecting/link.ts'

/** Octets of a write: as many as an idle connection takes at once, and one record of TLS. */
const MOST_OCTETS = 16 * 1024

export class GatheredWrites {
  #link: Link | null = null
  /** A character for each octet. */
  #text = ''
  #isDue = false

  /**
   * @param link the same up to the next {@link flush}
   * @param message a text with a character for each octet, or octets that do not change
   * @param isLast no more can follow before an answer has come
   */
  add(link: Link, message: Buffer | string, isLast: boolean): void {
    if (this.#text.length + message.length > MOST_OCTETS) this.flush()
    if (message.length > MOST_OCTETS) return link.write(message, true)
    this.#link = link
    this.#text += typeof message === 'string' ? message : message.toString('latin1')
    if (isLast) this.flush()
    else if (!this.#isDue) {
      this.#isDue = true
      process.nextTick(this.#onDue)
    }
  }

  readonly #onDue = (): void => {
    this.#isDue = false
    this.flush()
  }

  flush(): void {
    const link = this.#link
    const text = this.#text
    this.#link = null
    this.#text = ''
    link?.write(text)
  }
}
