/** A unary call at grpc-go, beside ghz and k6. */

import { cpSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { SHOP_PROTOS, startLab } from '../../../test/protocols/grpc/lab.ts'
import { Servers } from '../../../test/protocols/support/servers.ts'
import { NOTHING_TOLD, numberIn, type Tool } from '../../peers/tool.ts'
import { k6 } from '../../peers/tools/k6.ts'
import type { Case } from '../case.ts'

const METHOD = 'shop.v1.Shop/GetProduct'
const PROTO = 'shop/v1/shop.proto'
const MESSAGE = { productId: 17 }

const ghz: Tool = {
  name: 'ghz',
  binary: 'ghz',
  source: '`go install github.com/bojand/ghz/cmd/ghz@latest`',
  version: { args: ['--version'], pattern: /(\S+)/ },
  closed: ({ url, connections, seconds }) => ({
    args: [
      ...['ghz', '--insecure', '--proto', join(SHOP_PROTOS, PROTO), '-i', SHOP_PROTOS, '--call', METHOD],
      ...['-d', JSON.stringify(MESSAGE), '-c', String(connections), '-z', `${seconds}s`, '--duration-stop', 'wait'],
      new URL(url).host,
    ],
  }),
  parse({ stdout }) {
    const requests = numberIn(stdout, /\[OK\]\s+(\d+)/)
    if (requests === null || stdout.includes('Error distribution')) throw new Error('calls have failed')
    return { ...NOTHING_TOLD, requests }
  },
}

const k6Calls: Tool = {
  ...k6,
  closed({ url, connections, seconds, folder }) {
    const script = join(folder, 'script.js')
    cpSync(SHOP_PROTOS, folder, { recursive: true })
    writeFileSync(
      script,
      `import grpc from 'k6/net/grpc'
export const options = { vus: ${connections}, duration: '${seconds}s' }
const client = new grpc.Client()
client.load(['.'], '${PROTO}')
export default () => {
  if (__ITER === 0) client.connect('${new URL(url).host}', { plaintext: true })
  if (client.invoke('${METHOD}', ${JSON.stringify(MESSAGE)}).status !== grpc.StatusOK) throw new Error('not OK')
}
`,
    )
    return { args: ['k6', 'run', '--quiet', '--no-usage-report', script] }
  },
  parse({ stdout, stderr }) {
    if (stderr.includes('level=error')) throw new Error('calls have failed')
    return { ...NOTHING_TOLD, requests: numberIn(stdout, /iterations\.*: (\d+)/) }
  },
}

const unary: Case = {
  name: 'grpc',
  title: 'gRPC unary call, 64 at once',
  method:
    'grpc-go without TLS answers a message of one field with one of four, which all decode. We and ghz use one connection; k6 has one for each user.',
  needs: ['go'],
  async start({ inside }) {
    const servers = new Servers()
    const { url, pid, counts } = await startLab(servers, [], { inside })
    const kill = (): void => {
      void servers.close()
      rmSync(servers.folder, { recursive: true, force: true })
    }
    return { url, pid, count: async () => (await counts()).GetProduct ?? 0, kill }
  },
  scenario({ url, folder }) {
    cpSync(SHOP_PROTOS, folder, { recursive: true })
    return {
      grpc: { url, method: METHOD, proto: [{ file: PROTO }, { file: 'shop/v1/money.proto' }], message: MESSAGE },
    }
  },
  peers: [
    { tool: ghz, aim: 0.25 },
    { tool: k6Calls, aim: 0.25 },
  ],
}

export const cases: readonly Case[] = [unary]
