/**
 * What load threads need of the tasks that come with vajra, and the credentials of a run. Loaded by URL; light, because what
 * a task needs to run is loaded when it is set up.
 */

import type { MessagePort } from 'node:worker_threads'
import type { CredentialLog, CredentialSource } from '../../credentials/credential-source.ts'
import { Keeper } from '../../credentials/keeper.ts'
import { KeptCredentials } from '../../credentials/kept-credentials.ts'
import { firingOfPlugin } from '../own/firing/index.ts'
import { secretsOf } from '../own/firing/secrets.ts'
import type { Plugin } from '../plugin.ts'
import type { TaskParameters } from '../sdk.ts'
import { builtinTasks } from './tasks.ts'

export { builtinTasks }

/** Lets tasks that were set up on this thread bring their code up to speed, before they are fired. */
export async function rehearse(): Promise<void> {
  await Promise.all([...builtinTasks.values()].map((task) => task.rehearse?.()))
}

export interface CredentialOptions {
  /** Leads to the thread that keeps credentials; null where the run needs none of those it is asked for. */
  readonly port: MessagePort | null
  readonly log: CredentialLog
}

/** The credentials of one run on one thread. To be closed when the run is over. */
export function openCredentials({ port, log }: CredentialOptions): CredentialSource {
  return port === null ? new Keeper(log) : new KeptCredentials(port, log)
}

/**
 * The secrets of a task: its parameters that are credential references, resolved, by parameter name.
 *
 * @throws VajraError `TASK_SETUP_FAILED`, naming the reference and never the value
 */
export const resolveSecrets = secretsAmong(builtinTasks)

function secretsAmong(tasks: typeof builtinTasks) {
  return async (
    type: string,
    parameters: TaskParameters,
    source: CredentialSource = new Keeper(),
  ): Promise<Record<string, string>> =>
    tasks.get(type)?.tryCredentials === undefined ? secretsOf(parameters, source) : {}
}

/** This module, with these tasks too, in the place of those of their names. */
export function withPlugins(plugins: readonly Plugin[]) {
  const own = plugins.map((plugin) => [plugin.name, firingOfPlugin(plugin)] as const)
  const all = new Map([...builtinTasks, ...own])
  return { builtinTasks: all, rehearse, openCredentials, resolveSecrets: secretsAmong(all) }
}
