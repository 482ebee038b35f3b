/** Users that wait for their next iteration, first in first out. In arrays that are reused: users go round all the time. */

import type { RunMs } from '../../../base/clock.ts'

const FIRST_CAPACITY = 64

interface Waiting {
  readonly user: number
  readonly due: RunMs
}

export class UserQueue {
  #users = new Int32Array(FIRST_CAPACITY)
  #dues = new Float64Array(FIRST_CAPACITY)
  /** Those who wait are from the head to before the tail. */
  #head = 0
  #tail = 0

  get size(): number {
    return this.#tail - this.#head
  }

  /** When the first may go on; infinity when there is none. */
  get due(): RunMs {
    return this.#head < this.#tail ? this.#dues[this.#head]! : Number.POSITIVE_INFINITY
  }

  /** Adds a user that may go on no earlier than those before it. */
  push(user: number, due: RunMs): void {
    if (this.#tail === this.#users.length) this.#makeRoom()
    this.#users[this.#tail] = user
    this.#dues[this.#tail++] = due
  }

  /** Moves all to the front, of larger arrays where they would fill more than half. */
  #makeRoom(): void {
    const [users, dues] = [this.#users.subarray(this.#head, this.#tail), this.#dues.subarray(this.#head, this.#tail)]
    if (users.length * 2 > this.#users.length) {
      this.#users = new Int32Array(this.#users.length * 2)
      this.#dues = new Float64Array(this.#users.length)
    }
    this.#users.set(users)
    this.#dues.set(dues)
    this.#head = 0
    this.#tail = users.length
  }

  /** Adds users in any order. */
  insert(users: readonly Waiting[]): void {
    const all = [...this.drain(), ...users].sort((a, b) => a.due - b.due || a.user - b.user)
    for (const { user, due } of all) this.push(user, due)
  }

  /** Adds a user in its place, after those that may go on as early. */
  place(user: number, due: RunMs): void {
    if (this.#tail === this.#users.length) this.#makeRoom()
    let low = this.#head
    let high = this.#tail
    while (low < high) {
      const middle = (low + high) >>> 1
      if (this.#dues[middle]! <= due) low = middle + 1
      else high = middle
    }
    this.#users.copyWithin(low + 1, low, this.#tail)
    this.#dues.copyWithin(low + 1, low, this.#tail++)
    this.#users[low] = user
    this.#dues[low] = due
  }

  /** Takes all. */
  drain(): Waiting[] {
    const head = this.#head
    const all = Array.from({ length: this.size }, (_, i) => ({
      user: this.#users[head + i]!,
      due: this.#dues[head + i]!,
    }))
    this.#head = 0
    this.#tail = 0
    return all
  }

  /** Takes the first; only when there is one. */
  shift(): number {
    const user = this.#users[this.#head++]!
    if (this.#head === this.#tail) {
      this.#head = 0
      this.#tail = 0
    }
    return user
  }
}
