/** A task of users' own as the step of a suite: its templates are filled in, and its answers handed on. */

import { LIMITS } from '../../../base/limits.ts'
import type { RawAnswer } from '../../../suite/answers/answer.ts'
import { exactJson } from '../../../suite/notation/exact-json.ts'
import { Unfilled } from '../../../suite/templates/text.ts'
import { type Ending, failed, rawAnswerOf, unsent } from '../../common/firing/ending.ts'
import { Execution } from '../../common/firing/execution.ts'
import type { Caller, FiringContext } from '../../firing.ts'
import type { Lane, LaneSink, Outcome, StepPort } from '../../lane.ts'
import type { Plugin } from '../../plugin.ts'
import type { TaskParameters } from '../../sdk.ts'
import { GuardedInstance } from './guarded-instance.ts'
import { type LoadedTask, loadTask } from './loaded-task.ts'
import { StepParameters, VaryingParameter } from './step-parameters.ts'

export interface PluginStep {
  openLane(sink: LaneSink, port?: StepPort): Lane
  cleanup(): Promise<void>
}

/** @throws VajraError `TASK_SETUP_FAILED` */
export async function openStep(plugin: Plugin, written: TaskParameters, context: FiringContext): Promise<PluginStep> {
  return stepOf(await loadTask(plugin), written, context)
}

/** The same of a task that is loaded. */
export async function stepOf(task: LoadedTask, written: TaskParameters, context: FiringContext): Promise<PluginStep> {
  const parameters = new StepParameters(task, written, context.values)
  const instance = new GuardedInstance(task, context)
  await instance.setup(parameters.fixed, parameters.varying.keys(), (name) => {
    throw new VaryingParameter(name)
  })
  return {
    openLane: (sink, port) => new PluginLane({ task, parameters, instance, context, sink, port }),
    cleanup: () => instance.cleanup(),
  }
}

interface LaneParts {
  readonly task: LoadedTask
  readonly parameters: StepParameters
  readonly instance: GuardedInstance
  readonly context: FiringContext
  readonly sink: LaneSink
  readonly port: StepPort | undefined
}

class PluginLane implements Lane {
  readonly #parts: LaneParts
  /** By ticket. */
  readonly #running: (Execution | undefined)[] = []

  constructor(parts: LaneParts) {
    this.#parts = parts
  }

  fire(ticket: number, index: number, user: number): void {
    const { task, parameters, instance, context, sink, port } = this.#parts
    const { name } = task.plugin
    const varies = parameters.varying.size > 0
    const filled = varies ? parameters.fill(port?.valuesOf(ticket)) : parameters.fixed
    if (filled instanceof Unfilled) return sink.settled(ticket, unsent(filled.kind).outcome)
    port?.onlooker?.requested({ method: name, url: urlOf(filled), headers: [], body: Buffer.from(exactJson(filled)) })
    const misfit = varies ? task.rules.ofFilled(filled)[0] : undefined
    if (misfit !== undefined) {
      // Without the value, which may be of an answer or of data.
      const cause = `${name}: what was filled into ${misfit.path} does not fit its schema`
      return sink.settled(ticket, unsent('invalid_parameters', cause).outcome)
    }
    const caller: Caller = { index, user, measured: (...value) => context.measured?.(ticket, ...value) }
    const execution = new Execution(filled, caller, (ending) => {
      this.#running[ticket] = undefined
      sink.settled(ticket, this.#judged(ticket, ending, filled))
    })
    this.#running[ticket] = execution
    instance.execute(execution)
  }

  #judged(ticket: number, ending: Ending, parameters: TaskParameters): Outcome {
    const { instance, port } = this.#parts
    const { outcome } = ending
    if (port === undefined || outcome.kind !== null) return outcome
    let answer: RawAnswer
    try {
      answer = rawAnswerOf(ending, port.wantsBody)
      if (answer.body.length > LIMITS.answerBytes) throw new Error(`its data has more than ${LIMITS.answerBytes} bytes`)
    } catch (thrown) {
      if (port.sparesBody !== true && port.onlooker?.alone !== true)
        return instance.failure('invalid_result', thrown, parameters).outcome
      answer = rawAnswerOf(ending, false)
    }
    outcome.kind = port.answered(ticket, urlOf(parameters), answer, null)
    return outcome
  }

  cut(ticket: number, kind: string): void {
    this.#running[ticket]?.abort(failed(kind, `${this.#parts.task.plugin.name}: had no result yet`))
  }

  async close(): Promise<void> {
    for (const execution of this.#running.splice(0)) execution?.abort()
  }
}

function urlOf({ url }: TaskParameters): string {
  return typeof url === 'string' ? url : ''
}
