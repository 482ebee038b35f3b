/**
 * The seconds of a run that goes on, each as soon as it is complete: told by every node that takes part. Windows of later
 * seconds are held until then, so what is made of them depends on the windows alone and not on the order they come in.
 */

import type { BootId } from '../../../base/ids.ts'
import { addSequence, hasSequence, NO_RANGES, type Ranges } from '../../../base/ranges.ts'
import type { WindowBatch } from '../../windows/window.ts'

/** Seconds that are waited for. A node further behind is not. */
export const AWAITED_SECONDS = 4

/** A node that takes part, from and to which second; open ended while it does. */
export interface Teller {
  readonly bootId: BootId
  readonly firstSequence: number
  readonly lastSequence: number
}

/** Who is given them. */
export interface SecondTaker {
  /** @param isLate its second is closed */
  add(node: string, batch: WindowBatch, isLate: boolean): void
  /** In the order of the seconds. */
  close(sequence: number): void
}

interface HeldSecond {
  /** Not added yet. */
  readonly batches: { readonly node: string; readonly batch: WindowBatch }[]
  readonly told: Set<BootId>
}

export class CompleteSeconds {
  readonly #taker: SecondTaker
  readonly #seen = new Map<BootId, Ranges>()
  readonly #held = new Map<number, HeldSecond>()
  /** Null until it is known. */
  #tellers: readonly Teller[] | null = null
  /** How many are to tell of the second that is closed next. */
  #awaited = 0
  /** The second that is closed next, and the newest of which there is a window. */
  #next = 0
  #newest = -1

  constructor(taker: SecondTaker) {
    this.#taker = taker
  }

  /** Who is to tell of the seconds to come: those that are heard and take part. */
  expect(tellers: readonly Teller[]): void {
    this.#tellers = tellers
    this.#awaited = this.#tellersOf(this.#next).length
    this.#closeComplete()
  }

  /**
   * Adds a batch, unless it was added before.
   *
   * @param node name of the node it is from, which takes part
   * @throws VajraError `MESSAGE_INVALID` when a histogram is malformed
   */
  add(node: string, batch: WindowBatch): void {
    const { bootId, sequence } = batch
    const seen = this.#seen.get(bootId) ?? NO_RANGES
    if (hasSequence(seen, sequence)) return
    this.#seen.set(bootId, addSequence(seen, sequence))
    this.#newest = Math.max(this.#newest, sequence)
    if (sequence < this.#next) {
      this.#taker.add(node, batch, true)
      return
    }
    const held = this.#held.get(sequence) ?? { batches: [], told: new Set() }
    this.#held.set(sequence, held)
    held.told.add(bootId)
    // What belongs to the second that is closed next is added as it comes: among many nodes, all at once would take long.
    if (sequence === this.#next) this.#taker.add(node, batch, false)
    else held.batches.push({ node, batch })
    const isOverdue = this.#next < this.#newest - AWAITED_SECONDS
    while (this.#next < this.#newest - AWAITED_SECONDS) this.#close()
    // Told by fewer than are awaited, a second is not worth a look.
    const isTold = sequence === this.#next && held.told.size >= this.#awaited
    if (isOverdue || isTold) this.#closeComplete()
  }

  #closeComplete(): void {
    while (this.#isComplete(this.#next)) this.#close()
  }

  #isComplete(sequence: number): boolean {
    const told = this.#held.get(sequence)?.told
    if (told === undefined || this.#tellers === null) return false
    return this.#tellersOf(sequence).every(({ bootId }) => told.has(bootId))
  }

  #tellersOf(sequence: number): readonly Teller[] {
    const tellers = this.#tellers ?? []
    return tellers.filter(({ firstSequence, lastSequence }) => firstSequence <= sequence && sequence <= lastSequence)
  }

  #close(): void {
    const sequence = this.#next++
    this.#held.delete(sequence)
    this.#taker.close(sequence)
    this.#awaited = this.#tellersOf(this.#next).length
    const next = this.#held.get(this.#next)
    for (const { node, batch } of next?.batches.splice(0) ?? []) this.#taker.add(node, batch, false)
  }
}
