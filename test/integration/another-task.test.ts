/**
 * Another protocol is one more folder in `src/tasks`, and the lists written anew: the program is copied, given one, and takes
 * it from the suite to the report with nothing else changed.
 */

import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { type AddressInfo, createServer, type Server } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { Cluster, type ClusterNode } from '../../examples/support/cluster.ts'
import type { TaskDocument, ValidationDocument } from '../../src/api/ports/node-port.ts'

const ROOT = join(import.meta.dirname, '../..')
const FIXTURE = join(ROOT, 'test/fixtures/line')

describe('a protocol that the program does not know', () => {
  const folder = mkdtempSync(join(tmpdir(), 'vajra-line-'))
  const heard: string[] = []
  let server: Server
  let cluster: Cluster
  let node: ClusterNode
  let to: string

  before(async () => {
    for (const name of ['src', 'bin', 'scripts', 'package.json']) {
      cpSync(join(ROOT, name), join(folder, name), { recursive: true })
    }
    symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'))
    cpSync(FIXTURE, join(folder, 'src/tasks/line'), { recursive: true })
    await promisify(execFile)(process.execPath, [join(folder, 'scripts/tasks.ts')])
    server = createServer((socket) => {
      socket.on('error', () => {})
      socket.setEncoding('utf8').on('data', (line: string) => {
        heard.push(line.trimEnd())
        socket.write(line.startsWith('hello') ? `number ${heard.length}\n` : 'what?\n')
      })
    }).listen(0, '127.0.0.1')
    await once(server, 'listening')
    to = `127.0.0.1:${(server.address() as AddressInfo).port}`
    cluster = new Cluster({}, join(folder, 'bin/vajra.ts'))
    node = await cluster.startNode('only', ['--allow-target', '127.0.0.1'])
  })

  after(async () => {
    await cluster?.close()
    server?.close()
    rmSync(folder, { recursive: true, force: true })
  })

  const suiteOf = (steps: readonly object[], address = to) => ({
    name: 'lines',
    scenarios: [
      {
        name: 'talk',
        load: { rate: '10/s', duration: '1s' },
        steps: steps.map((step) => ({ ...step, line: { to: address, ...(step as { line: object }).line } })),
      },
    ],
  })
  const TALK: readonly object[] = [
    { line: { say: 'hello from {{node}}' }, extract: { number: 'regex:number (\\d+)' } },
    { name: 'again', line: { say: 'I was {{number}}' }, expect: { body: 'what?' } },
    { name: 'wrong', line: { say: 'bye' }, expect: { body: 'bye' } },
  ]

  async function validated(suite: object): Promise<ValidationDocument> {
    const response = await fetch(`${node.http}/v1/validate?preflight=true`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(suite),
    })
    return (await response.json()) as ValidationDocument
  }

  it('is listed, with its parameters', async () => {
    const { tasks } = (await (await fetch(`${node.http}/v1/tasks`)).json()) as { tasks: readonly TaskDocument[] }
    assert.deepEqual(
      tasks.map(({ name }) => name),
      ['http', 'events', 'grpc', 'kafka', 'line', 'redis', 'script', 'sql', 'websocket'],
    )
    assert.deepEqual((tasks[4]!.parameters as { required: unknown }).required, ['to', 'say'])
  })

  it('is checked as it is written in suites', async () => {
    const { errors } = await validated(
      suiteOf([
        { line: { say: 'hello {{nobody}}' } },
        { line: { say: 1 } },
        { line: { say: 'x' }, expect: { status: 200 } },
        { line: { say: 'x' }, http: 'http://127.0.0.1:1/' },
      ]),
    )
    assert.deepEqual(
      errors.map(({ path, message }) => `${path.replace('scenarios[0].', '')}: ${message}`),
      [
        'steps[1].line.say: expected text, got 1',
        'steps[2].expect: there is no status in what `line` is answered',
        'steps[3]: several tasks are given: http and line',
        'steps[0].line.say: {{nobody}}: there is no such value',
      ],
    )
  })

  it('is looked at before a run, where it may be fired at', async () => {
    const found = async (address: string) => {
      const { errors, preflight } = await validated(suiteOf(TALK, address))
      const answers = preflight?.findings.filter(({ check }) => check === 'answer') ?? []
      return [...errors.map(({ message }) => message), ...answers.map(({ level, seen }) => `${level} ${seen}`)]
    }
    assert.deepEqual(await found(to), [`PASS line://${to} answers`])
    assert.deepEqual(await found('127.0.0.1:1'), ['FAIL line://127.0.0.1:1 does not answer'])
    assert.deepEqual(await found('localhost:1'), ['this node may not fire at line://localhost:1'])
  })

  it('is fired, judged and reported', async () => {
    heard.length = 0
    const runId = await cluster.submit(node, suiteOf(TALK))
    await cluster.ended(runId, 30_000)
    const { scenarios } = await cluster.report(node, runId)
    const [talk] = scenarios
    assert.equal(talk!.driver, null)
    // On a busy machine some of the ten may be dropped.
    const { sent } = talk!.steps[0]!.totals
    assert.ok(sent > 0 && sent <= 10, `${sent}`)
    assert.deepEqual(
      talk!.steps.map(({ name, totals }) => [name, totals.sent, totals.errors]),
      [
        ['say hello from :node', sent, {}],
        ['again', sent, {}],
        ['wrong', sent, { 'check:body contains bye': sent }],
      ],
    )
    assert.equal(heard.filter((line) => line === 'hello from only').length, sent)
  })
})
