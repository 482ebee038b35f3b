/** A script of Artillery as a suite: its phases are the load of one scenario, and its scenarios the parts of a mix. */

import { VajraError } from '../../../base/errors.ts'
import { LIMITS } from '../../../base/limits.ts'
import { isMap, mapOf } from '../../../suite/notation/raw.ts'
import type { Draft, ForeignFile, ImportContext, Importer, Written } from '../common/importer.ts'
import type { Remarks } from '../common/remarks.ts'
import { textOf } from '../common/text-of.ts'
import { type FlowReading, stepsOf } from './flow.ts'
import { loadOf } from './load.ts'
import { CODE_ADVICE, type Fields, listOf, merged, numberOf, tellOthers, timeOf, writtenTime } from './script.ts'
import { Templates } from './templates.ts'
import { thresholdsOf } from './thresholds.ts'
import { literalValue, type Value, Values } from './values.ts'

const CONFIG_KEYS = [
  ...['target', 'phases', 'environments', 'variables', 'payload', 'defaults', 'http', 'ws', 'tls', 'timeout'],
  ...['ensure', 'plugins', 'processor', 'engine'],
]
/** Reports have the figures of each step anyway. */
const PLUGINS = ['expect', 'ensure', 'metrics-by-endpoint']
const MOST_ENTRIES = 2000

export const importer: Importer = {
  name: 'artillery',
  title: 'Artillery script',
  recognises({ data, text }) {
    // So that one that is no YAML is told as that.
    if (data === undefined) return /^config:/m.test(text) && /^[ -]+flow:/m.test(text)
    const { config, scenarios } = mapOf(data)
    if (listOf(scenarios).some((one) => 'flow' in mapOf(one))) return true
    return ['target', 'phases', 'environments'].some((key) => key in mapOf(config))
  },
  read,
}

function refusal(path: string, message: string, hint: string, others: Remarks['leftOuts'] = []): VajraError {
  const problems = [
    { path, message, hint },
    ...others.slice(0, 20).map(({ place, text }) => ({ path: place, message: text })),
  ]
  return new VajraError('SUITE_INVALID', `${path || 'the script'} ${message}`, { hint, problems })
}

function read(file: ForeignFile, context: ImportContext): Draft {
  const { remarks } = context
  if (!isMap(file.data)) throw refusal('', 'is no map in YAML or JSON', 'see that Artillery itself reads it')
  const script = file.data
  if (hasCircle([script, ...context.others.map(({ data }) => data)])) {
    throw refusal('', 'has an alias within what it stands for', 'write that part out')
  }
  const config = configOf(script, context)
  const values = new Values(context)
  for (const flow of [script.before, ...listOf(script.scenarios), script.after]) values.noteCaptures(textOf(flow))
  const suite: Written = {}
  const isWhole = config.target === undefined && !/"ur[li]":"(\/|\{\{ *target)/.test(textOf(script))
  const basePath = isWhole ? '' : addTarget(suite, config, values, remarks)
  const reading = readingOf(config, basePath, values, context)
  const setup = onceOf(script, 'before', reading)
  for (const [name, value] of setup.scope) {
    if (values.scope.get(name) !== value) values.scope.set(name, ofSetup(value))
  }
  const { parts, share } = partsOf(script, config, reading)
  const teardown = onceOf(script, 'after', reading)
  const [first] = parts
  if (first === undefined) {
    const hint =
      'flows of the engines http and ws are imported; give the script first, and a file with its config after it'
    throw refusal('scenarios', 'has nothing that can be carried over', hint, remarks.leftOuts)
  }
  const load = loadOf(config.phases, share, remarks)
  const thresholds = thresholdsOf(config.ensure ?? mapOf(config.plugins).ensure, remarks)
  // With the plugin, an expectation that fails decides Artillery's exit code.
  if (reading.expects && textOf(parts).includes('"expect":')) thresholds.checks_failed ??= ['count==0']
  const { rejectUnauthorized, ...tls } = mapOf(config.tls)
  if (rejectUnauthorized === false) suite.tls = { insecure: true }
  tellOthers(remarks, tls, [], 'config.tls')
  tellOthers(remarks, script, ['config', 'scenarios', 'before', 'after'], '')
  const scenario =
    parts.length === 1 ? { name: first.name, load, steps: first.steps } : { name: 'users', load, mix: parts }
  // Each of Artillery's users connects anew, unless they share a pool.
  if (mapOf(config.http).pool === undefined) suite.connections = 'perIteration'
  const sections = {
    // Those that headers refer to are looked up by the nodes, and are no values.
    env: [...values.env].filter((name) =>
      textOf([suite, values.variables, setup.steps, parts, teardown.steps]).includes(`env.${name}}}`),
    ),
    variables: values.variables,
    data: values.data,
    setup: setup.steps,
    scenarios: [scenario],
    teardown: teardown.steps,
    thresholds,
  }
  for (const [key, section] of Object.entries(sections)) if (Object.keys(section).length > 0) suite[key] = section
  return { suite, files: values.files, secrets: values.secrets }
}

function hasCircle(data: unknown): boolean {
  try {
    JSON.stringify(data)
    return false
  } catch {
    return true
  }
}

/** Those of further files over that of the script, as `--config` lays them, and the environment over all. */
function configOf(script: Fields, { others, environment, remarks }: ImportContext): Fields {
  const configs = [script.config, ...others.map(({ data }) => mapOf(data).config)].map(mapOf)
  const config = mapOf(configs.reduce(merged, {}))
  const environments = mapOf(config.environments)
  const names = Object.keys(environments)
  const choice = names.length > 0 ? `name one with --environment: ${names.join(', ')}` : 'leave out --environment'
  if (environment !== undefined && !names.includes(environment)) {
    throw refusal('config.environments', `has none that is called ${environment}`, choice)
  }
  // Which of several is fired at is not for a guess.
  if (environment === undefined && config.target === undefined && names.length > 1) {
    throw refusal('config', 'has its target in environments', choice)
  }
  const chosen = environment ?? (config.target === undefined ? names[0] : undefined)
  for (const name of names.filter((one) => one !== chosen)) {
    remarks.leftOut(`config.environments.${name}`, `is taken with --environment ${name}`)
  }
  const whole = mapOf(merged(config, chosen === undefined ? {} : mapOf(environments[chosen])))
  tellOthers(remarks, whole, CONFIG_KEYS, 'config')
  tellOthers(remarks, mapOf(whole.plugins), PLUGINS, 'config.plugins')
  if (whole.processor !== undefined) remarks.leftOut('config.processor', `is code: ${CODE_ADVICE}`)
  return { ...whole, environments: chosen }
}

/** @returns what stands before the paths of requests */
function addTarget(suite: Written, config: Fields, values: Values, remarks: Remarks): string {
  const templates = new Templates(values, values.scope)
  const written = config.target === undefined ? '{{ $env.TARGET }}' : textOf(config.target).trim()
  const target = templates.text(written).replace(/^(https?):\/?(?=[^/])/, '$1://')
  const [, origin = target, path = ''] = /^((?:\w+:\/\/)?[^/]*)(.*)$/s.exec(target) ?? []
  suite.target = origin.replace(/^ws/, 'http')
  // Its value may have a path, which a relative URL would lose.
  const isVariable = config.target !== undefined && /^\{\{env\.\w+\}\}$/.test(origin)
  if (config.target === undefined) templates.doubts.push('the script has no target: set TARGET, or give --target')
  else if (origin.startsWith('{{') && !isVariable)
    templates.doubts.push('a path in its value is not put before URLs that begin with /')
  if (path.endsWith('/'))
    templates.doubts.push('Artillery sent the / at the end of the target and that of a URL both; here it is one')
  if (templates.doubts.length > 0) remarks.look(suite, templates.doubts.join('; '), 'target')
  if (!target.includes('{{')) values.scope.set('target', literalValue(target))
  if (isVariable) return written.replace(/\/$/, '')
  return (/^(?:\w+:\/+)?[^/]*(.*)$/s.exec(written)?.[1] ?? '').replace(/\/$/, '')
}

function readingOf(config: Fields, basePath: string, values: Values, context: ImportContext): FlowReading {
  const { remarks, pathOf } = context
  if (config.environments !== undefined) values.scope.set('$environment', literalValue(config.environments))
  for (const [index, one] of listOf(config.payload).entries()) values.addPayload(one, `config.payload[${index}]`)
  const variables = Object.entries(mapOf(config.variables))
  if (variables.length > LIMITS.variables) {
    throw refusal('config.variables', `has more than ${LIMITS.variables}`, 'put them into a payload')
  }
  for (const [name, value] of variables) {
    values.addVariable(name, value, (text, doubts) => {
      const templates = new Templates(values, new Map())
      const filled = templates.text(text.replace(/\{\{\s*\$uuid\s*\}\}/g, '{{ $randomString(32) }}'))
      doubts.push(...templates.doubts)
      return filled
    })
  }
  const http = mapOf(config.http)
  const defaults = { ...mapOf(config.defaults), ...mapOf(http.defaults) }
  tellOthers(remarks, http, ['timeout', 'defaults', 'extendedMetrics'], 'config.http')
  tellOthers(remarks, defaults, ['headers', 'cookie', 'strictCapture', 'think'], 'config.defaults')
  const timeout = writtenTime(timeOf(config.timeout ?? http.timeout) || 10_000)
  const plugins = mapOf(config.plugins)
  return {
    remarks,
    values,
    scope: values.scope,
    defaults: { basePath, headers: mapOf(defaults.headers), cookie: mapOf(defaults.cookie), timeout, pathOf },
    strictCapture: defaults.strictCapture !== false,
    jitter: mapOf(defaults.think).jitter,
    expects: 'expect' in plugins,
    expects200: textOf(mapOf(plugins.expect).expectDefault200) === 'true',
    expectsEnd: mapOf(plugins.expect).reportFailuresAsErrors === true,
    budget: { left: MOST_ENTRIES },
  }
}

function ofSetup(value: Value): Value {
  const part = (path: string) => {
    const inner = value.part?.(path)
    return inner && ofSetup(inner)
  }
  const { typed } = value
  return { ...value, slot: `setup.${value.slot}`, part, ...(typed && { typed: () => ofSetup(typed()) }) }
}

function onceOf(script: Fields, key: 'before' | 'after', reading: FlowReading) {
  const section = mapOf(script[key])
  const scope = new Map(reading.scope)
  tellOthers(reading.remarks, section, ['flow', 'name'], key)
  return { steps: stepsOf(section.flow, `${key}.flow`, { ...reading, scope }), scope }
}

/** The scenarios that are carried over, and their share of all arrivals. */
function partsOf(script: Fields, config: Fields, reading: FlowReading): { parts: Written[]; share: number } {
  const { remarks } = reading
  const isSocket = /^wss?:/.test(textOf(config.target))
  let lost = 0
  const parts = listOf(script.scenarios).flatMap((one, index) => {
    const scenario = mapOf(one)
    const place = `scenarios[${index}]`
    const weight = numberOf(scenario.weight) ?? 1
    const engine = textOf(scenario.engine ?? config.engine ?? (isSocket ? 'ws' : 'http'))
    if (weight === 0 || (engine !== 'http' && engine !== 'ws')) {
      remarks.leftOut(
        place,
        weight === 0 ? 'has the weight 0' : `is for the engine ${engine}: only http and ws are imported`,
      )
      lost += weight
      return []
    }
    if (scenario.weight !== undefined && numberOf(scenario.weight) === undefined) {
      remarks.leftOut(`${place}.weight`, 'is no literal number: 1 is taken')
    }
    tellOthers(remarks, scenario, ['name', 'weight', 'engine', 'flow'], place)
    const socket = engine === 'ws' ? { ...mapOf(config.ws), target: config.target } : undefined
    const steps = stepsOf(scenario.flow, `${place}.flow`, { ...reading, scope: new Map(reading.scope), socket })
    if (steps.length === 0) {
      remarks.leftOut(place, 'has no request that is carried over')
      lost += weight
    }
    return steps.length === 0 ? [] : [{ weight, name: textOf(scenario.name ?? `scenario ${index + 1}`), steps }]
  })
  const kept = parts.reduce((sum, { weight }) => sum + weight, 0)
  const most = parts.reduce((largest, { weight }) => Math.max(largest, weight), 0)
  const fits = most <= LIMITS.mixWeight && parts.every(({ weight }) => Number.isInteger(weight))
  if (!fits) for (const part of parts) part.weight = Math.max(1, Math.round((part.weight / most) * LIMITS.mixWeight))
  return { parts, share: kept / (kept + lost) }
}
