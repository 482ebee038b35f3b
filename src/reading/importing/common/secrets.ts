/** What is taken for a secret beside the credentials that suites know: by the name of its field, or by its looks. */

import { percentDecoded } from '../../../suite/notation/url.ts'

const SECRET =
  /(pass(word|wd|phrase|code)|pwd|^pass|secret|(?<!(page|next|continuation).?)token|jwt|(api|secret|access|private|subscription).?key|client.?assertion)(\d|.?confirm(ation)?)?\]?$/i
/** Names that harmless values have too. */
const DOUBTFUL =
  /(?<!(idempotency|websocket|public|cache).?)key$|(^|[-_])(sig|signature|auth|authorization|credentials?|appid)$/i
const MADE_BY_MACHINE = /^(\w+ )?(?=\S*\d)(?=\S*[a-z])\S{16,}$/i
const WEB_TOKEN = /^(\w+ )?eyJ[\w-]+\.eyJ[\w-]+\.[\w-]+$/

/** Narrower than what is hidden in reports: `author` and `keyword` are to keep their values. */
export const isSecretField = (name: string): boolean => SECRET.test(percentDecoded(name))

export const isSecret = (name: string, value: string): boolean =>
  value !== '' && (isSecretField(name) || WEB_TOKEN.test(value))

/** In a query or a header, where a `key` is seldom that of a record. */
export const isSecretParameter = (name: string, value: string): boolean =>
  isSecret(name, value) || (DOUBTFUL.test(name) && MADE_BY_MACHINE.test(value))

/** As JSON, XML, forms and the arguments of GraphQL have them: what stands before the value, the name, the value. */
const FIELDS = [
  /("([\w.-]{1,64})"\s{0,9}:\s{0,9}")((?:[^"\\]|\\.){1,8192})(?=")/g,
  /(<(?:\w{1,32}:)?([\w-]{1,64})(?: [^<>]{0,300})?>)([^<]+)(?=<\/)/g,
  /((?:^|&)([\w.%[\]-]{1,64})=)([^&\n]+)/g,
  /([(,{\s](\w{1,64}) ?: ?\\?")([^"\\]{1,8192})(?=\\?")/g,
]

/** A body that stays a text has its fields all the same. */
export function replaceFields(text: string, replace: (value: string, name: string) => string): string {
  const field = (_: string, before: string, name: string, value: string) => before + replace(value, name)
  return FIELDS.reduce((rest, pattern) => rest.replace(pattern, field), text)
}

/** The values of the query of a URL, as they stand there. */
export function replaceParameters(url: string, replace: (value: string, name: string) => string): string {
  return url.replaceAll(/([?&]([\w.%[\]-]{1,64})=)([^&]+)/g, (_, before, name, value) => before + replace(value, name))
}
