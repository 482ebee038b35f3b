/** What can be told of a statement without a parser of SQL. Only its author is told: the server gets the text as it is. */

import { slotsOf } from '../../../suite/templates/template.ts'
import type { Dialect } from './sql-parameters.ts'

/** Where comments, texts and quoted names begin. `/*!` of MySQL is no comment. */
const OPENINGS: Readonly<Record<Dialect, RegExp>> = {
  postgres: /--|\/\*|(?<![\w$])e'|['"]|(?<![\w$])\$(?:[\p{L}_][\p{L}\d_]*)?\$/giu,
  mysql: /--(?=\s|$)|#|\/\*(?!M?!)|['"`]/g,
}

/** The statement with a blank in the place of each comment, and `_` in that of all that is quoted. */
export function codeOf(text: string, dialect: Dialect): string {
  const openings = new RegExp(OPENINGS[dialect])
  let code = ''
  let from = 0
  for (let found = openings.exec(text); found !== null; found = openings.exec(text)) {
    code += text.slice(from, found.index) + (/^[-#/]/.test(found[0]) ? ' ' : ' _ ')
    from = endOf(text, found[0], openings.lastIndex, dialect)
    openings.lastIndex = from
  }
  return code + text.slice(from)
}

/** Behind what has been opened; the end of the text where it is not closed. */
function endOf(text: string, opening: string, from: number, dialect: Dialect): number {
  const isQuote = /['"`]$/.test(opening)
  const closing = isQuote ? opening.at(-1)! : ({ '--': '\n', '#': '\n', '/*': '*/' }[opening] ?? opening)
  const hasEscapes = isQuote && (dialect === 'mysql' ? opening !== '`' : opening.length === 2)
  const nests = opening === '/*' && dialect === 'postgres'
  for (let at = from, depth = 1; at < text.length; at++) {
    if (opening === '--' && dialect === 'postgres' && text[at] === '\r') return at + 1
    if ((hasEscapes && text[at] === '\\') || (isQuote && text.startsWith(closing + closing, at))) at++
    else if (nests && text.startsWith(opening, at)) [at, depth] = [at + 1, depth + 1]
    else if (text.startsWith(closing, at)) {
      if (--depth === 0) return at + closing.length
      at++
    }
  }
  return text.length
}

/** Whether a statement of one line ends in a comment with a clause in it, as when its lines have been joined. */
export function hidesClause(text: string, dialect: Dialect): boolean {
  const line = text.trim()
  if (/[\r\n]/.test(line)) return false
  const clauses = (one: string): number =>
    one.split(/\b(?:from|where|join|and|limit|order by|group by|returning)\b/i).length
  // Without its dashes a comment is code, and what is quoted stays so.
  return clauses(codeOf(line.replaceAll('--', ' '), dialect)) > clauses(codeOf(line, dialect))
}

/** How many parameters a statement takes. @param code as {@link codeOf} gives it */
export function placeholdersOf(code: string, dialect: Dialect): number {
  if (dialect === 'mysql') return code.split('?').length - 1
  // Those in what is being defined are its own.
  if (/^\s*(create|prepare)\b/i.test(code) && !/^\s*create\s+(\w+\s+)?table\b/i.test(code)) return 0
  return [...code.matchAll(/(?<![\w$])\$(\d+)/g)].reduce((most, [, number]) => Math.max(most, Number(number)), 0)
}

/** Bodies of routines and rules have semicolons of their own. */
export function isSeveral(code: string): boolean {
  return (
    /;\s*[^\s;]/.test(code) &&
    !/\b(begin\s+[^\s;]|create\s+(or\s+replace\s+)?rule\b|end\s+(if|loop|while)\b)/i.test(code)
  )
}

export function controlsTransaction(code: string): boolean {
  if (/^\s*(begin\s+not\s+atomic|rollback\s+(\w+\s+)?to|(commit|rollback)\s+prepared)\b/i.test(code)) return false
  return /^\s*(begin|start\s+transaction|commit|rollback|end|abort)\b/i.test(code)
}

/** The first template in a statement. What has no name in its braces is none, as the array `'{{1,2},{3,4}}'`. */
export function templateIn(text: string): string | undefined {
  const found = text.match(/(?<!\\)\{\{\s*[\p{L}_][^{}]*\}\}/gu) ?? []
  return found.find((one) => slotsOf(one).length > 0)
}

/** What is sent: `\{{` stands for two braces here too. */
export function sentText(text: string): string {
  return text.replaceAll('\\{{', '{{')
}

/** As `SELECT orders`. */
export function statementName(text: string, dialect: Dialect): string {
  const code = codeOf(text.replaceAll(/["`](\w+)["`]/g, '$1'), dialect)
  const verb = /[a-z]+/i.exec(code)?.[0].toUpperCase() ?? 'sql'
  const table = /\b(?:from|into|update|call|table(?:\s+if(?:\s+not)?\s+exists)?)\s+([a-z][\w.]*)/i.exec(code)?.[1]
  return (table === undefined ? verb : `${verb} ${table}`).slice(0, 60)
}
