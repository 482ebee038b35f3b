/** Flags that would not do what whoever gives them thinks. */

import type { SuiteSource } from '../../../api/ports/node-port.ts'
import { isSecretField } from '../../../reading/importing/common/secrets.ts'
import { optionError } from '../../flags/settings.ts'
import type { OverrideSettings } from './override-flags.ts'

/** A warning for each value of `-e` that is called like a secret. */
export function keptSecrets(env: OverrideSettings['env']): string[] {
  return [...new Map(env).keys()]
    .filter(isSecretField)
    .map(
      (name) => `-e ${name} is kept with a run, on the disks of its nodes: set a secret in their environment instead`,
    )
}

/** @throws VajraError OPTION_INVALID where one is named */
export function refuseEnvironment(environment: string | undefined): void {
  if (environment === undefined) return
  const message = 'only scripts of Artillery have environments'
  throw optionError([{ path: 'flag --environment', message, hint: 'give values with -e NAME=VALUE, or a --target' }])
}

/**
 * Code for k6 has whole URLs only, so its load would go where it says. It is known by the module that an import gives it,
 * which its bundle names.
 *
 * @throws VajraError OPTION_INVALID
 */
export function refuseTargetOfK6({ files }: SuiteSource): void {
  for (const [name, bytes] of files ?? []) {
    const code = name.endsWith('.vajra.js') ? new TextDecoder().decode(bytes) : ''
    if (!code.includes('.k6-api.js')) continue
    const [, variable] = /__ENV\.(\w*(?:url|host|target|base)\w*)/i.exec(code) ?? []
    const hint =
      variable === undefined
        ? 'let the code take its address from __ENV.BASE_URL, and give -e BASE_URL=… in place of --target'
        : `in place of --target, give -e ${variable}=…`
    throw optionError([
      { path: 'flag --target', message: `${name} is code for k6, whose URLs lead where they say`, hint },
    ])
  }
}
