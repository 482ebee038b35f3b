/**
 * A task of users' own as scripts call it. Nobody says which parameters it needs for its set-up (an address) and which for an
 * execution (a message), so that is watched: calls share an instance that agree in their secrets, and in what it has read.
 */

import { isDeepStrictEqual } from 'node:util'
import { messageOf } from '../../../base/errors.ts'
import { isMap } from '../../../suite/notation/raw.ts'
import { failed, unsent } from '../../common/firing/ending.ts'
import { Execution } from '../../common/firing/execution.ts'
import type { Called, Caller, FiringContext, TaskCalls } from '../../firing.ts'
import type { Plugin } from '../../plugin.ts'
import type { TaskParameters } from '../../sdk.ts'
import { withDefaults } from '../../sdk-values.ts'
import { propertiesOf } from '../language/parameter-schema.ts'
import { blanked, GuardedInstance } from './guarded-instance.ts'
import { type LoadedTask, loadTask } from './loaded-task.ts'
import { misfitText } from './step-parameters.ts'

/** Of one task for one scenario on one thread. */
const MOST_INSTANCES = 64

interface Shared {
  readonly instance: GuardedInstance
  readonly secrets: FiringContext['secrets']
  /** Parameters that it has read outside of executions. */
  readonly read: ReadonlyMap<string, unknown>
}

/** @throws VajraError `TASK_SETUP_FAILED` */
export async function openCalls(plugin: Plugin, context: FiringContext): Promise<TaskCalls> {
  return new PluginCalls(await loadTask(plugin), context)
}

export class PluginCalls implements TaskCalls {
  readonly #task: LoadedTask
  readonly #context: FiringContext
  readonly #shared: Shared[] = []
  readonly #open = new Set<Execution>()
  /** Calls take turns that need a set-up, and all of a task that runs one at a time. */
  #turns: Promise<void> = Promise.resolve()
  #isClosed = false

  constructor(task: LoadedTask, context: FiringContext) {
    this.#task = task
    this.#context = context
  }

  call(given: TaskParameters, caller: Caller, done: (called: Called) => void): (kind: string) => void {
    const { name, executor, parameters: schema } = this.#task.plugin
    const calledAt = performance.now()
    const over = executor === 'threads' ? Promise.withResolvers<void>() : undefined
    let waitedMs: number | undefined
    const execution = new Execution(
      isMap(given) ? (withDefaults(given, schema) as TaskParameters) : {},
      caller,
      (ending) => {
        this.#open.delete(execution)
        over?.resolve()
        ending.outcome.left &&= waitedMs !== undefined
        ending.outcome.waitedMs += waitedMs ?? 0
        done(ending)
      },
    )
    const begin = (instance: GuardedInstance): Promise<void> | undefined => {
      waitedMs = performance.now() - calledAt
      instance.execute(execution)
      return over?.promise
    }
    const queue = (): void => {
      const unlessHeld: typeof begin = (instance) => (caller.holdsBack?.(queue) === true ? undefined : begin(instance))
      this.#turns = this.#turns.then(() => this.#inTurn(execution, unlessHeld))
    }
    this.#open.add(execution)
    let ready: GuardedInstance | undefined
    try {
      if (!isMap(given)) throw new TypeError('expected a map of parameters')
      const [misfit] = this.#task.rules.ofFilled(execution.parameters)
      if (misfit !== undefined) throw new TypeError(misfitText(misfit))
      ready = this.#find(execution.parameters)
    } catch (thrown) {
      this.#refuse(execution, 'invalid_parameters', thrown)
    }
    if (ready !== undefined && over === undefined) begin(ready)
    else if (!execution.isOver) queue()
    return (kind) => execution.abort(failed(kind, `${name}: had no result yet`))
  }

  async #inTurn(execution: Execution, begin: (instance: GuardedInstance) => Promise<void> | undefined): Promise<void> {
    // The thread has other things to do between two.
    await new Promise(setImmediate)
    if (execution.isOver) return
    try {
      const instance = this.#find(execution.parameters) ?? (await this.#setUp(execution.parameters))
      if (!execution.isOver) await begin(instance)
    } catch (thrown) {
      this.#refuse(execution, 'setup_failed', thrown)
    }
  }

  #refuse(execution: Execution, kind: string, thrown: unknown): void {
    const message = blanked(messageOf(thrown), execution.parameters, this.#context)
    execution.end(unsent(kind, `${this.#task.plugin.name}: ${message}`))
  }

  /**
   * Those of the script, also by the names of parameters that it gives them as. No reference is resolved: what a script passes
   * on may be of an answer.
   */
  #secretsOf(parameters: TaskParameters): FiringContext['secrets'] {
    const { secrets } = this.#context
    const known: unknown[] = Object.values(secrets)
    if (known.length === 0) return secrets
    const given = Object.entries(parameters).filter((entry): entry is [string, string] => known.includes(entry[1]))
    return { ...secrets, ...Object.fromEntries(given) }
  }

  #find(parameters: TaskParameters): GuardedInstance | undefined {
    const own = this.#secretsOf(parameters)
    const fits = ({ secrets, read }: Shared): boolean =>
      isDeepStrictEqual(secrets, own) && [...read].every(([name, value]) => isDeepStrictEqual(parameters[name], value))
    return this.#shared.find(fits)?.instance
  }

  async #setUp(parameters: TaskParameters): Promise<GuardedInstance> {
    if (this.#shared.length >= MOST_INSTANCES) {
      const names = [...this.#shared[0]!.read.keys()].join(', ') || 'its secrets'
      throw new Error(`is set up for each value of ${names}, and there are more than ${MOST_INSTANCES}`)
    }
    const secrets = this.#secretsOf(parameters)
    const instance = new GuardedInstance(this.#task, { ...this.#context, secrets })
    const read = new Map<string, unknown>()
    const names = Object.keys({ ...propertiesOf(this.#task.plugin.parameters), ...parameters })
    await instance.setup(parameters, names, (name) => read.set(name, parameters[name]).get(name))
    if (this.#isClosed) await instance.cleanup()
    else this.#shared.push({ instance, secrets, read })
    return instance
  }

  async close(): Promise<void> {
    this.#isClosed = true
    for (const execution of this.#open) execution.abort()
    this.#open.clear()
    await Promise.all(this.#shared.splice(0).map(({ instance }) => instance.cleanup()))
  }
}
