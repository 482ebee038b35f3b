/** Commands as terminals, chats and word processors hand them on. The lines keep their numbers. */

import type { ForeignFile } from '../common/importer.ts'

/** Of bash and zsh with user and folder, of PowerShell and cmd, and the numbers of `history`. */
const PROMPT =
  /(?<=^[ \t]{0,40})(?=\S)(?:\([\w.-]{1,40}\) )?(?:[^\n'#]{0,120}?\w@[\w.-]+[^\n'"|;&=]{0,120}?[$%#]|[➜❯][^\n]{0,120}?|PS [^>\n]{1,200}>|\$|\d{1,6} ) +(?=curl(?:\.exe)?\s)/gm

/** What shells show before a line that goes on. */
const GOES_ON = /(?<=[\^`][ \t]*\n)(?:More\?|>>) ?/g

/** As chats make one of a URL: its text is where it leads. */
const LINK = /(?<=curl(?: -\w+| [A-Z]+){0,9} ['"]?)\[(https?:\/\/[^\s\]]{1,2048})\]\(\1\)/g

export function plainOf(text: string): string {
  return text
    .replaceAll(/\r*\n|\r/g, '\n')
    .replace(/^\uFEFF/, '')
    .replaceAll(PROMPT, '')
    .replaceAll(GOES_ON, '')
    .replaceAll(LINK, '$1')
}

/** Markdown, also where it was pasted or saved as a plain text. */
export function isDocument({ name, text }: ForeignFile): boolean {
  if (/\.md$/i.test(name)) return text.includes('```')
  const isProse = /(^|\.txt)$/i.test(name) && !/^(#!|\s*(\$ )?curl\s)/.test(text)
  return isProse && /^[ \t]*```/m.test(text.slice(0, 100_000))
}

/** Of a document, only what is between fences, and commands that are indented. */
export function codeOf(file: ForeignFile): string {
  const plain = plainOf(file.text)
  if (!isDocument(file)) return plain
  let isCode = false
  let goesOn = false
  const lines = plain.split('\n').map((line) => {
    const isCommand = goesOn || /^( {4}|\t)\s*curl /.test(line)
    goesOn = isCommand && line.endsWith('\\')
    if (!line.trimStart().startsWith('```')) return isCode || isCommand ? line : ''
    isCode = !isCode
    return ''
  })
  return lines.join('\n')
}
