/** Up to when it is known how requests ended. Of those that began shortly before, only the quick ones are known. */

import type { Window, WindowBatch } from '../windows/window.ts'

export class Horizon {
  #newest = -1
  /** The newest second at whose end something was in flight. */
  #open = -1
  /** By scenario. */
  readonly #cuts = new Map<number, number>()

  add({ sequence, windows }: WindowBatch): void {
    this.#newest = Math.max(this.#newest, sequence)
    if (windows.some(({ inFlight }) => inFlight > 0)) this.#open = Math.max(this.#open, sequence)
  }

  /**
   * Takes a window from the end of its scenario on.
   *
   * @returns whether its requests were cut off there, which says nothing of the target
   */
  cuts(sequence: number, { scenario, errors }: Window): boolean {
    const isCut = Object.keys(errors).some((kind) => kind.endsWith('interrupted'))
    if (isCut) this.#cuts.set(scenario, Math.min(sequence, this.#cuts.get(scenario) ?? sequence))
    return isCut
  }

  /** The first second of which nothing is known; infinite where all requests have come to their end. */
  of(scenario: number): number {
    return this.#cuts.get(scenario) ?? (this.#open === this.#newest ? this.#newest + 1 : Infinity)
  }
}
