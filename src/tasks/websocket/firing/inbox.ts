/** Messages that no step has taken yet. The oldest go where there are too many; the newest always stays. */

const MOST_MESSAGES = 1000
const MOST_BYTES = 1024 * 1024
/** Of all connections of a scenario on a thread. */
const MOST_BYTES_OF_ALL = 64 * 1024 * 1024
/** What a message takes beside its octets. */
const OVERHEAD = 200

export interface Letter {
  readonly payload: Uint8Array
  /** From the last send before it; undefined where there was none. */
  readonly afterMs: number | undefined
}

/** What the inboxes of a scenario on a thread have in common. */
export class InboxRoom {
  /** Whether any step looks at what came before it. Else nothing is kept. */
  isRead = false
  bytes = 0
}

export class Inbox {
  readonly #room: InboxRoom
  #letters: Letter[] = []
  #bytes = 0
  #dropped = 0

  constructor(room: InboxRoom) {
    this.#room = room
  }

  /** Copies the payload. */
  put(payload: Uint8Array, afterMs: number | undefined): void {
    const letters = this.#letters
    letters.push({ payload: new Uint8Array(payload), afterMs })
    this.#weigh(payload.length + OVERHEAD)
    while (letters.length > 1 && this.#isFull()) {
      this.#weigh(-letters.shift()!.payload.length - OVERHEAD)
      this.#dropped++
    }
  }

  #isFull(): boolean {
    return this.#letters.length > MOST_MESSAGES || this.#bytes > MOST_BYTES || this.#room.bytes > MOST_BYTES_OF_ALL
  }

  #weigh(bytes: number): void {
    this.#bytes += bytes
    this.#room.bytes += bytes
  }

  /** Takes out the oldest that fit, so many at the most. */
  take(fits: (payload: Uint8Array) => boolean, most: number): Letter[] {
    const taken: Letter[] = []
    this.#letters = this.#letters.filter((letter) => {
      if (taken.length === most || !fits(letter.payload)) return true
      taken.push(letter)
      this.#weigh(-letter.payload.length - OVERHEAD)
      return false
    })
    return taken
  }

  /** How many were dropped since this was last asked. */
  takeDropped(): number {
    const dropped = this.#dropped
    this.#dropped = 0
    return dropped
  }

  clear(): void {
    this.#letters = []
    this.#weigh(-this.#bytes)
  }
}
