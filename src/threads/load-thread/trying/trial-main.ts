/** Entry of the thread on which a suite is tried out. It is given one job, tells what it sees, and is ended. */

import { parentPort, workerData } from 'node:worker_threads'
import { messageOf, VajraError } from '../../../base/errors.ts'
import { isSecretName } from '../../../suite/notation/references.ts'
import { monotonicNow } from '../../../system/monotonic.ts'
import { fenceConnections } from '../../between/connection-fence.ts'
import type { LogLevel } from '../../between/messages.ts'
import type { FromTrial, ToTrial, TrialJob } from '../../between/trial-messages.ts'
import { boundedLog } from '../bounded-log.ts'
import { catchPrinting } from '../guarding/printing.ts'
import { thrownText } from '../guarding/thrown.ts'
import { type TaskModule, tasksOfSuite } from '../iterations/task-port.ts'
import type { Audience } from './seen-step.ts'
import { seenTasks } from './seen-tasks.ts'
import { ShownTexts } from './shown-texts.ts'
import { Trial } from './trial.ts'

async function main(): Promise<void> {
  const port = parentPort
  if (port === null) throw new Error('trial-main runs as a worker thread only')
  const job = workerData as TrialJob
  const post = (message: FromTrial): void => port.postMessage(message)
  const log = (level: LogLevel, message: string): void => post({ type: 'log', level, message })
  const builtIn = (await import(job.tasksUrl)) as TaskModule
  const tasks = tasksOfSuite(builtIn, job.suite, job.plugins)
  // Asked for on this thread: there is no other that would ask too.
  const credentials = tasks.openCredentials?.({ port: null, log })
  const hide = (text: string): void => {
    credentials?.hide(text)
    // As bodies have it.
    credentials?.hide(JSON.stringify(text).slice(1, -1))
  }
  for (const name of job.suite.env ?? []) if (isSecretName(name)) hide(process.env[name] ?? '')
  const redact = (text: string): string => credentials?.redact(text) ?? text
  const { scenarios, setup, teardown } = job.suite
  if ([...scenarios, setup, teardown].some((part) => part?.needs !== undefined)) guard(job, post, redact)
  const texts = new ShownTexts(redact)
  const audience: Audience = {
    texts,
    hide,
    requested: (place, request) => post({ type: 'requested', place, request: texts.request(request) }),
    tried: (step) => post({ type: 'tried', step }),
  }
  const { node, data, attachments, allowTargets = [] } = job
  const given = { job, node, data, attachments, allowTargets, credentials }
  const trial = new Trial({ ...given, tasks: seenTasks(tasks), audience, clock: monotonicNow, log })
  port.on('message', (_: ToTrial) => trial.stop())
  try {
    await trial.run()
    post({ type: 'over', error: null })
  } catch (error) {
    if (!(error instanceof VajraError)) throw error
    post({ type: 'over', error: { message: error.message, hint: error.hint } })
  } finally {
    credentials?.close()
    port.close()
  }
}

/** Stands around code of users, as on the threads of a run. */
function guard(
  { allowTargets = [] }: TrialJob,
  post: (message: FromTrial) => void,
  redact: (text: string) => string,
): void {
  const log = boundedLog(monotonicNow, (message) => {
    if (message.type === 'log') post(message)
  })
  fenceConnections(allowTargets)
  catchPrinting({ log, redact, onFlood: () => {} })
  process.on('unhandledRejection', (error) => log('warn', `a rejection was left unhandled${thrownText(error, redact)}`))
  process.on('uncaughtException', (error) => {
    const message = `code threw where nothing catches it${thrownText(error, redact)}`
    post({ type: 'over', error: { message, hint: 'in a run this ends its thread: catch it, or listen for `error`' } })
  })
  post({ type: 'alive' })
  setInterval(() => post({ type: 'alive' }), 1000).unref()
}

await main().catch((error: unknown) => {
  throw new Error(`the suite cannot be tried: ${messageOf(error)}`, { cause: error })
})
