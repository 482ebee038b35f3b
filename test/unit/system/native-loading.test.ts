import assert from 'node:assert/strict'
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { mindingNative } from '../../../src/system/native-loading.ts'

const MODULE = new URL('../../../src/system/native-loading.ts', import.meta.url).href

describe('a thread that loads native code', () => {
  /** It loads until it is sent a message, and then sets the flag. */
  async function loading() {
    const flag = new Int32Array(new SharedArrayBuffer(4))
    const code = `const { loadingNative } = await import('${MODULE}')
      const { parentPort, workerData } = await import('node:worker_threads')
      setInterval(() => {}, 1000)
      await loadingNative(async () => {
        await new Promise((done) => parentPort.once('message', done).postMessage('loading'))
        Atomics.store(workerData, 0, 1)
      })`
    const worker = mindingNative(() => new Worker(code, { eval: true, workerData: flag, execArgv: [] }))
    await once(worker, 'message')
    return { worker, flag }
  }

  it('is ended behind the loading', async () => {
    const { worker, flag } = await loading()
    const ended = worker.terminate()
    worker.postMessage('go on')
    await ended
    assert.equal(flag[0], 1)
  })

  it('is ended all the same where that does not end', async () => {
    const { worker, flag } = await loading()
    await worker.terminate()
    assert.equal(flag[0], 0)
  })
})
