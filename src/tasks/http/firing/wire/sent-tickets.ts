/** The tickets in flight on a connection, in the order in which they were sent and will be answered. */
export class SentTickets {
  readonly #depth: number
  /** Without pipelining there is no other, and the ring is never looked at. */
  #first = 0
  /** Those behind the first. */
  readonly #ring: number[]
  #head = 0
  #count = 0

  /** @param depth most of them at a time */
  constructor(depth: number) {
    this.#depth = depth
    this.#ring = new Array<number>(depth - 1).fill(0)
  }

  get count(): number {
    return this.#count
  }

  get full(): boolean {
    return this.#count === this.#depth
  }

  /** The one that is answered next; only where there is one. */
  get first(): number {
    return this.#first
  }

  /** Only where they are not full. */
  push(ticket: number): void {
    if (this.#count === 0) this.#first = ticket
    else this.#ring[(this.#head + this.#count - 1) % this.#ring.length] = ticket
    this.#count++
  }

  /** Only where there is one. */
  shift(): number {
    const ticket = this.#first
    if (--this.#count > 0) {
      this.#first = this.#ring[this.#head]!
      this.#head = (this.#head + 1) % this.#ring.length
    }
    return ticket
  }

  clear(): void {
    this.#count = 0
  }
}
