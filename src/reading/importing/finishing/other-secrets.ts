/** Secrets that stand outside of credentials, wherever a request or a value of the suite still has them. */

import { LIMITS } from '../../../base/limits.ts'
import { listOf } from '../../../suite/notation/raw.ts'
import { isCredentialHeader } from '../../../suite/notation/references.ts'
import { envName } from '../common/env-name.ts'
import type { Written } from '../common/importer.ts'
import type { Remarks } from '../common/remarks.ts'
import { isSecret, isSecretParameter, replaceFields, replaceParameters } from '../common/secrets.ts'
import { mapOf, partsOf, requestsOf } from './parts.ts'

/** Deeper than a suite may be; aliases of YAML may lead back to themselves. */
const DEEPEST = 32

class Hider {
  /** By name and value. */
  readonly variables = new Map<string, string>()
  readonly #taken: Set<string>
  readonly #remarks: Remarks

  constructor(taken: Iterable<string>, remarks: Remarks) {
    this.#taken = new Set(taken)
    this.#remarks = remarks
  }

  request(http: Written): void {
    if (typeof http.url === 'string') {
      // What is encoded already is given so, and put in as it is.
      const formOf = (value: string) => (/^[\w.~-]+$/.test(value) ? '' : 'raw:')
      http.url = replaceParameters(http.url, (value, name) =>
        isSecretParameter(name, value) ? this.#slot(http, name, value, formOf(value)) : value,
      )
    }
    if (typeof http.body === 'string') {
      http.body = replaceFields(http.body, (value, name) =>
        isSecret(name, value) ? this.#slot(http, name, value) : value,
      )
    }
    const parts = Array.isArray(http.multipart) ? (http.multipart as Written[]) : undefined
    for (const part of parts ?? []) this.within(part, ['value'], http, String(part.name))
    this.within(http, parts ? ['json', 'form'] : ['json', 'form', 'multipart'], http)
  }

  headers(headers: Written): void {
    for (const [name, value] of Object.entries(headers)) {
      if (typeof value === 'string' && !isCredentialHeader(name) && isSecretParameter(name, value))
        headers[name] = this.#slot(headers, name, value)
    }
  }

  /** @param outer the name of what is itself a text or a list */
  within(holder: Written, keys: readonly string[], at: object, outer?: string, depth = 0): void {
    for (const key of depth > DEEPEST ? [] : keys) {
      const [value, name] = [holder[key], outer ?? key]
      if (typeof value === 'string' && isSecret(name, value)) holder[key] = this.#slot(at, name, value)
      if (typeof value !== 'object' || value === null) continue
      this.within(value as Written, Object.keys(value), at, Array.isArray(value) ? name : undefined, depth + 1)
    }
  }

  #slot(at: object, field: string, value: string, form = ''): string {
    if (value.includes('{{') || value.trim() === '') return value
    const identity = `${envName(field)}=${value}`
    if (!this.variables.has(identity) && this.#taken.size >= LIMITS.variables) {
      this.#remarks.comment(at, 'this still has a secret, since there are too many for variables: take them from data')
      return value
    }
    const name = this.variables.get(identity) ?? this.#newName(envName(field))
    this.variables.set(identity, name)
    this.#remarks.comment(at, `a secret is not written here: set ${name} in the environment of the nodes`)
    return `{{${form}env.${name}}}`
  }

  #newName(base: string): string {
    let name = base
    for (let number = 2; this.#taken.has(name); number++) name = `${base}_${number}`
    this.#taken.add(name)
    return name
  }
}

/** @param taken variables of the environment that credentials have */
export function takeOutOtherSecrets(suite: Written, remarks: Remarks, taken: Iterable<string>): void {
  // In place: comments know the list by its identity.
  const env = listOf(suite.env) as string[]
  for (const [index, entry] of env.entries()) {
    const [, name = '', value = ''] = /^(\w+)=(.*)$/s.exec(entry) ?? []
    if (!isSecret(name, value)) continue
    env[index] = name
    remarks.comment(env, `a secret is not written here: set ${name} in the environment of the nodes`)
  }
  const hider = new Hider([...taken, ...env.map((entry) => entry.split('=')[0]!)], remarks)
  const requests = requestsOf(suite)
  for (const http of requests) hider.request(http)
  for (const holder of [...partsOf(suite), ...requests]) hider.headers(mapOf(holder.headers) ?? {})
  const variables = mapOf(suite.variables) ?? {}
  // The items of a list are no templates.
  const texts = Object.keys(variables).filter((name) => typeof variables[name] === 'string')
  hider.within(variables, texts, variables)
  if (hider.variables.size === 0) return
  if (Array.isArray(suite.env)) env.push(...hider.variables.values())
  else suite.env = [...hider.variables.values()]
}
