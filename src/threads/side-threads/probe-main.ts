/**
 * Entry of the thread that looks at targets and credentials before a run. It is given one job, answers it and is ended:
 * what it resolved is gone with its memory, and nothing it waits for holds up the main thread.
 */

import { parentPort } from 'node:worker_threads'
import { messageOf, VajraError } from '../../base/errors.ts'
import { Keeper } from '../../credentials/keeper.ts'
import { Deadline } from '../../system/deadline.ts'
import { builtinProbings } from '../../tasks/built-in/probings.ts'
import { builtinTasks } from '../../tasks/built-in/tasks.ts'
import { secretsOf } from '../../tasks/own/firing/secrets.ts'
import type { SeenTarget } from '../../tasks/preflight.ts'
import type { CredentialSeen, CredentialUse, PlannedTarget, ProbeJob, ProbeResult } from './probe-messages.ts'

/** Of the time there is, this much is for telling what was seen, in milliseconds. */
const TELL_MS = 200

async function answer(job: ProbeJob): Promise<ProbeResult> {
  const { node, repeats, attachments, allowTargets = [] } = job
  const endsAt = job.endsAt - TELL_MS
  const deadline = new Deadline(endsAt)
  const keeper = new Keeper(() => {}, Math.ceil(deadline.leftMs))
  const look = ({ type, target }: PlannedTarget): Promise<SeenTarget> =>
    builtinProbings.get(type)!.look(target, { node, repeats, endsAt, credentials: keeper, attachments, allowTargets })
  const [credentials, targets] = await Promise.all([
    Promise.all(job.credentials.map((use) => lookFor(use, node, keeper, deadline))),
    Promise.all(job.targets.map(look)),
  ])
  keeper.close()
  return { targets, credentials, taskTypes: [...builtinTasks.keys()] }
}

async function lookFor(
  { path, type, isOwn, parameters }: CredentialUse,
  node: string,
  keeper: Keeper,
  deadline: Deadline,
): Promise<CredentialSeen> {
  const builtIn = isOwn ? undefined : builtinTasks.get(type)
  const resolved = builtIn?.tryCredentials?.(parameters, node, keeper, builtinTasks) ?? secretsOf(parameters, keeper)
  const found = resolved.then(
    (): CredentialSeen => ({ path, problem: null }),
    (error: unknown): CredentialSeen => {
      const hint = error instanceof VajraError ? error.hint : undefined
      return { path, problem: { message: keeper.redact(messageOf(error)), hint } }
    },
  )
  const hint = 'check that what is asked for it can be reached from this node'
  return deadline.within(found, deadline.leftMs, () => ({
    path,
    problem: { message: 'the credentials are not there in time', hint },
  }))
}

const port = parentPort
port?.once('message', (job: ProbeJob) => {
  answer(job).then(
    (result) => port.postMessage(result),
    (error: unknown) => {
      throw error
    },
  )
})
