/** WebSocket echo at coder/websocket, beside k6. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { freePort } from '../../../test/protocols/support/servers.ts'
import { buildServer, type Counts } from '../../../test/protocols/websocket/go-server.ts'
import { jsonIn, type Tool } from '../../peers/tool.ts'
import { k6 } from '../../peers/tools/k6.ts'
import type { Case, Place, Server } from '../case.ts'

const MESSAGE = 'x'.repeat(64)

async function start({ inside }: Place): Promise<Server> {
  const address = `127.0.0.1:${await freePort()}`
  const [program, ...args] = [...inside, buildServer(), address]
  const child = spawn(program!, args, { stdio: 'ignore' })
  await once(child, 'spawn')
  const count = async () => ((await (await fetch(`http://${address}/counts`)).json()) as Counts).received
  while ((await count().catch(() => null)) === null) {
    if (child.exitCode !== null) throw new Error('the server of WebSockets has not started')
    await sleep(50)
  }
  return { url: `ws://${address}/echo`, pid: child.pid!, count, kill: () => void child.kill('SIGKILL') }
}

/** @param module of k6, which has two @param body of the function that a user runs once */
function k6With(module: string, imported: string, body: (url: string, ms: number) => string): Tool {
  return {
    ...k6,
    name: module,
    closed({ url, connections, seconds, folder }) {
      const script = join(folder, 'script.js')
      const options = { scenarios: { only: { executor: 'per-vu-iterations', vus: connections, iterations: 1 } } }
      const lines = [
        `import ${imported} from '${module}'`,
        `export const options = ${JSON.stringify(options)}`,
        `const message = '${MESSAGE}'`,
        `export default () => { ${body(JSON.stringify(url), seconds * 1000)} }`,
      ]
      writeFileSync(script, lines.join('\n'))
      return {
        args: ['k6', 'run', '--quiet', '--no-usage-report', `--summary-export=${join(folder, 'summary.json')}`, script],
      }
    },
    parse(output) {
      const { metrics } = jsonIn<{ metrics: { ws_msgs_received: { count: number } } }>(output.file('summary.json'))
      return { requests: metrics.ws_msgs_received.count, p50: 0, p99: 0, max: 0, lateness: null }
    },
  }
}

const standard = k6With(
  'k6/experimental/websockets',
  '{ WebSocket }',
  (url, ms) => `const socket = new WebSocket(${url})
  socket.onopen = socket.onmessage = () => socket.readyState === 1 && socket.send(message)
  setTimeout(() => socket.close(), ${ms})`,
)

const older = k6With(
  'k6/ws',
  'ws',
  (url, ms) => `ws.connect(${url}, (socket) => {
    for (const event of ['open', 'message']) socket.on(event, () => socket.send(message))
    socket.setTimeout(() => socket.close(), ${ms})
  })`,
)

export const cases: readonly Case[] = [
  {
    name: 'websocket',
    title: 'WebSocket echo',
    method:
      'coder/websocket sends back a text of 64 bytes; 64 connections that are kept, one message at a time on each. k6, with either of its modules, sends the next from the handler of the one before, and times none of them; we time each.',
    needs: ['go'],
    start,
    scenario: ({ url }) => ({ websocket: { url, send: MESSAGE, receive: true } }),
    peers: [standard, older].map((tool) => ({ tool, aim: 1 / 3 })),
  },
]
