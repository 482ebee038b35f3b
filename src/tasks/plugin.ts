/** A task of users' own that a node has found. Plain data: its code never runs on the main thread. */

import type { NamedTask } from '../base/abilities.ts'

/** A registered task, as far as suites need to know it. */
export interface TaskShape {
  /** The key that selects it in a scenario. */
  readonly name: string
  /** JSON Schema of its parameters. */
  readonly parameters: Readonly<Record<string, unknown>>
  readonly title?: string
  readonly description?: string
}

export interface Plugin extends NamedTask, Required<TaskShape> {
  readonly category: string
  readonly executor: 'async' | 'threads'
  /** Where it came from, for people: a package or a file. */
  readonly source: string
  /** What threads import. */
  readonly url: string
}
