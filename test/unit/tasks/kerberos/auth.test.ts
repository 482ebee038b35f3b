import assert from 'node:assert/strict'
import { Keeper } from '../../../../src/credentials/keeper.ts'
import { buildAuth } from '../../../../src/suite/contents/auth-spec.ts'
import { explainFailure } from '../../../../src/tasks/built-in/explain.ts'
import { CallQueue } from '../../../../src/tasks/common/firing/kerberos/call-queue.ts'
import { KerberosError } from '../../../../src/tasks/common/firing/kerberos/kerberos-error.ts'
import { kerberosOf } from '../../../../src/tasks/common/firing/kerberos/kerberos-of.ts'
import { openLibrary } from '../../../../src/tasks/common/firing/kerberos/library.ts'
import { negotiationOf } from '../../../../src/tasks/common/firing/kerberos/spnego.ts'
import { connectionFailure } from '../../../../src/tasks/common/firing/protocol/failures.ts'
import { KERBEROS_WORDS, type KerberosCode } from '../../../../src/tasks/common/language/kerberos-words.ts'
import type { KerberosClient, KerberosLogin } from '../../../../src/tasks/sdk.ts'
import { problemsOf } from '../../../protocols/support/steps.ts'

const problems = (kerberos: object, http = {}): string =>
  problemsOf([{ http: { url: 'http://shop.example/', ...http } }], { auth: { kerberos } }).join('\n')

async function resolved(kerberos: Omit<KerberosLogin & { service?: string }, never>) {
  let login: KerberosLogin | undefined
  const found = await kerberosOf(buildAuth({ shaped: { kerberos }, path: ['auth'] }), {
    credentials: new Keeper(),
    async kerberos(given) {
      login = JSON.parse(JSON.stringify(given))
      return {} as KerberosClient
    },
  })
  return { login, ...found! }
}

describe('auth.kerberos', () => {
  afterEach(() => delete process.env.KERBEROS_VALUE)

  it('takes one way to log in, or none', () => {
    const good = [
      ...[{}, { principal: 'env:WHO', password: 'env:SECRET' }],
      ...['/a.keytab', 'file:/a.keytab', 'env:KEYTAB'].map((keytab) => ({ keytab })),
      ...['/tmp/cc', 'file:/tmp/cc', 'KCM:', 'KEYRING:persistent:1000'].map((cache) => ({ cache })),
      ...['HTTP', 'HTTP@host', 'HTTP/host:8080@A.EXAMPLE'].map((service) => ({ service })),
    ]
    for (const kerberos of good) assert.equal(problems(kerberos), '')
  })

  it('tells of mistakes, and never shows a password', () => {
    assert.match(problems({ keytab: '/a', cache: '/b' }), /^auth.kerberos: `keytab` and `cache` are both given/)
    assert.match(problems({ password: 'env:SECRET' }), /without `principal`/)
    assert.match(problems({ principal: 'a', password: 'hunter2' }), /^(?!.*hunter2).*literal credential/s)
    assert.match(problems({ keytab: 'a.keytab' }), /^auth.kerberos.keytab: .*whole path/)
    assert.match(problems({ cache: 'vault:secret/data/a#b' }), /^auth.kerberos.cache: /)
    assert.match(problems({ service: 'http://shop.example' }), /^auth.kerberos.service: /)
    assert.match(problems({}, { headers: { authorization: 'env:TOKEN' } }), /is given here and by auth/)
  })

  it('resolves references, and leaves files to the library', async () => {
    process.env.KERBEROS_VALUE = '/a.keytab'
    assert.deepEqual((await resolved({ keytab: 'env:KERBEROS_VALUE' })).login, { keytab: '/a.keytab' })
    assert.deepEqual((await resolved({ keytab: 'file:/b.keytab' })).login, { keytab: '/b.keytab' })
    assert.deepEqual((await resolved({ cache: 'file:/tmp/cc' })).login, { cache: 'FILE:/tmp/cc' })
    process.env.KERBEROS_VALUE = 'BQIAAABH'
    await assert.rejects(resolved({ keytab: 'env:KERBEROS_VALUE' }), { message: /^(?!.*BQIA).*no whole path/ })
  })

  it('names the service', async () => {
    const named = async (service?: string) =>
      (await resolved({ ...(service && { service }) })).serviceOf('kafka', 'b1.')
    assert.equal(await named(), 'kafka@b1')
    assert.equal(await named('broker'), 'broker@b1')
    assert.equal(await named('broker@all'), 'broker@all')
    assert.equal(await named('broker/all'), 'broker/all')
  })
})

describe('the way to libgssapi', () => {
  it('has a kind and words for each failure', () => {
    for (const code of Object.keys(KERBEROS_WORDS) as KerberosCode[]) {
      const result = connectionFailure(new KerberosError(code, 'alice'))
      assert.deepEqual(result, { ok: false, kind: 'kerberos', error: code })
      assert.equal(explainFailure(code)?.hint, KERBEROS_WORDS[code].hint)
    }
  })

  it('names the package or the library that is missing', async () => {
    const missing = 'no-such-package'
    await assert.rejects(
      openLibrary(undefined, () => import(missing)),
      { code: 'KRB_NO_PACKAGE', message: /npm install koffi/ },
    )
    await assert.rejects(openLibrary('libnone.so.2'), { code: 'KRB_NO_LIBRARY', message: /libgssapi-krb5-2/ })
  })

  it('has few calls under way, in their order, and refuses new work when too many wait', async () => {
    const queue = new CallQueue()
    const gate = Promise.withResolvers<void>()
    const begun: number[] = []
    const all = Array.from({ length: 17_000 }, (_, index) =>
      queue.run(() => {
        begun.push(index)
        return gate.promise
      }),
    )
    assert.equal(begun.length, 32)
    assert.throws(() => queue.admit(), { code: 'KRB_BUSY' })
    gate.resolve()
    await Promise.all(all)
    assert.deepEqual(begun, [...all.keys()])
    queue.admit()
  })

  it('wraps tokens of any length in DER', () => {
    assert.equal(
      negotiationOf(Buffer.from([7])).toString('hex'),
      '602006062b0601050502a0163014a00d300b06092a864886f712010202a203040107',
    )
    const heads = { 127: '047f', 128: '048180', 256: '04820100', 65536: '0483010000' }
    for (const [length, head] of Object.entries(heads)) {
      assert.ok(negotiationOf(Buffer.alloc(+length)).subarray(0, -length).toString('hex').endsWith(head), length)
    }
  })
})
