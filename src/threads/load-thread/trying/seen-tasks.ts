/** The tasks of this thread, each of which has its steps told how their requests end. */

import type { FiringContext, TaskFiring } from '../../../tasks/firing.ts'
import type { LaneSink, StepPort } from '../../../tasks/lane.ts'
import type { TaskInstance } from '../../../tasks/sdk.ts'
import { AsyncLane } from '../iterations/task-lanes.ts'
import type { TaskModule } from '../iterations/task-port.ts'
import { SeenStep } from './seen-step.ts'

export function seenTasks(tasks: TaskModule): TaskModule {
  const get = (name: string): TaskFiring | undefined => {
    const firing = tasks.builtinTasks.get(name)
    return firing && seen(firing)
  }
  return { ...tasks, builtinTasks: { get } }
}

function seen(firing: TaskFiring): TaskFiring {
  return {
    ...(firing.openCalls && { openCalls: firing.openCalls.bind(firing) }),
    // One at a time is all that there is here.
    executor: 'async',
    takesSteps: firing.takesSteps === true,
    create: (parameters, context) => {
      let port: StepPort | undefined
      const measured: FiringContext['measured'] = (ticket, ...metric) => {
        if (port instanceof SeenStep) port.measured(...metric)
        context.measured?.(ticket, ...metric)
      }
      const instance = firing.create(parameters, { ...context, measured })
      return {
        setup: async () => instance.setup?.(),
        cleanup: async () => instance.cleanup?.(),
        ...(instance.openCallLane && { openCallLane: instance.openCallLane.bind(instance) }),
        openLane: (sink, step) => {
          port = step
          const told = toldTo(step, sink)
          return instance.openLane?.(told, step) ?? new AsyncLane(instance as TaskInstance, told)
        },
      }
    },
  }
}

function toldTo(step: StepPort | undefined, sink: LaneSink): LaneSink {
  if (!(step instanceof SeenStep)) return sink
  return {
    settled: (ticket, outcome) => {
      step.settled(ticket, outcome)
      sink.settled(ticket, outcome)
    },
    goesOn: (ticket, outcome) => {
      step.goesOn(ticket, outcome)
      sink.goesOn?.(ticket, outcome)
    },
  }
}
