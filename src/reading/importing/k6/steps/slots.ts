/** Where the values of templates come from: the environment, earlier answers, and numbers that are drawn. */

import { isSecretName } from '../../../../suite/notation/references.ts'
import type { Written } from '../../common/importer.ts'
import { Derived, Draw, Given, notPlain, Part, type Value, Variable } from '../code/values.ts'

/** Templates have them already. */
const TAKEN = 'iteration user node random randomItem uuid now sha256 hmac base64 base64url env setup data request'

export class Slots {
  /** By name, with the value that the suite gives it. */
  readonly env = new Map<string, string | undefined>()
  readonly variables: Written = {}
  readonly ofSetup = new Set<Written>()
  /** The first address that the environment has a part in, up to its path. */
  target: string | undefined
  /** `env` of the scenario that is being read. */
  fixed: ReadonlyMap<string, Value> = new Map()
  readonly #taken = new Set(TAKEN.split(' '))
  readonly #names = new Map<object, Map<string, string>>()

  /**
   * What stands between the braces.
   *
   * @param asJson whether a part of an answer is to keep its type
   */
  nameOf(value: Value, asJson = false): string {
    if (value instanceof Variable && !(value instanceof Derived)) return this.#variable(value)
    if (value instanceof Given && value.path === '__ITER') return 'iteration'
    if (value instanceof Draw && value.isWhole && value.span >= 1) {
      const name = this.#name(value, '', 'number')
      this.variables[name] = `{{random(${value.least},${value.least + value.span - 1})}}`
      return name
    }
    if (!(value instanceof Part) || /^(|headers|timings)$/.test(value.from)) {
      return notPlain(value instanceof Given ? `\`${value.path.replaceAll(' ', '.')}\`` : 'a computed value')
    }
    const { step, from } = value
    const word =
      from
        .replace(/^\w+:/, '')
        .match(/[a-z][\w-]*/gi)
        ?.at(-1) ?? 'value'
    const ending = asJson ? 'Json' : ''
    const name = this.#name(step, ending + from, word.replaceAll('-', '_').slice(0, 40) + ending)
    step.extract = { ...(step.extract as Written), [name]: asJson ? { from, asJson } : from }
    return this.ofSetup.has(step) ? `setup.${name}` : name
  }

  /** The variable that takes the place of a secret; another for each value. */
  secret(key: string, value: string): string {
    const word = key.replace(/\W/g, '_').replace(/^\d/, '_$&').toUpperCase()
    return this.#name(this, `${word}=${value}`, word)
  }

  #variable({ name, fallback }: Variable): string {
    if (this.fixed.has(name)) notPlain('a variable of one scenario')
    if (!/^[a-z_]\w*$/i.test(name)) notPlain('the name of a variable')
    const value = fallback === undefined || isSecretName(name) ? undefined : String(fallback)
    if (this.env.has(name) && this.env.get(name) !== value) notPlain('a variable with two defaults')
    this.env.set(name, value)
    return `env.${name}`
  }

  #name(of: object, key: string, wanted: string): string {
    const names = this.#names.get(of) ?? new Map<string, string>()
    this.#names.set(of, names)
    let name = names.get(key)
    if (name !== undefined) return name
    name = wanted
    for (let count = 2; this.#taken.has(name); count++) name = `${wanted}${count}`
    this.#taken.add(name)
    names.set(key, name)
    return name
  }
}
