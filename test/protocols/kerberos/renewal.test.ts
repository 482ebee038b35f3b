import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { logIn } from '../../../src/tasks/common/firing/kerberos/log-in.ts'
import { Servers } from '../support/servers.ts'
import { type Fired, Steps } from '../support/steps.ts'
import { type Apache, needsApache, startApache } from './apache.ts'
import { Kdc } from './kdc.ts'

const LIFE_SECONDS = 6
/** More than a token may have waited in its stock, and less than the five minutes that would hide every expiry. */
const SKEW_SECONDS = 4

describe('tickets that live for seconds', () => {
  let servers: Servers
  let kdc: Kdc
  let apache: Apache
  const opened: Steps[] = []

  before(async function () {
    needsApache(this)
    process.env.ALICE_PASSWORD = 'a long secret'
    servers = new Servers()
    kdc = await Kdc.start(servers, { skewSeconds: SKEW_SECONDS })
    kdc.add('HTTP/localhost')
    kdc.add('alice', { password: process.env.ALICE_PASSWORD, lifeSeconds: LIFE_SECONDS })
    for (const name of ['robot', 'kept', 'left']) kdc.add(name, { lifeSeconds: LIFE_SECONDS })
    kdc.add('brief', { lifeSeconds: 4 })
    apache = await startApache(servers, kdc)
  })

  afterEach(() => Promise.all(opened.splice(0).map((steps) => steps.close())))

  after(async () => {
    delete process.env.ALICE_PASSWORD
    await kdc?.close()
    await servers?.close()
  })

  async function open(kerberos: object): Promise<() => Promise<Fired>> {
    const steps = await Steps.open([{ http: { url: `${apache.url}/index.html` } }], { auth: { kerberos } })
    opened.push(steps)
    return () => steps.fire(0, { user: 0 })
  }

  async function until(fire: () => Promise<Fired>, kind: string | null): Promise<Fired> {
    for (; ; await sleep(50)) {
      const fired = await fire()
      if (fired.kind === kind) return fired
    }
  }

  it('are renewed without a gap; a cache is read again, and says when nobody has renewed it', async () => {
    const renewed = [
      await open({ keytab: kdc.keytab('robot') }),
      await open({ principal: 'alice', password: 'env:ALICE_PASSWORD' }),
      await open({ cache: kdc.cache('kept') }),
    ]
    const cache = kdc.cache('left')
    const left = await open({ cache })
    const client = await logIn({ cache })
    const first = await client.negotiate('HTTP@localhost').finally(() => client.close())
    const kinit = setInterval(() => kdc.cache('kept'), 1000)
    try {
      for (const endsAt = Date.now() + (LIFE_SECONDS + SKEW_SECONDS + 1) * 1000; Date.now() < endsAt; await sleep(50)) {
        for (const fire of renewed) assert.partialDeepStrictEqual(await fire(), { kind: null, cause: null })
      }
    } finally {
      clearInterval(kinit)
    }
    const late = await fetch(`${apache.url}/index.html`, { headers: { authorization: `Negotiate ${first}` } })
    assert.equal(late.status, 401)
    assert.partialDeepStrictEqual(await left(), { kind: 'kerberos', cause: 'KRB_EXPIRED', left: false })
    await assert.rejects(open({ cache }), { message: /the ticket has expired/, hint: /kinit/ })
    kdc.cache('left')
    await until(left, null)
  })

  it('serve to their end while the KDC is down, and come again with it', async () => {
    const fire = await open({ keytab: kdc.keytab('brief') })
    await kdc.pause()
    assert.partialDeepStrictEqual(await until(fire, 'kerberos'), { cause: 'KRB_NO_KDC', left: false })
    await kdc.resume()
    await until(fire, null)
  })
})
