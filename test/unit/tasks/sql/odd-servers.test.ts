/** Servers that are no databases, or broken ones. */

import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import fc from 'fast-check'
import { framed } from '../../../../src/tasks/sql/firing/postgres/messages.ts'
import { damaged, patience, tries } from '../../../fuzz/runs.ts'
import { Steps } from '../../../protocols/support/steps.ts'

const message = (type: string, body = '') => framed(type, Buffer.from(body, 'latin1'))
const packet = (number: number, body: string) =>
  Buffer.from(`${String.fromCharCode(body.length, 0, 0, number)}${body}`, 'latin1')

const WELCOME = Buffer.concat([message('R', '\0\0\0\0'), message('K', 'pid.key.'), message('Z', 'I')])
const EOF = '\xfe\0\0\x02\0'

/** What a server says to `SELECT 1`: at once, and then after each thing that it is sent. */
const TALKS = {
  postgres: [
    Buffer.alloc(0),
    WELCOME,
    Buffer.concat([
      ...[message('1'), message('2'), message('T', `\0\x01n\0${'\0'.repeat(9)}\x17${'\0'.repeat(8)}`)],
      ...[message('D', '\0\x01\0\0\0\x011'), message('C', 'SELECT 1\0'), message('Z', 'I')],
    ]),
  ],
  mysql: [
    packet(
      0,
      `\n8.4.0\0\x01\0\0\0saltsalt\0\x09\x82\x2d\x02\0\x08\0\x15${'\0'.repeat(10)}saltsaltsalt\0mysql_native_password\0`,
    ),
    packet(2, '\0\0\0\x02\0\0\0'),
    Buffer.concat(
      ['\x01', '\x03def\0\0\0\x01n\0\x0c\x3f\0\x01\0\0\0\x03\0\0\0\0\0', EOF, '\x011', EOF].map((body, at) =>
        packet(at + 1, body),
      ),
    ),
  ],
}

describe('sql against odd servers', () => {
  let server: Server
  let serve: (socket: Socket) => void
  let sockets: Socket[] = []
  const opened: Steps[] = []

  const talking =
    (talk: readonly Uint8Array[], isLast = true) =>
    (socket: Socket) => {
      const rest = [...talk]
      const next = () => {
        const words = rest.shift()
        if (words !== undefined) socket[rest.length === 0 && isLast ? 'end' : 'write'](words)
      }
      next()
      socket.on('data', next)
    }
  async function open(scheme: string, more: object = {}, query = ''): Promise<Steps> {
    const url = `${scheme}://127.0.0.1:${(server.address() as AddressInfo).port}/shop${query}`
    opened.push(await Steps.open([{ sql: { url, user: 'shop', query: 'SELECT 1', prepared: false, ...more } }]))
    return opened.at(-1)!
  }
  async function close(): Promise<void> {
    for (const socket of sockets) socket.destroy()
    await Promise.all(opened.splice(0).map((steps) => steps.close()))
    sockets = []
  }

  before(async () => {
    server = createServer((socket) => {
      sockets.push(socket.on('error', () => {}))
      serve(socket)
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
  })
  afterEach(close)
  after(() => server.close())

  for (const [scheme, talk] of Object.entries(TALKS)) {
    it(`${scheme}: tells other protocols at once`, async () => {
      const other = scheme === 'mysql' ? WELCOME : TALKS.mysql[0]!
      for (const words of ['HTTP/1.1 400 Bad Request\r\n\r\n', 'SSH-2.0-OpenSSH_9.2\r\n', '-ERR unknown\r\n', other]) {
        serve = (socket) => socket.write(words)
        const { kind, cause, left } = await (await open(scheme)).fire()
        assert.deepEqual([kind, cause, left], ['protocol', 'SQL_PROTOCOL', false])
      }
    })

    it(`${scheme}: gives up on silence`, async () => {
      serve = () => {}
      assert.equal((await (await open(scheme, { timeout: '30ms' })).fire()).kind, 'connect_timeout')
    })

    it(`${scheme}: does not hammer one that closes`, async () => {
      serve = (socket) => socket.resume().end()
      const steps = await open(scheme)
      for (let round = 0; round < 3; round++) {
        const fired = await Promise.all(Array.from({ length: 100 }, (_, ticket) => steps.fire(0, { ticket })))
        assert.deepEqual(new Set(fired.map(({ kind, left }) => `${kind} ${left}`)), new Set(['closed false']))
      }
      // The pool's ten, and one for each later round; a round may be told in two parts.
      assert.ok(sockets.length <= 15, `${sockets.length} connections`)
    })

    it(`${scheme}: does not go on in clear text where TLS is asked for`, async () => {
      serve = talking(scheme === 'mysql' ? talk : [Buffer.alloc(0), Buffer.from('N')], false)
      const { kind, cause } = await (await open(scheme, {}, '?sslmode=require')).fire()
      assert.deepEqual([kind, cause], ['tls', 'SQL_NO_TLS'])
    })

    it(`${scheme}: replaces a connection that has gone silent, though nobody takes the cancellation`, async () => {
      serve = talking(talk.slice(0, 2), false)
      const steps = await open(scheme, { pool: 1 })
      await steps.lane().warm?.(1, 1)
      const silent = steps.fire()
      serve = (socket) => {
        socket.destroy()
        serve = talking(talk, false)
      }
      steps.lane().cut(0, 'timeout')
      assert.equal((await silent).kind, 'timeout')
      assert.equal((await steps.fire()).body, '{"rows":[{"n":1}],"rowCount":1,"affectedRows":0}')
    })

    it(`${scheme}: has a result for whatever is damaged`, async function () {
      this.timeout(patience(60))
      const talks = fc
        .integer({ min: scheme === 'mysql' ? 0 : 1, max: 2 })
        .chain((at) => damaged(fc.constant(talk[at]!)).map((words) => [...talk.slice(0, at), words]))
      const known = /^(null|protocol|closed|connection_reset|auth|sql_\w+)$/
      const property = fc.asyncProperty(talks, async (words) => {
        serve = talking(words)
        const { kind, cause } = await (await open(scheme)).fire()
        await close()
        assert.match(String(kind), known, cause ?? '')
      })
      await fc.assert(property, tries(100))
    })
  }

  it('postgres: takes nothing for encrypted that came before TLS', async () => {
    serve = talking([Buffer.alloc(0), Buffer.concat([Buffer.from('S'), WELCOME])], false)
    assert.equal((await (await open('postgres', {}, '?sslmode=no-verify')).fire()).kind, 'protocol')
  })

  it('postgres: is not kept by an error without an end, nor let in by a server that skips its proof', async () => {
    process.env.SQL_TEST_ANY = 'any password'
    const login = { user: undefined, auth: { basic: { username: 'shop', password: 'env:SQL_TEST_ANY' } } }
    for (const talk of [[message('E', 'Ma')], [message('R', '\0\0\0\nSCRAM-SHA-256\0\0'), WELCOME]]) {
      serve = talking([Buffer.alloc(0), ...talk], false)
      assert.equal((await (await open('postgres', login)).fire()).kind, 'protocol')
    }
    delete process.env.SQL_TEST_ANY
  })
})
