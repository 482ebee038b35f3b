/** The parameters and files of an HTTP sampler: as a query, a form, parts, JSON or a text. */

import type { Written } from '../common/importer.ts'
import { type Element, entries, isOn, property, said, type Tag } from './plan/elements.ts'
import { piecesOf } from './plan/functions.ts'
import type { Reading } from './plan/reading.ts'
import { isSecret, type Values } from './plan/values.ts'

/** Longer bodies go into files: a suite has 128 KiB. */
const LONGEST = 4096

const nameOf = (parameter: Tag): string => said(parameter, 'Argument.name').trim()
const textOf = (parameter: Tag): string => said(parameter, 'Argument.value')
const isEncoded = (parameter: Tag): boolean => !isOn(parameter, 'HTTPArgument.always_encode')

export function queryOf(parameters: readonly Tag[], values: Values): string {
  const pairs = parameters.filter(nameOf).map((parameter) => {
    const [name, text] = [nameOf(parameter), textOf(parameter)]
    const write = (one: string) =>
      isEncoded(parameter)
        ? unspaced(values.template(one, 'raw'))
        : values
            .template(one)
            .replaceAll(/(?<!\\)(\{\{.*?\}\})|\\(?=\{\{)|(.)/gsu, (_, slot, sign = '') => slot ?? encoded(sign))
    const sign = property(parameter, 'Argument.metadata')?.text === '' ? '' : '='
    return `${write(name)}${sign}${isSecret(name) ? values.field(name, text) : write(text)}`
  })
  return pairs.join('&')
}

/** Of a URL: names of columns keep their blanks. */
export const unspaced = (template: string): string =>
  template.replaceAll(/(\{\{[^{}]*\}\})|[\s#]/g, (sign, slot) => slot ?? encodeURIComponent(sign))

const encoded = (sign: string): string => encodeURIComponent(sign.toWellFormed())

function decoded(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '))
  } catch {
    return text
  }
}

export function bodyOf(
  sampler: Element,
  parameters: readonly Tag[],
  headers: Written,
  reading: Reading,
  doubts: string[],
): Written {
  const { values } = reading
  const files = entries(sampler, 'HTTPsampler.Files', 'HTTPFileArgs.files').flatMap((file) =>
    fileOf(file, reading, doubts),
  )
  const [only] = files
  if (only !== undefined && only.name === '') {
    if (only.type !== undefined) headers['content-type'] ??= only.type
    return { body: { file: only.file } }
  }
  if (only === undefined && parameters.length === 0 && !isOn(sampler, 'HTTPSampler.postBodyRaw')) {
    headers['content-type'] ??= 'application/x-www-form-urlencoded'
  }
  const isRaw = isOn(sampler, 'HTTPSampler.postBodyRaw') || !parameters.some(nameOf)
  if (isRaw && only === undefined) {
    const nameless = parameters.filter((one) => nameOf(one) === '')
    return rawBody(nameless.map(textOf).join(''), headers, reading)
  }
  const isMultipart = only !== undefined || isOn(sampler, 'HTTPSampler.DO_MULTIPART_POST')
  const fields = parameters.filter(nameOf).map((parameter) => {
    const plain = (text: string) => (isEncoded(parameter) && !isMultipart ? decoded(text) : text)
    const name = values.literal(plain(nameOf(parameter)))
    if (name === undefined) doubts.push('the name of a field changes during the run; here it is sent as it is written')
    const type = values.literal(said(parameter, 'HTTPArgument.content_type'))?.trim() || 'text/plain'
    const text = textOf(parameter)
    // JMeter decodes what it is not to encode after it has filled in the variables.
    const known =
      isEncoded(parameter) && !isMultipart && text.includes('${') ? values.noting(() => values.literal(text))[0] : ''
    if (known === undefined && !/^\$\{__/.test(text))
      doubts.push('values of variables are encoded in a form here, also where they are already')
    const value = values.field(nameOf(parameter), plain(/[%+]/.test(known ?? '') ? known! : text))
    return { name: name ?? nameOf(parameter), value, ...(type !== 'text/plain' && { type }) }
  })
  if (isMultipart) {
    // It would name another boundary than the one that is sent.
    delete headers['content-type']
    return { multipart: [...fields, ...files] }
  }
  const byName = [...Map.groupBy(fields, ({ name }) => name)]
  const form = byName.map(([name, all]) => [name, all.length === 1 ? all[0]!.value : all.map(({ value }) => value)])
  return { form: Object.fromEntries(form) }
}

function fileOf(file: Tag, { values, context }: Reading, doubts: string[]) {
  if (said(file, 'File.path') === '') return []
  const path = values.literal(said(file, 'File.path'))
  if (path === undefined || context.beside(path) === undefined) {
    doubts.push('a file that this sends was not found, and is left out: add it as { file: … }')
    return []
  }
  const type = values.literal(said(file, 'File.mimetype')) || undefined
  return [{ name: said(file, 'File.paramname'), file: context.pathOf(path), type }]
}

/** A field with a text in JSON, a form, or XML. */
const FIELD =
  /"([\w.-]{1,64})"\s*:\s*"((?:[^"\\]|\\.)*)"|(?<=^|[&?])([\w.-]{1,64})=([^&\s]*)|<([\w:.-]{1,64})>([^<]*)</g

/** Passwords become properties, and so variables of the environment. */
export function withoutSecrets(text: string): string {
  const hidden = text.replaceAll(FIELD, (all: string, ...groups: (string | undefined)[]) => {
    const [name = '', value = ''] = groups.slice(0, 6).filter((group) => group !== undefined)
    if (!isSecret(name) || value.trim() === '' || value.includes('${')) return all
    const at = all.lastIndexOf(value)
    return `${all.slice(0, at)}\${__P(${name.replaceAll(':', '_')})}${all.slice(at + value.length)}`
  })
  // Backslashes were no escapes before it had a function.
  const wasPlain = piecesOf(text).every((piece) => typeof piece === 'string')
  return wasPlain && hidden !== text ? hidden.replaceAll('\\', '\\\\') : hidden
}

function rawBody(text: string, headers: Written, { values, files }: Reading): Written {
  if (text === '') return {}
  headers['content-type'] ??= 'text/plain; charset=UTF-8'
  const body = values.template(withoutSecrets(text))
  if (body.length > LONGEST && !body.includes('{{')) {
    const file = `body-${files.size + 1}.txt`
    files.set(file, body)
    return { body: { file } }
  }
  const json = /json/i.test(String(headers['content-type'])) ? jsonOf(body) : undefined
  return json === undefined ? { body } : { json }
}

/** Only where it is written out the same again, but for blanks: long numbers and keys with values in them are not. */
function jsonOf(text: string): unknown {
  try {
    const json: unknown = JSON.parse(text)
    const tight = text.replaceAll(/("(?:[^"\\]|\\.)*")|\s+/g, '$1')
    const isSame = JSON.stringify(json) === tight && !/\}\}[^"]*":|[[{]{12}/.test(tight)
    return isSame && typeof json === 'object' && json !== null ? json : undefined
  } catch {
    return undefined
  }
}
