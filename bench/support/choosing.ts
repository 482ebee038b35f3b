/** Flags that name some of what there is. */

/** @param given names with commas between them; all where none are given */
export function choose<T>(given: string | undefined, all: readonly T[], nameOf: (one: T) => string): readonly T[] {
  if (given === undefined) return all
  const names = given.split(',')
  const unknown = names.filter((name) => !all.some((one) => nameOf(one) === name))
  if (unknown.length > 0) throw new Error(`no ${unknown.join(', ')}; there are ${all.map(nameOf).join(', ')}`)
  return all.filter((one) => names.includes(nameOf(one)))
}
