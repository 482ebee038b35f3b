/** When both HTTP drivers open, keep and give up connections. */

import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import dns from 'node:dns'
import { createServer as createHttp2Server } from 'node:http2'
import type { AddressInfo } from 'node:net'
import { connect } from 'node:net'
import { explainFailure } from '../../../src/tasks/common/language/failure-words.ts'
import { Outcome } from '../../../src/tasks/lane.ts'
import { DRIVER_NAMES, useServers } from './driver-servers.ts'
import { pause } from './fired-lane.ts'

const OK = 'HTTP/1.1 200 OK\r\n'
const EMPTY = `${OK}content-length: 0\r\n\r\n`

describe('the wire driver, where HTTP/1.1 is not spoken', () => {
  const { lane, odd, closing } = useServers('wire')

  it('tells what is spoken instead', async () => {
    const server = createHttp2Server()
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    closing.push(async () => void server.close())
    const { kind, cause } = await lane(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`).fire()
    assert.deepEqual([kind, cause], ['protocol', 'HTTP2'])
    const ssh = await odd((socket) => socket.write('SSH-2.0-OpenSSH_9.2\r\n'))
    assert.equal((await lane(ssh.url).fire()).cause, 'SSH')
  })

  it('tells what is odd about an answer, in words that help', async () => {
    const body = '\r\n2\r\nok\r\n0\r\n\r\n'
    for (const [answer, expected] of [
      [`${OK}content-length: 2\r\nTransfer-Encoding: chunked\r\n${body}`, 'BOTH_LENGTHS'],
      [`${OK}Content-Length: 2\r\nx: y\r\ncontent-length: 3\r\n\r\nok`, 'TWO_LENGTHS'],
      [`${OK}transfer-encoding: chunked\r\ntransfer-encoding: chunked\r\n${body}`, 'ODD_HTTP'],
      [`${OK}transfer-encoding: chunked\r\n\r\nzz\r\ncontent-length: 1\r\ncontent-length: 2`, 'ODD_HTTP'],
      ['HTTP/1.1 101 Switching Protocols\r\n\r\n', 'ODD_HTTP'],
      [`\r\n${EMPTY}`, 'EXTRA_LINE'],
      ['220 ready\r\n', null],
    ] as const) {
      const server = await odd((socket) => socket.write(answer))
      const { kind, cause } = await lane(server.url).fire()
      assert.deepEqual([kind, cause], ['protocol', expected], answer)
      if (cause !== null) assert.match(explainFailure(cause)?.what ?? '', /^(answers|sends) /)
    }
  })
})

describe('the wire driver, pipelining', () => {
  const { lane, odd, sound } = useServers('wire')

  it('sends requests ahead of their answers, over as few connections as will do', async () => {
    const server = await sound((_request, response) => setTimeout(() => response.end('ok'), 20))
    const opened = lane(server.url, { pipelining: 4 })
    for (let round = 0; round < 3; round++) {
      const fired = Array.from({ length: 10 }, (_, ticket) => opened.fire(ticket))
      assert.ok((await Promise.all(fired)).every(({ kind }) => kind === null))
    }
    assert.deepEqual([server.requests, server.connections], [30, 3])
  })

  it('sends one at a time where sending twice could do harm', async () => {
    const server = await sound((_request, response) => response.end('ok'))
    const opened = lane(server.url, { method: 'POST', pipelining: 4 })
    await Promise.all([0, 1, 2, 3].map((ticket) => opened.fire(ticket)))
    assert.deepEqual([server.requests, server.connections], [4, 4])
  })

  it('counts every byte of an answer for the request it answers', async () => {
    const answers = [EMPTY, `${OK}content-length: 5\r\n\r\nhello`, EMPTY]
    const server = await odd((socket, request) => request === 2 && socket.write(answers.join('')))
    const opened = lane(server.url, { pipelining: 3 })
    const settled = await Promise.all([0, 1, 2].map((ticket) => opened.fire(ticket)))
    assert.deepEqual(
      settled.map(({ bytesReceived }) => bytesReceived),
      answers.map(({ length }) => length),
    )
  })

  it('ends all that is in flight on a connection when one takes too long', async () => {
    const server = await odd(() => {})
    const opened = lane(server.url, { pipelining: 2, timeoutMs: 80 })
    const kinds = await Promise.all([0, 1, 2].map((ticket) => opened.kind(ticket)))
    assert.deepEqual(kinds, ['timeout', 'timeout', 'timeout'])
    assert.equal(server.connections, 2)
  })
})

for (const driver of DRIVER_NAMES) {
  describe(`the ${driver} driver, its connections`, () => {
    const { lane, odd, sound, closing } = useServers(driver)

    it('waits for a slow address of a name with several, as long as it may', async () => {
      const port = await busyServer()
      const { lookup } = dns
      closing.push(() => {
        dns.lookup = lookup
      })
      const addresses = ['127.0.0.1', '127.0.0.2'].map((address) => ({ address, family: 4 }))
      dns.lookup = ((_host: string, _options: object, done: (error: null, found: object[]) => void) =>
        done(null, addresses)) as unknown as typeof lookup
      assert.equal(await lane(`http://several-${driver}.test:${port}/`, { timeoutMs: 5000 }).kind(), null)
    })

    /** Its queue of connections is full for a moment: what comes then is dropped, and asked for again a second later. */
    async function busyServer(): Promise<number> {
      const options = `{port:0,host:'127.0.0.1',backlog:1}`
      const code = `require('http').createServer((_,r)=>r.end()).listen(${options},function(){console.log(this.address().port)})`
      const child = spawn(process.execPath, ['-e', code], { stdio: ['ignore', 'pipe', 'ignore'] })
      closing.push(() => child.kill('SIGKILL'))
      const port = Number(await new Promise((resolve) => child.stdout.once('data', (data) => resolve(String(data)))))
      child.kill('SIGSTOP')
      for (let i = 0; i < 4; i++) {
        const filling = connect(port, '127.0.0.1').on('error', () => {})
        closing.push(() => filling.destroy())
      }
      await pause(100)
      setTimeout(() => child.kill('SIGCONT'), 400)
      return port
    }

    for (const method of ['GET', 'HEAD', 'POST', 'DELETE']) {
      it(`sends ${method} after ${method} over one connection`, async () => {
        const server = await sound((request, response) => response.end(request.method === 'HEAD' ? undefined : 'ok'))
        const opened = lane(server.url, { method })
        for (let i = 0; i < 20; i++) assert.equal(await opened.kind(), null)
        assert.deepEqual([server.requests, server.connections], [20, 1])
      })
    }

    it('gives every ticket a connection of its own', async () => {
      const server = await sound((_request, response) => response.end('ok'))
      const opened = lane(server.url)
      for (let round = 0; round < 3; round++) await Promise.all([0, 1, 2, 3].map((ticket) => opened.fire(ticket)))
      assert.deepEqual([server.requests, server.connections], [12, 4])
    })

    it('never sends a request again: a connection that ends under it is a failure, counted once', async () => {
      const server = await odd((socket, request) => {
        if (request % 2 === 0) socket.write(EMPTY)
        else socket.destroy()
      })
      const opened = lane(server.url)
      const kinds: (string | null)[] = []
      for (let i = 0; i < 6; i++) kinds.push(await opened.kind())
      assert.deepEqual(kinds, [null, 'closed', null, 'closed', null, 'closed'])
      assert.deepEqual([server.requests, server.connections, opened.settled.length], [6, 3, 6])
      // What it was for is only known where connections are its own.
      const known = driver === 'wire' ? 'USED_BEFORE' : null
      assert.deepEqual(
        opened.settled.map(({ cause }) => cause),
        [null, known, null, known, null, known],
      )
    })

    it('counts a closed port as connect_refused, and nothing as sent', async () => {
      const server = await odd(() => {})
      const { url } = server
      await server.close()
      closing.length = 0
      const opened = lane(url)
      const cause = `ECONNREFUSED ${new URL(url).host}`
      for (let i = 0; i < 3; i++) {
        assert.deepEqual(await opened.fire(), {
          ...new Outcome().begin('connect_refused'),
          left: false,
          cause,
          ticket: 0,
        })
      }
    })

    it('counts a name that does not exist as dns', async () => {
      assert.equal(await lane('http://does-not-exist.invalid/').kind(), 'dns')
    })

    it('connects again when the server says the connection ends', async () => {
      const server = await odd((socket) => socket.end(`${OK}connection: close\r\ncontent-length: 0\r\n\r\n`))
      const opened = lane(server.url)
      for (let i = 0; i < 5; i++) assert.equal(await opened.kind(), null)
      assert.deepEqual([server.requests, server.connections], [5, 5])
    })

    it('connects again after the server has closed', async () => {
      const server = await sound((_request, response) => response.end('ok'))
      const opened = lane(server.url)
      assert.equal(await opened.kind(), null)
      server.server.closeAllConnections()
      await pause(20)
      assert.equal(await opened.kind(), null)
      assert.equal(server.connections, 2)
    })

    it('gives up an idle connection before the server does', async () => {
      const answer = `${OK}keep-alive: timeout=2\r\ncontent-length: 0\r\n\r\n`
      const server = await odd((socket) => socket.write(answer))
      const opened = lane(server.url)
      assert.equal(await opened.kind(), null)
      await pause(1100)
      assert.equal(await opened.kind(), null)
      assert.equal(server.connections, 2)
    })

    it('does not use a connection again on which more came than the answer', async () => {
      const server = await odd((socket) => socket.write(`${EMPTY}${OK}content-length: 0\r\n`))
      const opened = lane(server.url)
      for (let i = 0; i < 3; i++) {
        await opened.fire()
        await pause(10)
      }
      assert.deepEqual([server.requests, server.connections], [3, 3])
    })
  })
}
