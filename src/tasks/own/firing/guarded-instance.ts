/** An instance of a task of users' own. What it throws, answers wrongly or never answers is a failure with its name. */

import { VajraError } from '../../../base/errors.ts'
import { isCredentialHeader } from '../../../suite/notation/references.ts'
import { formatDuration } from '../../../suite/notation/units.ts'
import { Deadline } from '../../../system/deadline.ts'
import { type Ending, endingOf, failed } from '../../common/firing/ending.ts'
import type { Execution } from '../../common/firing/execution.ts'
import { Surroundings } from '../../common/firing/surroundings.ts'
import type { FiringContext } from '../../firing.ts'
import type { TaskParameters, TaskSurroundings, TypedInstance } from '../../sdk.ts'
import type { LoadedTask } from './loaded-task.ts'
import { watchedParameters } from './step-parameters.ts'
import { readThrown, thrownText } from './thrown-text.ts'

const TIMEOUT_MS = 30_000
const SETUP_MS = 20_000
const CLEANUP_MS = 2000

export class GuardedInstance {
  readonly #task: LoadedTask
  readonly #context: FiringContext
  readonly #surroundings: Surroundings
  #instance: TypedInstance<TaskParameters> | undefined
  /** While `execute` runs, up to its first `await`. */
  #executing: Execution | undefined

  constructor(task: LoadedTask, context: FiringContext) {
    this.#task = task
    this.#context = context
    this.#surroundings = new Surroundings(task.plugin.name, context.scope)
  }

  /**
   * @param varying parameters that may differ between executions: `execute` finds its own also in those of `create`
   * @param read answers whoever asks for one of them at another time
   * @throws VajraError `TASK_SETUP_FAILED`, after it has cleaned up
   */
  async setup(fixed: TaskParameters, varying: Iterable<string>, read: (name: string) => unknown): Promise<void> {
    const { definition, plugin } = this.#task
    const { node, worker, secrets, signal } = this.#context
    const log: FiringContext['log'] = (level, message) => this.#context.log(level, `${plugin.name}: ${message}`)
    const parameters = watchedParameters(fixed, varying, (name) =>
      this.#executing === undefined ? read(name) : this.#executing.parameters[name],
    )
    try {
      await within(SETUP_MS, 'setup', async () => {
        const context: TaskSurroundings = { node, worker, secrets, log, signal, ...this.#surroundings.offers() }
        this.#instance = await definition.create(parameters, context)
        if (typeof this.#instance?.execute !== 'function') throw new Error('create returned nothing that has execute()')
        await this.#instance.setup?.()
      })
    } catch (thrown) {
      await this.cleanup()
      const hint = `check the parameters, and the task's code in ${plugin.source}`
      throw new VajraError('TASK_SETUP_FAILED', this.#told(thrown, fixed), { hint })
    }
  }

  /** Never rejects: what cannot be opened ahead shows in the results. */
  warm(executions: number): Promise<unknown> | undefined {
    const instance = this.#instance
    if (typeof instance?.warm !== 'function') return undefined
    return (async () => instance.warm?.(executions))().catch(() => {})
  }

  /** Never throws. */
  execute(execution: Execution): void {
    const { definition, rules } = this.#task
    const limitMs = rules.timeoutOf(execution.parameters) ?? definition.timeoutMs ?? TIMEOUT_MS
    const endsAt = performance.now() + limitMs
    const late = () => failed('timeout', `${definition.name}: no result within ${formatDuration(limitMs)}`)
    // No timer fires while a task keeps its thread busy.
    const answered = (result: unknown) =>
      execution.end(performance.now() > endsAt ? late() : this.#ending(result, execution))
    let result: unknown
    this.#executing = execution
    try {
      result = this.#instance!.execute(execution)
      if (typeof (result as PromiseLike<unknown> | undefined)?.then === 'function') result = Promise.resolve(result)
    } catch (thrown) {
      result = { ok: false, kind: 'exception', error: this.#told(thrown, execution.parameters) }
    }
    this.#executing = undefined
    if (!(result instanceof Promise)) return answered(result)
    execution.limit(limitMs, late)
    result.then(answered, (thrown: unknown) => execution.end(this.failure('exception', thrown, execution.parameters)))
  }

  #ending(result: unknown, { parameters }: Execution): Ending {
    try {
      return endingOf(result, `${this.#task.plugin.name}: `, (text) => blanked(text, parameters, this.#context))
    } catch (thrown) {
      return this.failure('invalid_result', thrown, parameters)
    }
  }

  failure(kind: string, thrown: unknown, parameters: TaskParameters): Ending {
    return failed(kind, `${this.#task.plugin.name}: ${this.#told(thrown, parameters)}`)
  }

  #told(thrown: unknown, parameters: TaskParameters): string {
    return thrownText(readThrown(thrown, this.#task.plugin.url, (text) => blanked(text, parameters, this.#context)))
  }

  /** Once, however often it is told. What goes wrong is logged. */
  async cleanup(): Promise<void> {
    const instance = this.#instance
    this.#instance = undefined
    const cleanUp = async (): Promise<void> => instance?.cleanup?.()
    await within(CLEANUP_MS, 'it', () => cleanUp().finally(() => this.#surroundings.leave())).catch(
      (thrown: unknown) => {
        this.#context.log('warn', `${this.#task.plugin.name}: cleanup has failed: ${this.#told(thrown, {})}`)
      },
    )
  }
}

/** Without secrets, nor what a template has put into a parameter such as `password`. */
export function blanked(
  text: string,
  parameters: TaskParameters,
  { credentials }: Pick<FiringContext, 'credentials'>,
): string {
  let clean = credentials?.redact(text) ?? text
  for (const [name, value] of Object.entries(parameters)) {
    if (typeof value === 'string' && value.length > 3 && isCredentialHeader(name))
      clean = clean.replaceAll(value, '***')
  }
  return clean
}

async function within(ms: number, what: string, work: () => Promise<void>): Promise<void> {
  const ended = await new Deadline(Number.POSITIVE_INFINITY).within(
    work().then(() => true),
    ms,
    () => false,
  )
  if (!ended) throw new Error(`${what} has not ended within ${formatDuration(ms)}`)
}
