/** Files that are not in UTF-8, and may say what they are in. */

import { isUtf8 } from 'node:buffer'

/** What Excel and older editors save in the West. It has all letters of Latin-1 at their places. */
export const WESTERN = 'windows-1252'

/** Undefined where the encoding is not known, or the bytes are not in it. Java's names are taken too. */
export function textIn(bytes: Uint8Array, encoding: string): string | undefined {
  const label = encoding.trim().replace(/^iso8859_/i, 'iso-8859-')
  try {
    return new TextDecoder(label, { fatal: true }).decode(bytes)
  } catch {
    return undefined
  }
}

/** XML in the encoding that it declares; else by a guess, with a doubt. Undefined for what is no XML. */
export function textOfXml(bytes: Uint8Array): { readonly text: string; readonly doubt?: string } | undefined {
  const octets = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1')
  const [declaration] = /^(?:\xef\xbb\xbf)?\s*<\?xml\s[^>]{0,200}>/.exec(octets) ?? []
  if (declaration === undefined) return undefined
  const [, declared] = /\sencoding\s*=\s*["']((?!utf)[\w.:-]+)/i.exec(declaration) ?? []
  const text = declared === undefined ? undefined : textIn(bytes, declared)
  if (text !== undefined) return { text }
  // Mostly an editor has put a few letters into a file that is UTF-8 otherwise.
  const guessed = octets.replaceAll(/[\x80-\xff]+/g, (signs) => {
    const part = Buffer.from(signs, 'latin1')
    return isUtf8(part) ? part.toString() : textIn(part, WESTERN)!
  })
  return { text: guessed, doubt: 'what is no UTF-8 in the file is read as Windows-1252: look at letters beyond ASCII' }
}
