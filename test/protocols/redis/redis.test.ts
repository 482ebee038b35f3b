/** The `redis` task against Redis itself: alone, with TLS, and as a cluster. */

import assert from 'node:assert/strict'
import type { ChildProcess } from 'node:child_process'
import { Redis } from 'ioredis'
import { until } from '../../../examples/support/asking.ts'
import { playExample } from '../support/mesh.ts'
import { freePort, needs, Servers } from '../support/servers.ts'
import { findingsOf, Steps } from '../support/steps.ts'

const PASSWORD = 'open sesame'
const AUTH = { basic: { username: 'default', password: 'env:REDIS_PASSWORD' } }
const AROUND = { auth: AUTH, variables: { value: '' } }

describe('redis', () => {
  let servers: Servers
  let server: ChildProcess
  let admin: Redis
  let steps: Steps | undefined
  let [port, securePort, url] = [0, 0, '']
  let certificate: { cert: string; key: string }

  const start = () => {
    const tls = ['--tls-port', `${securePort}`, '--tls-cert-file', certificate.cert, '--tls-key-file', certificate.key]
    const flags = ['--port', `${port}`, '--bind', '127.0.0.1', '--save', '', '--requirepass', PASSWORD]
    return servers.start('redis-server', [...flags, ...tls, '--tls-ca-cert-file', certificate.cert], port)
  }
  const open = async (...all: object[]): Promise<Steps> => {
    steps = await Steps.open(
      all.map((one) => ({ redis: { url, ...one } })),
      AROUND,
    )
    return steps
  }
  const calls = async (): Promise<Record<string, number>> => {
    const found = (await admin.info('commandstats')).matchAll(/cmdstat_(\w+):calls=(\d+)/g)
    return Object.fromEntries([...found].map(([, name, count]) => [name, Number(count)]))
  }
  const blocked = (count: number) =>
    until(`${count} blocked`, 10_000, async () => (await admin.info('clients')).includes(`blocked_clients:${count}\r`))

  before(async function () {
    needs(this, 'redis-server', 'openssl')
    process.env.REDIS_PASSWORD = PASSWORD
    servers = new Servers()
    certificate = servers.certificate('redis')
    ;[port, securePort] = [await freePort(), await freePort()]
    url = `redis://127.0.0.1:${port}`
    server = await start()
    admin = new Redis({ port, host: '127.0.0.1', password: PASSWORD }).on('error', () => {})
  })
  beforeEach(() => admin.multi().flushall().config('RESETSTAT').exec())
  afterEach(() => steps?.close())
  after(async () => {
    admin?.disconnect()
    await servers?.close()
  })

  it('runs the example on a mesh of three, and the server has counted the same', async () => {
    const { totals, scenarios } = await playExample('redis', { REDIS: url }, { REDIS_PASSWORD: PASSWORD })
    const [sessions = 0, news = 0] = scenarios.map(({ steps }) => steps![0]!.totals.sent)
    const { set, get, incr, sadd, decr, rpush, subscribe, publish } = await calls()
    assert.deepEqual([sessions, news], [600, 60])
    assert.deepEqual([set, get, incr, sadd, decr, rpush], Array(6).fill(sessions))
    assert.deepEqual([subscribe, publish], [news, news])
    assert.deepEqual([totals.sent, totals.failed], [4 * sessions + 3 * news, 0])
  })

  it('sends a value as one argument, whatever is in it', async () => {
    const steps = await open({ command: 'SET key {{value}}' }, { command: 'GET key' }, { command: 'GET none' })
    const value = 'a "b"\r\nFLUSHALL ü'
    const first = await steps.fire(0, { values: { value } })
    assert.ok(first.times !== null && first.waitedMs >= first.times.connecting && first.bytesSent > value.length)
    const second = await steps.fire(1)
    assert.deepEqual([second.body, second.times], [value, null])
    assert.equal((await steps.fire(2)).body, 'null')
  })

  it('counts errors by their first word, without keys or values', async () => {
    const steps = await open(
      { pipeline: ['SET a b', 'LPUSH a c'] },
      { command: 'NOPE secret' },
      { transaction: ['INCR a', 'INCR b'] },
    )
    const fired = [await steps.fire(0), await steps.fire(1), await steps.fire(2)]
    assert.deepEqual(
      fired.map(({ kind, cause }) => `${kind} ${cause}`),
      [
        'redis_wrongtype REDIS_WRONGTYPE',
        "redis_err REDIS_ERR unknown command 'nope'",
        'redis_err REDIS_ERR value is not an integer or out of range',
      ],
    )
  })

  it('holds up nobody with a command that blocks, and ends that with its time', async () => {
    const steps = await open(
      { command: 'BLPOP jobs 0' },
      { command: 'RPUSH jobs one' },
      { command: 'BLPOP jobs 0', timeout: '300ms' },
    )
    const waiting = steps.fire(0)
    await blocked(1)
    await steps.fire(1, { ticket: 1 })
    assert.equal((await waiting).body, '["jobs","one"]')
    assert.equal((await steps.fire(2)).kind, 'timeout')
    await blocked(0)
  })

  it('keeps what an iteration watches to that iteration', async () => {
    const steps = await open({ command: 'WATCH stock' }, { transaction: ['INCR stock'] })
    await steps.fire(0)
    assert.equal((await steps.fire(1, { ticket: 1 })).body, '[1]')
    assert.equal((await steps.fire(1)).kind, 'redis_aborted')
  })

  it('keeps messages for the step that receives, until the iteration is over', async () => {
    const steps = await open({ psubscribe: 'news.*' }, { receive: 2 })
    await steps.fire(0)
    await admin.publish('news.a', 'one')
    const received = steps.fire(1)
    await admin.publish('news.b', 'two')
    assert.deepEqual(JSON.parse((await received).body!), [
      { channel: 'news.a', message: 'one' },
      { channel: 'news.b', message: 'two' },
    ])
    steps.over()
    await until('the end of the subscription', 10_000, async () => (await admin.publish('news.a', '')) === 0)
    const { kind, left } = await steps.fire(1)
    assert.deepEqual([kind, left], ['not_subscribed', false])
  })

  it('has a connection for each user where that is asked for', async () => {
    const steps = await open({ command: 'CLIENT ID', pool: 'user' })
    const ids = []
    for (const user of [0, 1, 0]) ids.push((await steps.fire(0, { user })).body)
    assert.ok(ids[0] === ids[2] && ids[0] !== ids[1])
  })

  it('speaks TLS, with a certificate of the client', async () => {
    const secure = { url: `rediss://localhost:${securePort}/3`, command: 'PING' }
    const auth = { ...AUTH, mtls: { cert: `file:${certificate.cert}`, key: `file:${certificate.key}` } }
    const steps = await open({ ...secure, auth, tls: { ca: `file:${certificate.cert}` } }, secure)
    assert.equal((await steps.fire(0)).body, 'PONG')
    assert.equal((await steps.fire(1)).cause, 'DEPTH_ZERO_SELF_SIGNED_CERT')
  })

  it('tells before a run what is wrong with the login or the URL', async () => {
    process.env.WRONG_PASSWORD = 'wrong'
    const last = async (more: object) =>
      (await findingsOf([{ redis: { url, command: 'PING', ...more } }], AROUND)).at(-1)!
    assert.match(await last({}), /^PASS .* takes commands \(version \d/)
    assert.match(await last({ auth: 'none' }), /^FAIL .* wants a password/)
    assert.match(await last({ auth: { bearer: 'env:WRONG_PASSWORD' } }), /^FAIL .* refuses the user or the password/)
    assert.match(await last({ cluster: true }), /^FAIL .* is not part of a cluster/)
    assert.match(await last({ url: `${url}/99` }), /^FAIL .* DB index is out of range/)
    assert.match(await last({ url: `redis://127.0.0.1:${securePort}` }), /^FAIL /)
  })

  it('counts once what was in flight when the server died, sends it to nobody else, and goes on', async () => {
    const steps = await open({ command: 'BLPOP jobs 0' }, { command: 'INCR after' })
    await steps.fire(1, { ticket: 1 })
    const waiting = steps.fire(0)
    await blocked(1)
    await servers.stop(server, 'SIGKILL')
    const lost = await waiting
    assert.ok(lost.left && /^(closed|connection_reset)$/.test(lost.kind!), lost.kind!)
    await until('a refusal', 10_000, async () => {
      const { kind, left } = await steps.fire(1, { ticket: 1 })
      return kind === 'connect_refused' && !left
    })
    server = await start()
    assert.equal((await steps.fire(1, { ticket: 1 })).body, '1')
    assert.equal((await calls()).blpop, undefined)
  })

  describe('as a cluster', () => {
    const nodes: Redis[] = []
    const sets = async (node: Redis) =>
      Number(/cmdstat_set:calls=(\d+)/.exec(await node.info('commandstats'))?.[1] ?? 0)
    const at = () => ({ url: `redis://127.0.0.1:${nodes[0]!.options.port}`, auth: 'none', cluster: true })

    before(async () => {
      for (const index of [0, 1]) {
        const [own, bus] = [await freePort(), await freePort()]
        const flags = `--port ${own} --cluster-port ${bus} --bind 127.0.0.1 --cluster-enabled yes --cluster-config-file ${own}.conf`
        await servers.start('redis-server', [...flags.split(' '), '--save', ''], own)
        const node = new Redis({ port: own, host: '127.0.0.1' })
        await node.call('CLUSTER', 'ADDSLOTSRANGE', index * 8192, index * 8192 + 8191)
        await nodes[0]?.call('CLUSTER', 'MEET', '127.0.0.1', own, bus)
        nodes.push(node)
      }
      for (const node of nodes) {
        await until('the cluster', 30_000, async () => (await node.cluster('INFO')).includes('cluster_state:ok'))
      }
    })
    after(() => {
      for (const node of nodes) node.disconnect()
    })

    it('sends each command to the server of its key, once', async () => {
      const pipeline = Array.from({ length: 40 }, (_, index) => `SET key${index} {{value}}`)
      const steps = await open({ ...at(), pipeline }, { ...at(), transaction: ['GET key1', 'STRLEN key1'] })
      assert.equal((await steps.fire(0, { values: { value: 'abc' } })).kind, null)
      assert.equal((await steps.fire(1)).body, '["abc",3]')
      const counts = await Promise.all(nodes.map(sets))
      assert.ok(counts.every((count) => count > 0) && counts[0]! + counts[1]! === 40, `${counts}`)
    })

    it('finds a slot that has moved', async () => {
      const steps = await open({ ...at(), command: 'GET moving' })
      assert.equal((await steps.fire()).kind, null)
      const slot = Number(await nodes[0]!.cluster('KEYSLOT', 'moving'))
      const taker = nodes[slot < 8192 ? 1 : 0]!
      const id = await taker.cluster('MYID')
      for (const node of [taker, ...nodes.filter((one) => one !== taker)])
        await node.call('CLUSTER', 'SETSLOT', slot, 'NODE', id)
      assert.equal((await steps.fire()).kind, 'redis_moved')
      await until('the new place', 10_000, async () => (await steps.fire()).kind === null)
    })

    it('is told from a single server before a run', async () => {
      const last = async (cluster: boolean) =>
        (await findingsOf([{ redis: { ...at(), cluster, command: 'GET a' } }])).at(-1)!
      assert.match(await last(true), /^PASS .* cluster of 2 primaries/)
      assert.match(await last(false), /^FAIL .* give `cluster: true`/)
    })
  })
})
