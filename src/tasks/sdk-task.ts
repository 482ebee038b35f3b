/** The part of the SDK that tasks are written with. */

import type { KerberosClient, KerberosLogin } from './sdk-kerberos.ts'
import type { ParametersOf, TaskAnswer } from './sdk-values.ts'

/** Of this contract. It goes up only when definitions that were written for it would no longer work. */
export const SDK_VERSION = 1

/** Units of metrics. */
export type MetricUnit = 'us' | 'ms' | 's' | 'B' | 'kB' | 'MB' | 'GB' | 'KiB' | 'MiB' | 'GiB' | '%' | 'count'

/** Parameters as given in the suite, already validated against the task's schema. */
export type TaskParameters = Readonly<Record<string, unknown>>

/** What a task is told about where it runs. */
export interface TaskContext {
  readonly node: string
  /** Index of the load thread on its node, from 0. */
  readonly worker: number
  /** What the references among the parameters lead to, by the parameter's name (`password`, `login.key`); in memory only. */
  readonly secrets: Readonly<Record<string, string>>
  readonly log: (level: 'debug' | 'info' | 'warn' | 'error', message: string) => void
  /** Aborted when the run is over for this node. */
  readonly signal: AbortSignal
}

/** The same, with what an instance may have in common with others. */
export interface TaskSurroundings extends TaskContext {
  /**
   * One value for all steps of the task in this scenario on this thread that ask with the same key, as a pool of connections.
   *
   * @param close told after the last of them has cleaned up
   */
  share<T>(key: string, open: () => T, close?: (value: T) => unknown): T
  /** Logs in at a KDC, and keeps the ticket fresh until the instance has cleaned up. Rejects with why that cannot be done. */
  kerberos(login: KerberosLogin): Promise<KerberosClient>
}

/** One execution. */
export interface Iteration {
  /** Number of the arrival in its scenario, or of the user's iteration in a closed model; counts from 0. */
  readonly index: number
  /** Number of the user in a closed model; -1 in an open one. */
  readonly user: number
  /** Aborted when the execution must end now. */
  readonly signal: AbortSignal
}

/** One execution, with what a task is given for it. */
export interface TaskIteration<Parameters = TaskParameters> extends Iteration {
  /** With the templates filled in for this iteration. */
  readonly parameters: Parameters
  /** Adds a value, 0 or more, to a metric of the task's own. Counts until the execution has ended. */
  readonly measure: (name: string, value: number, unit?: MetricUnit) => void
}

/** How long it took to open a connection, in milliseconds. What is not known apart is part of `connecting`. */
export interface ConnectTimes {
  readonly lookup?: number
  readonly connecting: number
  readonly tls?: number
}

/** What went over a connection. */
export interface Bytes {
  readonly bytesSent?: number
  readonly bytesReceived?: number
}

/** The same, with what a task needs that has connections. */
export interface TaskExecution<Parameters = TaskParameters> extends TaskIteration<Parameters> {
  /** False where nobody looks at the `data` of the answer, so that it need not be decoded. */
  readonly wantsData: boolean
  /**
   * Nothing has gone out yet: the execution waits for a connection, or for its turn at one. Until {@link sending} the time
   * counts as latency and not as service time, and a failure counts as unsent.
   */
  waiting(what?: 'connection' | 'turn'): void
  /** After {@link waiting}: the request goes out now. @returns false where it has been given up: send nothing then */
  sending(): boolean
  /** A connection was opened for this execution: reports have that among their `timings`. */
  connected(times: ConnectTimes): void
  /** Counts bytes beside those of the result, until the execution has ended: one that is given up has no result. */
  count(bytes: Bytes): void
  /** Told if the execution is given up, as `signal` is, at less cost. Takes the place of the one before. */
  onAbort(listener: (() => void) | undefined): void
  /** The header `cookie` that the iteration's user has for an http or https URL; undefined for none. */
  cookies(url: string): string | undefined
  /** Keeps a value for later steps of the task in this iteration. @param release told when the iteration is over */
  keep<T>(key: string, value: T, release?: (value: T) => void): void
  /** What was kept in this iteration; undefined for nothing. */
  kept<T = unknown>(key: string): T | undefined
}

/** How one execution ended. */
export type TaskResult =
  | { readonly ok: true; readonly data?: unknown; readonly bytesSent?: number; readonly bytesReceived?: number }
  | {
      readonly ok: false
      readonly error: string
      /** Key under which the report counts it. */
      readonly kind: string
      /** What the target has answered all the same. */
      readonly answer?: TaskAnswer
      readonly bytesSent?: number
      readonly bytesReceived?: number
    }

/** One prepared instance of a task: one per worker thread and step. */
export interface TaskInstance {
  /** Once per worker, before the start. A throw fails the run with exit code 107. */
  setup?(): Promise<void> | void
  /** Once per iteration. A throw counts as a failure of kind `exception`. */
  execute(iteration: Iteration): Promise<TaskResult> | TaskResult
  /** Once, at the end, also after errors. */
  cleanup?(): Promise<void> | void
}

export interface TaskDefinition {
  /** Key in a scenario, as `http`. Lower-case letters, digits and dashes. */
  readonly name: string
  readonly title: string
  readonly description: string
  readonly category: string
  /** JSON Schema of the parameters: validated at submit, listed by `vajra tasks`. */
  readonly parameters: Readonly<Record<string, unknown>>
  /** `async`: many executions at once on one thread; `threads`: one at a time per thread, for CPU-bound work. */
  readonly executor: 'async' | 'threads'
  /** Nodes fire a scenario together only with the same one. Without it that of the package, or a hash of the file. */
  readonly version?: string
  /** The {@link SDK_VERSION} that it was written for, as a number; 1 where it is left out. */
  readonly sdk?: number
  /** After so long an execution is a failure of kind `timeout`, unless the suite gives a `timeout`; 30,000 without it. */
  readonly timeoutMs?: number
  /** @param parameters those that differ from one iteration to the next are for `execute` alone: here they throw */
  create(parameters: TaskParameters, context: TaskContext): TaskInstance
  /**
   * Looks at the target before a run, and changes nothing there. A failure or a throw fails the pre-flight; the text of a
   * success is shown.
   */
  probe?(parameters: TaskParameters, context: TaskContext): Promise<TaskResult> | TaskResult
}

/** A {@link TaskInstance} that knows all that its executions are given. */
export interface TypedInstance<Parameters> extends Omit<TaskInstance, 'execute'> {
  execute(iteration: TaskExecution<Parameters>): Promise<TaskResult> | TaskResult
  /**
   * Before the start, and when a thread gets more of the load: opens connections ahead. The start waits for it for a second.
   *
   * @param executions how many are expected at once
   */
  warm?(executions: number): unknown
}

/** A {@link TaskDefinition} whose parameters have the types that their schema says. */
export interface TypedDefinition<Schema> extends Omit<TaskDefinition, 'parameters' | 'create' | 'probe'> {
  readonly parameters: Schema
  create(parameters: ParametersOf<Schema>, context: TaskSurroundings): TypedInstance<ParametersOf<Schema>>
  probe?(parameters: ParametersOf<Schema>, context: TaskSurroundings): Promise<TaskResult> | TaskResult
}

/** Declares a task; the identity function, for its types. */
export function defineTask<const Schema extends TaskDefinition['parameters']>(
  definition: TypedDefinition<Schema>,
): TaskDefinition {
  return definition
}

/** A map with no other keys than those of a {@link TaskAnswer} is one; anything else is the `data` of one. */
export function success(answer?: TaskAnswer): TaskResult
export function success(data: unknown): TaskResult
export function success(data?: unknown): TaskResult {
  return { ok: true, data }
}

/**
 * @param error what happened, for people
 * @param kind key under which the report counts it
 * @param answer where the target has refused: its status is counted, and a step that expects a status is judged by that
 */
export function failure(error: unknown, kind = 'failure', answer?: TaskAnswer): TaskResult {
  return { ok: false, error: error instanceof Error ? error.message : String(error), kind, ...(answer && { answer }) }
}
