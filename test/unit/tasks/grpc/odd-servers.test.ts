import assert from 'node:assert/strict'
import { once } from 'node:events'
import { constants, createServer, type ServerHttp2Stream } from 'node:http2'
import { type AddressInfo, createServer as createTcpServer, type Server } from 'node:net'
import { framed } from '../../../../src/tasks/grpc/firing/calls/framing.ts'
import { loadLibrary } from '../../../../src/tasks/grpc/firing/schemas/library.ts'
import { type Fired, Steps } from '../../../protocols/support/steps.ts'

/** Without a package, as some have theirs. */
const FILES = { 'a.proto': 'syntax = "proto3"; message A { string a = 1; } service S { rpc Get(A) returns (A); }' }
const GOOD = framed(Buffer.from('\n\x01a'), false)
const GRPC = { ':status': 200, 'content-type': 'application/grpc+proto' }

async function callAt(
  server: Server,
  keys: object = { proto: { file: 'a.proto' } },
  path = '',
  user = 0,
): Promise<Fired> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `grpc://127.0.0.1:${(server.address() as AddressInfo).port}${path}`
  let steps: Steps | undefined
  try {
    steps = await Steps.open([{ grpc: { url, method: 'S/Get', ...keys } }], {}, FILES)
    return await steps.fire(0, { user })
  } finally {
    await steps?.close()
    server.close()
  }
}

function serving(answer: (stream: ServerHttp2Stream, path: string) => void): Server {
  return createServer().on('stream', (stream: ServerHttp2Stream, headers) => {
    answer(stream.on('error', () => {}).resume(), headers[':path']!)
  })
}

const answering =
  (body: Uint8Array, trailers: Record<string, string> | null = { 'grpc-status': '0' }, headers: object = GRPC) =>
  (stream: ServerHttp2Stream): void => {
    stream.respond({ ...headers }, { waitForTrailers: trailers !== null })
    stream.on('wantTrailers', () => stream.sendTrailers(trailers!)).end(body)
  }

describe('grpc, at servers that do wrong', () => {
  const gzip = { ...GRPC, 'grpc-encoding': 'gzip' }
  for (const [what, answer, kind, cause] of [
    ['no trailers', answering(GOOD, null), 'protocol', 'GRPC_NO_STATUS'],
    ['no message', answering(new Uint8Array()), 'protocol', 'GRPC_NOT_ONE'],
    ['two messages', answering(Buffer.concat([GOOD, GOOD])), 'protocol', 'GRPC_NOT_ONE'],
    ['half a message', answering(GOOD.subarray(0, 6)), 'protocol', 'GRPC_CUT_SHORT'],
    ['garbage in a message', answering(framed(Buffer.from('\n\x7fa'), false)), 'protocol', 'GRPC_UNREADABLE as A'],
    ['text for data', answering(Buffer.from('<html></html>')), 'protocol', 'GRPC_NOT_GRPC in its data'],
    [
      'a length of 4 GB',
      answering(Buffer.from([0, 255, 255, 255, 255])),
      'message_too_large',
      'GRPC_TOO_LARGE above 4194304 bytes',
    ],
    ['compression unannounced', answering(framed(GOOD, true)), 'protocol', 'GRPC_ENCODING'],
    [
      'gzip that is none',
      answering(Buffer.from([1, 0, 0, 0, 1, 7]), undefined, gzip),
      'protocol',
      'GRPC_UNREADABLE as gzip',
    ],
    ['a page', answering(GOOD, null, { 'content-type': 'text/html' }), 'protocol', 'GRPC_NOT_GRPC by its content-type'],
    ["a proxy's 503", answering(GOOD, null, { ':status': 503 }), 'grpc_unavailable', 'GRPC_NOT_GRPC HTTP 503'],
    [
      'an unknown status',
      answering(GOOD, { 'grpc-status': '99', 'grpc-message': '%zz', 'grpc-status-details-bin': '////' }),
      'grpc_unknown',
      null,
    ],
    [
      'a reset',
      (stream: ServerHttp2Stream) => stream.close(constants.NGHTTP2_REFUSED_STREAM),
      'stream_reset',
      'H2_RESET REFUSED_STREAM',
    ],
  ] as const) {
    it(`counts ${what} as ${kind}`, async () => {
      assert.partialDeepStrictEqual(await callAt(serving(answer)), { kind, cause, left: true })
    })
  }

  it('calls below the path of its URL', async () => {
    const server = serving((stream, path) => answering(GOOD, { 'grpc-status': '0', path })(stream))
    const { kind, body, headers } = await callAt(server, undefined, '/behind/')
    assert.deepEqual([kind, body, headers.at(-1)], [null, '{"a":"a"}', '/behind/S/Get'])
  })

  it('counts a server of HTTP/1.1 as one that is not spoken with, with files or without', async () => {
    for (const keys of [undefined, {}]) {
      const server = createTcpServer((socket) =>
        socket
          .on('error', () => {})
          .resume()
          .end('HTTP/1.1 400 Bad Request\r\n\r\n'),
      )
      assert.partialDeepStrictEqual(await callAt(server, keys), {
        kind: 'protocol',
        cause: 'GRPC_NO_HTTP2 H2_HTTP1',
        left: false,
      })
    }
  })

  it('asks for imports that reflection does not send along, and does without one that it lacks', async () => {
    const { core, descriptor } = await loadLibrary()
    const field = [{ name: 'a', number: 1, label: 1, type: 9 }]
    const service = [{ name: 'S', method: [{ name: 'Get', inputType: '.A', outputType: '.A' }] }]
    const files: Record<string, object> = {
      S: { name: 's.proto', syntax: 'proto3', dependency: ['options.proto', 'a.proto'], service },
      'a.proto': { name: 'a.proto', syntax: 'proto3', messageType: [{ name: 'A', field }] },
    }
    const server = serving((stream, path) => {
      if (path === '/S/Get') return answering(GOOD)(stream)
      stream.once('data', (question: Buffer) => {
        const file = files[question.subarray(7).toString()]
        const told = core.Writer.create()
        if (file !== undefined)
          told.uint32(0x22).fork().uint32(0x0a).bytes(descriptor.FileDescriptorProto.encode(file).finish()).ldelim()
        answering(framed(told.finish(), false))(stream)
      })
    })
    assert.equal((await callAt(server, {})).body, '{"a":"a"}')
  })

  it('holds back a call of an open load that has waited for the types through a standstill', async () => {
    const { core, descriptor } = await loadLibrary()
    const service = [{ name: 'S', method: [{ name: 'Get', inputType: '.A', outputType: '.A' }] }]
    const file = descriptor.FileDescriptorProto.encode({ name: 'a.proto', messageType: [{ name: 'A' }], service })
    const told = core.Writer.create().uint32(0x22).fork().uint32(0x0a).bytes(file.finish()).ldelim().finish()
    let asked = 0
    const server = serving((stream) => {
      if (++asked === 1) return stream.close(constants.NGHTTP2_REFUSED_STREAM)
      const later = performance.now() + 3000
      performance.now = () => later
      answering(framed(told, false))(stream)
    })
    const fired = await callAt(server, {}, '', -1).finally(() => Reflect.deleteProperty(performance, 'now'))
    assert.deepEqual([fired.kind, fired.cause, fired.left, asked], ['connect_timeout', 'HELD_BACK', false, 2])
  })

  it('fails the set-up where reflection tells what is no descriptor', async () => {
    const told = framed(Buffer.from([0x22, 4, 0x0a, 2, 0x0a, 0x7f]), false)
    await assert.rejects(callAt(serving(answering(told)), {}), /what the server tells of its types cannot be read/)
  })
})
