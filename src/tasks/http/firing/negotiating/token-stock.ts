/** Tokens for one service, made ahead: servers take each once, and a request should not wait for its own. */

/** The stock doubles when it runs out, and halves when tokens grow old in it. */
const FEWEST = 4
const MOST = 1024
const MADE_AT_ONCE = 32
/** A token says when it was made. One older than this is replaced, and at twice this thrown away, in milliseconds. */
const FRESH_MS = 1000
/** After a failure no token is asked for, so that users who fail with it do not spin. */
const PAUSE_MS = 100

export interface TokenTaker {
  got(token: string): void
  failed(thrown: unknown): void
}

export class TokenStock {
  readonly #make: () => Promise<string>
  /** The oldest first. */
  readonly #tokens: { readonly token: string; readonly madeAt: number }[] = []
  /** In the order in which they have come. */
  readonly #takers = new Set<TokenTaker>()
  readonly #refresher = setInterval(() => this.#refresh(), FRESH_MS / 2).unref()
  readonly #whenFilled: (() => void)[] = []
  #size = FEWEST
  /** So many at the front are being replaced. */
  #old = 0
  #making = 0
  #pause: NodeJS.Timeout | undefined
  #isUsed = false
  #isClosed = false

  constructor(make: () => Promise<string>) {
    this.#make = make
  }

  /** @returns when there are so many, or none can be made */
  warm(count: number): Promise<void> {
    this.#size = Math.min(MOST, Math.max(this.#size, Math.ceil(count)))
    return new Promise((filled) => {
      this.#whenFilled.push(filled)
      this.#fill()
    })
  }

  /** Undefined where there is none now. */
  take(now: number): string | undefined {
    this.#isUsed = true
    this.#dropStale(now)
    const first = this.#shift()
    if (first === undefined) this.#size = Math.min(MOST, this.#size * 2)
    this.#fill()
    return first?.token
  }

  /** After {@link take} had none. It is told once, and not before this has returned. */
  wait(taker: TokenTaker): void {
    this.#takers.add(taker)
    this.#fill()
  }

  withdraw(taker: TokenTaker): void {
    this.#takers.delete(taker)
  }

  close(): void {
    this.#isClosed = true
    clearInterval(this.#refresher)
    clearTimeout(this.#pause)
    this.#tokens.length = 0
    this.#takers.clear()
    this.#fill()
  }

  #shift() {
    if (this.#old > 0) this.#old--
    return this.#tokens.shift()
  }

  #dropStale(now: number): void {
    while (this.#tokens.length > 0 && now - this.#tokens[0]!.madeAt >= 2 * FRESH_MS) this.#shift()
  }

  #refresh(): void {
    const now = performance.now()
    this.#dropStale(now)
    this.#old = this.#tokens.findLastIndex(({ madeAt }) => now - madeAt >= FRESH_MS) + 1
    if (this.#old > 0 && this.#isUsed) this.#size = Math.max(FEWEST, this.#size >> 1)
    this.#fill()
  }

  #fill(): void {
    const isResting = this.#isClosed || this.#pause !== undefined
    const lacking = isResting ? 0 : this.#size + this.#takers.size - (this.#tokens.length - this.#old)
    for (; this.#making < Math.min(MADE_AT_ONCE, lacking); this.#making++) {
      this.#make().then(this.#made, this.#failed)
    }
    if (this.#making === 0) for (const filled of this.#whenFilled.splice(0)) filled()
  }

  readonly #made = (token: string): void => {
    this.#making--
    const [taker] = this.#takers
    if (taker !== undefined) {
      this.#takers.delete(taker)
      taker.got(token)
    } else if (!this.#isClosed) this.#tokens.push({ token, madeAt: performance.now() })
    this.#fill()
  }

  readonly #failed = (thrown: unknown): void => {
    this.#making--
    if (this.#pause === undefined && !this.#isClosed) {
      this.#pause = setTimeout(() => {
        this.#pause = undefined
        this.#fill()
      }, PAUSE_MS)
      // Those who come again at once wait for the next try.
      for (const taker of [...this.#takers]) if (this.#takers.delete(taker)) taker.failed(thrown)
    }
    this.#fill()
  }
}
