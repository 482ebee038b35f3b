/** A search and a held value on a mesh of three, against real servers whose limits are known. */

import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { Cluster } from '../../examples/support/cluster.ts'
import { assertIdentities, sameReport } from '../integration/cluster/support.ts'
import { type LimitedServer, startLimitedServer } from '../support/limited-server.ts'
import { PROGRAM } from '../support/program.ts'

const [LIMIT, MOST] = [100, 130]

describe('steered loads on a mesh', function () {
  this.timeout(120_000)
  const cluster = new Cluster({}, PROGRAM)
  let queue: LimitedServer
  let bend: LimitedServer

  before(async () => {
    queue = await startLimitedServer({ name: 'queue', limit: LIMIT, seed: 1 })
    bend = await startLimitedServer({ name: 'bend', limit: LIMIT, seed: 1 })
    await cluster.startNodes(['a', 'b', 'c'], ['--pacing', 'eco'])
    await cluster.formed(3)
  })
  after(() => Promise.all([cluster.close(), queue.close(), bend.close()]))

  it('come to the limit, and never above their most, though the coordinator is killed', async () => {
    const nodes = cluster.alive()
    const hold = { 'p(95)': '200ms', from: '50/s', most: `${MOST}/s` }
    const scenarios = [{ name: 'soak', load: { hold, duration: '25s' }, http: bend.url }]
    const holding = await cluster.submit(nodes[0]!, { name: 'held', scenarios })
    const flags = [
      '--until',
      'p(95)<200ms,failed<1%',
      '--from',
      '70',
      '--most',
      `${MOST}`,
      '--for',
      '5s',
      '--precision',
      '10%',
    ]
    const mesh = ['--node', nodes.map(({ http }) => http).join(), '--no-preflight']
    const command = cluster.command(['limit', queue.url, ...flags, ...mesh, '--json'])
    await sleep(7000)
    await cluster.kill(await cluster.coordinator())
    const { code, stdout, stderr } = await command
    const { runId, ...limit } = JSON.parse(stdout)
    assert.deepEqual([limit.outcome, limit.by], ['found', 'target'], stdout + stderr)
    assert.ok(limit.holds.rate > 0.88 * LIMIT && limit.holds.rate < 1.05 * LIMIT, stdout)
    assert.equal(code, 0, stderr)
    await Promise.all([runId, holding].map((one) => cluster.ended(one, 40_000)))
    const [found, held] = await Promise.all([sameReport(cluster, runId), sameReport(cluster, holding)])
    assertIdentities(found)
    assert.deepEqual([found.status, found.degraded, found.limit], ['completed', true, limit])
    assert.ok([...found.timeline, ...held.timeline].every(({ scheduled }) => scheduled <= MOST + 3))
    assert.ok(Math.abs(held.hold!.rate!.last - LIMIT) < 0.12 * LIMIT, JSON.stringify(held.hold))
  })
})
