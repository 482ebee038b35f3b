/** JMeter's test plans (`.jmx`). */

import type { Importer, Written } from '../common/importer.ts'
import { namesOf } from './answers/extractors.ts'
import { tellExcessOfPlan } from './excess.ts'
import {
  descendants,
  type Element,
  entries,
  isGroup,
  isOn,
  readPlan,
  refusal,
  said,
  type Tag,
} from './plan/elements.ts'
import { weightOf } from './plan/flow.ts'
import { Ledger } from './plan/ledger.ts'
import type { Reading } from './plan/reading.ts'
import { Values } from './plan/values.ts'
import { titleOf } from './samplers.ts'
import { choresOf, scenarioOf } from './scenarios.ts'
import { loadOf, seconds } from './timing/loads.ts'

export const importer: Importer = {
  name: 'jmeter',
  title: 'JMeter test plan',
  recognises: ({ text }) =>
    (text.trimStart().startsWith('<') ? /<jmeterTestPlan/ : /^<jmeterTestPlan/m).test(text.slice(0, 8192)),
  read(file, context) {
    const plan = readPlan(file.text)
    const values = new Values(new Set(descendants(plan).flatMap(namesOf)))
    const ledger = new Ledger(context.remarks)
    const reading: Reading = {
      plan,
      context,
      ledger,
      values,
      data: {},
      thresholds: {},
      files: new Map(),
      sets: [],
      visits: 0,
    }
    defineVariables(reading)

    const groups = plan.children.filter(isGroup)
    const isChore = ({ kind }: Element) => kind === 'SetupThreadGroup' || kind === 'PostThreadGroup'
    // A suite needs a scenario, so a plan of nothing but preparations has those as its load.
    const main = groups.every(isChore) ? groups : groups.filter((group) => !isChore(group))
    const chores = (kind: string) =>
      groups.filter((group) => group.kind === kind && !main.includes(group)).flatMap((one) => choresOf(one, reading))
    const isSequential = isOn(plan, 'TestPlan.serialize_threadgroups') && main.length > 1
    const setup = chores('SetupThreadGroup')
    const scenarios = scenariosOf(main, isSequential, reading)
    const teardown = chores('PostThreadGroup')
    if (scenarios.length === 0) {
      const message = 'no thread group that is enabled and has threads sends an HTTP request'
      throw refusal(message, 'enable one in JMeter; for other protocols see docs/protocols.md', plan.line)
    }
    ledger.close(plan)

    const filled = <T extends object>(value: T) => (Object.keys(value).length > 0 ? value : undefined)
    const suite = {
      name: titleOf(plan),
      target: reading.target,
      mode: isSequential ? 'sequential' : undefined,
      env: filled([...values.env].map(([name, value]) => (value === undefined ? name : `${name}=${value}`))),
      variables: filled(values.variables),
      data: filled(reading.data),
      setup: filled(setup),
      scenarios,
      teardown: filled(teardown),
      thresholds: filled(reading.thresholds),
    }
    tellExcessOfPlan(suite, reading)
    return { suite, files: reading.files }
  },
}

/** JMeter reads all user-defined variables before the start, from top to bottom, wherever they stand. */
function defineVariables({ plan, values, ledger }: Reading): void {
  const define = (all: readonly Tag[]) => {
    for (const one of all) values.define(said(one, 'Argument.name').trim(), said(one, 'Argument.value'))
  }
  define(entries(plan, 'TestPlan.user_defined_variables', 'Arguments.arguments'))
  for (const element of descendants(plan).filter(({ kind }) => kind === 'Arguments')) {
    define(entries(element, 'Arguments.arguments'))
    ledger.took(element, values.variables)
  }
}

function scenariosOf(groups: readonly Element[], isSequential: boolean, reading: Reading): Written[] {
  const { values, ledger } = reading
  Object.assign(values, { extracted: new Map(), given: new Map() })
  const loads = groups.map((group) => values.noting((doubts) => loadOf(group, reading, doubts)))
  const allUsers = loads.reduce((all, [shaped]) => all + (shaped?.users ?? 0), 0)
  return groups.flatMap((group, index) => {
    const [shaped, doubts] = loads[index]!
    const scenario = shaped && scenarioOf(group, shaped, isSequential ? shaped.users : allUsers, reading)
    if (shaped === undefined || scenario === undefined) {
      ledger.drop(group, shaped === undefined ? 'it has no threads, or no time' : 'it sends no HTTP request')
      return []
    }
    const { load } = shaped
    if (isSequential && 'users' in load && load.duration === undefined) {
      load.duration = seconds(Math.max(30, Number(load.iterationsPerUser ?? 1) * weightOf(group, reading)))
      doubts.push('the next scenario begins when this duration is over, which is a guess: say how long the users need')
    }
    ledger.took(group, load, doubts)
    return [scenario]
  })
}
