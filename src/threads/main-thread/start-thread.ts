/** Starts threads that run what users bring: tasks, and clients of other services. */

import { Worker, type WorkerOptions } from 'node:worker_threads'
import { mindingNative } from '../../system/native-loading.ts'

/** Flags of the parent are for the parent. What such a thread prints must not mix with what a command prints. */
export function startThread(
  url: URL,
  options: Pick<WorkerOptions, 'name' | 'resourceLimits' | 'transferList' | 'workerData'>,
): Worker {
  const worker = mindingNative(() => new Worker(url, { ...options, execArgv: [], stdout: true }))
  worker.stdout.on('data', (chunk: Buffer) => process.stderr.write(chunk))
  return worker
}
