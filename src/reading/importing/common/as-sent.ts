/** Where the words of a suite would send something else than a file says. */

/** Whether a number of JSON is the same once it was read, but for zeros at its end. */
export const keepsDigits = (number: string): boolean =>
  String(Number(number)) === number.replace(/\.0+$|(\.\d*[1-9])0+$/, '$1')

/** Whether a map by name has fields in their order: it puts those of one name together, and whole numbers first. */
export function keepsOrder(names: readonly string[]): boolean {
  const grouped = Object.values(Object.groupBy(names, (name) => name)).flat()
  return grouped.every((name, index) => name === names[index])
}

/** What is to be said of a header that the connection sets by itself, where that makes a difference. */
export function ownHeaderDoubts(name: string, value: string): string[] {
  if (name === 'connection' && /close/i.test(value))
    return ['connections are kept: for `connection: close` write `connections: perRequest`']
  return /^(transfer-encoding|expect|upgrade)$/.test(name) && value !== '' ? [`the header ${name} is not sent`] : []
}
