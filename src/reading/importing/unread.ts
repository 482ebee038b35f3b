/** Why no importer can read a file, where its text tells. */

import { parseDocument } from 'yaml'
import { VajraError } from '../../base/errors.ts'
import type { ForeignFile } from './common/importer.ts'

/** By how they begin: what is saved in the place of what was wanted. */
const KINDS: readonly (readonly [RegExp, string, string])[] = [
  [/^$/, 'is empty', 'export or copy it again'],
  [
    /^<(!doctype html|html)\b/i,
    'is a page of HTML',
    'save the file itself, not the page that shows it or asks for a login',
  ],
  [/^version https:\/\/git-lfs/, 'is a pointer of Git LFS', 'fetch the file: git lfs pull'],
  [/^# *curl\s[^\n]*\s*$/, 'has its command in a comment', "take away the #, where that is root's prompt"],
  [/^\{\\rtf/, 'is rich text (RTF)', 'save it as plain text'],
  [
    /^(\$session = New-Object|Invoke-(WebRequest|RestMethod))/,
    'is a command of PowerShell',
    'copy the request as cURL',
  ],
  [/^\{\s*"version"\s*:\s*1,\s*"collections"/, "is a dump of all of Postman's data", 'export one collection, as v2.1'],
]

/** YAML takes long over large files, and those are JSON. */
const LONGEST_YAML = 8 * 1024 * 1024

/** @param isData whether it is known to be meant as JSON or YAML */
export function whyUnread({ name, text, data }: ForeignFile, isData: boolean): VajraError | undefined {
  const refusal = (message: string, hint: string) =>
    new VajraError('SUITE_INVALID', `${name || 'the input'} ${message}`, { hint })
  const beginning = text.trimStart().slice(0, 200)
  const kind = KINDS.find(([pattern]) => pattern.test(beginning))
  if (kind !== undefined) return refusal(kind[1], kind[2])
  if (data !== undefined) return undefined
  const isJson = /^[{[]/.test(beginning) || /\.(json|har)$/i.test(name)
  const slip = isJson ? slipOfJson(text) : isData || /\.ya?ml$/i.test(name) ? slipOfYaml(text) : undefined
  return slip === undefined ? undefined : refusal(slip, 'mend that, or export it again')
}

/** The parser's own message may quote the file, and so a secret. */
function slipOfJson(text: string): string | undefined {
  const failure = (part: string): { readonly at: number | undefined } | undefined => {
    try {
      return void JSON.parse(part)
    } catch (thrown) {
      const { message } = thrown as Error
      const [, position] = / at position (\d+)/.exec(message) ?? []
      return {
        at: /end of JSON input/.test(message) ? part.length : position === undefined ? undefined : Number(position),
      }
    }
  }
  const whole = text.trimEnd()
  const found = failure(whole)
  if (found === undefined) return undefined
  if (found.at === whole.length) return 'is no JSON: it ends too early'
  // Not every message has a position: then it is where the text stops being the beginning of JSON.
  let [good, bad] = found.at === undefined ? [0, whole.length] : [found.at, found.at + 1]
  while (bad - good > 1) {
    const middle = (good + bad) >>> 1
    if ((failure(whole.slice(0, middle)) ?? { at: middle }).at === middle) good = middle
    else bad = middle
  }
  const before = whole.slice(0, good)
  return `is no JSON from line ${before.split('\n').length}, column ${good - before.lastIndexOf('\n')}`
}

function slipOfYaml(text: string): string | undefined {
  if (text.length > LONGEST_YAML) return undefined
  const [error] = parseDocument(text, { uniqueKeys: false, logLevel: 'silent' }).errors
  return error && `is no YAML: ${error.message.replace(/:?\n.*/s, '')}`
}
