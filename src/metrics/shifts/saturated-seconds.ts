/** In which seconds a node could not generate its load. */

import { type RunMs, WINDOW_MS } from '../../base/clock.ts'
import { compareText } from '../../base/order.ts'
import type { Participation } from '../documents/report-document.ts'
import { isSaturatedSecond } from '../tallies/generator-tally.ts'
import type { WindowBatch } from '../windows/window.ts'
import type { Grid } from './cells.ts'

export class SaturatedSeconds {
  readonly #first: number
  readonly #names: readonly string[]
  readonly #numbers: ReadonlyMap<string, number>
  /** For each second the last such node by name, counted from 1; 0 for none. */
  readonly #seconds: Uint32Array

  constructor(participants: readonly Participation[], { first, end }: Grid) {
    const sorted = participants.toSorted((a, b) => compareText(a.node, b.node))
    this.#first = first
    this.#names = sorted.map(({ node }) => node)
    this.#numbers = new Map(sorted.map(({ bootId }, index) => [bootId, index + 1]))
    this.#seconds = new Uint32Array(end - first)
  }

  /** @param batch of a second of the grid */
  add(batch: WindowBatch): void {
    const [at, number] = [batch.sequence - this.#first, this.#numbers.get(batch.bootId) ?? 0]
    if (number > this.#seconds[at]! && isSaturatedSecond(batch)) this.#seconds[at] = number
  }

  /** The part of a time in which some node was saturated, and the one that is named for most of it. */
  within(from: RunMs, to: RunMs): { readonly part: number; readonly node: string | undefined } {
    const index = (at: RunMs) => Math.max(0, at / WINDOW_MS - this.#first)
    const seconds = this.#seconds.subarray(index(from), index(to))
    const saturated = seconds.filter((number) => number > 0).sort()
    const counts = new Map<number, number>()
    for (const number of saturated) counts.set(number, (counts.get(number) ?? 0) + 1)
    const [most] = [...counts].sort((a, b) => b[1] - a[1])
    return { part: saturated.length / Math.max(1, seconds.length), node: most && this.#names[most[0] - 1] }
  }
}
