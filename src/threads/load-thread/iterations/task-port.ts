/** What a load thread needs of tasks, and nothing else: a module with this shape is loaded on the thread by URL. */

import { abilityOf } from '../../../base/abilities.ts'
import type { Suite } from '../../../suite/contents/spec.ts'
import type { FiringContext, TaskFiring } from '../../../tasks/firing.ts'
import type { Plugin } from '../../../tasks/plugin.ts'
import type { CredentialsLink, LogLevel } from '../../between/messages.ts'

/** The credentials of one run on one thread. */
export type RunCredentials = NonNullable<FiringContext['credentials']>

/** The module behind `tasksUrl`. */
export interface TaskModule {
  readonly builtinTasks: { get(name: string): TaskFiring | undefined }
  /** The same with these tasks too. Their code is loaded when they are set up. */
  withPlugins?(plugins: readonly Plugin[]): TaskModule
  openCredentials?(options: {
    readonly port: CredentialsLink
    readonly log: (level: LogLevel, message: string) => void
  }): RunCredentials
  /**
   * A run is about to start: brings the code that its tasks will fire with up to speed. The start waits for it. It
   * leaves the thread its turns. Told of every run; there is nothing left to do for most.
   */
  rehearse?(): Promise<void>
  /** Secrets of a task by name, from the references in its parameters. */
  resolveSecrets?(
    type: string,
    parameters: Readonly<Record<string, unknown>>,
    credentials: RunCredentials | undefined,
  ): Promise<Readonly<Record<string, string>>>
}

/** With those plugins of the node that a suite needs: another may have the name of a task that comes with the program. */
export function tasksOfSuite(builtIn: TaskModule, suite: Suite, plugins: readonly Plugin[] = []): TaskModule {
  const needs = [...suite.scenarios, suite.setup, suite.teardown].flatMap((part) => part?.needs ?? [])
  return builtIn.withPlugins?.(plugins.filter((plugin) => needs.includes(abilityOf(plugin)))) ?? builtIn
}
