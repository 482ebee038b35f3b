/** Which texts of a suite say where it fires, and how far `{{env.NAME}}` in them is filled in before it is sent. */

/** @param isLink whether a URL begins with it */
export type AddressValue = (name: string, isLink: boolean) => string | undefined

/** Texts that say where to connect: URLs up to their path, whose templates are the nodes' own. */
const URLS: ReadonlySet<unknown> = new Set(['url', 'hosts', 'proxy', 'tokenUrl'])
/** Those in which no template is filled in later. */
const WHOLE: ReadonlySet<unknown> = new Set(['socket', 'serverName'])
/** What is sent, or looked for in answers: a `url` in there leads nowhere. */
const CONTENTS: ReadonlySet<string> = new Set([
  ...['json', 'form', 'multipart', 'headers', 'body', 'variables', 'data', 'env'],
  ...['extract', 'expect', 'measure', 'until', 'thresholds'],
])

const SLOT = /\{\{\s*env\.(\w+)\s*\}\}/

/**
 * Filled in up to the first variable without a value. A text that is no address stays as it is.
 *
 * @param keys of the maps that lead to the text
 * @param tasks names of those that, written as one text, are where they go
 */
export function filledAddress(
  text: string,
  keys: readonly string[],
  tasks: Pick<ReadonlySet<string>, 'has'>,
  own: AddressValue,
): string {
  const key = keys.at(-1) ?? ''
  const isWhole = WHOLE.has(key) || keys.join() === 'target'
  if (keys.some((one) => CONTENTS.has(one)) || !(isWhole || URLS.has(key) || tasks.has(key))) return text
  let head = ''
  let rest = text
  for (let slot = SLOT.exec(rest); slot !== null; slot = SLOT.exec(rest)) {
    const [{ length }, name = ''] = slot
    const before = head + rest.slice(0, slot.index)
    if (!isWhole && hasPath(before)) break
    const value = own(name, !isWhole && /^(\w+ +)?$/.test(before))
    if (value === undefined) break
    head = before + value
    rest = rest.slice(slot.index + length)
  }
  return head + rest
}

function hasPath(beginning: string): boolean {
  return /[/?#]/.test(beginning.replace(/^(\w+ +)?[a-z][a-z\d+.-]*:\/\//i, ''))
}
