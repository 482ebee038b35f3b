/**
 * What the iterations of one scenario carry with them on one thread: values for templates, and cookies. Steps that need
 * nothing of it have no part in it, and cost what they would without.
 */

import { randomInt } from 'node:crypto'
import { VajraError } from '../../../base/errors.ts'
import { deriveSeed } from '../../../base/random.ts'
import { AnswerWork } from '../../../suite/answers/answer-work.ts'
import { compileCondition } from '../../../suite/answers/test-value.ts'
import type { Condition, Step } from '../../../suite/contents/journey-spec.ts'
import type { Scenario, Suite } from '../../../suite/contents/spec.ts'
import { MeasureWork } from '../../../suite/measures/measure-work.ts'
import { variableHint } from '../../../suite/notation/references.ts'
import { namesIn, referencesIn } from '../../../suite/templates/template.ts'
import type { Values } from '../../../suite/templates/text.ts'
import { IterationValues, ScenarioValues, type ValueSource } from '../../../suite/templates/values.ts'
import type { StepPort } from '../../../tasks/lane.ts'
import type { NamedValues, PreparedRun } from '../../between/messages.ts'
import { PRODUCER } from '../../between/scenario-rows.ts'
import { loadJars, type MakeJar, UserCookies } from './cookie-jar.ts'
import type { Lacking } from './holding-lane.ts'
import type { IterationWork, StepTimes } from './iteration-work.ts'
import { nodeDigests } from './node-digests.ts'
import { StepWork } from './step-work.ts'
import { KeptValues, StoredValues } from './stored-values.ts'
import type { RunCredentials, TaskModule } from './task-port.ts'

/** The source whose values are those of the setup: `{{setup.token}}`. */
const SETUP = 'setup'

export interface ScenarioWorkOptions {
  readonly suite: Suite
  readonly scenario: Scenario
  readonly node: string
  /** Of the scenario in its run. */
  readonly seed: number
  /** 32 bits by chance, others on each thread that has iterations of the scenario. */
  readonly life: number
  /** Wall clock, in milliseconds since 1970. */
  readonly now: () => number
  /** Environment of the process. */
  readonly environment: Readonly<Record<string, string | undefined>>
  readonly sources: readonly ValueSource[]
  /** Index of the scenario. */
  readonly index: number
  /** Of all scenarios of the run on this thread. */
  readonly stored: StoredValues
  readonly tasks: TaskModule['builtinTasks']
}

export class ScenarioWork implements IterationWork {
  readonly #options: ScenarioWorkOptions
  readonly #values: ScenarioValues
  readonly #conditions: ReadonlyMap<Condition, (values: Values) => boolean>
  /** By ticket. */
  readonly #iterations: (IterationValues | undefined)[] = []
  /** By user, or by ticket where each iteration begins without any. */
  readonly #cookies: (UserCookies | undefined)[] = []
  readonly #ported: readonly boolean[]
  readonly #kept: KeptValues
  /** What it uses, and the scenario that stores it. */
  readonly #used: readonly Lacking[]
  /** Tickets of iterations that have stored what they store. */
  readonly #storedBy = new Set<number>()
  /** Iterations that were run for others. */
  #produced = 0
  #setup: NamedValues = {}
  /** By the references that templates have. */
  readonly #secrets = new Map<string, string>()
  #makeJar: MakeJar | undefined
  #settingUp: Promise<void> | undefined

  constructor(options: ScenarioWorkOptions) {
    this.#options = options
    const { suite, scenario, node, seed, now, environment } = options
    const setup: ValueSource = {
      name: SETUP,
      get: (name) => (Object.hasOwn(this.#setup, name) ? this.#setup[name] : undefined),
    }
    const sources = [...options.sources, setup]
    const own = Object.fromEntries((suite.env ?? []).map((name) => [name, environment[name] ?? '']))
    const env = { ...own, ...suite.environment }
    const variables = suite.variables ?? {}
    const secret = (reference: string): string | undefined => this.#secrets.get(reference)
    this.#values = new ScenarioValues({ node, seed, now, env, variables, sources, digests: nodeDigests, secret })
    const guards = scenario.branches.flatMap((branch) => branch.guards ?? [])
    const conditions = [...scenario.steps, ...guards].flatMap(({ when }) => when ?? [])
    this.#conditions = new Map(conditions.map((when) => [when, compileCondition(when)]))
    this.#kept = new KeptValues(scenario.steps.flatMap(({ extract }) => extract))
    this.#used = (scenario.use ?? []).map((name) => ({ name, scenario: producerOf(suite, name) }))
    this.#ported = scenario.steps.map((step) => this.#needsPort(step))
  }

  /** Values that stay the same in the whole run. */
  get fixed(): Values {
    return this.#values.fixed
  }

  /** Whether any step needs to know which iteration it is of. */
  get isNeeded(): boolean {
    return this.#ported.includes(true) || this.#conditions.size > 0 || this.#used.length > 0
  }

  #needsPort(step: Step): boolean {
    if (this.#options.tasks.get(step.task.type)?.takesSteps !== true) return false
    if (this.#options.scenario.cookies !== undefined) return true
    if (step.extract.length + step.expect.length > 0 || (step.measure ?? step.until) !== undefined) return true
    return [...namesIn(step.task.parameters)].some((name) => this.fixed.get(name) === undefined)
  }

  /**
   * Once for all steps, before the start.
   *
   * @throws VajraError `TASK_SETUP_FAILED` when the node lacks something
   */
  setup(credentials?: RunCredentials): Promise<void> {
    this.#settingUp ??= this.#setUp(credentials)
    return this.#settingUp
  }

  async #setUp(credentials?: RunCredentials): Promise<void> {
    const { suite, scenario, environment } = this.#options
    const lacking = (suite.env ?? []).filter((name) => environment[name] === undefined)
    if (lacking.length > 0) {
      throw new VajraError('TASK_SETUP_FAILED', `env: this node has no ${lacking.join(', ')} in its environment`, {
        hint: variableHint(lacking),
      })
    }
    if (scenario.cookies !== undefined) this.#makeJar = await loadJars()
    const references = referencesIn([scenario.steps, scenario.branches, suite.variables])
    await Promise.all(
      [...references].map(async (reference) => {
        const secret = await credentials?.resolve(reference)
        if (secret !== undefined) this.#secrets.set(reference, secret)
      }),
    )
  }

  takeSetup(values: NamedValues): void {
    this.#setup = values
  }

  given(): NamedValues {
    const names = this.#options.scenario.steps.flatMap(({ extract }) => extract.map(({ name }) => name))
    const found = this.#iterations.flatMap((values) =>
      names.flatMap((name) => {
        const text = values?.given(name)
        return text === undefined ? [] : [[name, text] as const]
      }),
    )
    return Object.fromEntries(found)
  }

  /** An iteration begins. */
  begin(ticket: number, index: number, user: number): void {
    const { scenario, stored, life } = this.#options
    const values = this.#valuesOf(ticket)
    // Arrivals have one number in the whole mesh. Users are counted from 0 again by each thread that they come to, and
    // iterations that are run for others have no number: without the thread's life two would draw the same UUID.
    if (user !== PRODUCER) values.begin(index, user, user < 0 ? 0 : life)
    // One that is run for others stands in for the first user, or for nobody.
    else values.begin(index, scenario.load.model === 'closed' ? 0 : -1, ~life, this.#produced++)
    for (const { name, scenario: from } of this.#used) {
      const text = stored.pick(from, values.user < 0 ? index : values.user)?.[name]
      if (text !== undefined) values.set(name, text)
    }
    if (this.#kept.isNeeded) this.#kept.handOn(values)
    this.#storedBy.delete(ticket)
    if (this.#options.scenario.cookies === 'iteration') this.#cookies[ticket]?.clear()
  }

  lacks(): Lacking | null {
    return this.#used.find(({ scenario }) => !this.#options.stored.has(scenario)) ?? null
  }

  /** Stores what is to be stored, once an iteration has all of it. */
  #store(ticket: number, names: readonly string[]): void {
    if (this.#storedBy.has(ticket)) return
    const values = this.#valuesOf(ticket)
    const record: Record<string, string> = {}
    for (const name of names) {
      const text = values.given(name)
      if (text === undefined) return
      record[name] = text
    }
    this.#storedBy.add(ticket)
    this.#options.stored.add(this.#options.index, record)
  }

  /** Whether a condition holds for it. */
  holds(ticket: number, when: Condition): boolean {
    const values = this.#valuesOf(ticket)
    values.goOn()
    return this.#conditions.get(when)?.(values) !== false
  }

  /** What there is to do with the requests of a step; undefined for nothing. */
  port(step: number, times: StepTimes): StepPort | undefined {
    if (this.#ported[step] !== true) return undefined
    const { scenario, now } = this.#options
    const { store, steps } = scenario
    const { measure, extract } = steps[step]!
    const keeps = extract.some(({ keep }) => keep)
    return new StepWork({
      work: new AnswerWork(steps[step]!),
      measures: measure && new MeasureWork(measure),
      times,
      now,
      hasCookies: scenario.cookies !== undefined,
      valuesOf: (ticket) => this.#valuesOf(ticket),
      cookiesOf: (ticket) => this.#cookiesOf(ticket),
      onTaken: keeps ? (values) => this.#kept.take(values) : undefined,
      onPassed: store === undefined ? undefined : (ticket) => this.#store(ticket, store),
    })
  }

  #valuesOf(ticket: number): IterationValues {
    const values = this.#iterations[ticket] ?? new IterationValues(this.#values)
    this.#iterations[ticket] = values
    return values
  }

  #cookiesOf(ticket: number): UserCookies {
    const owner = this.#options.scenario.cookies === 'user' ? this.#valuesOf(ticket).user : ticket
    const cookies = this.#cookies[owner] ?? new UserCookies(this.#makeJar!)
    this.#cookies[owner] = cookies
    return cookies
  }

  /** Forgets what answers gave. */
  close(): void {
    this.#iterations.length = 0
    this.#cookies.length = 0
    this.#kept.clear()
    this.#setup = {}
    this.#secrets.clear()
    this.#options.stored.clear()
  }
}

/** Index of the scenario that stores a value. */
function producerOf({ scenarios }: Suite, name: string): number {
  return scenarios.findIndex(({ store }) => store?.includes(name) === true)
}

/** What the scenarios of a run hand on to each other. */
const storedOf = new WeakMap<PreparedRun, StoredValues>()

/** What goes along with the iterations of a scenario of a run, on a thread of this process. */
export function workOf(
  run: PreparedRun,
  index: number,
  data: readonly ValueSource[],
  tasks: TaskModule['builtinTasks'],
): IterationWork {
  const { suite, node, seed } = run
  const scenario = suite.scenarios[index]!
  const stored = storedOf.get(run) ?? new StoredValues()
  storedOf.set(run, stored)
  const own = { now: Date.now, environment: process.env, sources: data, index, stored, tasks, life: randomInt(2 ** 32) }
  return new ScenarioWork({ suite, scenario, node, seed: deriveSeed(seed, index), ...own })
}
