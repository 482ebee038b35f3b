/**
 * Texts with places for values. While a request is taken apart these are marked by noncharacters of Unicode, which pass
 * through readers of JSON and forms, and are not mistaken for braces that were sent.
 */

import { type Form, formatTemplate, type Slot } from '../../../suite/templates/template.ts'

const MARK = /\uFDD0((?:\w+:)?[\w.-]+)\uFDD1/

/** @param name as in a template: `token`, `raw:next`, `env.KEY` */
export const mark = (name: string): string => `\uFDD0${name}\uFDD1`

export const hasMarks = (text: string): boolean => MARK.test(text)

/** Texts at even places, names at odd ones. */
export const splitMarks = (text: string): string[] => text.split(MARK)

export function templateOf(text: string): string {
  return formatTemplate(splitMarks(text).flatMap((part, index) => (index % 2 === 1 ? slotOf(part) : part || [])))
}

function slotOf(text: string): Slot {
  const colon = text.indexOf(':')
  return { name: text.slice(colon + 1), form: colon < 0 ? null : (text.slice(0, colon) as Form) }
}

/** Undefined where the percent signs stand for no text. */
export function decoded(text: string): string | undefined {
  try {
    return decodeURIComponent(text)
  } catch {
    return undefined
  }
}

/** Percent-encoded around its marks. @param form for those, where their place does not encode them: `url:` */
export const encoded = (text: string, form = ''): string =>
  splitMarks(text.toWellFormed())
    .map((part, index) => (index % 2 ? mark(part.includes(':') ? part : form + part) : encodeURIComponent(part)))
    .join('')
