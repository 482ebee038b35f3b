/** Artillery's templates as ours. */

import { isMap } from '../../../suite/notation/raw.ts'
import { formatTemplate, type Slot } from '../../../suite/templates/template.ts'
import { envName } from '../common/env-name.ts'
import { textOf } from '../common/text-of.ts'
import { isSecret, literalValue, type Scope, type Value, type Values } from './values.ts'

const TEMPLATE = /\{\{\{?([\s$\w.[\]'"(),-]{1,200})\}\}/g

/** Fills in the texts of one part of a script, and gathers what needs a look in them. */
export class Templates {
  readonly doubts: string[] = []
  readonly #values: Values
  readonly #scope: Scope

  constructor(values: Values, scope: Scope) {
    this.#values = values
    this.#scope = scope
  }

  text(written: unknown, place: 'url' | 'text' = 'text'): string {
    return this.#joined(this.#parts(textOf(written)), place)
  }

  /** A value of a body: what is called like a secret, and is written out, comes from the environment. */
  field(name: string, written: unknown): string {
    if (typeof written !== 'string' || written === '' || written.includes('{{') || !isSecret(name))
      return this.text(written)
    return this.#joined([this.#values.secret(name, written)], 'text')
  }

  /** @param isWhole whether it is all of a body, which is hardly ever a text */
  json(written: unknown, name = '', isWhole = false): unknown {
    if (Array.isArray(written)) return written.map((one) => this.json(one))
    if (isMap(written)) {
      if (Object.keys(written).some((key) => key.includes('{{')))
        this.doubts.push('keys take no templates: these have the names in place of the values')
      const keyOf = (key: string) => {
        const bare = key.replace(/\{{2,} *| *\}{2,}/g, '')
        return bare !== key && Object.hasOwn(written, bare) ? `value of ${bare}` : bare
      }
      return Object.fromEntries(Object.entries(written).map(([key, one]) => [keyOf(key), this.json(one, key)]))
    }
    if (typeof written !== 'string') return written
    if (!written.includes('{{')) return this.field(name, written)
    const parts = this.#parts(written)
    const [only] = parts
    if (parts.length > 1 || typeof only !== 'object') return this.#joined(parts, 'text')
    // What a literal has in it is not filled in again: it might name itself.
    if (only.slot === undefined && !textOf(only.literal).includes('{{')) return this.json(only.literal, name)
    if (only.typed !== undefined) return this.#joined([only.typed()], 'json')
    if (only.kind === 'unknown' && isWhole) return this.#joined(parts, 'json')
    if (only.kind === 'unknown')
      this.doubts.push(
        `${only.slot} is sent as a text; for a number, a list or a map write {{json:${only.slot}}} in the imported suite`,
      )
    return this.#joined(parts, only.kind === 'json' ? 'json' : 'text')
  }

  /** The list or map that a template alone stands for; else what is written. */
  whole(written: unknown): unknown {
    const name = /^\{\{([^{}]+)\}\}$/.exec(textOf(written))?.[1]
    const literal = name === undefined ? undefined : this.named(name.trim())?.literal
    return typeof literal === 'object' ? literal : written
  }

  /** Whether a text names what only a later request captures. */
  comesLater(written: unknown): boolean {
    const names = [...textOf(written).matchAll(TEMPLATE)].map(([, inside = '']) => inside.trim())
    return names.some((name) => this.named(name) === undefined && this.#values.captured.has(name.replace(/[.[].*/, '')))
  }

  /** What a name stands for; undefined where the script does not say. */
  named(name: string): Value | undefined {
    const [, head = '', path = ''] = /^([^.[]*)(.*)$/s.exec(name) ?? []
    const value = this.#scope.get(name) ?? (path === '' ? undefined : this.#scope.get(head)?.part?.(path))
    return value?.slot === undefined && value?.literal === undefined ? undefined : value
  }

  #joined(parts: readonly (string | Value)[], place: 'url' | 'text' | 'json'): string {
    const whole: (string | Slot)[] = []
    for (const [index, part] of parts.entries()) {
      if (typeof part === 'object' && part.doubt !== undefined) this.doubts.push(part.doubt)
      if (typeof part === 'object' && part.slot !== undefined) {
        const isRaw = place === 'url' && index > 0 && part.isPath === true
        whole.push({ name: part.slot, form: place === 'json' ? 'json' : isRaw ? 'raw' : null })
        continue
      }
      const before = typeof whole.at(-1) === 'string' ? (whole.pop() as string) : ''
      whole.push(before + (typeof part === 'string' ? part : textOf(part.literal)))
    }
    return formatTemplate(whole)
  }

  #parts(text: string): (string | Value)[] {
    const parts: (string | Value)[] = []
    let from = 0
    for (const { 0: all, 1: inside = '', index } of text.matchAll(TEMPLATE)) {
      parts.push(text.slice(from, index), ...this.#valuesOf(inside.trim()))
      from = index + all.length + (all.startsWith('{{{') && text[index + all.length] === '}' ? 1 : 0)
    }
    parts.push(text.slice(from))
    if (parts.some((part) => typeof part === 'string' && part.includes('{{'))) {
      this.doubts.push('braces that are no template of Artillery are sent as they are')
    }
    return parts.filter((part) => part !== '')
  }

  #valuesOf(name: string): Value[] {
    const known = this.named(name)
    if (known !== undefined) return [known]
    const env = /^\$(?:env|processEnvironment)(?:\.|\[['"])([A-Za-z_]\w*)(?:['"]\])?$/.exec(name)?.[1]
    if (env !== undefined) return [this.#values.fromEnv(env)]
    // Artillery's is the same for all that a user does.
    if (name === '$uuid') return [this.#values.drawn('userUuid', '{{uuid}}')]
    const call = name.replaceAll(/\s/g, '')
    const [, least, most] = /^\$randomNumber\((\d+)(?:,(\d+))?\)$/.exec(call) ?? []
    if (least !== undefined) {
      const bounds = [Number(least), Number(most ?? 0)].sort((a, b) => a - b)
      return [{ slot: `random(${bounds})`, kind: 'text' }]
    }
    const length = /^\$randomString\((\d{0,3})\)$/.exec(call)?.[1]
    if (length !== undefined) return randomText(Number(length || 10))
    const variable = envName(name)
    const doubt = `${name} came from a processor, a plugin or the command line: set ${variable}, or use variables or data`
    return [this.#values.fromEnv(variable, doubt)]
  }
}

/** As long as Artillery's: a letter, then digits, in pieces that `random` can draw. */
function randomText(length: number): Value[] {
  const doubt = '$randomString is a letter and random digits here'
  const parts: Value[] = [{ ...literalValue('r'.slice(0, Math.min(1, length))), doubt }]
  for (let left = length - 1; left > 0; left -= 9) {
    const digits = Math.min(left, 9)
    parts.push({ slot: `random(${10 ** (digits - 1)},${10 ** digits - 1})` })
  }
  return parts
}
