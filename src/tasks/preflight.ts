/**
 * What is looked at before a run, for tasks that can tell something of their targets: the rooms `preflight` (pure, on the
 * main thread) and `probing` (on a thread of its own) of a task, whose `index.ts` export them by these names.
 */

import type { LocalFinding } from '../base/finding.ts'
import type { CredentialSource } from '../credentials/credential-source.ts'
import type { AttachedFiles } from '../suite/contents/file-spec.ts'
import type { FiredTask } from '../suite/steps/fired-tasks.ts'

/** What is around the judged run. */
export interface RunAround {
  /** When it would be: wall-clock time, in milliseconds since 1970. */
  readonly now: number
  /** Its planned length, in milliseconds. */
  readonly durationMs: number
  /** Environment variables of the node. */
  readonly environment?: Readonly<Record<string, string | undefined>>
}

/** What every task says of a target that was looked at; how long answers take tells what the load will need. */
export interface SeenTarget {
  /** As `targetsOf` of the task's language names it. */
  readonly origin: string
  readonly requests: readonly {
    /** Place in the suite whose request it is. */
    readonly path: string
    readonly answers: readonly Answered[]
  }[]
}

interface Answered {
  /** From the send to the last byte. */
  readonly ms: number
}

/** Latency of an answer, in milliseconds: the middle of those seen; undefined where there was none. */
export function medianMs(answers: readonly Answered[]): number | undefined {
  const sorted = answers.map(({ ms }) => ms).sort((a, b) => a - b)
  return sorted[(sorted.length - 1) >> 1]
}

/**
 * @typeParam Target what is to be looked at, with all that this takes: plain data
 * @typeParam Seen what was seen of it: plain data
 */
export interface TaskPreflight<Target = unknown, Seen extends SeenTarget = SeenTarget> {
  /**
   * What to look at: nothing that may change anything there.
   *
   * @param fired what a suite fires of this task, and may fire from here
   */
  plan(fired: readonly FiredTask[]): readonly Target[]
  /** What is to be said of it. */
  judge(seen: Seen, around: RunAround): readonly LocalFinding[]
}

export interface ProbeOptions {
  /** Name of the node. */
  readonly node: string
  /** How often a request is sent at the most. */
  readonly repeats: number
  /** Everything is told by then, whatever has not answered: on the clock of `processNow`. */
  readonly endsAt: number
  readonly credentials: CredentialSource
  /** Rules of `--allow-target`, for addresses that a target names. */
  readonly allowTargets?: readonly string[]
  /** Files that travel with the suite and are needed to connect. */
  readonly attachments?: AttachedFiles | undefined
}

export interface TaskProbing<Target = unknown, Seen extends SeenTarget = SeenTarget> {
  /** Looks at a target. Never rejects. */
  look(target: Target, options: ProbeOptions): Promise<Seen>
}
