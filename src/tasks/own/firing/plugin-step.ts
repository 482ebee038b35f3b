/** A task of users' own as the step of a suite: its templates are filled in, and its answers handed on. */

import { exactJson } from '../../../suite/notation/exact-json.ts'
import { StepLane, type StepParts, urlOf } from '../../common/firing/step-lane.ts'
import type { FiringContext } from '../../firing.ts'
import type { Lane, LaneSink, StepPort } from '../../lane.ts'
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
  const { name } = task.plugin
  const parts: StepParts = {
    name,
    context,
    fixed: parameters.fixed,
    fill: parameters.varying.size > 0 ? (values) => parameters.fill(values) : undefined,
    misfit(filled) {
      const [misfit] = task.rules.ofFilled(filled)
      // Without the value, which may be of an answer or of data.
      return misfit && `${name}: what was filled into ${misfit.path} does not fit its schema`
    },
    shown: (filled) => ({ method: name, url: urlOf(filled), headers: [], body: Buffer.from(exactJson(filled)) }),
    execute: (execution) => instance.execute(execution),
    unreadable: (thrown, filled) => instance.failure('invalid_result', thrown, filled),
    warm: (executions) => instance.warm(executions),
  }
  return { openLane: (sink, port) => new StepLane(parts, sink, port), cleanup: () => instance.cleanup() }
}
