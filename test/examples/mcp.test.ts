/** `vajra mcp`, driven by the protocol's own client, against servers that count what they get. */

import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { getJson, until } from '../../examples/support/asking.ts'
import { Cluster } from '../../examples/support/cluster.ts'
import type { RunsDocument } from '../../src/api/routes/run-query.ts'
import { PROGRAM } from '../support/program.ts'

async function startServer() {
  const seen: string[] = []
  const server = createServer(({ url = '', headers }, response) => {
    seen.push(`${url} ${headers.authorization ?? ''}`.trim())
    if (url === '/away') response.writeHead(302, { location: other.url })
    response.end(url === '/half' ? '{"name":"\\ud83d"}' : '{"id":17}')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`
  return { seen, host, url: `http://${host}`, close: () => server.close().closeAllConnections() }
}

type Server = { seen: string[]; host: string; url: string; close(): void }
let target: Server
/** Never allowed. */
let other: Server

function suiteOf(scenario: object = {}, rest: object = {}) {
  const scenarios = [{ name: 'browse', load: { rate: '5/s', duration: '1s' }, http: '/products', ...scenario }]
  return { suite: JSON.stringify({ name: 'shop', target: target.url, scenarios, ...rest }, null, 1) }
}

const LONG = { load: { rate: '5/s', duration: '30s' } }

describe('vajra mcp', function () {
  this.timeout(60_000)
  let cluster: Cluster
  const clients: Client[] = []
  const defects: Error[] = []

  async function connect(flags: readonly string[], more: Record<string, string> = {}) {
    const client = new Client({ name: 'test', version: '1' })
    clients.push(client)
    // A line on stdout that is no message ends up here.
    client.onerror = (error) => void defects.push(error)
    const env = { XDG_CONFIG_HOME: join(cluster.folder, 'config'), SHOP_TOKEN: 'sesame-1', OTHER: 'sesame-2', ...more }
    const args = [PROGRAM, 'mcp', ...flags]
    await client.connect(new StdioClientTransport({ command: process.execPath, args, env, stderr: 'ignore' }))
    const call = async (name: string, input: object, options?: Parameters<Client['callTool']>[1]) => {
      const { content } = await client.callTool({ name, arguments: { ...input } }, options)
      return (content as { text: string }[])[0]!.text
    }
    return { client, call }
  }

  type Assistant = Awaited<ReturnType<typeof connect>>
  let here: Assistant
  let closed: Assistant
  let onMesh: Assistant
  let mesh: string

  before(async () => {
    cluster = new Cluster({}, PROGRAM)
    ;[target, other] = [await startServer(), await startServer()]
    const files = join(cluster.folder, 'files')
    mkdirSync(files)
    cluster.write('files/people.csv', 'name\nada\n')
    symlinkSync(cluster.write('private.csv', 'name\nsesame-3\n'), join(files, 'link.csv'))
    const allowed = ['--allow-target', target.host, '--max-rate', '12/s']
    const startOnMesh = async () => {
      mesh = (await cluster.startNode('a')).http
      return connect([...allowed, '--node', mesh])
    }
    ;[here, closed, onMesh] = await Promise.all([
      connect([...allowed, '--allow-reference', 'env:SHOP_TOKEN', '--allow-files', files]),
      connect([], { VAJRA_ALLOW_TARGET: target.host }),
      startOnMesh(),
    ])
  })

  beforeEach(() => {
    target.seen.length = 0
  })

  afterEach(() => assert.deepEqual([other.seen, defects], [[], []]))

  after(async () => {
    await Promise.all(clients.map((client) => client.close()))
    await cluster.close()
    target.close()
    other.close()
  })

  it('says which tools fire, and has the language', async () => {
    const { tools } = await here.client.listTools()
    const namesOf = (reads: boolean) =>
      tools.filter((one) => one.annotations?.readOnlyHint === reads).map((one) => one.name)
    assert.deepEqual(namesOf(false), ['try', 'run'])
    assert.deepEqual(namesOf(true), ['language', 'validate', 'plan', 'runs', 'report', 'compare'])
    const { contents } = await here.client.readResource({ uri: 'vajra://llms.txt' })
    const page = readFileSync(join(import.meta.dirname, '../../llms.txt'), 'utf8')
    assert.deepEqual([(contents[0] as { text: string }).text, await here.call('language', {})], [page, page])
  })

  it('checks and plans without sending, and without the flag fires at nothing', async () => {
    assert.match(
      await closed.call('validate', suiteOf({ load: { rate: 5 } })),
      /^SUITE_INVALID.*load\.rate \(line \d+/s,
    )
    assert.match(await here.call('plan', suiteOf({ retry: 1 })), /run would take it.*up to 10 requests a second/s)
    for (const tool of ['try', 'run']) assert.match(await closed.call(tool, suiteOf()), /^FORBIDDEN.*--allow-target/s)
    const data = { people: { file: join(cluster.folder, 'private.csv') } }
    assert.match(await closed.call('validate', suiteOf({ http: '/{{people.x}}' }, { data })), /no files may be read/)
    assert.deepEqual(target.seen, [])
  })

  it('answers with whole characters only', async () => {
    const text = await here.call('try', suiteOf({ http: '/half', extract: { name: 'json:$.name' } }))
    assert.ok(text.includes('\ufffd') && text.isWellFormed(), text)
  })

  it('refuses what is above the ceiling, here and before a mesh hears of it', async () => {
    const users = (load: object) => ({ load: { users: 2, duration: '1s', ...load } })
    const cases: readonly (readonly [object, RegExp])[] = [
      [suiteOf({ load: { rate: '13/s', duration: '1s' } }), /up to 13 requests.*--max-rate/s],
      [suiteOf({ http: undefined, steps: [{ http: '/a' }, { http: '/b', repeat: 2 }] }), /up to 15 requests/],
      [suiteOf({ retry: 2 }), /up to 15 requests/],
      [suiteOf({ http: { url: '/a', redirects: 2 } }), /up to 15 requests/],
      [suiteOf(users({})), /as many requests a second as the target answers.*pacing/s],
      [suiteOf(users({ users: 11, thinkTime: '1s' })), /11 users.*--max-users/s],
      [suiteOf({ load: { rate: '1/s', duration: '30s', warmup: '1s' } }), /31s is above.*--max-duration/s],
    ]
    for (const { call } of [here, onMesh]) {
      for (const [input, expected] of cases) assert.match(await call('run', input), expected)
      assert.match(await call('try', suiteOf({}, { setup: [{ http: '/a', repeat: 12 }] })), /13 requests in a row/)
    }
    assert.deepEqual([target.seen, (await getJson<RunsDocument>(`${mesh}/v1/runs`)).runs], [[], []])
  })

  it('refuses other targets, code, outputs, and what the machine has', async () => {
    const rows = (people: object) => suiteOf({ http: '/{{people.name}}' }, { data: { people } })
    const cases: readonly (readonly [object, RegExp])[] = [
      [suiteOf({ http: other.url }), /may not fire at/],
      [suiteOf({}, { teardown: [{ http: other.url }] }), /may not fire at/],
      [suiteOf({}, { proxy: other.url }), /may not fire at/],
      [suiteOf({ http: undefined, script: 'a.ts' }), /scripts are not run/],
      [suiteOf({}, { outputs: { otlp: target.url } }), /results are sent nowhere/],
      [suiteOf({}, { auth: { bearer: 'env:OTHER' } }), /auth\.bearer \(line.*--allow-reference env:OTHER/s],
      [suiteOf({ http: '/{{env.OTHER}}' }, { env: ['OTHER'] }), /env:OTHER may not be read/],
      [rows({ file: '../private.csv' }), /is no file in/],
      [rows({ file: 'link.csv' }), /is no file in/],
      [rows({ path: join(cluster.folder, 'private.csv') }), /files that lie on nodes/],
      [suiteOf({ http: { method: 'PUT', url: '/a', body: { file: '../private.csv' } } }), /is no file in/],
    ]
    for (const tool of ['try', 'run']) {
      for (const [input, expected] of cases) assert.match(await here.call(tool, input), expected)
    }
    assert.deepEqual(target.seen, [])
  })

  it('tries with what is allowed, hides the secret, and follows no redirect elsewhere', async () => {
    const steps = [{ http: '/{{people.name}}' }, { name: 'away', http: { url: '/away', redirects: 1 } }]
    const rest = { auth: { bearer: 'env:SHOP_TOKEN' }, data: { people: { file: 'people.csv' } } }
    const text = await here.call('try', suiteOf({ http: undefined, steps }, rest))
    assert.match(text, /^failed: away \(redirect_elsewhere\).*"id"/s)
    assert.doesNotMatch(text, /sesame/)
    assert.deepEqual(target.seen, ['/ada Bearer sesame-1', '/away Bearer sesame-1'])
  })

  it('runs one at a time, tells progress, stops when cancelled, and reads and compares the reports', async () => {
    const { call } = here
    const first = await call('run', suiteOf({}, { thresholds: { requests: ['count>5'] } }))
    const [, before] = /^run (\S+): completed; not passed/.exec(first) ?? assert.fail(first)
    assert.equal(target.seen.length, 5)
    assert.equal(JSON.parse(await call('report', { run: before, part: 'totals' })).sent, 5)

    const cancel = new AbortController()
    const told = Promise.withResolvers<{ total?: number | undefined }>()
    const going = call('run', suiteOf(LONG), { signal: cancel.signal, onprogress: told.resolve })
    assert.equal((await told.promise).total, 30)
    await until('a request of the second run', 10_000, () => target.seen.length > 5)
    assert.match(await call('try', suiteOf()), /^TOO_MANY_RUNS/)
    cancel.abort()
    await assert.rejects(going)
    await until('the run to stop', 10_000, async () => /^run \S+: stopped/.test(await call('report', { run: 'last' })))
    const sent = target.seen.length
    await sleep(500)
    assert.equal(target.seen.length, sent)

    assert.match(await call('runs', { limit: null }), /stopped.*completed: crossed/s)
    assert.match(await call('compare', { before, after: 'last' }), new RegExp(`^(?![A-Z_]+:).*${before}`, 's'))
    assert.match(await call('report', { run: 'yesterday' }), /^RUN_UNKNOWN/)
  })

  it('runs on a mesh, beside no other assistant, and stops its run when stdin ends', async () => {
    const second = await connect(['--allow-target', target.host, '--node', mesh])
    const going = onMesh.call('run', suiteOf(LONG)).catch(() => 'unanswered')
    await until('the first request', 20_000, () => target.seen.length > 0)
    assert.match(await second.call('run', suiteOf()), /^TOO_MANY_RUNS/)
    await onMesh.client.close()
    assert.equal(await going, 'unanswered')
    await until('the run to stop', 10_000, async () => /stopped/.test(await second.call('runs', {})))
  })

  it('ends by itself at the end of stdin, with nothing on stdout', async () => {
    const { code, stdout, stderr } = await cluster.command(['mcp'])
    assert.deepEqual([code, stdout], [0, ''])
    assert.match(stderr, /No target is allowed/)
  })
})
