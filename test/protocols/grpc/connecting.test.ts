import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { freePort, needs, Servers } from '../support/servers.ts'
import { type Fired, findingsOf, Steps } from '../support/steps.ts'
import { FILES, type Lab, startLab } from './lab.ts'

const method = 'lab.Lab/Unary'
const proto = { file: 'lab.proto' }

describe('grpc, on its way to grpc-go', function () {
  this.timeout(300_000)
  let servers: Servers
  let narrow: Lab
  let guarded: Lab
  let silent: Lab
  let mtls: { readonly cert: string; readonly key: string }
  let files: Record<string, Uint8Array>
  const tls = { ca: { file: 'ca.pem' } }
  const opened: Steps[] = []

  before(async function () {
    needs(this, 'go', 'openssl')
    servers = new Servers()
    const [own, client] = [servers.certificate('server'), servers.certificate('client', 'tester')]
    const set = join(servers.folder, 'lab.protoset')
    narrow = await startLab(servers, ['-reflection', 'v1alpha', '-streams', '2', '-set', set])
    guarded = await startLab(servers, [
      '-cert',
      own.cert,
      '-key',
      own.key,
      '-clients',
      client.cert,
      '-authorization',
      'Bearer sesame',
    ])
    silent = await startLab(servers, ['-reflection', 'none'])
    mtls = { cert: `file:${client.cert}`, key: `file:${client.key}` }
    files = { ...FILES, 'ca.pem': readFileSync(own.cert), 'lab.protoset': readFileSync(set) }
    process.env.GRPC_TEST_TOKEN = 'sesame'
  })
  afterEach(() => Promise.all(opened.splice(0).map((steps) => steps.close())))
  after(async () => {
    delete process.env.GRPC_TEST_TOKEN
    await servers?.close()
  })

  async function open(grpc: object, around = {}): Promise<Steps> {
    opened.push(await Steps.open([{ grpc: { method, ...grpc } }], around, files))
    return opened.at(-1)!
  }
  const once = async (grpc: object) => (await open(grpc)).fire(0, { user: 0 })
  const many = (steps: Steps, length: number) =>
    Promise.all(Array.from({ length }, (_, ticket) => steps.fire(0, { ticket, user: ticket })))
  const peersOf = (all: readonly Fired[]) => new Set(all.map(({ body }) => JSON.parse(body!).metadata.peer))
  const found = async (grpc: object) => (await findingsOf([{ grpc: { method, ...grpc } }], {}, files)).at(-1)!

  it('takes types from the older reflection, and from a descriptor set', async () => {
    assert.equal((await once({ url: narrow.url })).kind, null)
    assert.equal((await once({ url: silent.url, proto: { file: 'lab.protoset' } })).kind, null)
  })

  it('calls the target of the suite where it has no URL', async () => {
    const steps = await open({}, { target: `http://127.0.0.1:${narrow.port}` })
    assert.equal((await steps.fire(0, { user: 0 })).kind, null)
  })

  it('keeps to the streams that the server allows, on so many connections as are asked for', async () => {
    const all = await many(await open({ url: narrow.url, proto, connections: 1 }), 20)
    assert.equal(peersOf(all).size, 1)
    const steps = await open({ url: narrow.url, proto, connections: 3 })
    await steps.lane().warm?.(1, 1)
    assert.equal(peersOf(await many(steps, 20)).size, 3)
  })

  it('loses no call, and sends none twice, where connections are told to go away', async () => {
    const aging = await startLab(servers, ['-age', '30ms'])
    const steps = await open({ url: aging.url, proto })
    const sent: Fired[] = []
    while (peersOf(sent).size < 5) {
      // On a slow machine a connection may be too old before its first call.
      sent.push(...(await many(steps, 10)).filter(({ left }) => left))
      assert.equal(
        sent.find(({ kind }) => kind !== null),
        undefined,
      )
    }
    assert.equal((await aging.counts()).Unary, sent.length)
  })

  it('shows a certificate and a token, to reflection too', async () => {
    const url = guarded.url
    assert.equal((await once({ url, tls, auth: { mtls, bearer: 'env:GRPC_TEST_TOKEN' } })).kind, null)
    const metadata = { authorization: 'Bearer env:GRPC_TEST_TOKEN' }
    assert.equal((await once({ url, tls, auth: { mtls }, metadata })).kind, null)
    assert.equal((await once({ url, tls, auth: { mtls }, proto })).kind, 'grpc_unauthenticated')
    assert.equal((await once({ url, auth: { mtls }, proto })).kind, 'tls')
    assert.match((await once({ url, tls, proto })).kind!, /^(tls|closed|connection_reset)$/)
  })

  it('sends user and password, and keys, as metadata', async () => {
    const seen = async (auth: object) => JSON.parse((await once({ url: narrow.url, proto, auth })).body!).metadata
    const basic = await seen({ basic: { username: 'ann', password: 'env:GRPC_TEST_TOKEN' } })
    assert.equal(basic.authorization, `Basic ${btoa('ann:sesame')}`)
    assert.equal((await seen({ apiKey: { header: 'X-Api-Key', value: 'env:GRPC_TEST_TOKEN' } }))['x-api-key'], 'sesame')
  })

  it('sends the token of OAuth 2, and the next when it is renewed', async () => {
    let issued = 0
    const issuer = createServer((request, response) => {
      request.resume()
      response.setHeader('content-type', 'application/json').setHeader('connection', 'close')
      response.end(JSON.stringify({ access_token: `token-${++issued}`, token_type: 'Bearer', expires_in: 2 }))
    })
    const port = await freePort()
    await new Promise<void>((resolve) => issuer.listen(port, '127.0.0.1', resolve))
    try {
      const oauth2 = {
        tokenUrl: `http://127.0.0.1:${port}/token`,
        clientId: 'load',
        clientSecret: 'env:GRPC_TEST_TOKEN',
      }
      const steps = await open({ url: narrow.url, proto, auth: { oauth2 } })
      const seen = async () => JSON.parse((await steps.fire(0, { user: 0 })).body!).metadata.authorization
      const first = await seen()
      assert.match(first, /^Bearer token-\d+$/)
      while ((await seen()) === first) await sleep(50)
      assert.match(await seen(), /^Bearer token-\d+$/)
    } finally {
      issuer.close()
    }
  })

  it('asks for types with a token that only an earlier step has', async () => {
    const login = { grpc: { url: narrow.url, method }, extract: { token: 'json:$.text' } }
    const grpc = { url: guarded.url, method, tls, auth: { mtls }, metadata: { authorization: 'Bearer {{token}}' } }
    assert.match(
      (await findingsOf([login, { grpc }], {}, files)).at(-1)!,
      /^PASS .* with the metadata of the first call/,
    )
    const steps = await Steps.open([login, { grpc }], {}, files)
    opened.push(steps)
    const refused = await steps.fire(1, { user: 0, values: { token: 'wrong' } })
    assert.deepEqual(
      [refused.kind, refused.cause, refused.left],
      ['grpc_unauthenticated', 'GRPC_NO_TYPES UNAUTHENTICATED', false],
    )
    assert.equal((await steps.fire(1, { user: 0, values: { token: 'sesame' } })).kind, null)
  })

  it('goes on with a server that comes late, dies in a call, and comes again', async () => {
    const port = await freePort()
    const steps = await open(
      { url: `grpc://127.0.0.1:${port}`, message: { sleepMs: '{{ms}}' } },
      { variables: { ms: '0' } },
    )
    const fire = (ms = '0') => steps.fire(0, { user: 0, values: { ms } })
    assert.partialDeepStrictEqual(await fire(), { kind: 'connect_refused', left: false })
    const first = await startLab(servers, [], { port })
    assert.equal((await fire()).kind, null)
    const cut = fire('60000')
    while ((await first.counts()).Unary !== 2);
    await first.stop()
    assert.match((await cut).kind!, /^(closed|connection_reset)$/)
    const second = await startLab(servers, [], { port })
    assert.equal((await fire()).kind, null)
    assert.equal((await second.counts()).Unary, 1)
  })

  it('says before a run, and at set-up, what is not there, and calls no method for that', async () => {
    const before = await narrow.counts()
    const { url } = narrow
    assert.match(await found({ url }), /^PASS .* has lab.Lab\/Unary, a unary call/)
    assert.match(
      await found({ url, proto, method: 'lab.Lab/Both' }),
      /^PASS .* speaks gRPC; lab.Lab\/Both is a two-way stream/,
    )
    for (const [grpc, told] of [
      [{ url, method: 'lab.Lab/Unari' }, /lab.Lab has no method Unari; did you mean Unary\?/],
      [{ url, method: 'Lab/Unary' }, /the server has no service Lab; did you mean lab.Lab\?/],
      [{ url, proto, message: { sleep_m: 1 } }, /lab.Order has no field sleep_m; did you mean sleep_ms\?/],
      [{ url, proto, repeat: 2 }, /Unary is a unary call, which `repeat` does not go with; remove it/],
      [{ url: silent.url }, /it has no reflection; name its files in `proto/],
    ] as const) {
      assert.match(await found(grpc), new RegExp(`^FAIL .*${told.source}`))
      await assert.rejects(open(grpc), ({ message, hint }: Error & { hint: string }) =>
        told.test(`${message}; ${hint}`),
      )
    }
    assert.deepEqual(await narrow.counts(), before)
  })

  it('says before a run where TLS or a token is lacking', async () => {
    assert.match(
      await found({ url: guarded.url, tls, auth: { mtls } }),
      /^FAIL .*GRPC_NO_TYPES UNAUTHENTICATED.*check `auth`/,
    )
    assert.match(
      await found({ url: `grpc://127.0.0.1:${guarded.port}`, proto }),
      /^FAIL .*(grpcs:\/\/|connection_reset)/,
    )
    assert.match(await found({ url: `grpcs://127.0.0.1:${narrow.port}`, proto }), /^FAIL .*not TLS.*grpc:\/\//)
  })
})
