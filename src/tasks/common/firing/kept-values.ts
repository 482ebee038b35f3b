/** What the steps of one iteration keep for each other, as a connection that stays open. */

export class KeptValues {
  readonly #values = new Map<string, { readonly value: unknown; readonly release: () => void }>()

  /** What was kept under the key before is released. */
  keep<T>(key: string, value: T, release?: (value: T) => void): void {
    const before = this.#values.get(key)
    this.#values.set(key, { value, release: () => release?.(value) })
    if (before !== undefined && before.value !== value) before.release()
  }

  get(key: string): unknown {
    return this.#values.get(key)?.value
  }

  /** The iteration is over. */
  release(): void {
    if (this.#values.size === 0) return
    const all = [...this.#values.values()]
    this.#values.clear()
    for (const { release } of all) release()
  }
}
