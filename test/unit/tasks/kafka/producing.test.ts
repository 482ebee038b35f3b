/** Producing, where brokers misbehave or there are several. */

import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import type { FiringContext } from '../../../../src/tasks/firing.ts'
import { explainKafka } from '../../../../src/tasks/kafka/language/kafka-words.ts'
import { type Fired, findingsOf, Steps } from '../../../protocols/support/steps.ts'
import { API, PlayedBroker } from './played-broker.ts'

describe('kafka, producing', () => {
  let broker: PlayedBroker
  let other: PlayedBroker
  let steps: Steps | undefined
  const written = (more = {}) => [
    { kafka: { url: `kafka://127.0.0.1:${broker.port}`, produce: 'orders', value: '{{value}}', ...more } },
  ]
  const around = { variables: { value: '' } }
  async function open(more = {}, context: Partial<FiringContext> = {}): Promise<void> {
    steps = await Steps.open(written(more), around, {}, context)
  }
  const send = (value: number): Promise<Fired> => steps!.fire(0, { ticket: value, values: { value: String(value) } })
  async function until(holds: () => unknown): Promise<void> {
    while (!(await holds())) await sleep(2)
  }
  function assertFailed({ kind, cause, left }: Fired, expected: string, hasLeft: boolean): void {
    assert.deepEqual([`${kind} ${cause}`, left], [expected, hasLeft])
    assert.ok(explainKafka(cause!), cause!)
  }

  beforeEach(async () => {
    broker = await new PlayedBroker().start()
    other = await new PlayedBroker().start()
  })
  afterEach(() => Promise.all([steps?.close(), broker.close(), other.close()]))

  it('gathers messages into one request, and tells each its offset, however the answer is cut', async () => {
    broker.answer = async (socket, frame) => {
      socket.setNoDelay()
      for (const octet of frame)
        await new Promise((done) => socket.write(Uint8Array.of(octet), () => setImmediate(done)))
    }
    await open({ gather: '30ms' })
    const fired = await Promise.all([0, 1, 2].map(send))
    assert.deepEqual(broker.requests, [['0:0', '0:1', '0:2']])
    assert.deepEqual(
      fired.map(({ body }) => JSON.parse(body!).offset - 2 ** 40),
      [0, 1, 2],
    )
    assert.ok(fired.every(({ waitedMs }) => waitedMs >= 25))
    assert.equal(fired.filter(({ times }) => times !== null).length, 1)
  })

  it('spreads messages without a key over the partitions that have leaders', async () => {
    broker.leaders = [broker.port, undefined, other.port]
    await open()
    for (let value = 0; value < 6; value++) assert.equal((await send(value)).kind, null)
    assert.deepEqual([broker.requests.length, other.requests.length], [3, 3])
  })

  it('fails a message for a partition without leader, and finds the leader when there is one', async () => {
    broker.leaders = [broker.port, undefined]
    await open({ partition: '{{value}}' })
    const [led, leaderless] = await Promise.all([send(0), send(1)])
    assert.equal(led.kind, null)
    assertFailed(leaderless, 'no_leader KAFKA_LEADER_NOT_AVAILABLE', false)
    assert.match((await findingsOf(written(), around)).at(-1)!, /^FAIL .* without a leader/)
    broker.leaders = [broker.port, other.port]
    assert.equal((await send(1)).kind, null)
    assert.deepEqual(other.requests, [['1:1']])
  })

  it('sends nothing again when the leader has moved', async () => {
    await open()
    await send(0)
    Object.assign(broker, { code: 6, leaders: [other.port] })
    assertFailed(await send(1), 'no_leader KAFKA_NOT_LEADER_OR_FOLLOWER', true)
    let value = 1
    await until(async () => (await send(++value)).kind === null)
    assert.deepEqual(other.requests, [[`0:${value}`]])
    assert.equal(broker.requests.flat().length, value)
  })

  it('sends nothing again when the connection ends, and takes an error that it does not know', async () => {
    await open()
    broker.answer = (socket, frame, api) => (api === API.produce ? socket.end() : socket.write(frame))
    assertFailed(await send(0), 'closed KAFKA_CLOSED', true)
    broker.answer = (socket, frame) => socket.write(frame)
    broker.code = 999
    assert.equal((await send(1)).cause, 'KAFKA_ERROR_999')
    assert.deepEqual(broker.requests, [['0:0'], ['0:1']])
  })

  it('never sends what was given up while it waited for its turn', async () => {
    await open()
    const held: (() => unknown)[] = []
    broker.answer = (socket, frame, api) =>
      api === API.produce ? held.push(() => socket.write(frame)) : socket.write(frame)
    const inFlight: Promise<Fired>[] = []
    for (let value = 0; value < 5; value++) {
      inFlight.push(send(value))
      await until(() => held.length > value)
    }
    const [givenUp, last] = [send(5), send(6)]
    await sleep(10)
    steps!.lane().cut!(5, 'interrupted')
    assert.equal((await givenUp).left, false)
    broker.answer = (socket, frame) => socket.write(frame)
    for (const release of held) release()
    assert.ok((await Promise.all([...inFlight, last])).every(({ kind }) => kind === null))
    assert.deepEqual(broker.requests.flat(), ['0:0', '0:1', '0:2', '0:3', '0:4', '0:6'])
  })

  it('does not connect to a broker that is not allowed', async () => {
    broker.leaders = [other.port]
    await open({}, { allows: () => false })
    assertFailed(await send(0), `not_allowed KAFKA_NOT_ALLOWED kafka://127.0.0.1:${other.port}`, false)
    assert.equal(other.connections, 0)
  })

  it('does not hammer what ends each connection', async () => {
    broker.answer = (socket) => socket.end()
    await open()
    const fired = await Promise.all(Array.from({ length: 50 }, (_, value) => send(value)))
    for (const one of fired) assertFailed(one, 'closed KAFKA_NO_GREETING', false)
    const began = performance.now()
    for (let value = 0; value < 3; value++) await send(value)
    assert.ok(broker.connections === 4 && performance.now() - began > 200)
  })

  for (const [name, api] of Object.entries(API)) {
    it(`has a result for another protocol, and for half an answer, at ${name}`, async () => {
      const halved = (frame: Buffer) => new Uint8Array([0, 0, 0, 9, ...frame.subarray(4, 13)])
      for (const garble of [() => 'HTTP/1.1 400 Bad Request\r\n\r\n', halved]) {
        broker.answer = (socket, frame, asked) => socket.write(asked === api ? garble(frame) : frame)
        await open()
        assertFailed(await send(0), 'protocol KAFKA_NOT_SPOKEN', api === API.produce)
        await steps!.close()
      }
    })
  }

  it('asks the next broker where the first says nothing', async () => {
    broker.answer = () => {}
    await open({ brokers: [`127.0.0.1:${other.port}`], timeout: '500ms' })
    await until(async () => (await send(0)).kind === null)
    assert.deepEqual(broker.requests, [])
  })
})
