import assert from 'node:assert/strict'
import type { LookupAddress } from 'node:dns'
import { namesOf } from '../../../src/tasks/common/firing/connecting/names.ts'

const V4 = ['192.0.2.1', '192.0.2.2'].map((address) => ({ address, family: 4 }))
const V6 = [{ address: '2001:db8::1', family: 6 }]

describe('looking names up', () => {
  let now = 1000
  let asked: string[] = []
  let answer: (error: Error | null, addresses: readonly LookupAddress[]) => void = () => {}
  const known = () =>
    namesOf(
      (name, _options, done) => {
        asked.push(name)
        answer = done
      },
      () => now,
    )
  const lookup = () => known().lookUp
  beforeEach(() => {
    asked = []
  })

  /** The addresses that a connection is given, in order; or the message of an error. */
  const given = (look: ReturnType<typeof lookup>, name = 'shop.test') =>
    new Promise<string>((resolve) =>
      look(name, { all: true }, (error, addresses) =>
        resolve(error?.message ?? (addresses as LookupAddress[]).map(({ address }) => address).join(' ')),
      ),
    )

  it('asks once for all connections of a time, and sends them to each address in its turn', async () => {
    const look = lookup()
    const first = [given(look), given(look), given(look)]
    answer(null, [...V4, ...V6])
    const turns = ['192.0.2.1 192.0.2.2 2001:db8::1', '192.0.2.2 192.0.2.1 2001:db8::1']
    assert.deepEqual(await Promise.all(first), [turns[0], turns[1], turns[0]])
    assert.equal(await given(look), turns[1])
    assert.deepEqual(asked, ['shop.test'])
    void given(look, 'other.test')
    assert.deepEqual(asked, ['shop.test', 'other.test'])
  })

  it('asks again in time without holding anybody up, and waits where what it knows is too old', async () => {
    const look = lookup()
    const first = given(look)
    answer(null, V6)
    assert.equal(await first, '2001:db8::1')
    now += 5000
    assert.equal(await given(look), '2001:db8::1')
    assert.equal(await given(look), '2001:db8::1')
    assert.equal(asked.length, 2)
    answer(null, V4.slice(1))
    assert.equal(await given(look), '192.0.2.2')
    now += 30_000
    const late = given(look)
    answer(null, V4.slice(0, 1))
    assert.equal(await late, '192.0.2.1')
  })

  it('tells those who wait of a failure, and asks again for the next', async () => {
    const look = lookup()
    const first = given(look)
    answer(new Error('no such name'), [])
    assert.equal(await first, 'no such name')
    const next = given(look)
    answer(null, V6)
    assert.equal(await next, '2001:db8::1')
  })

  it('gives an address that does not answer last, for a while', async () => {
    const { lookUp, avoid } = known()
    const first = given(lookUp)
    answer(null, [...V4, ...V6])
    await first
    avoid('192.0.2.1')
    for (let i = 0; i < 2; i++) assert.equal(await given(lookUp), '192.0.2.2 2001:db8::1 192.0.2.1')
    now += 30_000
    const later = given(lookUp)
    answer(null, [...V4, ...V6])
    assert.match(await later, / 2001:db8::1$/)
  })

  it('gives one address where one is asked for', async () => {
    const look = lookup()
    const one = new Promise((resolve) => look('shop.test', {}, (_error, address, family) => resolve([address, family])))
    answer(null, V6)
    assert.deepEqual(await one, ['2001:db8::1', 6])
  })
})
