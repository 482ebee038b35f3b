/** For the tests of tasks. */

import type { TaskDefinition, TaskExecution, TaskParameters, TaskSurroundings } from './sdk-task.ts'
import { answerOf, type TaskAnswer, withDefaults } from './sdk-values.ts'

export interface TriedTask extends TaskAnswer {
  readonly ok: boolean
  /** Of a failure. */
  readonly error?: string
  readonly kind?: string
  /** The values of each metric. */
  readonly measured: Readonly<Record<string, readonly number[]>>
}

/**
 * Sets a task up, executes it once, and cleans up. Rejects with what the task throws.
 *
 * @param given taken as they are, with the defaults of the schema
 * @param secrets as the task finds them in its context
 */
export async function tryTask(
  definition: TaskDefinition,
  given: TaskParameters = {},
  secrets: Readonly<Record<string, string>> = {},
): Promise<TriedTask> {
  const parameters = withDefaults(given, definition.parameters) as TaskParameters
  const over = new AbortController()
  const { signal } = over
  const measured: Record<string, number[]> = {}
  const measure = (name: string, value: number): void => {
    measured[name] = [...(measured[name] ?? []), value]
  }
  const ends: (() => unknown)[] = []
  const [shared, kept] = [new Map<string, unknown>(), new Map<string, unknown>()]
  const context: TaskSurroundings = {
    ...{ node: 'test', worker: 0, secrets, log() {}, signal },
    share<T>(key: string, open: () => T, close?: (value: T) => unknown): T {
      if (!shared.has(key)) {
        const value = open()
        shared.set(key, value)
        ends.push(() => close?.(value))
      }
      return shared.get(key) as T
    },
    kerberos: () => Promise.reject(new Error('tryTask logs in nowhere: try a task with Kerberos by `vajra try`')),
  }
  const releases: (() => void)[] = []
  const execution: TaskExecution = {
    ...{ index: 0, user: -1, signal, parameters, measure, wantsData: true },
    ...{ waiting() {}, sending: () => true, connected() {}, count() {}, onAbort() {}, cookies: () => undefined },
    keep(key, value, release) {
      kept.set(key, value)
      releases.push(() => release?.(value))
    },
    kept: <T>(key: string) => kept.get(key) as T | undefined,
  }
  const instance = definition.create(parameters, context)
  try {
    await instance.setup?.()
    const result = await instance.execute(execution)
    if (result.ok) return { ok: true, ...answerOf(result.data), measured }
    return { ok: false, ...result.answer, error: result.error, kind: result.kind, measured }
  } finally {
    for (const release of releases) release()
    over.abort()
    await instance.cleanup?.()
    for (const end of ends) await end()
  }
}
