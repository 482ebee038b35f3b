/** The condition of an If Controller, as far as it compares values: it is JavaScript, JEXL or Groovy. */

import { readCondition } from '../../../suite/answers/conditions.ts'
import type { Values } from './plan/values.ts'

const SIDE = String.raw`"[^"]*"|'[^']*'|\$\{[\w.-]+\}|-?\d+(?:\.\d+)?|true|false`
const COMPARISON = new RegExp(String.raw`^(${SIDE})\s*(===?|!==?|<=?|>=?)\s*(${SIDE})$`)

/**
 * @param isText "Interpret Condition as Variable Expression": JMeter runs no code, and compares the text with `true`
 * @returns tests that must all hold; false where it never does; undefined where it is not understood
 */
export function conditionsOf(condition: string, values: Values, isText: boolean): unknown[] | false | undefined {
  const called = /^\$\{__(?:jexl[23]?|groovy|javaScript)\((.*?),?\)\}$/s.exec(condition.trim())?.[1]
  if (isText && called === undefined && !/^(\$\{.*\}|true)$/is.test(condition.trim())) return false
  if (isText && called === undefined && /\}.*[=<>&].*\$\{/s.test(condition)) return undefined
  const code = called ?? condition
  const plain = code
    .replaceAll(/vars\.get\(["']([\w.-]+)["']\)/g, (_, name) => `"\${${name}}"`)
    .replaceAll(/\.equals\(("[^"]*"|'[^']*')\)/g, ' == $1')
  const tests = plain.split('&&').map((one) => testOf(one.trim().replace(/^\((.*)\)$/s, '$1'), values))
  if (tests.includes(undefined) || tests.length > 4) return undefined
  return tests.includes(false) ? false : tests.filter((test) => test !== true)
}

function testOf(text: string, values: Values): unknown {
  if (text.includes('JMeterThread.')) return undefined
  const isAlone = /^(\$\{[\w.-]+\}|\$\{__P\([\w.,-]+\)\}|true|false)$/.test(text)
  const [, left, sign, right] = isAlone ? ['', text, '==', 'true'] : (COMPARISON.exec(text) ?? [])
  if (sign === undefined) return undefined
  const sides = [left!, right!].map((side) => side.replace(/^(["'])(.*)\1$/s, '$2'))
  const [one, other] = sides.map((side) => values.template(side)) as [string, string]
  const isSame = sign.startsWith('=')
  if (!`${one}${other}`.includes('{{')) return /^[=!]/.test(sign) ? (one === other) === isSame : undefined
  const [value, wanted] = one.includes('{{') ? [one, other] : [other, one]
  const isWord = /^([\w.-]+|\{\{[\w.-]+\}\})$/.test(wanted) && !/^(null|undefined)$/.test(wanted)
  const when =
    isWord || /^[<>]/.test(sign)
      ? `${one} ${sign.slice(0, 2)} ${other}`
      : { value, [isSame ? 'equals' : 'differs']: wanted }
  return readCondition(when, []).problems.length === 0 ? when : undefined
}
