/** Where a file may have a value of any kind in the place of a text. */

/** Nothing is empty, and lists and maps are JSON. */
export function textOf(raw: unknown): string {
  if (raw === undefined || raw === null) return ''
  if (typeof raw !== 'object') return String(raw)
  try {
    return JSON.stringify(raw)
  } catch {
    // An alias of YAML may lead back to itself.
    return ''
  }
}
