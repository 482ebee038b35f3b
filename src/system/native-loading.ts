/**
 * A thread that is ended while it loads native code takes the process with it: Node-API refuses the addon's calls, and the
 * addon aborts. So the end waits for the loading, and no loading begins after it.
 */

import { getEnvironmentData, setEnvironmentData, type Worker } from 'node:worker_threads'

const KEY = 'vajra-mesh native loading'
const [IDLE, LOADING, ENDING] = [0, 1, 2]
/** In milliseconds. A thread that needs longer is stuck in something else. */
const LONGEST_WAIT = 500

/** @param start makes the thread, whose `terminate` then waits for {@link loadingNative} */
export function mindingNative(start: () => Worker): Worker {
  const state = new Int32Array(new SharedArrayBuffer(4))
  setEnvironmentData(KEY, state)
  const worker = start()
  setEnvironmentData(KEY)
  const terminate = worker.terminate.bind(worker)
  worker.terminate = async () => {
    if (Atomics.compareExchange(state, 0, IDLE, ENDING) !== LOADING) return terminate()
    await Atomics.waitAsync(state, 0, LOADING, LONGEST_WAIT).value
    return terminate()
  }
  return worker
}

/** One at a time on a thread. */
export async function loadingNative<T>(load: () => Promise<T>): Promise<T> {
  const state = getEnvironmentData(KEY) as Int32Array | undefined
  if (state === undefined) return load()
  if (Atomics.compareExchange(state, 0, IDLE, LOADING) === ENDING) throw new Error('the thread is being ended')
  try {
    return await load()
  } finally {
    Atomics.store(state, 0, IDLE)
    Atomics.notify(state, 0)
  }
}
