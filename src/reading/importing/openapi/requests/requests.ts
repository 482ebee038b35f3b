/** The URL and the headers of an operation. */

import { listOf, mapOf } from '../../../../suite/notation/raw.ts'
import { isCredentialHeader } from '../../../../suite/notation/references.ts'
import { escapeTemplate } from '../../../../suite/templates/template.ts'
import { answerMedia, isJsonType, type Operation, type Parameter } from '../specification/operations.ts'
import { textOf } from '../specification/references.ts'
import { isHeaderName } from './security.ts'
import type { Value } from './values.ts'
import { envName, Filled, hasFilled, inUrl, pairsOf, styled } from './values.ts'

type Values = ReadonlyMap<Parameter, Value>

const plainOf = ({ isJson }: Parameter, { value }: Value): unknown =>
  isJson && !hasFilled(value) ? JSON.stringify(value) : value
const literal = (text: string): string => text.replace(/[^\w\-.~!$&'()*+,;=:@/?%]|%(?![\da-f]{2})/giu, inUrl)

export function urlOf(base: string, { path }: Operation, values: Values): string {
  const all = [...values]
  // Some tell operations of one path apart by a fragment, which is never sent.
  const pieces = path.replace(/#.*/s, '').split(/\{([^{}]+)\}/)
  const filled = pieces.map((piece, index) => {
    const found = index % 2 === 1 ? all.find(([one]) => one.in === 'path' && one.name === piece) : undefined
    return found ? styled(plainOf(...found), found[0], inUrl) : literal(piece)
  })
  const query = all
    .filter(([one]) => one.in.startsWith('query'))
    .flatMap(([one, value]) => {
      const plain = plainOf(one, value)
      // The name of a `querystring` is never sent: its value is the whole query.
      if (one.in === 'querystring' && typeof plain === 'string') return one.isJson ? inUrl(plain) : literal(plain)
      return pairsOf(plain, one, inUrl).map(([name, text]) => `${inUrl(name)}=${text}`)
    })
  // Two slashes at its beginning would make a host of the first word.
  const url = `${literal(base)}${filled.join('')}`.replace(/^\/+/, '/')
  return query.length === 0 ? url : `${url}${url.includes('?') ? '&' : '?'}${query.join('&')}`
}

export function headersOf(
  operation: Operation,
  values: Values,
  produces: unknown,
  notes: string[],
): Record<string, string> {
  const headers: Record<string, string> = {}
  const types = [...operation.answers.values()].flatMap(({ content }) => Object.keys(mapOf(content)))
  const offered = new Set([...types, ...listOf(operation.raw.produces ?? produces).map(textOf)])
  // Where there is a choice, ids are looked for in JSON.
  const json = [...offered].find(isJsonType)
  if (json && offered.size > 1 && answerMedia(operation).schema !== undefined) headers.accept = inHeader(json)
  const cookies: string[] = []
  for (const [parameter, given] of values) {
    const name = parameter.name.toLowerCase()
    if (parameter.in === 'cookie') cookies.push(parameter.name)
    if (parameter.in !== 'header') continue
    if (!isHeaderName(name)) notes.push(`${JSON.stringify(name)} is no name of a header, and is not sent`)
    else if (isCredentialHeader(name) && !(given.value instanceof Filled)) {
      headers[name] = `env:${envName(name)}`
      notes.push(`set ${envName(name)} where the nodes run`)
    } else headers[name] = styled(plainOf(parameter, given), parameter, inHeader)
  }
  if (cookies.length > 0) {
    const name = `${envName(cookies.join(' '))}_COOKIE`
    headers.cookie = `env:${name}`
    notes.push(
      `cookies are credentials: set ${name} where the nodes run, to ${cookies.map((one) => `${inUrl(one)}=VALUE`).join('; ')}`,
    )
  }
  return headers
}

export const inHeader = (text: string): string => escapeTemplate(text.replace(/[^ -~]/gu, inUrl).trim())
