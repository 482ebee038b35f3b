/** Both tasks ask Apache with a ticket. It has neither WebSockets nor events: that it answers 200 shows that it took the token. */

import assert from 'node:assert/strict'
import { needsApache, startApache } from '../kerberos/apache.ts'
import { Kdc } from '../kerberos/kdc.ts'
import { Servers } from '../support/servers.ts'
import { Steps } from '../support/steps.ts'

describe('websocket and events with Kerberos', () => {
  it('send a new token with each request', async function () {
    needsApache(this)
    const servers = new Servers()
    const kdc = await Kdc.start(servers)
    let steps: Steps | undefined
    try {
      for (const principal of ['robot', 'HTTP/localhost']) kdc.add(principal)
      const { url: target } = await startApache(servers, kdc)
      const auth = { kerberos: { principal: 'robot', keytab: `file:${kdc.keytab('robot')}` } }
      const all = [{ websocket: '/echo' }, { events: '/echo' }, { websocket: { connect: '/echo', auth: 'none' } }]
      steps = await Steps.open(all, { target, auth })
      const statuses: number[] = []
      for (const step of [0, 0, 1, 1, 2]) statuses.push((await steps.fire(step)).status)
      assert.deepEqual(statuses, [200, 200, 200, 200, 401])
    } finally {
      await steps?.close()
      await kdc.close()
      await servers.close()
    }
  })
})
