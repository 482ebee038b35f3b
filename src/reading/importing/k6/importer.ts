/** Tests of k6: `options` become the suite, plain functions its steps, and all others a script beside it. */

import { LIMITS } from '../../../base/limits.ts'
import type { Draft, ImportContext, Importer, Written } from '../common/importer.ts'
import { Remarks } from '../common/remarks.ts'
import { durationOf, millisecondsOf } from './code/names.ts'
import { Reader } from './code/reader.ts'
import { readSources, refusal, type Source } from './code/syntax.ts'
import { type Fields, isSimple, NotPlain, notPlain, settled } from './code/values.ts'
import { holdToUsers } from './options/busy-users.ts'
import { type Planned, readPlans } from './options/loads.ts'
import { readSettings, type Settings } from './options/settings.ts'
import { withStarts } from './options/starts.ts'
import { type OwnMetrics, readThresholds } from './options/thresholds.ts'
import { Rewrite, stemOf } from './script/rewrite.ts'
import { Journey } from './steps/journey.ts'
import { Slots } from './steps/slots.ts'

const IMPORTS_K6 = /^[ \t]*(import\b.{0,300}|\} ?)from ?['"]k6(\/[\w/-]+)?['"]|^export (const|let) options\b/m
const CHORES = ['setup', 'teardown']
const DIFFERENCES =
  'unlike in k6, a check that does not hold fails its request, a request has 30s unless it says otherwise and goes by HTTP/1.1, and redirects lead only to hosts that the suite names'

interface Test {
  readonly sources: readonly Source[]
  readonly reader: Reader
  readonly exported: Fields
  readonly settings: Settings
  readonly plans: readonly Planned[]
}

/** What the functions have become. */
interface Work extends Draft {
  /** For each plan. */
  readonly scenarios: readonly Written[]
  readonly metrics: OwnMetrics
}

export const importer: Importer = {
  name: 'k6',
  title: 'k6 script',
  recognises: ({ text }) => IMPORTS_K6.test(text) && !/from ['"]vajra-mesh/.test(text),
  read(file, context) {
    const { remarks } = context
    const sources = readSources(file, context)
    const reader = new Reader()
    const exported = new Map(reader.exportsOf(sources[0]!))
    const given = exported.get('options')
    const options: Fields = given instanceof Map ? given : new Map()
    const settings = readSettings(options, remarks)
    for (const name of settings.skipped) exported.delete(name)
    const { plans, mode, delays } = withStarts(callable(readPlans(given, remarks), exported, sources[0]!), remarks)
    if (exported.has('handleSummary')) remarks.leftOut('handleSummary', 'reports are written by -o, as -o html=FILE')
    const work = workOf({ sources, reader, exported, settings, plans }, context)
    const scenarios = plans.map((plan, index) => {
      const tags = { ...settings.tags, ...plan.tags }
      if (reader.doubt)
        remarks.comment(plan.load, `the code at ${reader.doubt.place} was not followed: it may change this`)
      if (plan.isRate && settings.pacing) holdToUsers(plan.load, millisecondsOf(settings.pacing), remarks)
      return Object.assign(work.scenarios[index]!, {
        pacing: plan.isRate ? undefined : settings.pacing,
        cookies: plan.isRate || settings.keepsCookies ? undefined : 'iteration',
        tags: Object.keys(tags).length > 0 ? tags : undefined,
        delayAfter: delays?.get(plan),
      })
    })
    const stops = plans.map(({ gracefulStop }) => gracefulStop ?? 30_000)
    const { teardown, ...before } = work.suite
    const suite = {
      name: stemOf(sources[0]!.path),
      mode,
      gracefulStop: Math.max(...stops) === 30_000 ? undefined : durationOf(Math.max(...stops)),
      ...settings.suite,
      ...before,
      scenarios,
      teardown,
      thresholds: readThresholds(options.get('thresholds'), scenarios, work.metrics, remarks),
    }
    if (new Set(stops).size > 1) remarks.comment(scenarios, "all have the longest of the scenarios' gracefulStop")
    if (work.files === undefined) remarks.comment(suite, DIFFERENCES, 'scenarios')
    return { suite, ...(work.files && { files: work.files }) }
  },
}

function callable(plans: readonly Planned[], exported: Fields, { path }: Source): readonly Planned[] {
  if (plans.length > LIMITS.scenarios)
    throw refusal(path, `it has more than ${LIMITS.scenarios} scenarios`, 'import a part of it')
  const lacking = plans.find(({ exec }) => !exported.has(exec))
  if (lacking === undefined) return plans
  const message = `it exports no function for the scenario ${lacking.name}`
  throw refusal(path, message, 'import the file that `k6 run` is given, with `scenarios` and their `exec` written out')
}

function workOf(test: Test, context: ImportContext): Work {
  const { remarks } = context
  // Told only if all of it is plain: what `setup` returns is of one kind for all scenarios.
  const own = new Remarks()
  try {
    const work = asSteps(test, own)
    remarks.carried(own.whole)
    remarks.changed += own.changed
    remarks.looks.push(...own.looks)
    remarks.leftOuts.push(...own.leftOuts)
    return work
  } catch (error) {
    if (!(error instanceof NotPlain)) throw error
    return asScript(test, error, context)
  }
}

function asSteps({ reader, exported, settings, plans }: Test, remarks: Remarks): Work {
  if (reader.doubt !== undefined) throw reader.doubt
  const slots = new Slots()
  const context = { reader, slots, settings, remarks }
  const chore = (name: string, given: unknown) => {
    const journey = exported.has(name) ? new Journey(context, exported.get(name), given) : undefined
    if (journey?.pause !== undefined) notPlain(`a pause at the end of ${name}`)
    if (journey && Object.keys(slots.variables).length > 0 && name === 'setup') notPlain('a number that setup draws')
    return journey
  }
  const setup = chore('setup', undefined)
  for (const step of setup?.requests ?? []) slots.ofSetup.add(step)
  const teardown = chore('teardown', setup?.result)
  const journeys = plans.map(({ exec, env }) => {
    slots.fixed = env
    const journey = new Journey(context, exported.get(exec), setup?.result)
    return journey.steps.length > 0 ? journey : notPlain('a function without requests')
  })
  // Not before all are known to be plain: a script keeps its pauses.
  const scenarios = plans.map(({ name, load, isRate }, index) => {
    const { steps, pause, thinking } = journeys[index]!
    if (pause !== undefined && isRate) holdToUsers(load, thinking + (pause[0] + pause[1]) / 2, remarks)
    else if (pause !== undefined) {
      load.thinkTime = durationOf((pause[0] + pause[1]) / 2)
      if (pause[0] !== pause[1]) {
        remarks.whole--
        remarks.look(load, 'the mean of a pause that was drawn', 'thinkTime')
      }
    }
    return { name, load, steps }
  })
  const env = [...slots.env].map(([name, value]) => (value === undefined ? name : `${name}=${value}`))
  const suite = {
    target: slots.target,
    env: env.length > 0 ? env : undefined,
    variables: Object.keys(slots.variables).length > 0 ? slots.variables : undefined,
    setup: setup?.steps.length ? setup.steps : undefined,
    teardown: teardown?.steps.length ? teardown.steps : undefined,
  }
  return { suite, scenarios, metrics: new Map() }
}

function asScript({ sources, exported, settings, plans }: Test, why: NotPlain, context: ImportContext): Work {
  const { remarks } = context
  const { entry, files, env, metrics, warnings } = new Rewrite(
    sources,
    CHORES.filter((name) => exported.has(name)),
    context,
  )
  const scenarios = plans.map(({ name, load, exec, env: own }) => {
    const values = [...own].flatMap(([key, value]) => {
      env.delete(key)
      if (!isSimple(value)) warnings.add(`env.${key} of the scenario has the script's default`)
      if (isSimple(settled(value))) return [[key, String(settled(value))]]
      remarks.leftOut(
        `options.scenarios.${name}.env.${key}`,
        'it is computed: give it in `parameters.env` of the script',
      )
      return []
    })
    const parameters = {
      ...(exec !== 'default' && { exec }),
      ...(values.length > 0 && { env: Object.fromEntries(values) }),
      ...(settings.redirects !== 10 && { redirects: settings.redirects }),
      ...(settings.userAgent !== undefined && { userAgent: settings.userAgent }),
    }
    const scenario = { name, load, script: Object.keys(parameters).length > 0 ? { file: entry, parameters } : entry }
    const reason = `steps cannot say ${why.message}${why.place ? ` (${why.place})` : ''}`
    remarks.look(
      scenario,
      `your own code, since ${reason}. Its groups and tags are not measured, and --target is refused: give its variables with -e`,
      'script',
    )
    return scenario
  })
  for (const warning of warnings) remarks.comment(scenarios[0]!, warning, 'script')
  return { suite: { env: env.size > 0 ? [...env] : undefined }, scenarios, files, metrics }
}
