/** What follows the name in `-F`: a text or a file, and behind semicolons what is said of it. */

export interface FormField {
  /** `@` for a file, `<` for its text, or nothing. */
  readonly sign: string
  readonly word: string
  readonly type: string | undefined
  readonly filename: string | undefined
  /** Nothing else was said. */
  readonly isWhole: boolean
}

const unquoted = (word: string): string =>
  /^".*"$/s.test(word) ? word.slice(1, -1).replaceAll(/\\(["\\])/g, '$1') : word

/** As in curl, a word ends at a semicolon unless it is in quotes, and a type goes on with its parameters. */
export function formField(content: string): FormField {
  const [, sign = '', word = '', rest = ''] = /^([@<]?)("(?:[^"\\]|\\.)*"(?=\s*;|$)|[^;]*)(.*)$/s.exec(content) ?? []
  const said = rest.split(/;\s*(?=(?:type|filename|headers|encoder)=)/).filter((piece) => piece.trim() !== '')
  const behind = (key: string) => {
    const found = said.findLast((piece) => piece.startsWith(key))
    return found && unquoted(found.slice(key.length))
  }
  const isWhole = said.every((piece) => /^(type|filename)=/.test(piece))
  return { sign, word: unquoted(word), type: behind('type='), filename: behind('filename='), isWhole }
}
