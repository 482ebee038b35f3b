/** Writes what flags say into the document of a suite. Places in it stay the same, and so do those that errors name. */

import type { SuiteSource } from '../../../api/ports/node-port.ts'
import { type Problem, VajraError } from '../../../base/errors.ts'
import { targetsOf } from '../../../node/firing/allow-target.ts'
import { readDocument } from '../../../reading/suites/document.ts'
import { laidOutAs } from '../../../reading/suites/laid-out.ts'
import { parseSuite } from '../../../reading/suites/parse.ts'
import { CODE_TASK } from '../../../suite/contents/code-spec.ts'
import type { Suite } from '../../../suite/contents/spec.ts'
import { exactJson } from '../../../suite/notation/exact-json.ts'
import { isMap, type RawMap } from '../../../suite/notation/raw.ts'
import { closest } from '../../../suite/notation/suggest.ts'
import { entriesOf, readEntry } from '../../../suite/steps/environment.ts'
import type { AddressValue } from '../../../suite/templates/addresses.ts'
import { namesIn, parseTemplate } from '../../../suite/templates/template.ts'
import { type Environment, optionError } from '../../flags/settings.ts'
import type { OverrideSettings } from './override-flags.ts'
import { parsePresuming } from './presumed-tasks.ts'
import { refuse } from './refusal.ts'
import { unknownValue, writeAddresses } from './written-addresses.ts'
import { type WrittenPlaces, writeLoads } from './written-load.ts'
import { writtenTracing } from './written-tracing.ts'

type Values = ReadonlyMap<string, string>

export interface WrittenSuite {
  readonly source: SuiteSource
  /** What somebody should know, a sentence each. */
  readonly notices: readonly string[]
}

/** See `withOverrides`. */
export function writeOverrides(
  source: SuiteSource,
  settings: OverrideSettings,
  environment: Environment,
): WrittenSuite {
  const read = readDocument(source)
  if (!read.ok || !isMap(read.value)) return { source, notices: [] }
  const before = read.value
  const written: WrittenPlaces = new Map()
  const ofTarget = valueOfTarget(before, settings)
  const given: Values = new Map([...ofTarget, ...settings.env])
  if (settings.target !== undefined) written.set('target', 'flag --target')
  const target = settings.target ?? before.target
  const filled = filledTarget(target, before.env, given, environment)
  const known: Values = new Map([...given, ...filled.values])
  const hasTarget = target !== undefined
  const addresses = writeAddresses(before, hasTarget, addressValue(before, hasTarget, known, environment))
  if (addresses.problems.length > 0) refuse(addresses.problems, (path) => written.get(path), source)
  const notices = hasCode(before) ? [] : unusedValues(given, { ...before, target })
  const document: RawMap = {
    ...writeLoads(addresses.document, settings, written, notices),
    ...(hasTarget && { target: filled.target }),
    ...writtenTracing(settings.trace, before.tracing),
    // One name has one value: what addresses have taken from here is what other templates get on the nodes.
    env: writtenEnvironment(
      settings.target === undefined ? addresses.document : withoutReplaced(addresses.document, target),
      new Map([...known, ...addresses.values]),
    ),
  }
  if (exactJson(document) === exactJson(before)) return { source, notices }
  const changed: SuiteSource = { ...source, text: laidOutAs(document, source.text), format: 'json' }
  const parsed = parsePresuming(changed)
  if (!parsed.ok) refuse(parsed.problems, (path) => written.get(path), source)
  if (settings.target === undefined) return { source: changed, notices }
  if (!hasCode(document) && ofTarget.size === 0) refuseUselessTarget(document, [...addresses.values.keys()])
  return { source: changed, notices: [...notices, ...otherTargets(parsed.suite, String(filled.target))] }
}

/** Which values and URLs a script uses, nobody knows before it runs. */
function hasCode({ scenarios }: RawMap): boolean {
  return Array.isArray(scenarios) && scenarios.some((one: unknown) => isMap(one) && one[CODE_TASK] !== undefined)
}

/** Where URLs begin with the variable that is all of the target, `--target` is the value of that, unless `-e` gives one. */
function valueOfTarget(document: RawMap, { target, env }: OverrideSettings): Values {
  const name = /^\{\{\s*env\.(\w+)\s*\}\}$/.exec(String(document.target))?.[1]
  if (name === undefined || target === undefined || target.includes('{{') || new Map(env).has(name)) return new Map()
  const value = target.replace(/\/$/, '')
  return writeAddresses(document, true, (one) => (one === name ? value : undefined)).values
}

/** The target with values in the place of `{{env.NAME}}`. What else is in braces is left for the check of the suite. */
function filledTarget(
  target: unknown,
  env: unknown,
  given: Values,
  environment: Environment,
): { readonly target: unknown; readonly values: Values } {
  const parsed = typeof target === 'string' ? parseTemplate(target) : undefined
  const values = new Map<string, string>()
  const asItIs = { target, values }
  if (!parsed?.ok) return asItIs
  const own = new Map(entriesOf(env).map(({ name, value }) => [name, value]))
  const problems: Problem[] = []
  let text = ''
  for (const part of parsed.parts) {
    if (typeof part === 'string') {
      text += part
      continue
    }
    const name = /^env\.(.+)$/.exec(part.name)?.[1]
    if (name === undefined || part.form !== null) return asItIs
    // An empty variable is how compose files and CI say "not set".
    const value = given.get(name) ?? own.get(name) ?? (environment[name] || undefined)
    if (value === undefined) {
      problems.push(unknownValue(name, 'target'))
      continue
    }
    values.set(name, value)
    text += value
  }
  if (problems.length > 0) throw new VajraError('SUITE_INVALID', 'the suite has no target', { problems })
  return { target: text, values }
}

/**
 * What addresses beside the target are filled in with. What a URL begins with may lead each node elsewhere, where that has
 * a value of its own and there is a target to be relative to.
 */
function addressValue({ env }: RawMap, hasTarget: boolean, given: Values, environment: Environment): AddressValue {
  const own = new Map(entriesOf(env).map(({ name, value }) => [name, value]))
  return (name, isLink) => {
    const known = given.get(name) ?? own.get(name)
    if (known !== undefined || (isLink && hasTarget && own.has(name))) return known
    return environment[name] || undefined
  }
}

/** The suite without the variables that only the target has named whose place a flag has taken: no node has to have them. */
function withoutReplaced(document: RawMap, target: unknown): RawMap {
  const { env, target: replaced, ...rest } = document
  if (!Array.isArray(env)) return document
  const named = namesIn({ ...rest, target })
  const gone = new Set([...namesIn({ replaced })].filter((name) => !named.has(name)))
  const isGone = (entry: unknown) => typeof entry === 'string' && gone.has(`env.${readEntry(entry).name}`)
  return { ...document, env: env.filter((entry) => !isGone(entry)) }
}

/** `env` of the suite with those values that it has a use for. */
function writtenEnvironment(document: RawMap, values: Values): unknown {
  const { env = [], target: _, ...rest } = document
  if (!Array.isArray(env) || values.size === 0) return document.env
  const entries = env.map((entry: unknown) => {
    const name = typeof entry === 'string' ? readEntry(entry).name : ''
    return values.has(name) ? `${name}=${values.get(name)}` : entry
  })
  const listed = new Set(entriesOf(env).map(({ name }) => name))
  const named = namesIn(rest)
  const missing = [...values].filter(([name]) => !listed.has(name) && (hasCode(document) || named.has(`env.${name}`)))
  const all = [...entries, ...missing.map(([name, value]) => `${name}=${value}`)]
  return all.length === 0 ? document.env : all
}

/** Values that nothing names: mostly a slip of the pen. */
function unusedValues(given: Values, document: RawMap): string[] {
  const named = [...namesIn(document)].flatMap((name) => /^env\.(.+)$/.exec(name)?.[1] ?? [])
  const known = [...new Set([...named, ...entriesOf(document.env).map(({ name }) => name)])]
  return [...given.keys()]
    .filter((name) => !known.includes(name))
    .map((name) => {
      const near = closest(name, known)
      const isReference = new RegExp(`\\benv:${name}\\b`).test(exactJson(document))
      const why = isReference
        ? `env:${name} is a credential, which each node takes from its own environment`
        : near === undefined
          ? `the suite does not name {{env.${name}}}`
          : `did you mean ${near}?`
      return `-e ${name} is not used: ${why}`
    })
}

/** Where the suite goes beside the target that a user has named: it may be what that was to keep it from. */
function otherTargets(suite: Suite, target: string): readonly string[] {
  const others = targetsOf(suite).filter((origin) => origin !== new URL(target).origin)
  return others.length === 0
    ? []
    : [`--target leaves whole URLs as they are: the suite also goes to ${others.join(', ')}`]
}

/** A target that no URL is relative to: the load would go where the suite says, and not where the user does. */
function refuseUselessTarget({ target: _, ...others }: RawMap, variables: readonly string[]): void {
  if (!parseSuite({ text: exactJson(others), format: 'json' }).ok) return
  const message = 'the suite has whole URLs only, which lead where they say'
  const hint =
    variables.length === 0
      ? 'write them as paths in the suite, such as /products'
      : `in place of --target, give ${variables.map((name) => `-e ${name}=…`).join(' or ')}`
  throw optionError([{ path: 'flag --target', message, hint }])
}
