/** All that the http task has, over HTTP/2 and by both drivers, at a server of `node:http2`. */

import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createSecureServer, createServer, type Http2ServerRequest, type Http2ServerResponse } from 'node:http2'
import type { AddressInfo, Server, Socket } from 'node:net'
import { buffer } from 'node:stream/consumers'
import { gzipSync } from 'node:zlib'
import { loadDriver } from '../../../../src/tasks/http/firing/load-driver.ts'
import { prepareRequest, replaceHeader } from '../../../../src/tasks/http/firing/request/prepared-request.ts'
import { findingsOf, problemsOf, Steps } from '../../../protocols/support/steps.ts'
import { WayServers } from '../way-servers.ts'

describe('the http task with HTTP/2', () => {
  let ways: WayServers
  let certificate: ReturnType<WayServers['certify']>
  let steps: Steps | undefined
  let seen: Http2ServerRequest[] = []
  const sockets: Socket[] = []
  const servers: Server[] = []
  const tls = { ca: { file: 'ca.pem' }, serverName: 'shop.test' }

  async function answer(request: Http2ServerRequest, response: Http2ServerResponse): Promise<void> {
    seen.push(request)
    const body = await buffer(request).catch(() => Buffer.alloc(0))
    if (request.url === '/never') return
    response.setHeader('x-echo', request.headers['x-echo'] ?? 'none')
    if (request.url === '/moved') response.writeHead(307, { location: '/echo' }).end()
    else if (request.url === '/packed') response.writeHead(200, { 'content-encoding': 'gzip' }).end(gzipSync('plain'))
    else if (request.url === '/large') response.end(Buffer.alloc(20_000_000))
    else response.writeHead(200, { 'content-length': request.method === 'HEAD' ? 9 : body.length }).end(body)
  }

  async function listen(server: Server = createServer(answer), path?: string): Promise<string> {
    servers.push(server.on('connection', (socket) => sockets.push(socket)))
    await once(path === undefined ? server.listen(0, '127.0.0.1') : server.listen(path), 'listening')
    return `${'setSecureContext' in server ? 'https' : 'http'}://127.0.0.1:${(server.address() as AddressInfo).port}`
  }

  async function open(target: string, ...requests: object[]): Promise<Steps> {
    const around = { target, variables: { id: '{{iteration}}' } }
    steps = await Steps.open(
      requests.map((http) => ({ http })),
      around,
      { 'ca.pem': certificate.ca },
    )
    return steps
  }

  const fireAll = (count: number) =>
    Promise.all(Array.from({ length: count }, (_, ticket) => steps!.fire(0, { ticket })))

  before(() => {
    ways = new WayServers()
    certificate = ways.certify()
  })

  after(() => ways.close())

  afterEach(async () => {
    await steps?.close()
    for (const socket of sockets.splice(0)) socket.destroy()
    for (const server of servers.splice(0)) server.close()
    ways.reset()
    seen = []
  })

  for (const driver of ['wire', 'node']) {
    const h2 = { version: 2, driver }

    describe(`by the driver ${driver}`, () => {
      it('fills in templates, and sends headers as HTTP/2 wants them', async () => {
        const headers = { 'X-Id': ' {{iteration}} ', host: 'shop.test', te: 'gzip', 'proxy-connection': 'close' }
        await open(await listen(), { ...h2, method: 'POST', url: '/a/{{iteration}}', headers, body: 'é' })
        const { kind, body, times, bytesSent } = await steps!.fire(0, { values: { iteration: '7' } })
        assert.deepEqual([kind, body, times !== null, bytesSent > 20], [null, 'é', true, true])
        const { 'user-agent': _, ...sent } = Object.fromEntries(Object.entries(seen[0]!.headers))
        assert.deepEqual(sent, {
          ...{ ':method': 'POST', ':scheme': 'http', ':authority': 'shop.test', ':path': '/a/7' },
          ...{ 'x-id': '7', 'accept-encoding': 'identity', 'content-length': '2' },
        })
      })

      it('agrees with nghttp2 on the Huffman code of every octet that a header can have', async () => {
        const octets = Array.from({ length: 223 }, (_, at) => String.fromCharCode(at + 33)).filter(
          (one) => one !== '\x7f',
        )
        // Among short codes, so that both sides use the code.
        const value = octets.join('eeeeeeee')
        await open(await listen(), { ...h2, url: '/', headers: { 'x-echo': value } })
        const { headers } = await steps!.fire()
        assert.deepEqual([seen[0]!.headers['x-echo'], headers[headers.indexOf('x-echo') + 1]], [value, value])
      })

      it('sends and takes more than the windows hold', async () => {
        const body = 'abcdefg'.repeat(15_000)
        await open(await listen(), { ...h2, method: 'PUT', url: '/', body }, { ...h2, url: '/large' })
        for (const fired of await fireAll(3)) assert.ok(fired.body === body)
        const { status, bytesReceived } = await steps!.fire(1)
        assert.deepEqual([status, bytesReceived >= 20_000_000], [200, true])
      })

      it('reads HEAD and compressed answers, and follows redirects, all on one connection', async () => {
        const moved = { ...h2, method: 'POST', url: '/moved', body: 'again', redirects: 1 }
        await open(await listen(), { ...h2, method: 'HEAD', url: '/' }, { ...h2, url: '/packed' }, moved)
        const bodies = [await steps!.fire(0), await steps!.fire(1), await steps!.fire(2)].map(({ body }) => body)
        assert.deepEqual([bodies, sockets.length], [['', 'plain', 'again'], 1])
      })

      const USES = [
        [{}, 1],
        [{ streams: 2 }, 3],
        [{ requestsPerConnection: 4 }, 3],
        [{ connections: 'perIteration' }, 6],
        [{ connections: 'perRequest' }, 12],
      ] as const
      for (const [use, connections] of USES) {
        it(`takes ${connections} connections with ${JSON.stringify(use)}`, async () => {
          await open(await listen(), { ...h2, url: '/', ...use })
          const kinds = [...(await fireAll(6)), ...(await fireAll(6))].map(({ kind }) => kind)
          assert.deepEqual(kinds, Array(12).fill(null))
          assert.equal(sockets.length, connections)
        })
      }

      it('ends the connection of an iteration with it', async () => {
        await open(await listen(), { ...h2, url: '/', connections: 'perIteration' })
        await steps!.fire()
        steps!.over()
        await once(seen[0]!.stream.session ?? sockets[0]!, 'close')
        assert.notEqual((await steps!.fire()).times, null)
      })

      it('opens connections ahead, and cuts one request alone', async () => {
        await open(await listen(), { ...h2, url: '/never', warmConnections: 4 })
        await steps!.lane().warm!(1, 0.5)
        const fired = [steps!.fire(), steps!.fire(0, { ticket: 1 })]
        while (seen.length < 2) await new Promise(setImmediate)
        steps!.lane().cut(0, 'interrupted')
        seen[1]!.stream.respond({ ':status': 204 }, { endStream: true })
        const ends = (await Promise.all(fired)).map(({ kind, times }) => [kind, times])
        assert.deepEqual(
          [ends, sockets.length],
          [
            [
              ['interrupted', null],
              [null, null],
            ],
            2,
          ],
        )
      })

      it('sends a token that was renewed', async () => {
        const request = prepareRequest({
          method: 'GET',
          url: await listen(),
          headers: {},
          body: undefined,
          timeoutMs: 30_000,
        })
        let settled = (): void => {}
        const loaded = await loadDriver(driver === 'wire' ? 'wire/h2' : 'node/h2')
        await loaded.rehearse()
        const lane = loaded.open(request, { settled: () => settled() }, { warn() {} })
        for (const token of ['one', 'two']) {
          replaceHeader(request, 'authorization', token)
          lane.fire(0, 0, 0)
          await new Promise<void>((resolve) => (settled = resolve))
        }
        await lane.close()
        assert.deepEqual(
          seen.map(({ headers }) => headers.authorization),
          ['one', 'two'],
        )
      })

      it('goes through a proxy with a certificate of its own, and over a Unix socket', async () => {
        const target = await listen(
          createSecureServer({ ...certificate, requestCert: true, rejectUnauthorized: true }, answer),
        )
        const socket = ways.path(`${driver}.sock`)
        await listen(undefined, socket)
        const auth = { mtls: { cert: `file:${ways.path('shop.pem')}`, key: `file:${ways.path('shop.key')}` } }
        const proxy = `http://127.0.0.1:${await ways.proxy()}`
        await open(target, { ...h2, url: '/', tls, auth, proxy }, { ...h2, url: 'http://localhost/', socket })
        assert.deepEqual([(await steps!.fire(0)).kind, (await steps!.fire(1)).kind, ways.asked.length], [null, null, 1])
      })

      it('says that a server does not offer it', async () => {
        const { kind, cause } = await (
          await open(`https://127.0.0.1:${await ways.listen(certificate)}`, { ...h2, url: '/', tls })
        ).fire()
        assert.deepEqual([kind, cause], ['protocol', 'H2_NOT_AGREED'])
      })
    })
  }

  it('takes either version with `auto`, and sends each request once', async () => {
    const auto = { version: 'auto', url: '/', tls }
    const newer = await listen(createSecureServer({ ...certificate, allowHTTP1: true }, answer))
    const older = `https://127.0.0.1:${await ways.listen(certificate)}`
    for (const target of [newer, older]) {
      for (const isWarmed of [false, true]) {
        await open(target, auto)
        if (isWarmed) await steps!.lane().warm!(3, 1)
        assert.deepEqual(
          [...(await fireAll(3)), await steps!.fire()].map(({ kind }) => kind),
          Array(4).fill(null),
        )
        await steps!.close()
      }
    }
    const versions = [...seen, ...ways.requests].map(({ httpVersion }) => httpVersion)
    assert.deepEqual(versions, [...Array(8).fill('2.0'), ...Array(8).fill('1.1')])
  })

  it('is looked at by pre-flight, which says what to write where the version is wrong', async () => {
    const last = async (http: object) => (await findingsOf([{ http }], {}, { 'ca.pem': certificate.ca })).at(-1)!
    const [plain, secure] = [await listen(), await listen(createSecureServer(certificate, answer))]
    const older = `https://127.0.0.1:${await ways.listen(certificate)}`
    assert.match(await last({ url: plain, version: 2 }), /^PASS .* answered 200 over HTTP\/2/)
    assert.match(seen[0]!.headers['user-agent']!, /pre-flight/)
    assert.match(await last({ url: secure, version: 'auto', tls }), /^PASS .* over HTTP\/2/)
    assert.match(await last({ url: older, version: 'auto', tls }), /^PASS .* answered 200 in/)
    assert.match(await last({ url: plain }), /^FAIL .*HTTP\/2 only.*write `version: 2`/)
    assert.match(await last({ url: secure, tls }), /^FAIL .*HTTP\/2 only.*write `version: 2`/)
    assert.match(await last({ url: older, version: 2, tls }), /^FAIL .*does not offer HTTP\/2.*`version: auto`/)
    assert.match(await last({ url: `http://127.0.0.1:${await ways.listen(null)}`, version: 2 }), /^FAIL .*HTTP\/1\.1/)
  })

  it('tells mistakes in suites', () => {
    const told = (more: object): string => problemsOf([{ http: { url: 'http://shop/', ...more } }]).join('\n')
    assert.equal(told({ version: '2', streams: 5 }) + told({ version: 1.1 }), '')
    assert.match(told({ version: 3 }), /http\.version: .*auto/)
    assert.match(told({ http2: true }), /version: 2/)
    assert.match(told({ streams: 5 }), /http\.streams: .*write `version: 2`/)
    assert.match(told({ driver: 'node' }), /HTTP\/2 only/)
    assert.match(told({ version: 2, driver: 'undici' }), /`driver: node`/)
    assert.match(told({ version: 2, pipelining: 4 }), /`streams: 4`/)
    assert.match(told({ version: 'auto' }), /`auto` is HTTP\/1\.1 with http:/)
    assert.match(told({ version: 2, proxy: 'http://proxy:3128' }), /only with TLS/)
  })
})
