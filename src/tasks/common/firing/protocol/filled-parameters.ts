/** The parameters of a protocol with their templates filled in: each text by itself, so that a value stays a value. */

import { parseExactJson } from '../../../../suite/notation/exact-json.ts'
import { isMap } from '../../../../suite/notation/raw.ts'
import { isTemplate, templateParts } from '../../../../suite/templates/template.ts'
import { invalid, missing, Unfilled, type Values } from '../../../../suite/templates/text.ts'
import type { TaskParameters } from '../../../sdk.ts'

type Path = readonly (string | number)[]
type IsLiteral = (path: Path) => boolean
/** @returns the value, or {@link Unfilled} */
type Fill = (values: Values) => unknown

const NO_VALUES: Values = { get: () => undefined }
const CONNECTING: readonly unknown[] = ['auth', 'tls', 'proxy', 'socket']

export class FilledParameters {
  /** With all that stays the same in the run filled in; the others as they are written. */
  readonly fixed: TaskParameters
  /** Those that differ from one iteration to the next. */
  readonly varying = new Map<string, Fill>()

  constructor(written: TaskParameters, values: Values = NO_VALUES, isLiteral: IsLiteral = () => false) {
    const fixed = { ...written }
    for (const [key, value] of Object.entries(written)) {
      const fill = CONNECTING.includes(key) ? undefined : filler(value, [key], isLiteral)
      if (fill === undefined) continue
      const filled = fill(values)
      if (filled instanceof Unfilled) this.varying.set(key, fill)
      else fixed[key] = filled
    }
    this.fixed = fixed
  }

  fill(values: Values = NO_VALUES): TaskParameters | Unfilled {
    const parameters = { ...this.fixed }
    for (const [key, fill] of this.varying) {
      const value = fill(values)
      if (value instanceof Unfilled) return value
      parameters[key] = value
    }
    return parameters
  }
}

/** Undefined for what has no template in it. */
function filler(value: unknown, path: Path, isLiteral: IsLiteral): Fill | undefined {
  if (typeof value === 'string') {
    return isTemplate(value) && !isLiteral(path) ? textFiller(value, path.join() === 'url') : undefined
  }
  const isList = Array.isArray(value)
  if (!isList && !isMap(value)) return undefined
  const fills = Object.entries(value).flatMap(([key, one]) => {
    const fill = filler(one, [...path, isList ? Number(key) : key], isLiteral)
    return fill === undefined ? [] : [[key, fill] as const]
  })
  if (fills.length === 0) return undefined
  return (values) => {
    const whole = (isList ? [...value] : { ...value }) as Record<string, unknown>
    for (const [key, fill] of fills) {
      const one = fill(values)
      if (one instanceof Unfilled) return one
      whole[key] = one
    }
    return whole
  }
}

/** `{{json:name}}` alone is the value itself. In a URL values are percent-encoded, unless they are `raw`. */
function textFiller(template: string, isUrl: boolean): Fill {
  const parts = templateParts(template)
  const [first] = parts
  if (parts.length === 1 && typeof first === 'object' && first.form === 'json') {
    return (values) => {
      const text = values.get(first.name)
      if (text === undefined) return missing(first)
      try {
        return parseExactJson(text)
      } catch {
        return invalid(first)
      }
    }
  }
  return (values) => {
    let text = ''
    for (const part of parts) {
      if (typeof part === 'string') text += part
      else {
        const value = values.get(part.name)
        if (value === undefined) return missing(part)
        text += part.form === 'url' || (isUrl && part.form !== 'raw') ? encodeURIComponent(value.toWellFormed()) : value
      }
    }
    return text
  }
}
