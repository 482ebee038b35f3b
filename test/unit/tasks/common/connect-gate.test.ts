import assert from 'node:assert/strict'
import { ConnectGate } from '../../../../src/tasks/common/firing/protocol/connect-gate.ts'

describe('the gate before new connections', () => {
  const refuse = (): Promise<never> => Promise.reject(new Error('refused'))

  it('lets all connect at once while all is well', async () => {
    const gate = new ConnectGate(1000, new AbortController().signal)
    let attempts = 0
    const { promise, resolve } = Promise.withResolvers<void>()
    const all = [1, 2, 3].map(() => gate.open(() => (attempts++ < 0 ? refuse() : promise)))
    assert.equal(attempts, 3)
    resolve()
    await Promise.all(all)
  })

  it('makes one attempt for all who wait after a failure, and lets them go on when that succeeds', async () => {
    const gate = new ConnectGate(1000, new AbortController().signal)
    await assert.rejects(gate.open(refuse))
    let attempts = 0
    const many = (connect: () => Promise<unknown>) =>
      Promise.allSettled(Array.from({ length: 50 }, () => gate.open(() => connect().finally(() => attempts++))))
    assert.ok((await many(refuse)).every(({ status }) => status === 'rejected'))
    assert.equal(attempts, 1)
    assert.ok((await many(async () => {})).every(({ status }) => status === 'fulfilled'))
    assert.equal(attempts, 51)
  })

  it('opens nothing once its run is over', async () => {
    const over = new AbortController()
    const gate = new ConnectGate(1000, over.signal)
    gate.broke()
    const waiting = gate.open(async () => assert.fail('opened'))
    over.abort()
    await assert.rejects(waiting, { name: 'AbortError' })
  })
})
