/** What many open WebSockets take of a node. */

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { Cluster } from '../../../examples/support/cluster.ts'
import { PROGRAM } from '../../support/program.ts'
import { needs, Servers } from '../support/servers.ts'
import { startServer } from './go-server.ts'

const CONNECTIONS = 10_000
const MOST_MB = 400

describe('10,000 WebSockets', () => {
  it('are held open by one node in 400 MB', async function () {
    needs(this, 'go', 'openssl')
    if (process.platform !== 'linux') this.skip()
    const files = Number(/^Max open files +\S+ +(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1])
    if (files < CONNECTIONS + 500) {
      console.log(`      skipped, for only ${files} files may be open`)
      this.skip()
    }
    this.timeout(300_000)
    const servers = new Servers()
    const cluster = new Cluster({}, PROGRAM)
    try {
      const server = await startServer(servers)
      // Each thread takes memory of its own, and machines have any number of CPUs.
      const node = await cluster.startNode('a', ['--workers', '2'])
      const steps = [
        { connect: '/echo', timeout: '4m' },
        { send: 'hello', receive: 'hello', timeout: '4m' },
        { wait: '5m' },
      ]
      const load = { users: CONNECTIONS, duration: '5m' }
      const scenarios = [{ name: 'held', load, steps: steps.map((websocket) => ({ websocket })) }]
      await cluster.submit(node, { name: 'held-open', target: server.url, scenarios })
      const { open } = await server.until(({ received }) => received >= CONNECTIONS)
      const status = readFileSync(`/proc/${node.process.pid}/status`, 'utf8')
      const [now, most] = ['VmRSS', 'VmHWM'].map(
        (name) => (Number(new RegExp(`${name}:\\s+(\\d+)`).exec(status)![1]) * 1024) / 1e6,
      )
      console.log(`      ${open} open: the node has ${now!.toFixed(0)} MB, and had ${most!.toFixed(0)} MB at the most`)
      assert.equal(open, CONNECTIONS)
      assert.ok(most! <= MOST_MB)
    } finally {
      await cluster.close()
      await servers.close()
    }
  })
})
