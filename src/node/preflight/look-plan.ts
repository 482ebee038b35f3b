/** What of a suite is looked at before it runs: its targets and its credentials, never more than does good. */

import type { Suite } from '../../suite/contents/spec.ts'
import { type FiredTask, firedTasks } from '../../suite/steps/fired-tasks.ts'
import { builtinLanguageOf } from '../../tasks/built-in/language-of.ts'
import { builtinPreflights } from '../../tasks/built-in/preflights.ts'
import type { CredentialUse, PlannedTarget } from '../../threads/side-threads/probe-messages.ts'
import { originsOf } from '../firing/allow-target.ts'

/** Targets that are looked at; further ones are only counted. */
export const MOST_TARGETS = 64
/** Credentials that are looked for; as many different ones as any suite should have. */
const MOST_CREDENTIALS = 64

export interface LookPlan {
  readonly targets: readonly PlannedTarget[]
  /** Targets that are left out because there are too many. */
  readonly leftOut: number
  readonly credentials: readonly CredentialUse[]
}

/** @param refused origins that this node may not fire at: nothing is asked of them */
export function planLooks(suite: Suite, refused: readonly string[]): LookPlan {
  const fired = firedTasks(suite)
  const allowed = fired.filter(({ task }) => !originsOf(task).some((origin) => refused.includes(origin)))
  const targets = [...builtinPreflights].flatMap(([type, preflight]) =>
    preflight.plan(allowed.filter(({ task }) => task.type === type && !task.isOwn)).map((target) => ({ type, target })),
  )
  return {
    targets: targets.slice(0, MOST_TARGETS),
    leftOut: Math.max(0, targets.length - MOST_TARGETS),
    credentials: credentialsOf(fired, refused),
  }
}

/** One of those that are the same: a hundred scenarios may share theirs. */
function credentialsOf(fired: readonly FiredTask[], refused: readonly string[]): readonly CredentialUse[] {
  const uses = new Map<string, CredentialUse>()
  for (const { path, task } of fired) {
    const { type, parameters } = task
    // Behind the first are those who are asked for credentials.
    if (
      originsOf(task)
        .slice(1)
        .some((origin) => refused.includes(origin))
    )
      continue
    const language = builtinLanguageOf(task)
    const used = language?.credentialsOf === undefined ? parameters : language.credentialsOf(parameters)
    if (used === undefined) continue
    const key = JSON.stringify([type, used])
    if (!uses.has(key)) uses.set(key, { path, ...task })
  }
  return [...uses.values()].slice(0, MOST_CREDENTIALS)
}
