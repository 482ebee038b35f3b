/** Links over real sockets: what is written and read past the streams of Node.js has to be as it is by them. */

import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { createServer as createTlsServer } from 'node:tls'
import { promisify } from 'node:util'
import { seededRandom } from '../../../../src/base/random.ts'
import type { Link } from '../../../../src/tasks/common/firing/connecting/link.ts'
import { linksTo } from '../../../../src/tasks/common/firing/connecting/links-to.ts'
import type { Route } from '../../../../src/tasks/common/firing/connecting/route.ts'
import { HandleWriter } from '../../../../src/tasks/common/firing/connecting/socket-handle.ts'
import { prepareRequest } from '../../../../src/tasks/http/firing/request/prepared-request.ts'
import { WayServers } from '../way-servers.ts'

/** More than the kernel takes of a connection that nobody reads. */
const TOO_MUCH = 12 * 2 ** 20
const WARNS = '--pending-deprecation'

async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await sleep(2)
}

describe('links over sockets', () => {
  let files: WayServers
  let certificate: ReturnType<WayServers['certify']>
  const toEnd: (() => void)[] = []

  before(() => {
    files = new WayServers()
    certificate = files.certify()
  })
  afterEach(() => {
    for (const end of toEnd.splice(0)) end()
  })
  after(() => files.close())

  const listen = async (server: Server): Promise<number> => {
    await once(server.listen(0, '127.0.0.1'), 'listening')
    toEnd.push(() => server.close())
    return (server.address() as AddressInfo).port
  }

  /** A link that is ready, the socket at its other end, which reads nothing yet, and what the link has told. */
  const opened = async (scheme: 'http' | 'https', onData = (_link: Link): void => {}) => {
    const other = Promise.withResolvers<Socket>()
    const take = (socket: Socket): void => other.resolve(socket.on('error', () => {}))
    const server = scheme === 'http' ? createServer(take) : createTlsServer(certificate, take)
    const tcp = once(server, 'connection') as Promise<[Socket]>
    const url = `${scheme}://127.0.0.1:${await listen(server)}/`
    const request = prepareRequest({ method: 'GET', url, headers: {}, body: undefined, timeoutMs: 1000 })
    const route: Route = { ...request, insecure: true }
    const told = { isReady: false, isEnded: false, pieces: [] as Buffer[], errors: [] as NodeJS.ErrnoException[] }
    const link = linksTo(route)({
      connected: () => {},
      ready: () => (told.isReady = true),
      data: (link, octets, count) => {
        told.pieces.push(Buffer.from(octets.subarray(0, count)))
        onData(link)
      },
      ended: () => (told.isEnded = true),
      failed: (_link, error) => told.errors.push(error),
    })
    const socket = await other.promise
    toEnd.push(() => {
      link.destroy()
      socket.destroy()
    })
    await until(() => told.isReady)
    return { link, socket, told, tcp: (await tcp)[0] }
  }

  for (const scheme of ['http', 'https'] as const) {
    describe(scheme === 'http' ? 'plain' : 'with TLS', () => {
      it('send and receive all in order, as it was at the call, however little the other side takes', async () => {
        const { link, socket, told } = await opened(scheme)
        const random = seededRandom(16)
        const array = Buffer.alloc(TOO_MUCH)
        const sent: Buffer[] = []
        for (let i = 0; i < 300; i++) {
          const length = i === 100 ? TOO_MUCH : Math.floor(random() ** 6 * 40_000)
          const octets = array.subarray(0, length).fill(i % 256)
          sent.push(Buffer.from(octets))
          link.write(i % 3 === 0 ? octets.toString('latin1') : octets)
          octets.fill(0xee)
          if (i % 40 === 0) await sleep(1)
          if (i === 200) socket.pipe(socket)
        }
        const all = Buffer.concat(sent)
        await until(() => told.pieces.reduce((sum, { length }) => sum + length, 0) >= all.length)
        assert.ok(Buffer.concat(told.pieces).equals(all))
        assert.deepEqual([told.errors, told.isEnded], [[], false])
      })

      it('say whether a long message has gone', async () => {
        const { link, socket } = await opened(scheme)
        link.write(Buffer.alloc(TOO_MUCH), true)
        assert.equal(link.flushed, false)
        socket.resume()
        await until(() => link.flushed)
      })

      it('tell what came last, and then of the end', async () => {
        const { socket, told } = await opened(scheme)
        socket.end('last')
        await until(() => told.isEnded)
        assert.deepEqual([Buffer.concat(told.pieces).toString(), told.errors], ['last', []])
      })

      for (const [when, octets] of [
        ['at once', 0],
        ['while they wait for room', TOO_MUCH],
      ] as const) {
        it(`tell once of writes that fail ${when}, and not from within`, async () => {
          const { link, told, tcp } = await opened(scheme)
          link.write(Buffer.alloc(octets))
          tcp.resetAndDestroy()
          for (let i = 0; i < 3; i++) link.write('more')
          assert.equal(told.errors.length, 0)
          await until(() => told.isEnded)
          await link.closed()
          assert.match(told.errors.map(({ code }) => code).join(), /^(ECONNRESET|EPIPE)$/)
        })
      }

      it('can be destroyed amid a write, and take no more then', async () => {
        const { link, told } = await opened(scheme)
        link.write(Buffer.alloc(TOO_MUCH))
        link.write('waits')
        link.destroy()
        link.write('late')
        await link.closed()
        link.write('later')
        assert.deepEqual(told.errors, [])
      })

      it('tell of no octets once they are destroyed', async () => {
        const { link, socket, told } = await opened(scheme, (link) => link.destroy())
        socket.write(Buffer.alloc(200_000))
        await until(() => told.pieces.length > 0)
        await link.closed()
        assert.equal(told.pieces.length, 1)
      })
    })
  }

  it('go past the stream on the versions of Node.js that this was tested with, unless that would warn', async () => {
    const socket = connect(await listen(createServer()), '127.0.0.1')
    toEnd.push(() => socket.destroy())
    await once(socket, 'connect')
    const isDirect = /^2[46]\./.test(process.versions.node) && !process.execArgv.includes(WARNS)
    assert.equal(HandleWriter.of(socket) !== null, isDirect)
  })

  if (!process.execArgv.includes(WARNS)) {
    it('do all that by the stream too, without a warning', async () => {
      const mocha = ['node_modules/mocha/bin/mocha.js', '--reporter', 'dot', WARNS, import.meta.filename]
      const { stderr } = await promisify(execFile)(process.execPath, mocha)
      assert.doesNotMatch(stderr, /DEP0111/)
    })
  }
})
