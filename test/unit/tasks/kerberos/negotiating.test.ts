import assert from 'node:assert/strict'
import { setTimeout as sleep, setImmediate as turn } from 'node:timers/promises'
import { KerberosError } from '../../../../src/tasks/common/firing/kerberos/kerberos-error.ts'
import { NegotiatingLane } from '../../../../src/tasks/http/firing/negotiating/negotiating-lane.ts'
import { TokenStock } from '../../../../src/tasks/http/firing/negotiating/token-stock.ts'
import { MARK } from '../../../../src/tasks/http/firing/negotiating/token-template.ts'
import type { HttpDriver } from '../../../../src/tasks/http/firing/request/driver.ts'
import { NO_VALUES, prepareRequest } from '../../../../src/tasks/http/firing/request/prepared-request.ts'
import type { FilledMessage } from '../../../../src/tasks/http/firing/request/request-template.ts'
import { NO_USER, Outcome } from '../../../../src/tasks/lane.ts'

describe('requests with tokens of Kerberos', () => {
  const closing: (() => unknown)[] = []
  afterEach(() => Promise.all(closing.splice(0).map((close) => close())))

  /** Tokens are made when the test says so, and the driver answers at once. */
  function open(timeoutMs = 30_000) {
    const asked: PromiseWithResolvers<string>[] = []
    const sent: string[] = []
    const outcomes: Outcome[] = []
    const stock = new TokenStock(() => asked[asked.push(Promise.withResolvers()) - 1]!.promise)
    const driver: HttpDriver = {
      ...{ prepare: async () => {}, rehearse: async () => {} },
      open: (request, sink, { step }) => ({
        fire(ticket) {
          const { message } = request.template.fillMessage(step!.valuesOf(ticket), null) as FilledMessage
          sent.push(/authorization: Negotiate (.*)/.exec(message)![1]!)
          sink.settled(ticket, new Outcome().begin(null))
        },
        cut: () => assert.fail('the driver does not have it'),
        close: async () => {},
      }),
    }
    const parameters = { method: 'GET', url: 'http://shop.example/', headers: {}, body: undefined, timeoutMs }
    const request = prepareRequest(parameters, NO_VALUES, { headers: { authorization: MARK } })
    const settled = (_: number, outcome: Readonly<Outcome>) => outcomes.push(Object.assign(new Outcome(), outcome))
    const lane = new NegotiatingLane(driver, request, { settled }, { warn() {} }, { stock: () => stock, hide() {} })
    closing.push(() => lane.close().then(() => stock.close()))
    let made = 0
    const make = () => {
      for (const one of asked.splice(0)) one.resolve(`t${made++}`)
      return turn()
    }
    return { lane, stock, asked, sent, outcomes, make }
  }

  it('go at once where the stock is warm, each with its own', async () => {
    const { lane, sent, outcomes, make } = open()
    await Promise.all([lane.warm(6, 1), make()])
    for (let ticket = 0; ticket < 6; ticket++) lane.fire(ticket, 0, NO_USER)
    assert.deepEqual(sent, ['t0', 't1', 't2', 't3', 't4', 't5'])
    assert.ok(outcomes.every(({ waitedMs }) => waitedMs === 0))
  })

  it('wait where it is empty, which is no service time', async () => {
    const { lane, outcomes, make } = open()
    lane.fire(0, 0, 0)
    await sleep(10)
    await make()
    assert.ok(outcomes[0]!.waitedMs >= 5)
  })

  it('are not sent after they were cut, or their lane was closed', async () => {
    const { lane, sent, outcomes, make } = open()
    lane.fire(0, 0, NO_USER)
    lane.fire(1, 1, NO_USER)
    lane.cut(0, 'cut')
    assert.partialDeepStrictEqual(outcomes, [{ kind: 'cut', left: false }])
    await lane.close()
    await make()
    assert.deepEqual([sent, outcomes.length], [[], 1])
  })

  it('are given up when their time is over', async () => {
    const { lane, sent, outcomes, make } = open(10)
    lane.fire(0, 0, 0)
    while (outcomes.length === 0) await sleep(5)
    await make()
    assert.partialDeepStrictEqual(outcomes, [{ kind: 'kerberos', cause: 'KRB_LATE', left: false }])
    assert.deepEqual([sent, outcomes.length], [[], 1])
  })

  it('fail with the reason, and the next try is after a pause', async () => {
    const { lane, asked, sent, outcomes, make } = open()
    lane.fire(0, 0, 0)
    for (const one of asked.splice(0)) one.reject(new KerberosError('KRB_EXPIRED'))
    await Promise.resolve()
    assert.partialDeepStrictEqual(outcomes, [{ kind: 'kerberos', cause: 'KRB_EXPIRED', left: false }])
    lane.fire(0, 1, 0)
    assert.equal(asked.length, 0)
    while (sent.length === 0) await sleep(10).then(make)
  })

  it('take no token that has grown old', async () => {
    const { stock, make } = open()
    await Promise.all([stock.warm(1), make()])
    assert.equal(stock.take(performance.now()), 't0')
    assert.equal(stock.take(performance.now() + 2000), undefined)
  })
})
